package dev.binnacle.backend;

import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.ReopeningNeededException;
import dev.binnacle.store.BackendClosedException;
import dev.binnacle.store.Invariant;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that commits buffered writes to the database in groups, and flushes it. It sleeps while there are no
 * writes. The first log entry wakes it; it then waits for more entries, so that it wakes rarely.
 *
 * <p>Requests are executed in order. Each runs when exactly the log entries before it are committed. A pending request
 * ends the wait for more entries.
 */
final class GroupCommit {
    private static final Logger LOG = LoggerFactory.getLogger(GroupCommit.class);

    private enum State {
        RUNNING,
        /** Sleeps until a log entry ends. */
        IDLE,
        /** Sleeps until the group is full or the commit interval has passed. */
        GATHERING
    }

    private static final long NOT_GATHERING = Long.MIN_VALUE;
    private static final long FULL_DISK_RETRY_NS = 500_000_000L;
    private static final long QUOTA_PROBE_INTERVAL_NS = 5_000_000_000L;

    private final WriteBuffer writeBuffer;
    private final Database database;
    private final BackendConfig config;
    private final Thread thread;
    private final ConcurrentLinkedQueue<Request<?>> requests = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<BackendException> failure;

    /** Written by the commit thread, and by the applying thread when it wakes the commit thread. */
    private volatile State state = State.RUNNING;

    private volatile boolean isStopping;
    private volatile boolean isStopped;

    /** The applying thread while it waits for space in the write buffer. */
    private volatile @Nullable Thread blockedWriter;

    private volatile LongConsumer commitObserver = durationNs -> {};

    // Used only by the commit thread.
    private long gatheringSinceNs = NOT_GATHERING;
    private long flushedNs = System.nanoTime();
    private long nextQuotaProbeNs = System.nanoTime();
    private boolean isDiskFull;

    private record Request<T>(
            EntryBoundary through, boolean needsFlush, Callable<T> action, CompletableFuture<T> result) {
        void run() {
            try {
                result.complete(action.call());
            } catch (Exception e) {
                result.completeExceptionally(e);
            }
        }
    }

    GroupCommit(WriteBuffer writeBuffer, Database database, BackendConfig config) {
        this.writeBuffer = writeBuffer;
        this.database = database;
        this.config = config;
        this.failure = database.failure();
        thread = new Thread(this::run, "backend-commit");
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    LongConsumer commitObserver() {
        return commitObserver;
    }

    void observeCommits(LongConsumer observer) {
        commitObserver = observer;
    }

    /** Throws if the backend has failed or is closed. */
    void checkOpen() {
        BackendException failed = failure.getNow(null);
        if (failed != null) {
            throw failed.again();
        }
        if (isStopped) {
            throw new BackendClosedException();
        }
    }

    /** Called by the applying thread after each log entry. Blocks while the write buffer is too large. */
    void entryEnded(EntryBoundary boundary) {
        State current = state;
        if (current == State.IDLE || (current == State.GATHERING && isFull(boundary))) {
            state = State.RUNNING;
            LockSupport.unpark(thread);
        }
        if (writeBuffer.sizeBytes() > config.writeBufferSizeBytesMax()) {
            awaitBufferSpace();
        }
    }

    private boolean isFull(EntryBoundary last) {
        EntryBoundary committed = writeBuffer.committedBoundary();
        return last.writesSince(committed) >= config.commitWritesMax()
                || last.bytesSince(committed) >= config.writeBufferSizeBytesMax() / 4;
    }

    private void awaitBufferSpace() {
        long stallTimeoutNs = TimeUnit.MILLISECONDS.toNanos(config.stallTimeoutMs());
        EntryBoundary committed = writeBuffer.committedBoundary();
        long sinceNs = System.nanoTime();
        blockedWriter = Thread.currentThread();
        while (writeBuffer.sizeBytes() > config.writeBufferSizeBytesMax()) {
            checkOpen();
            long remainingNs = sinceNs + stallTimeoutNs - System.nanoTime();
            if (remainingNs <= 0) {
                fail(new BackendException(
                        "the disk made no progress for " + config.stallTimeoutMs() + " ms; check or replace it, then"
                                + " restart the member",
                        null));
            }
            LockSupport.parkNanos(this, remainingNs);
            if (committed != writeBuffer.committedBoundary()) {
                committed = writeBuffer.committedBoundary();
                sinceNs = System.nanoTime();
            }
        }
        blockedWriter = null;
    }

    /**
     * Runs {@code action} on the commit thread when the log entries through the last one, and no later ones, are
     * committed, and durable if {@code needsFlush}.
     */
    <T> CompletableFuture<T> request(boolean needsFlush, Callable<T> action) {
        Request<T> request = new Request<>(writeBuffer.lastBoundary(), needsFlush, action, new CompletableFuture<>());
        requests.add(request);
        LockSupport.unpark(thread);
        if (isStopped || failure.isDone()) {
            failPendingRequests();
        }
        return request.result();
    }

    /** Ends the thread after earlier requests are executed and, if {@code keepsWrites}, all log entries are durable. */
    void stop(boolean keepsWrites) {
        EntryBoundary through = keepsWrites ? writeBuffer.lastBoundary() : writeBuffer.committedBoundary();
        isStopping = true;
        requests.add(new Request<>(through, keepsWrites, () -> isStopped = true, new CompletableFuture<>()));
        LockSupport.unpark(thread);
        boolean isInterrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        isStopped = true;
        failPendingRequests();
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            while (!isStopped && !failure.isDone()) {
                doWork();
            }
        } catch (BackendException e) {
            fail(e);
        } catch (RuntimeException | Error e) {
            fail(new BackendException("the commit thread failed: " + e, e));
        }
        failPendingRequests();
        LockSupport.unpark(blockedWriter);
    }

