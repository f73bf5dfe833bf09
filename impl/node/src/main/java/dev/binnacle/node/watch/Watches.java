package dev.binnacle.node.watch;

import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.watch.WatchHub;

/** Sends progress notifications to idle watches that requested them (etcd {@code --watch-progress-notify-interval}). */
public final class Watches implements StoreObserver {
    private final WatchHub hub;
    private final long intervalNs;
    private long nextNs;

    public Watches(WatchHub hub, long intervalNs) {
        this.hub = hub;
        this.intervalNs = intervalNs;
    }

    @Override
    public void started(long nowNs) {
        nextNs = nowNs + intervalNs;
    }

    @Override
    public void runPeriodic(long nowNs, View view) {
        nextNs = nowNs + intervalNs;
        hub.sendProgress();
    }

    @Override
    public long nextRunNs(long nowNs) {
        return nextNs;
    }
}
