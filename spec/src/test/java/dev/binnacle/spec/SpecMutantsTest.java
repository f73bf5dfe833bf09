package dev.binnacle.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Mutants of the specification. If a property or bound does not detect a mutant, it would not detect the same mistake
 * in the specification either.
 */
@Tag("exhaustive")
class SpecMutantsTest {
    private static final int MUTANT_COUNT_MIN = 15;

    private static final SpecTables TABLES = SpecTables.load();
    private static List<ModelCheckResult> results = List.of();

    @BeforeAll
    static void check_every_mutant() throws IOException {
        results = new CheckRunner(TABLES, false).mutants(TABLES.mutants(), result -> {});
        Path table = Files.createDirectories(Path.of("target", "spec")).resolve("mutants.txt");
        Files.write(table, results.stream().map(ModelCheckResult::summary).toList());
    }

    @TestFactory
    Stream<DynamicTest> tlc_finds_every_mutant() {
        return results.stream()
                .map(result -> DynamicTest.dynamicTest(
                        result.subject(),
                        () -> assertThat(result.isAsExpected())
                                .as(() -> result.summary() + "\n"
                                        + result.report().output())
                                .isTrue()));
    }

    @Test
    void there_are_enough_mutants() {
        assertThat(TABLES.mutants()).hasSizeGreaterThanOrEqualTo(MUTANT_COUNT_MIN);
    }
}
