package dev.binnacle.checker.cycles;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.search.Budget;
import java.util.Arrays;
import java.util.function.Function;

/**
 * Chooses for each read of a repeated value the write that it saw, depth first. Without the reads whose choice is open
 * a history has fewer constraints, so a violation then holds for all their choices. The read that most often had no
 * possible write is chosen next, so that a few contradicting reads are not tried again for every choice of the others.
 */
public final class ChoiceSearch {
    /** Stands for a choice that is not made yet. */
    public static final int OPEN = -1;

    private ChoiceSearch() {}

    /**
     * Returns whether some complete choice passes. If so, it was the last one that was checked.
     *
     * @param alternativeCounts for each read; there is at least one read
     */
    public static Verdict search(int[] alternativeCounts, Function<int[], Verdict> check, Budget budget) {
        int[] chosen = new int[alternativeCounts.length];
        int[] failures = new int[chosen.length];
        int[] readAt = new int[chosen.length]; // by depth
        Arrays.fill(chosen, OPEN);
        boolean isDeadEnd = true; // whether no write has passed for the deepest read
        for (int depth = 0; depth >= 0; ) {
            int read = readAt[depth];
            if (++chosen[read] == alternativeCounts[read]) {
                failures[read] += isDeadEnd ? 1 : 0;
                isDeadEnd = false;
                chosen[read] = OPEN;
                depth--;
                continue;
            }
            Verdict verdict = budget.isExhaustedNow() ? Verdict.UNDECIDED : check.apply(chosen);
            if (verdict == Verdict.UNDECIDED || (verdict == Verdict.LINEARIZABLE && depth + 1 == chosen.length)) {
                return verdict;
            }
            if (verdict == Verdict.LINEARIZABLE) {
                readAt[++depth] = mostFailed(chosen, failures);
                isDeadEnd = true;
            }
        }
        return Verdict.VIOLATION;
    }

    private static int mostFailed(int[] chosen, int[] failures) {
        int best = OPEN;
        for (int read = 0; read < chosen.length; read++) {
            if (chosen[read] == OPEN && (best == OPEN || failures[read] > failures[best])) {
                best = read;
            }
        }
        return best;
    }
}
