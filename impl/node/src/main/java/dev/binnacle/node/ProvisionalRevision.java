package dev.binnacle.node;

import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.RestoredRevision;
import dev.binnacle.store.mvcc.View;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a cluster its {@link RestoredRevision}. Its leader does so before it sets the version of the cluster, and no
 * member serves or writes a backup before that.
 */
final class ProvisionalRevision implements StoreObserver {
    private static final Logger LOG = LoggerFactory.getLogger(ProvisionalRevision.class);

    private final StoreAgent store;
    private final Clock clock;
    private volatile boolean isDue; // written by the store thread

    ProvisionalRevision(NodeContext node) {
        this.store = node.store();
        this.clock = node.clock();
        this.isDue = RestoredRevision.isProvisional(store.backend());
        store.addObserver(this);
        if (isDue) {
            LOG.info("this member was restored, and serves nothing until a leader has raised the revision");
        }
    }

    /** Whether the published revision is still provisional. Any thread. */
    boolean isDue() {
        return isDue;
    }

    /** Only while it {@link #isDue}. */
    Command command(View view) {
        long nowMs = clock.wallTimeMs();
        if (RestoredRevision.isAheadOfClock(view.revision(), nowMs)) {
            LOG.warn(
                    "the restored revision is ahead of the clock, so clients may have seen the next ones; restart them");
        }
        return new Command.RaiseRevision(RestoredRevision.after(view.revision(), nowMs));
    }

    @Override
    public void snapshotInstalled(View view) {
        if (RestoredRevision.isProvisional(store.backend())) {
            isDue = true;
        }
    }

    @Override
    public void published(View view, long appliedTerm) {
        if (isDue && !RestoredRevision.isProvisional(store.backend())) {
            isDue = false;
            LOG.info("the restored cluster begins at revision {}", view.compactRevision());
        }
    }
}
