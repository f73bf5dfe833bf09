package dev.binnacle.simulation.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.simulation.scenario.ScenarioFormat;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A regression scenario is worth running only while it fails with its bug. */
class FixedBugTest {
    /** Any change of a member changes the order of its threads, so the bug may need another seed. */
    private static final int SEED_COUNT_MAX = 300;

    /** The remainder of a seed by this number decides how a run ends, and what is checked in it. */
    private static final int SEED_STEP = 16;

    @Tag("exhaustive")
    @ParameterizedTest
    @EnumSource
    void the_scenario_fails_with(FixedBug bug) throws IOException, ClassNotFoundException {
        MutantSearch search = new MutantSearch(bug.changes());
        String scenario = bug.scenario();
        long seed = ScenarioFormat.parse(scenario).seed();

        assertThat(LongStream.range(0, SEED_COUNT_MAX)
                        .mapToObj(
                                count -> scenario.replace("run seed=" + seed, "run seed=" + (seed + SEED_STEP * count)))
                        .anyMatch(text -> search.violationInScenario(text).isPresent()))
                .as("%s fails with its seed or one of %d others", bug.fileName(), SEED_COUNT_MAX)
                .isTrue();
    }

    @Test
    void every_regression_scenario_has_its_bug() {
        assertThat(new File("src/test/resources/regressions").list())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(FixedBug.values()).map(FixedBug::fileName).toList());
    }

    @ParameterizedTest
    @EnumSource
    void the_text_to_change_is_in_the_source(FixedBug bug) throws IOException {
        for (SourceChange change : bug.changes()) {
            String source = Files.readString(change.sourceFile());
            assertThat(change.applyTo(source)).isNotEqualTo(source);
        }
    }
}
