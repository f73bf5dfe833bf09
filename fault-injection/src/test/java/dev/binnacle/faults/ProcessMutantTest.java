package dev.binnacle.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that the mutants match the current sources. {@link ProcessMutantSearch} checks that campaigns find them, which
 * takes 45 minutes.
 */
class ProcessMutantTest {
    private static final Path CHECKOUT = Path.of("..");

    @ParameterizedTest
    @EnumSource(ProcessMutant.class)
    void each_mutant_applies_to_the_current_sources(ProcessMutant mutant) throws IOException {
        for (ProcessMutant.SourceEdit edit : mutant.edits()) {
            String source = Files.readString(CHECKOUT.resolve(edit.path()));

            assertThat(edit.applyTo(source)).isNotEqualTo(source);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(ProcessMutant.class)
    void each_mutant_compiles(ProcessMutant mutant, @TempDir Path directory) throws IOException {
        assertThat(ProcessMutantSearch.compile(mutant, CHECKOUT, directory))
                .isDirectoryRecursivelyContaining("glob:**.class");
    }

    @Test
    void the_results_file_names_only_existing_mutants() throws IOException {
        List<String> mutants = Stream.of(ProcessMutant.values()).map(Enum::name).toList();

        assertThat(mutants)
                .containsAll(ProcessMutantSearch.rows(CHECKOUT.resolve(ProcessMutantSearch.RESULTS_FILE))
                        .keySet());
    }

    @Test
    void production_code_does_not_refer_to_mutants() throws IOException {
        for (String sources : List.of("impl", "fault-injection/src/main")) {
            try (Stream<Path> files = Files.walk(CHECKOUT.resolve(sources))) {
                for (Path file : files.filter(each -> each.toString().matches(".*/src/main/.*\\.(java|txt)"))
                        .toList()) {
                    assertThat(Files.readString(file))
                            .as(file.toString())
                            .doesNotContain("ProcessMutant", "CodeMutant");
                }
            }
        }
    }
}
