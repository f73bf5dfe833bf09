package dev.binnacle.replication.runtime;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * The timer service of a running member. It has a thread of its own, so that a slow disk or store stops no timeout.
 * Tasks on that thread must be short; all others name their thread with {@link #on}. Timers end when the member stops.
 * Thread-safe.
 */
public final class Timers {
    private final Clock clock;
    private final BiConsumer<Duration, Runnable> scheduler;

    /** @param scheduler runs a task after a delay, such as {@link Worker#schedule} */
    public Timers(Clock clock, BiConsumer<Duration, Runnable> scheduler) {
        this.clock = clock;
        this.scheduler = scheduler;
    }

    /** The same service, with tasks that run on {@code executor}. */
    public Timers on(Executor executor) {
        return new Timers(clock, (delay, task) -> after(delay, () -> executor.execute(task)));
    }

    /** As {@link Clock#nowNs}. */
    public long nowNs() {
        return clock.nowNs();
    }

    public void after(Duration delay, Runnable task) {
        scheduler.accept(delay, task);
    }

    /** Runs {@code task} after each pause. A pause begins when the task has run, so a slow thread collects no runs. */
    public void every(Duration pause, Runnable task) {
        after(pause, () -> {
            task.run();
            every(pause, task);
        });
    }

    /** Runs {@code task} as soon as possible, and again after each pause for as long as it returns true. */
    public void repeat(Duration pause, BooleanSupplier task) {
        repeat(Duration.ZERO, pause, task);
    }

    private void repeat(Duration delay, Duration pause, BooleanSupplier task) {
        after(delay, () -> {
            if (task.getAsBoolean()) {
                repeat(pause, pause, task);
            }
        });
    }

    /** As {@link #every}, with a first run as soon as possible. */
    public void nowAndEvery(Duration pause, Runnable task) {
        repeat(pause, () -> {
            task.run();
            return true;
        });
    }
}
