package dev.binnacle.replication.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** A clock that moves only when a test says so, with timers that run on the test's thread. */
public final class ManualClock implements Clock {
    private final TreeMap<Long, List<Runnable>> tasks = new TreeMap<>();
    private long nowNs;
    private Runnable otherThread = () -> {};

    public ManualClock() {
        this(0);
    }

    /** With an origin far from 0, as that of a real clock is, a point in time cannot pass for a duration. */
    public ManualClock(long originNs) {
        this.nowNs = originNs;
    }

    public Timers timers() {
        return new Timers(
                this,
                (delay, task) -> tasks.computeIfAbsent(nowNs + Math.max(0, delay.toNanos()), dueNs -> new ArrayList<>())
                        .add(task));
    }

    /** Runs the timers that are due within {@code duration}. */
    public void advance(Duration duration) {
        long endNs = nowNs + duration.toNanos();
        while (!tasks.isEmpty() && tasks.firstKey() <= Math.max(nowNs, endNs)) {
            long dueNs = tasks.firstKey();
            nowNs = Math.max(nowNs, dueNs);
            Objects.requireNonNull(tasks.remove(dueNs)).forEach(Runnable::run);
        }
        nowNs = Math.max(nowNs, endNs);
    }

    public void advanceMs(long durationMs) {
        advance(Duration.ofMillis(durationMs));
    }

    /** The task stands for another thread, which runs whenever one gives way. */
    public void whenGivingWay(Runnable task) {
        otherThread = task;
    }

    @Override
    public void giveWay() {
        otherThread.run();
    }

    /** Runs what is due now. */
    public void settle() {
        advance(Duration.ZERO);
    }

    /** Time passes and no timer runs, as during slow work or a pause of the process. */
    public void skipMs(long durationMs) {
        nowNs += TimeUnit.MILLISECONDS.toNanos(durationMs);
    }

    @Override
    public long nowNs() {
        return nowNs;
    }

    @Override
    public long wallTimeMs() {
        return nowNs / 1_000_000;
    }
}
