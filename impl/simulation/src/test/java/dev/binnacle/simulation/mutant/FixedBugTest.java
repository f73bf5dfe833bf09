package dev.binnacle.simulation.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A regression scenario is worth running only while it fails with its bug. */
class FixedBugTest {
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
