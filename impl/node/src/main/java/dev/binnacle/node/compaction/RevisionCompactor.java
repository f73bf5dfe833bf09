package dev.binnacle.node.compaction;

import dev.binnacle.backend.UpkeepPace;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.runtime.Timers;
import dev.binnacle.replication.runtime.WaitingList;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.StorageBackend;
import java.time.Duration;
import java.util.Locale;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Removes the records that a compaction made superfluous. It works in small slices with pauses between them, so that
 * writes do not wait for a large compaction (etcd {@code --compaction-batch-limit},
 * {@code --compaction-sleep-interval}). While no requests arrive, it does not pause.
 *
 * <p>The first slice runs at once, which is all that a small compaction needs. After that, while requests arrive,
 * a slice does only what keeps up with the {@link RemovalDeadline} and with the writes. Members do not take turns at
 * this: it holds up only their own clients, and those wait least if the work is spread evenly.
 */
public final class RevisionCompactor implements StoreObserver {
    private static final Logger LOG = LoggerFactory.getLogger(RevisionCompactor.class);

    /** A slice looks at the clock after so many records. */
    private static final int RECORDS_PER_STEP = 100;

    /** A slice that nothing paces ends after this part of the interval, because writes wait for it. */
    private static final int INTERVAL_DIVISOR = 8;

    /** A smaller slice would not be worth its cost. */
    private static final int RECORDS_PER_SLICE_MIN = 25;

    /** A put adds one record, and the deletion of its key another. */
    private static final int RECORDS_PER_OPERATION = 2;

    /** How long a compaction leaves its records to watches that are still reading them. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(30);

    /** The same while a client waits for their removal. etcdctl gives up after five seconds. */
    private static final Duration PHYSICAL_WAIT_MAX = Duration.ofSeconds(3);

    private static final Duration WAIT_INTERVAL = Duration.ofMillis(20);

    private final StoreAgent store;
    private final int recordsPerSlice;
    private final Duration pause;
    private final Clock clock;
    private final Timers timers;
    private final CompactionMetrics metrics;
    private final RemovalDeadline deadline;
    private final WaitingList<CompactionWaiter> waiters;
    private Supplier<UpkeepPace> pace = () -> UpkeepPace.FULL;
    private DoubleSupplier room = () -> Double.POSITIVE_INFINITY;
    private long startNs; // of the compaction that is running
    private boolean isRunning;
    private boolean needsDeadline = true;
    private boolean isWaiting;
    private long waitStartNs;
    private double roomBeforeWait;
    private long operationsSinceSlice;
    private boolean isSliceScheduled;

    private record CompactionWaiter(long revision, ResponseCallback<Boolean> callback) {}

    /** Also starts the automatic compaction, if the flags ask for it. */
    public RevisionCompactor(NodeContext node) {
        this.store = node.store();
        this.clock = node.clock();
        this.timers = store.timers();
        this.recordsPerSlice = node.config().storage().compactionSliceCount();
        this.pause = Duration.ofMillis(node.config().storage().compactionPauseMs());
        this.deadline = new RemovalDeadline(recordsPerSlice, pause);
        this.metrics = new CompactionMetrics(node.metrics());
        this.waiters = new WaitingList<>(
                node.timers(), node.limits().queuedCountMax(), waiter -> waiter.callback.fail(RequestFailure.TIMEOUT));
        store.addObserver(this);
        scheduleSlice(Duration.ZERO); // the last stop may have interrupted a compaction
        AutoCompaction.start(node);
    }

    /** Only before the store thread starts. */
    public void paceBy(Supplier<UpkeepPace> newPace) {
        pace = newPace;
    }

    /**
     * Only before the store thread starts.
     *
     * @param newRoom 1 where the store becomes nearly full, and 0 while it is full
     */
    public void limitWaitsBy(DoubleSupplier newRoom) {
        room = newRoom;
    }

    /** Succeeds once all records that are superseded at {@code revision} are removed. Any thread. */
    public void await(long revision, ResponseCallback<Boolean> callback) {
        // The compaction is applied, so "too many requests" would wrongly say that the request had no effect.
        boolean isQueued = store.tryExecute(agent -> {
            if (waiters.add(new CompactionWaiter(revision, callback), clock.nowNs() + WaitingList.FOREVER_NS)
                    == WaitingList.FULL) {
                callback.fail(RequestFailure.TIMEOUT);
            }
            scheduleSlice(Duration.ZERO);
        });
        if (!isQueued) {
            callback.fail(RequestFailure.TIMEOUT);
        }
    }

    @Override
    public void applied(Command command, StoreResponse response) {
        int count = response.result() instanceof Result.Txn txn
                ? Math.max(1, txn.responses().size())
                : 1;
        operationsSinceSlice = isRunning ? operationsSinceSlice + count : count;
        if (command instanceof Command.Compact || command instanceof Command.RaiseRevision) {
            scheduleSlice(Duration.ZERO);
            needsDeadline = true;
        }
    }

