package dev.binnacle.replication.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Delayed;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Stands for a thread. Its tasks run when a {@link ManualClock} advances, so the pool never starts a real one. */
public final class ManualExecutor extends ScheduledThreadPoolExecutor {
    private final Timers timers;
    private final List<Runnable> held = new ArrayList<>();
    private boolean isStalled;

    public ManualExecutor(ManualClock clock) {
        super(1);
        this.timers = clock.timers();
    }

    /** No task runs until {@link #resume}. */
    public void stall() {
        isStalled = true;
    }

    public void resume() {
        isStalled = false;
        held.forEach(task -> timers.after(Duration.ZERO, task));
        held.clear();
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        if (isShutdown()) {
            throw new RejectedExecutionException("the executor is shut down");
        }
        timers.after(Duration.ofNanos(unit.toNanos(delay)), () -> {
            if (isStalled) {
                held.add(task);
            } else if (delay <= 0 || !isShutdown()) {
                task.run();
            }
        });
        return new UnusedFuture();
    }

    private static final class UnusedFuture extends FutureTask<Boolean> implements ScheduledFuture<Boolean> {
        UnusedFuture() {
            super(() -> true);
        }

        @Override
        public long getDelay(TimeUnit unit) {
            throw new UnsupportedOperationException("members do not look at the futures of their tasks");
        }

        @Override
        public int compareTo(Delayed other) {
            throw new UnsupportedOperationException("members do not look at the futures of their tasks");
        }
    }
}
