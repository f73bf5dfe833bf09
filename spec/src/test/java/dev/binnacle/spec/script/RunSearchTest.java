package dev.binnacle.spec.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.seeds.Seeds;
import dev.binnacle.spec.observed.RareSituations;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The catalogue of planted bugs runs this test on changed cores, and requires the explanation in its failure. */
class RunSearchTest {
    @Test
    @Tag("full")
    void no_run_of_the_core_fails() {
        assertNoFailure(RunSearch.find(300, line -> {}));
    }

    @Test
    @Tag("exhaustive")
    void no_run_of_the_whole_search_fails() {
        assertNoFailure(RunSearch.find(line -> {}));
    }

    @Test
    @Tag("full")
    void the_core_recovers_from_runs_that_reach_each_rare_situation() {
        var search = new RunSearch(DrivenRaft.CORE, line -> {});

        LongStream.rangeClosed(1, 60).forEach(search::run);
        search.finish();

        assertNoFailure(search.findings().stream().findFirst().map(Finding::shortestRun));
        assertThat(RareSituations.Situation.values())
                .allSatisfy(situation -> assertThat(search.situations().runCountOf(situation))
                        .as("%s", situation)
                        .isPositive());
    }

    @Test
    void random_runs_have_two_to_seven_voters() {
        Set<Integer> sizes = new TreeSet<>();
        var search = new RunSearch(
                (settings, recorder) -> {
                    sizes.add(settings.voterCount());
                    throw new AdapterException("only the size matters");
                },
                line -> {});

        Seeds.stream(1, 200)
                .forEach(seed -> assertThatThrownBy(() -> search.run(seed)).isInstanceOf(AdapterException.class));

        assertThat(sizes).containsExactly(2, 3, 4, 5, 6, 7);
    }

    private static void assertNoFailure(Optional<ScriptRun> found) {
        assertThat(found)
                .withFailMessage(() -> String.join(" ", found.orElseThrow().sentences()))
                .isEmpty();
    }
}
