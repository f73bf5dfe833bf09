package dev.binnacle.replication.rules;

import dev.binnacle.statemachine.members.RestoreClock;

/** The order to continue with the data of one survivor, and the time that it names. */
public record Rescue(String survivorName, long orderedAtMs) {
    /** An order names a whole second, so it may have been given up to this much later than it says. */
    private static final long ROUNDING_MS = 1_000;

    private static final long CLOCK_TOLERANCE_MS = 2_000;

    /**
     * The record of a restored data dir names the order under which it has run, so that no clock can repeat that order.
     * Other data is spared if it was restored after the order. A date in the future comes from a wrong clock, and
     * spares nothing.
     *
     * @param restoredAtMs from the record; 0 if it has none
     * @param term of the data, which a restore for running clients has taken from the clock
     */
    public boolean isOutdated(long restoredAtMs, long term, long nowMs) {
        long date = Math.max(term, RestoreClock.termAt(restoredAtMs - ROUNDING_MS));
        return restoredAtMs != orderedAtMs
                && (date < RestoreClock.termAt(orderedAtMs) || date > RestoreClock.termAt(nowMs + CLOCK_TOLERANCE_MS));
    }
}
