package dev.binnacle.simulation.machine;

import io.netty.util.concurrent.AbstractEventExecutor;
import io.netty.util.concurrent.DefaultPromise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Delayed;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** A thread of a simulated process. Its tasks run in their order, each after a delay that the seed decides. */
sealed class SimulatedExecutor extends AbstractEventExecutor permits SimulatedEventLoop {
    private final SimulatedProcess process;
    private final String name;
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private long blockedUntilNs;
    private boolean isTurnScheduled;
    private boolean isRunning;
    private boolean isShutDown;

    /** @param name decides how long its tasks take, and which faults stop it */
    SimulatedExecutor(SimulatedProcess process, String name) {
        this.process = process;
        this.name = name;
    }

    @Override
    public void execute(Runnable task) {
        if (isShutDown) {
            throw new RejectedExecutionException("the executor is shut down");
        }
        tasks.add(task);
        scheduleTurn();
    }

    private void scheduleTurn() {
        if (!isTurnScheduled && !tasks.isEmpty() && process.isAlive()) {
            isTurnScheduled = true;
            process.events().scheduleNs(process.nextDelayNs(name), this::takeTurn);
        }
    }

    private void takeTurn() {
        long waitNs = Math.max(
                process.blockedNs(name), blockedUntilNs - process.events().nowNs());
        if (waitNs > 0 && process.isAlive()) {
            process.events().scheduleNs(waitNs, this::takeTurn);
            return;
        }
        runNextTask();
        isTurnScheduled = false;
        scheduleTurn();
    }

    /** The running task waits for the disk, so the next one starts this much later. */
    void blockFor(long durationNs) {
        blockedUntilNs = Math.max(blockedUntilNs, process.events().nowNs()) + durationNs;
    }

    /** Returns false, and does nothing, if no task waits or one is running. */
    boolean runNextTask() {
        if (!process.isAlive() || isRunning || tasks.isEmpty()) {
            return false;
        }
        isRunning = true;
        process.runOn(this, tasks.remove());
        isRunning = false;
        return true;
    }

    @Override
    public io.netty.util.concurrent.ScheduledFuture<?> scheduleAtFixedRate(
            Runnable task, long initialDelay, long period, TimeUnit unit) {
        var repetition = new DelayedTask(task, process.events().nowNs());
        repeat(repetition, initialDelay, period, unit);
        return repetition;
    }

    private void repeat(DelayedTask repetition, long delay, long period, TimeUnit unit) {
        var _ = schedule(
                () -> {
                    if (!repetition.isCancelled()) {
                        repetition.run();
                        repeat(repetition, period, period, unit);
                    }
                },
                delay,
                unit);
    }

    @Override
    public io.netty.util.concurrent.ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        DelayedTask delayed = new DelayedTask(task, process.events().nowNs() + process.virtualNs(unit.toNanos(delay)));
        if (delay <= 0) {
            execute(delayed);
        } else {
            process.events().scheduleNs(delayed.getDelay(TimeUnit.NANOSECONDS), () -> {
                if (!isShutDown) {
                    execute(delayed);
                }
            });
        }
        return delayed;
    }

    private final class DelayedTask extends DefaultPromise<Void>
            implements io.netty.util.concurrent.ScheduledFuture<Void>, Runnable {
        private final Runnable task;
        private final long dueNs;

        DelayedTask(Runnable task, long dueNs) {
            super(SimulatedExecutor.this);
            this.task = task;
            this.dueNs = dueNs;
        }

        @Override
        public void run() {
            if (!isCancelled()) {
                task.run();
            }
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(dueNs - process.events().nowNs(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }
    }

    @Override
    public boolean inEventLoop(Thread thread) {
        return isRunning;
    }

    @Override
    @SuppressWarnings("deprecation") // Netty deprecates a method of the JDK's interface
    public void shutdown() {
        isShutDown = true;
    }

    @Override
    public boolean isShutdown() {
        return isShutDown;
    }

    @Override
    public boolean isShuttingDown() {
        return isShutDown;
    }

    @Override
    public boolean isTerminated() {
        return isShutDown && tasks.isEmpty();
    }

    @Override
    public io.netty.util.concurrent.Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
        throw new UnsupportedOperationException("members call shutdown");
    }

    @Override
    public io.netty.util.concurrent.Future<?> terminationFuture() {
        throw new UnsupportedOperationException("members do not wait for their executors");
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        throw new UnsupportedOperationException("members do not wait for their executors");
    }
}
