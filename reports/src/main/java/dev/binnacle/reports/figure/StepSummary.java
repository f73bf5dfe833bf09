package dev.binnacle.reports.figure;

import dev.binnacle.reports.compare.ResultTable;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** The verdicts of some runs, or the results of a bench, in Markdown, for the summary of a step in GitHub Actions. */
public final class StepSummary {
    /** GitHub drops a summary of more than 1 MiB. */
    private static final int ROW_COUNT_MAX = 50;

    private static final int FINDING_LENGTH_MAX = 1_000;

    private record Run(String title, RunVerdict verdict, String findings) {}

    private final List<Run> runs = new ArrayList<>();
    private final List<ResultTable> tables = new ArrayList<>();

    public void addRun(String title, RunVerdict verdict, List<ValidatorResult> results) {
        String findings = String.join(
                " ",
                results.stream()
                        .filter(result -> result.verdict().compareTo(RunVerdict.VALID) > 0)
                        .map(result -> result.name() + ": " + result.summary())
                        .toList());
        runs.add(new Run(
                title,
                verdict,
                findings.length() <= FINDING_LENGTH_MAX
                        ? findings
                        : findings.substring(0, FINDING_LENGTH_MAX) + " ..."));
    }

    /** Adds results of a bench, which should have their worst rows first. */
    public void addTable(ResultTable table) {
        tables.add(table);
    }

    /** Appends, because other commands of the step may have written to the file. The worst runs come first. */
    public void appendTo(Path file, String heading, List<String> remarks) throws IOException {
        StringBuilder text = new StringBuilder("\n### " + Markdown.text(heading) + "\n");
        List<List<String>> worstFirst = runs.stream()
                .sorted((one, other) -> other.verdict().compareTo(one.verdict()))
                .map(run -> List.of(run.title(), run.verdict().name(), run.findings()))
                .toList();
        text.append(table(List.of("run", "verdict", "findings"), worstFirst, "worst", "runs"));
        tables.forEach(each -> text.append(table(each.titles(), each.rows(), "first", "rows")));
        remarks.forEach(
                remark -> text.append('\n').append(Markdown.text(remark)).append('\n'));
        Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private static String table(List<String> titles, List<List<String>> rows, String which, String noun) {
        if (rows.isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder("\n");
        text.append(Markdown.tableHead(titles.stream().map(Markdown::text).toArray(String[]::new)));
        rows.stream()
                .limit(ROW_COUNT_MAX)
                .forEach(row -> text.append(
                        Markdown.row(row.stream().map(Markdown::text).toList())));
        if (rows.size() > ROW_COUNT_MAX) {
            text.append(
                    "\nThe table has the " + which + " " + ROW_COUNT_MAX + " of " + rows.size() + " " + noun + ".\n");
        }
        return text.toString();
    }
}
