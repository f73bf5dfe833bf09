package dev.binnacle.simulation;

import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.spec.invariant.InvariantViolation;
import java.lang.management.ManagementFactory;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * NoThreadWaits: no thread of a member waits for a queue, a future or another thread. All of them take turns on one
 * real thread, so such a wait never ends. This class watches that thread from outside, and has no other effect on a
 * run.
 */
final class WaitDetector {
    private static final int SAMPLE_MS = 50;

    /** The JDK and libraries wait for their own locks, but never for so many samples within one event. */
    private static final int WAITING_SAMPLE_COUNT_MAX = 60;

    /** An event that takes more processor time waits in a loop. */
    private static final long EVENT_CPU_NS_MAX = TimeUnit.SECONDS.toNanos(60);

    private WaitDetector() {}

    /** Returns when {@code run} has ended, and throws what it throws. A thread that waits is left behind. */
    static void supervise(EventQueue events, Runnable run) {
        FutureTask<Boolean> task = new FutureTask<>(run, true);
        Thread thread = new Thread(task, Thread.currentThread().getName());
        thread.setDaemon(true);
        thread.start();
        long event = EventQueue.NO_EVENT;
        long eventStartNs = 0;
        int waitingCount = 0;
        while (!hasEnded(task)) {
            long cpuNs = ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId());
            if (event == EventQueue.NO_EVENT || event != events.runningEvent()) {
                event = events.runningEvent();
                eventStartNs = cpuNs;
                waitingCount = 0;
            }
            Thread.State state = thread.getState();
            waitingCount += state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING ? 1 : 0;
            if (waitingCount > WAITING_SAMPLE_COUNT_MAX || cpuNs - eventStartNs > EVENT_CPU_NS_MAX) {
                var violation = new InvariantViolation("NoThreadWaits", "a thread of a member waits for another one");
                violation.setStackTrace(thread.getStackTrace());
                throw violation;
            }
        }
    }

    private static boolean hasEnded(FutureTask<Boolean> task) {
        try {
            return task.get(SAMPLE_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a simulation runs", e);
        }
    }
}
