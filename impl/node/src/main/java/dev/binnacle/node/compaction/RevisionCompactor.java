package dev.binnacle.node.compaction;

import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.ResponseCallback;
import dev.binnacle.store.storage.StorageBackend;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Removes the records that a compaction made superfluous. It works in small slices with pauses between them, so that
 * writes do not wait for a large compaction (etcd {@code --compaction-batch-limit},
 * {@code --compaction-sleep-interval}). While no writes arrive, it does not pause.
 */
public final class RevisionCompactor implements StoreObserver {
    private static final Logger LOG = LoggerFactory.getLogger(RevisionCompactor.class);

    private final StoreAgent store;
    private final int recordsPerSlice;
    private final long pauseNs;
    private final CompactionMetrics metrics;
    private final List<CompactionWaiter> waiters = new ArrayList<>();
    private long nextSliceNs;
    private long startNs; // of the compaction that is running
    private boolean isRunning;
    private boolean hasAppliedSinceSlice;
    private boolean hasWork = true; // the last stop may have interrupted a compaction

    private record CompactionWaiter(long revision, ResponseCallback<Boolean> callback) {}

    public RevisionCompactor(StoreAgent store, int recordsPerSlice, int pauseMs, CompactionMetrics metrics) {
        this.store = store;
        this.recordsPerSlice = recordsPerSlice;
        this.pauseNs = TimeUnit.MILLISECONDS.toNanos(pauseMs);
        this.metrics = metrics;
    }

    /** Succeeds once all records that are superseded at {@code revision} are removed. */
    public void await(long revision, ResponseCallback<Boolean> callback) {
        waiters.add(new CompactionWaiter(revision, callback));
        hasWork = true;
    }

    @Override
    public void applied(Command command, StoreResponse response) {
        hasAppliedSinceSlice = true;
        hasWork |= command instanceof Command.Compact;
    }

    @Override
    public void started(long nowNs) {
        nextSliceNs = nowNs;
    }

    @Override
    public void runPeriodic(long nowNs, View view) {
        KeySpace keySpace = store.keySpace();
        long finishedBefore = keySpace.finishedCompactRevision();
        long removedBefore = keySpace.removedRecordCount();
        if (!isRunning) {
            isRunning = true;
            startNs = nowNs;
        }
        hasWork = keySpace.compactStep(recordsPerSlice);
        boolean isFinished = keySpace.finishedCompactRevision() != finishedBefore;
        if (hasWork || isFinished) {
            metrics.recordSlice(store.clock().nowNs() - nowNs, keySpace.removedRecordCount() - removedBefore);
        }
        isRunning = hasWork && !isFinished;
        if (isFinished) {
            metrics.recordEnd(store.clock().nowNs() - startNs);
            store.publishView(); // etcd's HashKV returns the hash of a finished compaction
            logEnd(keySpace.finishedCompactRevision(), store.clock().nowNs() - startNs);
        }
        nextSliceNs = hasAppliedSinceSlice ? nowNs + pauseNs : nowNs;
        hasAppliedSinceSlice = false;
        completeWaiters(keySpace.finishedCompactRevision());
    }

    /** With the message and the fields of etcd, which dashboards and scripts look for. */
    private void logEnd(long revision, long durationNs) {
        StorageBackend.Size size = store.backend().size();
        LoggingEventBuilder line = LOG.atInfo()
                .addKeyValue("compact-revision", revision)
                .addKeyValue("took", String.format(Locale.ROOT, "%.3fms", durationNs / 1e6));
        for (View.HashKv hash : store.view().compactionHashes()) {
            if (hash.hashRevision() == revision) {
                line = line.addKeyValue("hash", Integer.toUnsignedLong(hash.hash()));
            }
        }
        line.addKeyValue("current-db-size-bytes", size.totalBytes())
                .addKeyValue("current-db-size-in-use-bytes", size.usedBytes())
                .log("finished scheduled compaction");
    }

    private void completeWaiters(long finishedRevision) {
        for (Iterator<CompactionWaiter> each = waiters.iterator(); each.hasNext(); ) {
            CompactionWaiter waiter = each.next();
            if (waiter.revision <= finishedRevision) {
                each.remove();
                waiter.callback.succeed(true);
            }
        }
    }

    @Override
    public long nextRunNs(long nowNs) {
        return hasWork ? nextSliceNs : nowNs + NEVER_NS;
    }
}