    private void doWork() {
        // The last boundary is read before the requests, so a request that is found later refers to it or a newer one.
        EntryBoundary last = writeBuffer.lastBoundary();
        Request<?> request = requests.peek();
        EntryBoundary committed = writeBuffer.committedBoundary();
        boolean isRequestDue = request != null && !request.through().isAfter(committed);
        if (request != null && isRequestDue && (database.isFlushed() || !request.needsFlush())) {
            answer(request);
        } else if (isRequestDue || remainingFlushNs() <= 0) {
            flush();
        } else if (request != null) {
            commit(committed, request.through());
        } else if (last == committed) {
            sleepUntilEntryEnds(last);
        } else if (isFull(last) || remainingGatheringNs() <= 0) {
            commit(committed, last);
        } else {
            gather();
        }
    }

    private void answer(Request<?> request) {
        Invariant.check(
                !request.needsFlush()
                        || database.flushedIndex()
                                >= request.through().applied().index(),
                "a flush is reported only when its entries are durable");
        // After a failure, the threads that make requests empty the queue too.
        if (requests.remove(request)) {
            request.run();
        }
    }

    private void commit(EntryBoundary committed, EntryBoundary target) {
        gatheringSinceNs = NOT_GATHERING;
        int waitingCount = requests.size();
        try {
            writeBuffer.evict(database.commit(committed, target));
            LockSupport.unpark(blockedWriter);
        } catch (DiskFullException e) {
            awaitDiskSpace(e, waitingCount);
        }
    }

    private void flush() {
        int waitingCount = requests.size();
        try {
            long startNs = System.nanoTime();
            database.flush();
            flushedNs = System.nanoTime();
            commitObserver.accept(flushedNs - startNs);
            isDiskFull = false;
        } catch (DiskFullException e) {
            flushedNs = System.nanoTime();
            awaitDiskSpace(e, waitingCount);
        }
    }

    private long remainingFlushNs() {
        return database.isFlushed()
                ? Long.MAX_VALUE
                : flushedNs + TimeUnit.MILLISECONDS.toNanos(config.flushIntervalMs()) - System.nanoTime();
    }

    /**
     * The writes stay in the buffer until the disk has space. Requests fail, so that their callers do not wait as long.
     * If the buffer becomes full, {@link #awaitBufferSpace} limits the time.
     *
     * @param waitingCount number of requests from before the failed attempt. Later ones get an attempt of their own:
     *     the disk may have space again, and a request to stop must not be lost.
     */
    private void awaitDiskSpace(DiskFullException cause, int waitingCount) {
        if (isStopping) {
            throw new BackendException(String.valueOf(cause.getMessage()), cause);
        }
        if (!isDiskFull) {
            isDiskFull = true;
            LOG.warn("{}; new writes stay in memory and in the log until it has free space", cause.getMessage());
        }
        failRequests(new UncheckedIOException(new IOException(cause.getMessage(), cause)), waitingCount);
        if (cause.isQuota() && System.nanoTime() - nextQuotaProbeNs >= 0) {
            if (database.hasRoomToFlush()) {
                throw new ReopeningNeededException(
                        cause.getMessage() + "; it has room again, and must be opened again", cause);
            }
            nextQuotaProbeNs = System.nanoTime() + QUOTA_PROBE_INTERVAL_NS;
        }
        LockSupport.parkNanos(this, FULL_DISK_RETRY_NS);
    }

    private void sleepUntilEntryEnds(EntryBoundary last) {
        state = State.IDLE;
        if (writeBuffer.lastBoundary() == last && requests.isEmpty()) {
            LockSupport.parkNanos(this, remainingFlushNs());
        }
        markRunning();
    }

    private void gather() {
        state = State.GATHERING;
        if (requests.isEmpty() && !isFull(writeBuffer.lastBoundary())) {
            LockSupport.parkNanos(this, remainingGatheringNs());
        }
        markRunning();
    }

    private void markRunning() {
        state = State.RUNNING;
        // A pending interrupt would make every later park() return at once. This thread uses no interrupts.
        Thread.interrupted();
    }

    private long remainingGatheringNs() {
        long nowNs = System.nanoTime();
        if (gatheringSinceNs == NOT_GATHERING) {
            gatheringSinceNs = nowNs;
        }
        return gatheringSinceNs + TimeUnit.MILLISECONDS.toNanos(config.commitIntervalMs()) - nowNs;
    }

    private void fail(BackendException cause) {
        failure.complete(cause);
    }

    private void failPendingRequests() {
        BackendException failed = failure.getNow(null);
        failRequests(failed != null ? failed : new BackendClosedException(), Integer.MAX_VALUE);
    }

    private void failRequests(RuntimeException reason, int countMax) {
        for (int count = 0; count < countMax; count++) {
            Request<?> request = requests.poll();
            if (request == null) {
                return;
            }
            request.result().completeExceptionally(reason);
        }
    }
}
