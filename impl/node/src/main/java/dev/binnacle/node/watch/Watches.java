package dev.binnacle.node.watch;

import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.store.watch.WatchSink;
import java.time.Duration;

/**
 * Opens watch streams, and sends progress to idle watches that ask for it ({@code --watch-progress-notify-interval}).
 */
public final class Watches {
    private final StoreAgent store;

    public Watches(NodeContext node) {
        this.store = node.store();
        store.timers().every(Duration.ofMillis(node.config().timing().watchProgressMs()), store.hub()::sendProgress);
    }

    public MemberApi.WatchStreamHandle open(WatchSink sink) {
        return new StoreWatchStream(sink, store);
    }
}
