package dev.binnacle.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.search.Reduction;
import dev.binnacle.checker.search.Reductions;
import dev.binnacle.history.History;
import dev.binnacle.seeds.Seeds;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each setting turns off the reductions that would decide a history before a later search sees it. */
class ReductionSettingsTest {
    @Test
    void each_search_agrees_with_the_exhaustive_one() {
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
        for (long seed : Seeds.from(0, 10_000)) {
            History history = SearchProperties.randomHistory(seed);
            Verdict expected = SearchProperties.exhaustiveVerdict(history);
            for (Reductions reductions : settings) {
                assertThat(SearchProperties.verdict(history, reductions))
                        .as("wrong verdict for seed %d with setting %d", seed, settings.indexOf(reductions))
                        .isEqualTo(expected);
            }
        }
    }

    private static Reductions without(Reduction... off) {
        Set<Reduction> on = EnumSet.allOf(Reduction.class);
        on.removeAll(Set.of(off));
        return Reductions.only(on);
    }
}
