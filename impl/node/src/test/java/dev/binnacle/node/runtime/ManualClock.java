package dev.binnacle.node.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** A clock that moves only when a test says so, with timers that run on the test's thread. */
public final class ManualClock implements Clock {
    private final SortedMap<Long, List<Runnable>> tasks = new TreeMap<>();
    private long nowNs;

    public Timers timers() {
        return new Timers(
                this,
                (delay, task) -> tasks.computeIfAbsent(nowNs + delay.toNanos(), dueNs -> new ArrayList<>())
                        .add(task));
    }

    /** Runs the timers that are due within {@code duration}. */
    public void advance(Duration duration) {
        long endNs = nowNs + duration.toNanos();
        while (!tasks.isEmpty() && tasks.firstKey() <= endNs) {
            nowNs = tasks.firstKey();
            Objects.requireNonNull(tasks.remove(nowNs)).forEach(Runnable::run);
        }
        nowNs = endNs;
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
