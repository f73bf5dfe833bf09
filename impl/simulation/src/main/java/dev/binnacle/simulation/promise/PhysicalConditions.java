package dev.binnacle.simulation.promise;

/**
 * How slow disks, links and processors are. {@link TimeLimit} says what is promised under these conditions.
 *
 * @param roundTripMs includes the queue of a full link
 * @param cpuPercent the share of one core that a member gets; 100 for as much as it needs
 */
public record PhysicalConditions(long syncMs, long roundTripMs, long kbits, int cpuPercent) {
    public static final PhysicalConditions FAST = new PhysicalConditions(0, 1, 1_000_000, 100);

    /** The worst value of each kind for which the promise holds. */
    public static final PhysicalConditions LIMITS = new PhysicalConditions(2_000, 500, 2_000, 10);

    /** A transfer sends at most this multiple of its size. */
    public static final double TRANSFER_FACTOR_MAX = 1.5;

    /** A member that has used up a tenth of a core may wait half a second, on each way of a message. */
    private static final long THROTTLED_MS_TIMES_PERCENT = 5_000;

    private static final int MEBIBYTE = 1 << 20;

    /** The worse value of each kind. */
    public PhysicalConditions and(PhysicalConditions other) {
        return new PhysicalConditions(
                Math.max(syncMs, other.syncMs),
                Math.max(roundTripMs, other.roundTripMs),
                Math.min(kbits, other.kbits),
                Math.min(cpuPercent, other.cpuPercent));
    }

    public boolean arePromised() {
        return and(LIMITS).equals(LIMITS);
    }

    /** The time for moving data to a member. Each mebibyte also waits for the window of TCP to open, and for a disk. */
    public double transferMs(long sizeBytes) {
        return TRANSFER_FACTOR_MAX * sizeBytes * Byte.SIZE / kbits
                + (double) sizeBytes / MEBIBYTE * (8 * delayMs() + syncMs);
    }

    /** How long a member with this share of a core may be held up at a time. */
    public static long throttledMsMax(int cpuPercent) {
        return cpuPercent < FAST.cpuPercent ? THROTTLED_MS_TIMES_PERCENT / cpuPercent : 0;
    }

    long delayMs() {
        return roundTripMs + throttledMsMax(cpuPercent);
    }
}
