package dev.binnacle.etcd.service;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The commands for which the log has had no room, here or at the leader. They have had no effect, and keep their memory
 * until they are proposed again. That happens at the pace at which other commands complete, so that a follower does not
 * send all of them to its leader again and again. Thread-safe.
 */
final class RefusedCommands {
    /** After this time, a further refusal goes to the client. */
    static final Duration WAIT_MAX = Duration.ofMinutes(1);

    static final long INTERVAL_MS = 10;

    /** Each completed command lets so many try again. With one, the pace could never rise. */
    private static final int ATTEMPTS_PER_COMPLETION = 2;

    private static final Logger LOG = LoggerFactory.getLogger(RefusedCommands.class);

    private final ScheduledExecutorService timer;

    // Guarded by this.
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int completedCount;
    private volatile boolean isScheduled;

    RefusedCommands(ScheduledExecutorService timer) {
        this.timer = timer;
    }

    /** Runs {@code attempt} later, on the timer. */
    synchronized void add(Runnable attempt) {
        waiting.add(attempt);
        if (!isScheduled) {
            schedule();
        }
    }

    void onCompleted() {
        if (isScheduled) {
            synchronized (this) {
                completedCount++;
            }
        }
    }

    private void schedule() {
        try {
            var _ = timer.schedule(() -> takeDue().forEach(Runnable::run), INTERVAL_MS, TimeUnit.MILLISECONDS);
            isScheduled = true;
        } catch (RejectedExecutionException e) {
            LOG.debug("timer already stopped", e); // all connections are closed
        }
    }

    private synchronized List<Runnable> takeDue() {
        List<Runnable> due = new ArrayList<>();
        while (!waiting.isEmpty() && due.size() <= ATTEMPTS_PER_COMPLETION * completedCount) {
            due.add(waiting.remove());
        }
        completedCount = 0;
        isScheduled = false;
        if (!waiting.isEmpty()) {
            schedule();
        }
        return due;
    }
}
