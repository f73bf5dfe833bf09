package dev.binnacle.reports.figure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.reports.compare.ResultTable;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StepSummaryTest {
    @Test
    void the_results_of_a_bench_stay_text_and_need_no_table_of_runs(@TempDir Path folder) throws IOException {
        StepSummary summary = new StepSummary();
        summary.addTable(new ResultTable(List.of("case", "my|store"), List.of(List.of("<put>", "1.0"))));

        summary.appendTo(folder.resolve("summary.md"), "Bench VALID", List.of());

        assertThat(folder.resolve("summary.md")).hasContent("""

                ### Bench VALID

                | case | my\\|store |
                |---|---|
                | \\<put\\> | 1.0 |
                """);
    }

    @Test
    void the_worst_run_comes_first_and_its_text_stays_text(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("summary.md"), "earlier\n");
        StepSummary summary = new StepSummary();
        summary.addRun("seed 1", RunVerdict.VALID, List.of(ValidatorResult.of("load", RunVerdict.VALID, "Fine.", 1)));
        summary.addRun(
                "a|b",
                RunVerdict.INVALID,
                List.of(ValidatorResult.of("logs", RunVerdict.INVALID, "<b>\n![x](y) ~z~ $1", 1)));

        summary.appendTo(file, "INVALID", List.of("Not judged: *leases*."));

        assertThat(file).hasContent("""
                earlier

                ### INVALID

                | run | verdict | findings |
                |---|---|---|
                | a\\|b | INVALID | logs: \\<b\\> !\\[x\\](y) \\~z\\~ \\$1 |
                | seed 1 | VALID |  |

                Not judged: \\*leases\\*.
                """);
    }
}
