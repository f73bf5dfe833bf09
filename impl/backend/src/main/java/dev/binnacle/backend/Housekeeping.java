package dev.binnacle.backend;

import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import dev.binnacle.store.BackendClosedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that runs {@link FileCheck} and {@link SpaceReclaimer}, and closes copies that nobody reads. It waits for
 * its merges, so a second thread adjusts their {@link MergePacer}.
 */
final class Housekeeping implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);
    private static final long TIDY_INTERVAL_MS = 10_000;
    private static final long PACE_INTERVAL_MS = 100;

    private final RocksFiles files;
    private final OpenCopies copies;
    private final FileCheck check;
    private final SpaceReclaimer reclaimer;
    private final ScheduledThreadPoolExecutor thread;
    private final MergePacer pacer;
    private final ScheduledThreadPoolExecutor pacingThread = newThread("backend-pace");
    private final AtomicLong removedBytes = new AtomicLong();
    private final AtomicBoolean isTidyQueued = new AtomicBoolean();
    private volatile long fileBytes;

    // guarded by this
    private @Nullable CompletableFuture<Void> queuedDefragmentation;
    private boolean isClosed;

    Housekeeping(RocksFiles files, LongSupplier usedBytes, OpenCopies copies) {
        this(files, usedBytes, copies, newThread("backend-housekeeping"));
    }

    private static ScheduledThreadPoolExecutor newThread(String name) {
        return new ScheduledThreadPoolExecutor(1, task -> {
            Thread created = new Thread(task, name);
            created.setDaemon(true);
            return created;
        });
    }

    /** @param thread has one thread, and is shut down by {@link #close} */
    Housekeeping(RocksFiles files, LongSupplier usedBytes, OpenCopies copies, ScheduledThreadPoolExecutor thread) {
        files.acquire();
        this.files = files;
        this.copies = copies;
        this.check = new FileCheck(files, FileInspection.Source.DISK);
        this.reclaimer = new SpaceReclaimer(files, usedBytes);
        this.fileBytes = files.fileBytes();
        this.thread = thread;
        this.pacer = new MergePacer(files, reclaimer::rewritesAllFiles);
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        schedule(this::checkNextFile, FileCheck.PAUSE_MS_MIN);
        schedule(this::tidyRegularly, TIDY_INTERVAL_MS);
    }

    /** Called at most once. Until then, all work is done at full speed. */
    void paceBy(Supplier<UpkeepPace> pace) {
        pacer.follow(pace);
        var _ = pacingThread.scheduleWithFixedDelay(
                () -> run(this::adjustPace), 0, PACE_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    private void adjustPace() {
        pacer.adjust(System.nanoTime());
        copies.closeIdle(); // a paced merge can occupy the other thread for minutes
    }

    /** The size of the files at the last flush, or up to ten seconds ago. */
    long fileBytes() {
        return fileBytes;
    }

    /** Called after each flush, with the size of the records that it has removed. */
    void flushed(long newlyRemovedBytes) {
        fileBytes = files.fileBytes();
        removedBytes.addAndGet(newlyRemovedBytes);
        if (newlyRemovedBytes > 0 && isTidyQueued.compareAndSet(false, true)) {
            schedule(this::tidy, 0);
        }
    }

    private void tidyRegularly() {
        schedule(this::tidyRegularly, TIDY_INTERVAL_MS);
        copies.closeIdle();
        tidy();
    }

    private void tidy() {
        isTidyQueued.set(false);
        reclaimer.reclaimIfWorthIt(removedBytes.getAndSet(0));
        fileBytes = files.fileBytes();
    }

    private void checkNextFile() {
        long pauseMs = FileCheck.PAUSE_MS_MIN;
        try {
            pauseMs = pacer.pace() == UpkeepPace.OUT_OF_TURN ? PACE_INTERVAL_MS : check.checkNext();
        } finally {
            schedule(this::checkNextFile, pauseMs);
        }
    }

    /** Rewrites all files at full speed. Requests that arrive before that begins share one run. */
    synchronized CompletableFuture<Void> defragment() {
        if (isClosed) {
            return CompletableFuture.failedFuture(new BackendClosedException());
        }
        if (queuedDefragmentation != null) {
            return queuedDefragmentation;
        }
        CompletableFuture<Void> done = new CompletableFuture<>();
        queuedDefragmentation = done;
        pacer.addWaiter();
        schedule(() -> defragment(done), 0);
        return done;
    }

    private void defragment(CompletableFuture<Void> done) {
        synchronized (this) {
            queuedDefragmentation = null;
        }
        try {
            reclaimer.reclaimAll();
            fileBytes = files.fileBytes();
            done.complete(null);
        } catch (DiskFullException e) {
            done.completeExceptionally(new UncheckedIOException(new IOException(e.getMessage(), e)));
        } catch (RuntimeException e) {
            done.completeExceptionally(e);
        } finally {
            pacer.removeWaiter();
        }
    }

    private void schedule(Runnable task, long delayMs) {
        try {
            var _ = thread.schedule(() -> run(task), delayMs, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("the database is being closed", e);
        }
    }

    /** Damage is already reported when its exception arrives here. Anything else is tried again later. */
    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            if (!thread.isShutdown() && !(e instanceof DatabaseDamagedException)) {
                LOG.warn("cannot check or tidy the files of the database, and tries again later: {}", e.toString());
            }
        }
    }

    /** Cancels the work in progress and waits for its end. */
    @Override
    public void close() {
        synchronized (this) {
            if (isClosed) {
                return;
            }
            isClosed = true;
        }
        thread.shutdown();
        pacingThread.shutdown();
        pacer.addWaiter();
        reclaimer.cancel();
        boolean isInterrupted = false;
        while (!thread.isTerminated() || !pacingThread.isTerminated()) {
            try {
                thread.awaitTermination(1, TimeUnit.MINUTES);
                pacingThread.awaitTermination(1, TimeUnit.MINUTES);
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        reclaimer.close();
        files.release();
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
