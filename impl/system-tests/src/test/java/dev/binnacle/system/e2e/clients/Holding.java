package dev.binnacle.system.e2e.clients;

import java.util.function.Supplier;

/**
 * One watch, lease or call of one program in a sequence.
 *
 * @param name is the same on each store that plays the sequence
 * @param isLockedOut whether the program lacks the valid password that it needs by now
 */
record Holding(String name, Kind kind, boolean isLockedOut, Supplier<Outcome> outcome, Supplier<String> lastError) {
    enum Kind {
        WATCH,
        /** A new watch that its client may have put on a stream whose token the members have forgotten. */
        WATCH_WITH_OLD_TOKEN,
        LEASE,
        /** Its renewals had stopped before the program logged in again. The time of the events decides its fate. */
        LATE_LEASE,
        CALL
    }

    boolean goesOn() {
        return outcome.get() == Outcome.GOES_ON;
    }

    /** Whether another store must give this to its program too. */
    boolean isRequiredOfOthers() {
        return goesOn() && !isForbidden() && kind != Kind.LATE_LEASE;
    }

    boolean isForbidden() {
        return (kind == Kind.WATCH || kind == Kind.WATCH_WITH_OLD_TOKEN) && isLockedOut;
    }

    /** The error of a call is final, whereas a library may recover from an error of a watch or a lease. */
    boolean isDecided() {
        return kind == Kind.CALL ? outcome.get() != Outcome.SILENT : goesOn();
    }
}
