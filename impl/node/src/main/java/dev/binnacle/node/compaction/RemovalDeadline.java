package dev.binnacle.node.compaction;

import java.time.Duration;

/**
 * Spreads the records of a compaction evenly over the time until its deadline, and says how many are due. It counts
 * time and not slices, so a busy machine, on which slices are late, gets larger ones.
 */
final class RemovalDeadline {
    /**
     * A million records get 75 s. After the longest wait for watches, that leaves a reserve within two minutes, and
     * Kubernetes compacts every five.
     */
    private static final Duration TIME_MIN = Duration.ofSeconds(15);

    private static final long NS_PER_RECORD = 60_000;

    private final double recordsPerNsMax;
    private double recordsPerNs;
    private double dueCount;
    private long countedNs;

    /** An operator's flags may allow fewer records than the deadline needs: so many in each interval. */
    RemovalDeadline(int recordCountMax, Duration interval) {
        this.recordsPerNsMax = (double) recordCountMax / Math.max(1, interval.toNanos());
    }

    /**
     * Begins a deadline. One that is still running does not get later.
     *
     * @param recordCount all that are left, or more; a larger count only makes the removal quicker
     */
    void begin(long recordCount, long nowNs) {
        dueCount = Math.max(0, countUntil(nowNs));
        double needed = recordCount / (TIME_MIN.toNanos() + (double) recordCount * NS_PER_RECORD);
        recordsPerNs = Math.min(recordsPerNsMax, Math.max(recordsPerNs, needed));
    }

    /** The records that should have been visited by now, and have not. */
    long dueCount(long nowNs) {
        return (long) countUntil(nowNs);
    }

    private double countUntil(long nowNs) {
        dueCount += recordsPerNs * (nowNs - countedNs);
        countedNs = nowNs;
        return dueCount;
    }

    void visited(int recordCount) {
        dueCount -= recordCount;
    }

    /** Nothing is due until the next {@link #begin}. */
    void end() {
        recordsPerNs = 0;
        dueCount = 0;
    }
}
