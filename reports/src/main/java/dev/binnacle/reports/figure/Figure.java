package dev.binnacle.reports.figure;

import dev.binnacle.reports.run.RunVerdict;
import java.util.List;
import java.util.Map;

/**
 * The content of one marked place in a Markdown page.
 *
 * @param pictures the content of each file that the text refers to, by its path relative to the page
 * @param problems what the runs show that must not be so; a figure without problems is VALID
 */
record Figure(String markdown, Map<String, String> pictures, List<String> problems) {
    /** Thrown if the runs lack something that a figure needs. */
    static final class MissingRunsException extends Exception {
        MissingRunsException(String missing) {
            super(missing);
        }
    }

    Figure {
        pictures = Map.copyOf(pictures);
        problems = List.copyOf(problems);
    }

    RunVerdict verdict() {
        return problems.isEmpty() ? RunVerdict.VALID : RunVerdict.INVALID;
    }
}
