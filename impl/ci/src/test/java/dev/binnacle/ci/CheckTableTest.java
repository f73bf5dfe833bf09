package dev.binnacle.ci;

import static dev.binnacle.ci.Checkout.REAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table of this checkout, and tables that are refused. */
class CheckTableTest {
    private final CheckTable table;

    CheckTableTest() throws IOException {
        table = CheckTable.read(REAL);
    }

    @Test
    void the_page_shows_the_table() throws IOException {
        assertThat(Files.readString(REAL.resolve(TablePage.FILE)))
                .withFailMessage("%s is out of date; run: bash .ci/run --write-page", TablePage.FILE)
                .isEqualTo(TablePage.updated(REAL, table));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void every_suite_has_a_check_except_that_of_a_release() throws IOException {
        try (Stream<Path> files = Files.walk(REAL.resolve("impl/system-tests/src/test/sh"), 2)) {
            assertThat(files.filter(file -> Files.isRegularFile(file) && Files.isExecutable(file)))
                    .map(file -> String.valueOf(file.getFileName()))
                    .filteredOn(suite -> !suite.equals("release"))
                    .as("the suites, each of which needs a row in .ci/checks")
                    .hasSameElementsAs(table.rows().stream()
                            .flatMap(row -> TablePage.suitesOf(row).stream())
                            .toList());
        }
    }

    @Test
    void whatever_a_check_covers_exists() {
        assertThat(table.rows().stream().flatMap(row -> row.covers().stream()))
                .allSatisfy(path -> assertThat(REAL.resolve(path)).exists());
    }

    @Test
    void each_check_can_be_chosen_without_others() {
        for (Form form : Form.values()) {
            assertThat(table.checksOf(form))
                    .allSatisfy(
                            check -> assertThat(table.named(check.name(), form)).containsExactly(check));
        }
    }

    @Test
    void every_preparation_is_needed() {
        List<Check> checks =
                table.rows().stream().filter(row -> !row.isPreparation()).toList();

        assertThat(table.withNeeds(checks)).isEqualTo(table.rows());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void bash_can_parse_every_command(@TempDir Path folder) throws Exception {
        Checkout scratch = new Checkout(folder);
        scratch.write(
                "commands",
                table.rows().stream()
                        .flatMap(row -> row.commands().values().stream())
                        .collect(Collectors.joining("\n)\n(\n", "(\n", "\n)\n")));

        scratch.bash("bash -n commands");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    [a];gate true                             | at [a]: it has no claim
                    [a];claim c                               | at [a]: it has no command
                    [a];claim c;gate true;gate false          | neither a name nor a new field: gate false
                    [a];claim c;nigth true                    | neither a name nor a new field: nigth true
                    [a];claim c;gate true;alone yes           | alone must be clock or build
                    [a];claim c;gate true;needs a             | a needs [a], which are not all above it
                    [a];claim c;gate true;[a];claim c;gate :  | has a twice
                    """)
    void a_wrong_table_is_refused(String lines, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new CheckTable(CheckParser.parse(lines.replace(';', '\n'))))
                .withMessageContaining(message);
    }
}
