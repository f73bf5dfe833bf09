package dev.binnacle.backup;

/** The true time of a test, since 1970. */
public final class VirtualTime {
    private long nowMs;

    VirtualTime() {
        this(1_800_000_000_000L);
    }

    public VirtualTime(long startMs) {
        this.nowMs = startMs;
    }

    public long nowMs() {
        return nowMs;
    }

    /** Does nothing if that time has passed. */
    void advanceTo(long timeMs) {
        nowMs = Math.max(nowMs, timeMs);
    }
}
