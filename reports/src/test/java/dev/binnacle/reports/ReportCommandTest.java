package dev.binnacle.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.cli.Main;
import dev.binnacle.reports.run.RunVerdict;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("full")
class ReportCommandTest {
    @TempDir
    Path directory;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @ParameterizedTest
    @CsvSource({"VALID,0", "INVALID,1", "UNKNOWN,2"})
    void the_exit_code_follows_the_verdict(RunVerdict verdict, int exitCode) throws Exception {
        Path run = CampaignFixture.write(directory.resolve("run"), 3, verdict);

        assertThat(report(run.toString())).isEqualTo(exitCode);

        assertThat(text(out)).startsWith(verdict + "  20261125T031500-3  ").hasLineCount(1);
        assertThat(run.resolve("report.html")).exists();
        assertThat(run.resolve("report.json")).exists();
        assertThat(run.resolve("junit.xml")).exists();
    }

    @Test
    void the_out_option_sets_the_file_of_the_page() throws Exception {
        Path run = CampaignFixture.write(directory.resolve("run"), 3, RunVerdict.VALID);

        assertThat(report(
                        run.toString(),
                        "--out",
                        directory.resolve("sent/page.html").toString()))
                .isZero();

        assertThat(directory.resolve("sent/page.html")).exists();
        assertThat(run.resolve("report.html")).doesNotExist();
    }

    @Test
    void a_directory_of_runs_gets_an_index_with_links() throws Exception {
        CampaignFixture.write(directory.resolve("a"), 3, RunVerdict.VALID);
        CampaignFixture.write(directory.resolve("b"), 4, RunVerdict.UNKNOWN);
        BenchFixture.write(directory.resolve("c"), 5, 1, 0);
        BenchFixture.write(directory.resolve("d"), 6, 1, 1);

        assertThat(report(directory.toString())).isEqualTo(2);

        assertThat(text(out)).hasLineCount(5).endsWith("index of 4 runs: " + directory.resolve("index.html") + "\n");
        assertThat(Files.readString(directory.resolve("index.html")))
                .contains(
                        "href=\"a/report.html\"",
                        "href=\"d/report.html\"",
                        "<b>durability</b>: The final reads failed.")
                .contains("put-100x10 · throughput", "campaigns · longest unavailable window");
    }

    @Test
    void a_malformed_run_does_not_prevent_the_other_reports() throws Exception {
        CampaignFixture.write(directory.resolve("good"), 3, RunVerdict.VALID);
        Path bad = CampaignFixture.write(directory.resolve("bad"), 4, RunVerdict.VALID);
        Files.writeString(bad.resolve("faults.jsonl"), "{\"fault\":}\n");

        assertThat(report(directory.toString())).isEqualTo(3);

        assertThat(text(err))
                .isEqualTo(bad.resolve("faults.jsonl")
                        + ":1: Unexpected character ('}' (code 125)): expected a valid value"
                        + " (JSON String, Number, Array, Object or token 'null', 'true' or 'false')\n");
        assertThat(directory.resolve("good/report.html")).exists();
    }

    @Test
    void a_directory_without_a_run_is_bad_input() {
        assertThat(report(directory.resolve("nothing").toString())).isEqualTo(3);
        assertThat(text(err)).contains("nothing: is not a run directory: it has no run.json");

        assertThat(report()).isEqualTo(3);
        assertThat(text(err)).contains("Missing required parameter: 'RUN_DIR'");
    }

    @Test
    void without_runs_only_the_figures_with_a_file_of_results_are_rewritten() throws Exception {
        String ofRuns = "<!-- figure: bench-machine -->\nold\n<!-- end of figure -->\n";
        Path page = Files.writeString(directory.resolve("page.md"), ofRuns);
        assertThat(report("--update", page.toString())).isEqualTo(3);
        assertThat(text(err)).contains("All figures of these pages need runs");

        Files.writeString(directory.resolve("rounds.tsv"), "run\trounds\t3\n");
        Files.writeString(page, ofRuns + "<!-- figure: raft-libraries rounds.tsv run -->\n<!-- end of figure -->\n");

        assertThat(report("--update", page.toString())).isZero();
        assertThat(Files.readString(page)).startsWith(ofRuns).contains("| rounds | 3 |");
    }

    @Test
    void help_has_examples() {
        assertThat(report("--help")).isZero();
        assertThat(text(out)).contains("Examples:", "./binnacle report runs ", "Exit codes: 0 all VALID");
    }

    private int report(String... arguments) {
        return Main.run(
                Stream.concat(Stream.of("report"), Arrays.stream(arguments)).toArray(String[]::new),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
    }

    private static String text(ByteArrayOutputStream stream) {
        return stream.toString(StandardCharsets.UTF_8);
    }
}
