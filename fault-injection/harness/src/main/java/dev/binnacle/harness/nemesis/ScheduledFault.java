package dev.binnacle.harness.nemesis;

import java.util.List;

/**
 * A line of a schedule.
 *
 * @param atNs the start, counted from the start of the load
 * @param words the fault and its parameters
 * @param durationNs the time until the fault is healed; 0 for an operation that needs no healing
 */
public record ScheduledFault(long atNs, List<String> words, long durationNs) {
    public ScheduledFault {
        words = List.copyOf(words);
    }

    /** Returns a time in seconds, or in milliseconds if it is not a whole number of seconds. */
    public static String format(long ns) {
        long ms = ns / 1_000_000;
        return ms % 1_000 == 0 ? ms / 1_000 + "s" : ms + "ms";
    }

    @Override
    public String toString() {
        return "at " + format(atNs) + " " + String.join(" ", words)
                + (durationNs > 0 ? " for " + format(durationNs) : "");
    }
}
