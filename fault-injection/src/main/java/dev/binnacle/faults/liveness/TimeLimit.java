package dev.binnacle.faults.liveness;

import dev.binnacle.faults.host.MachineLoad;
import dev.binnacle.faults.recording.RecordedClient;
import dev.binnacle.harness.nemesis.RunClock;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * How long a check waits for what must happen.
 *
 * @param overload begins an interval; the result tells whether the machine has been overloaded since
 */
public record TimeLimit(long limitMs, Supplier<BooleanSupplier> overload) {
    /** For a member that serves again. Correct stores need milliseconds, or the time of an election. */
    public static final TimeLimit DEFAULT = new TimeLimit(10_000, () -> MachineLoad.fromNow()::isOverloaded);

    private static final long POLL_INTERVAL_MS_MAX = 200;

    /** How a wait has ended. */
    enum WaitResult {
        MET,
        MISSED,
        /** The time is over, but the machine or the campaign itself was too slow to blame the store. */
        EXCUSED
    }

    TimeLimit plusMs(long moreMs) {
        return new TimeLimit(limitMs + moreMs, overload);
    }

    /** @param isMet sends at most one request */
    WaitResult await(RunClock clock, BooleanSupplier isMet) {
        BooleanSupplier isOverloaded = overload.get();
        long startMs = nowMs(clock);
        long stalledMs = 0; // for which this thread should have run, but did not
        for (long intervalMs = 2;
                !Thread.currentThread().isInterrupted();
                intervalMs = Math.min(2 * intervalMs, POLL_INTERVAL_MS_MAX)) {
            long calledMs = nowMs(clock);
            if (isMet.getAsBoolean()) {
                return WaitResult.MET;
            }
            long returnedMs = nowMs(clock);
            stalledMs += Math.max(0, returnedMs - calledMs - RecordedClient.TIMEOUT_MS - POLL_INTERVAL_MS_MAX);
            if (calledMs - startMs >= limitMs) {
                return isOverloaded.getAsBoolean() || 4 * stalledMs > limitMs ? WaitResult.EXCUSED : WaitResult.MISSED;
            }
            clock.waitMs(intervalMs);
            stalledMs += Math.max(0, nowMs(clock) - returnedMs - intervalMs);
        }
        return WaitResult.EXCUSED;
    }

    private static long nowMs(RunClock clock) {
        return TimeUnit.NANOSECONDS.toMillis(clock.nowNs());
    }

    /** Such as {@code within 10 s}. */
    String within() {
        return "within " + (limitMs % 1_000 == 0 ? limitMs / 1_000 + " s" : limitMs + " ms");
    }
}
