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
import org.junit.jupiter.api.TestFactory;

/** Checks every small model with TLC. The checks run once, in parallel; each test looks at one result. */
@Tag("exhaustive")
class SpecModelsTest {
    private static List<ModelCheckResult> results = List.of();

    @BeforeAll
    static void check_the_small_models() throws IOException {
        SpecTables tables = SpecTables.load();
        results = new CheckRunner(tables, false).models(tables.smallModels(), result -> {}, line -> {});
        Path table = Files.createDirectories(Path.of("target", "spec")).resolve("models.txt");
        Files.write(table, results.stream().map(ModelCheckResult::summary).toList());
    }

    @TestFactory
    Stream<DynamicTest> every_small_model_holds_in_as_many_states_as_the_table_says() {
        return results.stream()
                .map(result -> DynamicTest.dynamicTest(
                        result.subject(),
                        () -> assertThat(result.isAsExpected())
                                .as(() -> result.summary() + "\n"
                                        + result.report().output())
                                .isTrue()));
    }
}
