package dev.binnacle.system.e2e.clients;

import java.util.Locale;

/** What a program has noticed of one call, watch or lease. Only the first two keep the rule. */
enum Outcome {
    GOES_ON,
    ERROR,
    /** Not the error that the case has tried to provoke. */
    OTHER_ERROR,
    SILENT,
    GAP,
    SPINS,
    CRASH;

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
