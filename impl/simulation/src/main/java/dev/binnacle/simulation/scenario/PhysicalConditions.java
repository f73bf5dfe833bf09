package dev.binnacle.simulation.scenario;

/**
 * How slow disks, links and processors are, and what {@code docs/concepts/progress.md} promises under them with default
 * flags. All limits of time that the simulation checks in physical runs stand here.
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

    private static final long ELECTION_MS = 1_000;

    /** A leader whose link is slower than the limits may take this long for each message. */
    public static final long SLOW_MESSAGE_MS_MAX = 60 * ELECTION_MS;

    /** A connection that hangs silently is closed after this time. */
    public static final int IDLE_TIMEOUT_MS = 5_000;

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

    /**
     * The time after a change within which a majority serves again, if none of it lacks much data.
     *
     * @param haveOthersStopped whether the members that have a fault have simply stopped
     * @param hasHung whether a connection has hung without an error in that time
     */
    public long recoveryMs(boolean haveOthersStopped, boolean hasHung) {
        return (haveOthersStopped ? 5 : 20) * ELECTION_MS
                + (hasHung ? IDLE_TIMEOUT_MS : 0)
                + 10 * syncMs
                + 10 * delayMs();
    }

    /**
     * The time within which a member serves a request while its leader stays. A write may wait for the sync that is
     * running, for that of a compaction of the log, and for its own. */
    public long responseMs() {
        return 2 * ELECTION_MS + 3 * syncMs + 4 * delayMs();
    }

    /** The time for moving data to a member. Each mebibyte also waits for the window of TCP to open, and for a disk. */
    public double transferMs(long sizeBytes) {
        return TRANSFER_FACTOR_MAX * sizeBytes * Byte.SIZE / kbits
                + (double) sizeBytes / MEBIBYTE * (8 * delayMs() + syncMs);
    }

    private long delayMs() {
        return roundTripMs + (cpuPercent < FAST.cpuPercent ? THROTTLED_MS_TIMES_PERCENT / cpuPercent : 0);
    }
}
