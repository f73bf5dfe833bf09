package dev.binnacle.mutation.planted;

import static dev.binnacle.mutation.planted.CatalogueTest.LAYOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.mutation.planted.BugCheck.CheckKind;
import dev.binnacle.mutation.worker.SeedSuite;
import dev.binnacle.simulation.SimulationResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each regression scenario with all seeds of its budget. The runner shows that these seeds catch its bug. */
@Tag("full")
class RegressionTest {
    @ParameterizedTest
    @MethodSource("scenarios")
    void a_fixed_bug_does_not_return(Path file) throws IOException {
        int seedCount = CatalogueTest.bugs().stream()
                .flatMap(bug -> bug.checks().stream())
                .filter(check -> check.kind() == CheckKind.SCENARIO
                        && LAYOUT.regressionScenario(check.subject()).equals(file))
                .mapToInt(BugCheck::seedCount)
                .max()
                .orElseThrow(() -> new AssertionError(file + " needs an entry with its bug in " + Catalogue.FOLDER));

        for (int number = 1; number <= seedCount; number++) {
            SimulationResult result = SeedSuite.runScenario(file, number);

            assertThat(result.isOk())
                    .as(() -> file.getFileName() + " with " + result.summary())
                    .isTrue();
        }
    }

    static Stream<Path> scenarios() throws IOException {
        try (Stream<Path> files = Files.list(LAYOUT.regressionScenario("any").getParent())) {
            return files.sorted().toList().stream();
        }
    }
}
