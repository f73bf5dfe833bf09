package dev.binnacle.statemachine.members;

/**
 * The numbers with which a cluster begins after a restore for running clients. No backup knows what clients have seen
 * since, so they count the time since 2025, faster than a cluster uses them on average. The rates keep revisions below
 * 10^14, which clients in Lua print exactly, until 2056, and terms below 2^31 until 2042.
 */
public final class RestoreClock {
    private static final long EPOCH_MS = 1_735_689_600_000L;
    private static final long REVISIONS_PER_MS = 100;
    private static final long MS_PER_TERM = 250;

    private RestoreClock() {}

    public static long revisionAt(long wallTimeMs) {
        return (wallTimeMs - EPOCH_MS) * REVISIONS_PER_MS;
    }

    public static long termAt(long wallTimeMs) {
        return (wallTimeMs - EPOCH_MS) / MS_PER_TERM;
    }
}
