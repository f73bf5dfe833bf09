package dev.binnacle.reports.figure;

import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** The verdicts of some runs in Markdown, for the summary of a step in GitHub Actions. */
public final class StepSummary {
    /** GitHub drops a summary of more than 1 MiB. */
    private static final int RUN_COUNT_MAX = 50;

    private static final int FINDING_LENGTH_MAX = 1_000;

    private record Run(String title, RunVerdict verdict, String findings) {}

    private final List<Run> runs = new ArrayList<>();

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

    /** Appends, because other commands of the step may have written to the file. The worst runs come first. */
    public void appendTo(Path file, String heading, List<String> remarks) throws IOException {
        StringBuilder text = new StringBuilder("\n### " + Markdown.text(heading) + "\n\n");
        text.append(Markdown.tableHead("run", "verdict", "findings"));
        runs.stream()
                .sorted((one, other) -> other.verdict().compareTo(one.verdict()))
                .limit(RUN_COUNT_MAX)
                .map(run -> List.of(Markdown.text(run.title()), run.verdict().name(), Markdown.text(run.findings())))
                .forEach(cells -> text.append(Markdown.row(cells)));
        if (runs.size() > RUN_COUNT_MAX) {
            text.append("\nThe table has the worst " + RUN_COUNT_MAX + " of " + runs.size() + " runs.\n");
        }
        remarks.forEach(
                remark -> text.append('\n').append(Markdown.text(remark)).append('\n'));
        Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