    @Override
    public void snapshotInstalled(View view) {
        scheduleSlice(Duration.ZERO); // the leader may have taken the snapshot during a compaction
        needsDeadline = true;
    }

    private void scheduleSlice(Duration delay) {
        if (!isSliceScheduled) {
            isSliceScheduled = true;
            timers.after(delay, this::runSlice);
        }
    }

    private void runSlice() {
        isSliceScheduled = false;
        UpkeepPace slicePace = pace.get();
        long nowNs = clock.nowNs();
        if (waitsForWatches(nowNs)) {
            deadline.end(); // the time of the wait is not made up at once
            needsDeadline = true;
            scheduleSlice(WAIT_INTERVAL);
            return;
        }
        KeySpace keySpace = store.keySpace();
        long finishedBefore = keySpace.finishedCompactRevision();
        long removedBefore = keySpace.removedRecordCount();
        if (needsDeadline) {
            needsDeadline = false;
            deadline.begin(keySpace.compactionRecordCountMax(), nowNs);
        }
        boolean givesWay = slicePace.givesWay() && waiters.isEmpty();
        long endNs = givesWay && isRunning ? nowNs : nowNs + pause.toNanos() / INTERVAL_DIVISOR;
        startNs = isRunning ? startNs : nowNs;
        boolean hasWork = compact(neededCount(slicePace, nowNs), endNs);
        boolean isFinished = keySpace.finishedCompactRevision() != finishedBefore;
        if (hasWork || isFinished) {
            metrics.recordSlice(clock.nowNs() - nowNs, keySpace.removedRecordCount() - removedBefore);
        }
        isRunning = hasWork && !isFinished;
        if (isFinished) {
            metrics.recordEnd(clock.nowNs() - startNs, clock.wallTimeMs());
            store.publishView(); // etcd's HashKV returns the hash of a finished compaction
            logEnd(keySpace.finishedCompactRevision(), clock.nowNs() - startNs);
        }
        if (hasWork) {
            boolean pauses = (givesWay || operationsSinceSlice > 0) && deadline.dueCount(nowNs) <= 0;
            scheduleSlice(pauses ? pause.minusNanos(clock.nowNs() - nowNs) : Duration.ZERO);
        } else {
            deadline.end();
        }
        operationsSinceSlice = 0;
        waiters.removeIf(
                waiter -> waiter.revision <= keySpace.finishedCompactRevision(),
                waiter -> waiter.callback.succeed(true));
    }

    /** The records that this slice must visit, however long that takes. */
    private long neededCount(UpkeepPace slicePace, long nowNs) {
        long dueCount = Math.max(deadline.dueCount(nowNs), RECORDS_PER_OPERATION * operationsSinceSlice);
        return slicePace == UpkeepPace.URGENT ? recordsPerSlice : Math.max(RECORDS_PER_SLICE_MIN, dueCount);
    }

    /**
     * Near a limit, a wait may use up only half of the room: a watch can begin again, but a refused write fails. A
     * store that is nearly full and does not grow keeps its watches.
     */
    private boolean waitsForWatches(long nowNs) {
        double roomNow = room.getAsDouble();
        waitStartNs = isWaiting ? waitStartNs : nowNs;
        roomBeforeWait = isWaiting ? roomBeforeWait : roomNow;
        Duration limit = waiters.isEmpty() ? WAIT_MAX : PHYSICAL_WAIT_MAX;
        boolean isNeeded = store.hub().needsHistoryOf(store.keySpace());
        if (isNeeded && roomNow <= Math.min(1, roomBeforeWait / 2)) {
            LOG.warn("a compaction cancels the watches that are still behind it, because space is short");
            isWaiting = false;
            return false;
        }
        if (isNeeded && !isWaiting) {
            LOG.info("a compaction waits for watches that are still reading its revisions");
        }
        isWaiting = isNeeded && nowNs - waitStartNs < limit.toNanos();
        if (isNeeded && !isWaiting) {
            LOG.warn(
                    "a compaction has waited {} s for watches, and cancels those that are still behind it",
                    limit.toSeconds());
        }
        return isWaiting;
    }

    /** Visits the needed records, and more until {@code endNs}. Returns whether work is left. */
    private boolean compact(long neededCount, long endNs) {
        KeySpace keySpace = store.keySpace();
        long finishedBefore = keySpace.finishedCompactRevision();
        int visitedCount = 0;
        while (visitedCount < recordsPerSlice && keySpace.finishedCompactRevision() == finishedBefore) {
            long wantedCount = clock.nowNs() - endNs < 0 ? RECORDS_PER_STEP : neededCount - visitedCount;
            if (wantedCount <= 0) {
                break;
            }
            int count = (int) Math.min(wantedCount, recordsPerSlice - visitedCount);
            if (!keySpace.compactStep(count)) {
                return false;
            }
            deadline.visited(count);
            visitedCount += count;
        }
        return true;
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
}
