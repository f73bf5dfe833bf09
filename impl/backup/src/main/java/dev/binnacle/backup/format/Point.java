package dev.binnacle.backup.format;

import java.time.Instant;

/**
 * A state in the history of a cluster.
 *
 * @param index of the last log entry in it; in a backup of etcd, the revision
 * @param timeMs when the member that wrote it down had that state, since 1970
 */
public record Point(long index, long revision, long timeMs, Timing timing) {
    /** Times may go back this much without meaning a wrong clock, because the members have different clocks. */
    public static final long SKEW_MS_MAX = 1_000;

    /** What the time says about the changes since the point before. */
    public enum Timing {
        /** They were applied at this time. */
        EXACT,
        /** They were applied at this time or earlier: the member had restarted, or was behind its cluster. */
        LATE,
        /** The clocks of the member and of the target disagreed, so the time may be anything. */
        DOUBTED
    }

    public Point(long index, long revision, long timeMs) {
        this(index, revision, timeMs, Timing.EXACT);
    }

    public Point with(Timing other) {
        return new Point(index, revision, timeMs, other);
    }

    /** Whether the clock was set back between an earlier point and this one. */
    public boolean stepsBackFrom(Point earlier) {
        return timeMs < earlier.timeMs - SKEW_MS_MAX;
    }

    /** The revision and the time, for people. */
    public String describe() {
        return "revision " + revision + " (" + Instant.ofEpochMilli(timeMs)
                + (timing == Timing.DOUBTED ? " by a doubted clock)" : ")");
    }
}
