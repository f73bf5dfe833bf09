package dev.binnacle.node.watch;

import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.feature.NodeContext;
import java.time.Duration;
import java.util.List;

/**
 * Ends the watches that wait for a revision of another history, so that their clients list again. A member that lags is
 * also far behind its clients, so it first makes sure with a linearizable read that it is current. Owned by the store
 * thread.
 */
final class ForeignWatches {
    /** Also slows a client down that opens such a watch again and again. */
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final NodeContext node;
    private final StoreAgent store;
    private boolean isChecking;

    ForeignWatches(NodeContext node) {
        this.node = node;
        this.store = node.store();
    }

    /** A watch waits for a revision far ahead. */
    void onFarStart() {
        if (!isChecking) {
            isChecking = true;
            store.timers().after(PAUSE, this::check);
        }
    }

    /** Only a revision that a client had before the read began must be in the state that the read shows. */
    private void check() {
        List<Long> starts = store.hub().farStarts();
        isChecking = !starts.isEmpty();
        if (isChecking) {
            node.read((view, failure) -> store.execute(_ -> {
                if (view != null) {
                    store.hub().endForeignWatches(starts, view.revision());
                }
                store.timers().after(PAUSE, this::check);
            }));
        }
    }
}
