package dev.binnacle.harness;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.Checker;
import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.report.Report;
import dev.binnacle.history.History;
import dev.binnacle.history.HistoryReader;
import dev.binnacle.history.MalformedHistoryException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What a run has left and what has gone wrong in it, and the verdict that follows. A violation outranks all else. */
final class Evidence {
    private static final int NAME_LENGTH_MAX = 120;
    private static final Pattern FRAMEWORK = Pattern.compile("(java|jdk|org.junit|org.assertj|org.testng)\\.");

    private final Plan<?> plan;
    private final List<String> problems = new ArrayList<>();
    private final List<String> notJudged = new ArrayList<>();
    private List<String> faults = List.of("Faults: 0");
    private Path folder;
    private @Nullable HistoryFile history;
    private @Nullable Throwable cause;

    Evidence(Plan<?> plan) {
        this.plan = plan;
        this.folder = plan.output.toAbsolutePath();
    }

    /** Creates a folder that no other run has, with the name of the calling test and the seed. */
    Path createFolder() throws IOException {
        String caller = StackWalker.getInstance()
                .walk(frames -> frames.dropWhile(frame -> !frame.getClassName().equals(FaultTest.class.getName()))
                        .skip(1)
                        .filter(frame ->
                                !FRAMEWORK.matcher(frame.getClassName()).lookingAt())
                        .findFirst())
                .map(frame -> frame.getClassName().replaceFirst(".*\\.", "") + "." + frame.getMethodName())
                .orElse("run")
                .replaceAll("lambda\\$|\\$\\d+$", "")
                .replaceAll("[^\\w.]", "_");
        String name = caller.substring(0, Math.min(caller.length(), NAME_LENGTH_MAX)) + "-seed" + plan.seed;
        Path parent = Files.createDirectories(folder);
        for (int count = 1; ; count++) {
            try {
                folder = Files.createDirectory(parent.resolve(count == 1 ? name : name + "-" + count));
                return folder;
            } catch (FileAlreadyExistsException taken) {
                // The next number is tried.
            }
        }
    }

    HistoryFile createHistory() throws IOException {
        HistoryFile created = new HistoryFile(historyPath(), plan);
        history = created;
        return created;
    }

    private Path historyPath() {
        return folder.resolve("history.jsonl");
    }

    private Path pagePath() {
        return folder.resolve("page.html");
    }

    /** Adds a reason why the run cannot pass. */
    void addProblem(String problem) {
        if (!problems.contains(problem)) {
            problems.add(problem);
        }
    }

    void addProblem(String problem, Throwable reason) {
        addProblem(problem);
        cause = cause == null ? reason : cause;
    }

    boolean hasProblems() {
        return !problems.isEmpty();
    }

    void addNotJudged(String phrase) {
        if (!notJudged.contains(phrase)) {
            notJudged.add(phrase);
        }
    }

    void setFaults(List<String> lines) {
        faults = lines;
    }

    /** @throws AssertionError unless the run has passed */
    Result judge() {
        if (Thread.currentThread().isInterrupted()) {
            problems.clear();
            addProblem("the test was interrupted");
        }
        HistoryFile recorded = history;
        Optional<Report> report = Optional.empty();
        if (recorded != null && !Thread.currentThread().isInterrupted() && !(recorded.isEmpty() && hasProblems())) {
            problems.addAll(recorded.shortfalls());
            report = check();
        }
        String text = describe(report);
        if (report.isEmpty() || !report.get().isValid()) {
            throw new AssertionError(text, cause);
        }
        return new Result(text, plan.seed, historyPath(), pagePath());
    }

    /** Checks the history, and writes the page. Empty if that fails. */
    private Optional<Report> check() {
        try {
            Report checked = checkFile().withNotJudged(notJudged);
            Report report = checked.verdict() != Verdict.VIOLATION && hasProblems() ? undecided(checked) : checked;
            report.writePage(pagePath());
            return Optional.of(report);
        } catch (IOException | MalformedHistoryException | IllegalArgumentException e) {
            addProblem("the history cannot be checked: " + e.getMessage(), e);
            return Optional.empty();
        }
    }

    private Report checkFile() throws IOException, MalformedHistoryException {
        HistoryFile.conclude(historyPath(), plan, problems);
        History read = HistoryReader.read(historyPath());
        CheckOptions options =
                CheckOptions.defaults().withTimeLimit(plan.checkTimeout).withConsistency(plan.consistency);
        return plan.specification == null
                ? Checker.report(read, options.withModel(plan.model))
                : Checker.report(read, plan.specification, options);
    }

    /** The page must not show a pass for a run that has none. */
    private Report undecided(Report valid) {
        Report.ReportHeader header = valid.header();
        List<String> sentences =
                problems.stream().map(problem -> "Undecided: " + problem + ".").toList();
        problems.clear();
        return new Report(
                new Report.ReportHeader(
                        header.title(), header.model(), Verdict.UNDECIDED, header.checkNs(), header.guarantee()),
                valid.timeline(),
                sentences,
                Report.Core.none(),
                Report.Witness.none());
    }

    private String describe(Optional<Report> report) {
        List<String> lines = new ArrayList<>();
        lines.add(report.map(Report::text).orElse("UNDECIDED"));
        problems.forEach(problem -> lines.add("    " + (report.isPresent() ? "Also: " : "") + problem));
        if (history != null) {
            lines.addAll(history.summary());
            lines.addAll(faults);
            lines.add("History: " + historyPath());
        }
        report.ifPresent(written -> lines.add("Page: " + pagePath()));
        lines.add("Seed: " + plan.seed);
        return String.join("\n", lines);
    }
}
