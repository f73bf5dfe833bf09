package dev.binnacle.etcd.grpc;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The deadlines that the client of one connection has set. They share one timer, which stays when a call ends: most
 * calls end long before their deadline, and a timer for each would slow them. Owned by the event loop.
 */
final class CallDeadlines {
    record Deadline(long atNs, int streamId, Runnable onPassed) implements Comparable<Deadline> {
        @Override
        public int compareTo(Deadline other) {
            return atNs == other.atNs ? Integer.compare(streamId, other.streamId) : Long.compare(atNs, other.atNs);
        }
    }

    private final EventExecutor eventLoop;
    private final NavigableSet<Deadline> deadlines = new TreeSet<>();
    private @Nullable Future<?> timer;
    private long timerNs = Long.MAX_VALUE;

    CallDeadlines(EventExecutor eventLoop) {
        this.eventLoop = eventLoop;
    }

    Deadline add(int streamId, long timeoutNs, Runnable onPassed) {
        long nowNs = eventLoop.ticker().nanoTime();
        Deadline deadline = new Deadline(nowNs + Math.min(timeoutNs, Long.MAX_VALUE - nowNs), streamId, onPassed);
        deadlines.add(deadline);
        watch(deadline);
        return deadline;
    }

    void remove(Deadline deadline) {
        deadlines.remove(deadline);
    }

    boolean hasPassed(Deadline deadline) {
        return deadline.atNs <= eventLoop.ticker().nanoTime();
    }

    private void watch(Deadline deadline) {
        if (deadline.atNs < timerNs) {
            cancelTimer();
            timerNs = deadline.atNs;
            timer = eventLoop.schedule(this::fire, timerNs - eventLoop.ticker().nanoTime(), TimeUnit.NANOSECONDS);
        }
    }

    private void fire() {
        timer = null;
        timerNs = Long.MAX_VALUE;
        while (!deadlines.isEmpty() && hasPassed(deadlines.first())) {
            deadlines.removeFirst().onPassed.run();
        }
        if (!deadlines.isEmpty()) {
            watch(deadlines.first());
        }
    }

    /** The timer would keep a closed connection in memory. */
    void close() {
        cancelTimer();
        timerNs = Long.MIN_VALUE;
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
    }
}
