package dev.binnacle.spec.trace;

import java.util.ArrayList;
import java.util.List;

/**
 * Terms of consecutive entries in the format of a trace: {@code 3x2,1x4} is three entries of term 2 and one of term 4.
 *
 * @param lastTerm term of the last entry, 0 for none
 */
public record TermRuns(long count, long lastTerm) {
    /** One for each term. */
    public static List<TermRuns> split(String text) {
        List<TermRuns> runs = new ArrayList<>();
        for (String part : text.equals("-") ? new String[0] : text.split(",", -1)) {
            TermRuns run = of(part);
            boolean continues = !runs.isEmpty() && runs.getLast().lastTerm == run.lastTerm;
            runs.add(continues ? new TermRuns(runs.removeLast().count + run.count, run.lastTerm) : run);
        }
        return runs;
    }

    static TermRuns of(String text) {
        if (text.equals("-")) {
            return new TermRuns(0, 0);
        }
        long count = 0;
        long lastTerm = 0;
        for (String run : text.split(",", -1)) {
            String[] parts = run.split("x", -1);
            count += Long.parseLong(parts[0]);
            lastTerm = Long.parseLong(parts[1]);
        }
        return new TermRuns(count, lastTerm);
    }
}
