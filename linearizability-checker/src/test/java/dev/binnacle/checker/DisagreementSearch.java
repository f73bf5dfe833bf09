package dev.binnacle.checker;

import dev.binnacle.checker.search.Reduction;
import dev.binnacle.checker.search.Reductions;
import dev.binnacle.history.History;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Loaded once per mutant; finds a history for which the mutant returns a wrong verdict. */
final class DisagreementSearch {
    private DisagreementSearch() {}

    /**
     * The index of the first history whose verdict is wrong, or missing because its witness does not replay; -1 if
     * there is none.
     */
    static int firstDisagreement(List<History> histories, boolean[] isLinearizable) {
        List<Reductions> settings = List.of(
                Reductions.all(),
                without(Reduction.GREEDY_PASS),
                without(Reduction.GREEDY_PASS, Reduction.RANDOMIZED_BACKTRACKING),
                without(
                        Reduction.GREEDY_PASS,
                        Reduction.RANDOMIZED_BACKTRACKING,
                        Reduction.ZONES,
                        Reduction.UNSOURCED_READS,
                        Reduction.DEPTH_FIRST),
                without(
                        Reduction.GREEDY_PASS,
                        Reduction.RANDOMIZED_BACKTRACKING,
                        Reduction.ZONES,
                        Reduction.UNSOURCED_READS,
                        Reduction.LOST_STATES),
                without(
                        Reduction.GREEDY_PASS,
                        Reduction.RANDOMIZED_BACKTRACKING,
                        Reduction.DEPTH_FIRST,
                        Reduction.DOMINANCE));
        for (int index = 0; index < isLinearizable.length; index++) {
            Verdict expected = isLinearizable[index] ? Verdict.LINEARIZABLE : Verdict.VIOLATION;
            for (Reductions reductions : settings) {
                if (SearchProperties.verdict(histories.get(index), reductions) != expected) {
                    return index;
                }
            }
        }
        return -1;
    }

    private static Reductions without(Reduction... off) {
        Set<Reduction> on = EnumSet.allOf(Reduction.class);
        on.removeAll(Set.of(off));
        return Reductions.only(on);
    }
}
