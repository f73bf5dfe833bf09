package dev.binnacle.backup.ship;

import java.util.function.LongSupplier;

/**
 * Measures how long changes have waited for a target that answers. That time decides when a follower writes in place of
 * the leader, and when a member accepts a gap. Only the thread of the {@link Shipper} calls it.
 */
final class StallTimer {
    private final LongSupplier clockMs;
    private long runningSinceMs;
    private long beforeMs;
    private boolean isPaused;

    StallTimer(LongSupplier clockMs) {
        this.clockMs = clockMs;
        this.runningSinceMs = clockMs.getAsLong();
    }

    long elapsedMs() {
        return beforeMs + (isPaused ? 0 : clockMs.getAsLong() - runningSinceMs);
    }

    /** Runs again from zero, also after a pause. */
    void reset() {
        set(0, false);
    }

    void pause() {
        set(elapsedMs(), true);
    }

    /** Does nothing to a timer that runs. */
    void resume() {
        set(elapsedMs(), false);
    }

    private void set(long elapsedMs, boolean pauses) {
        beforeMs = elapsedMs;
        runningSinceMs = clockMs.getAsLong();
        isPaused = pauses;
    }
}
