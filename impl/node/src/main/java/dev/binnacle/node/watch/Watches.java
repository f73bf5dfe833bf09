package dev.binnacle.node.watch;

import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.store.watch.WatchSink;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens watch streams, and sends progress to idle watches that ask for it ({@code --watch-progress-notify-interval}).
 */
public final class Watches {
    private static final Logger LOG = LoggerFactory.getLogger(Watches.class);

    /** How long an event waits for a right that its user has lost. A tool grants the next one within this time. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(2);

    private final StoreAgent store;
    private int waitingCount; // owned by the store thread

    public Watches(NodeContext node) {
        this.store = node.store();
        store.timers().every(Duration.ofMillis(node.config().timing().watchProgressMs()), store.hub()::sendProgress);
        store.hub().setGracePeriod(this::afterGracePeriod);
        store.hub().onFarStart(new ForeignWatches(node)::onFarStart);
    }

    private void afterGracePeriod(Runnable endWait) {
        if (waitingCount++ == 0) {
            LOG.info(
                    "the event of a watch waits for up to {} s, because its user has lost the right to read it",
                    GRACE_PERIOD.toSeconds());
        }
        store.timers().after(GRACE_PERIOD, () -> {
            waitingCount--;
            endWait.run();
            store.scheduleWatchCatchUp();
        });
    }

    public MemberApi.WatchStreamHandle open(WatchSink sink) {
        return new StoreWatchStream(sink, store);
    }
}
