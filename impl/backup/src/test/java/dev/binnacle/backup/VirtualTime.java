package dev.binnacle.backup;

/** The true time of a test, since 1970. */
final class VirtualTime {
    private long nowMs;

    VirtualTime() {
        this(1_800_000_000_000L);
    }

    VirtualTime(long startMs) {
        this.nowMs = startMs;
    }

    long nowMs() {
        return nowMs;
    }

    /** Does nothing if that time has passed. */
    void advanceTo(long timeMs) {
        nowMs = Math.max(nowMs, timeMs);
    }
}
