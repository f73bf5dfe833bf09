package dev.binnacle.reports.run;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a run.
 *
 * @param id unique among the runs in a directory; sorts by time
 * @param title one line for display; may be empty
 */
public record RunIdentity(
        RunKind kind, String id, String title, @Nullable Long seed) {
    /** The kind of a run. */
    public enum RunKind {
        CAMPAIGN,
        BENCH;

        @Override
        public String toString() {
            return this == CAMPAIGN ? "campaign" : "bench";
        }
    }

    private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

    public RunIdentity {
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException(
                    "\"id\" is \"" + id + "\"; it must consist of letters, digits, '.', '_' and '-'");
        }
    }
}
