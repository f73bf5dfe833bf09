package dev.binnacle.reports.run;

/** An interval in nanoseconds since the start of the run. */
public record TimeInterval(long fromNs, long toNs) {
    public TimeInterval {
        requireOrdered(fromNs, toNs);
    }

    static void requireOrdered(long fromNs, long toNs) {
        if (fromNs < 0 || toNs < fromNs) {
            throw new IllegalArgumentException(
                    "the interval ends before it starts: from " + fromNs + " to " + toNs + " ns");
        }
    }

    public double seconds() {
        return (toNs - fromNs) / 1e9;
    }
}
