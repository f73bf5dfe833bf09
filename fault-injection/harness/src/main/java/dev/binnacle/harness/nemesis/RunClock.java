package dev.binnacle.harness.nemesis;

import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The clock of a run: monotonic, in nanoseconds since the start of the run. */
public final class RunClock {
    private final long startNs = System.nanoTime();

    private final OffsetDateTime start = OffsetDateTime.now(ZoneId.systemDefault());

    /** The wall clock at the start, in the time zone of this machine, which the logs of its programs mostly use. */
    public OffsetDateTime start() {
        return start;
    }

    public long nowNs() {
        return System.nanoTime() - startNs;
    }

    /** Converts a value of {@link System#nanoTime}. */
    public long fromNanoTime(long nanoTime) {
        return nanoTime - startNs;
    }

    /** Returns early if the thread is interrupted. */
    public void waitUntil(long atNs) {
        long leftNs = atNs - nowNs();
        while (leftNs > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(leftNs);
            leftNs = atNs - nowNs();
        }
    }

    public void waitMs(long ms) {
        waitUntil(nowNs() + TimeUnit.MILLISECONDS.toNanos(ms));
    }

    /** Formats an instant for a sentence, such as {@code 12.4 s}. */
    public static String seconds(long ns) {
        return String.format(Locale.ROOT, "%.1f s", ns / 1e9);
    }
}
