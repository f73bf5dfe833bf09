package dev.binnacle.harness;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.Checker;
import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.report.Report;
import dev.binnacle.history.History;
import dev.binnacle.history.HistoryReader;
import dev.binnacle.history.MalformedHistoryException;
import java.io.FileWriter;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneId;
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
    private final List<String> notes = new ArrayList<>();
    private final List<String> faultLines = new ArrayList<>();
    private FaultTable faults = new FaultTable(() -> new Activity.Counts(0, 0));
    private OffsetDateTime start = OffsetDateTime.now(ZoneId.systemDefault());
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
        return folder.resolve(RunPage.NAME);
    }

    private Path faultFilePath() {
        return folder.resolve("faults.txt");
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

    /** Adds a sentence that changes no verdict. */
    void addNote(String sentence) {
        notes.add(sentence);
    }

    void addToFaultFile(String line) {
        faultLines.add(line);
    }

    void setFaults(FaultTable table) {
        faults = table;
    }

    /** @param wallClock when the clock of the run was at 0 */
    void setStart(OffsetDateTime wallClock) {
        start = wallClock;
    }

    /** @throws AssertionError unless the run has passed */
    Result judge() {
        if (Thread.currentThread().isInterrupted()) {
            problems.clear();
            addProblem("the test was interrupted");
        }
        writeFaultFile();
        HistoryFile recorded = history;
        Optional<Report> report = Optional.empty();
        if (recorded != null && !Thread.currentThread().isInterrupted() && !(recorded.isEmpty() && hasProblems())) {
            problems.addAll(recorded.shortfalls());
            report = check(recorded.failures());
        }
        String text = describe(report);
        if (report.isEmpty() || !report.get().isValid()) {
            throw new AssertionError(text, cause);
        }
        return new Result(text, plan.seed, historyPath(), pagePath());
    }

    /** Unlike a channel, this stream also works after an interrupt. */
    private void writeFaultFile() {
        if (!faultLines.isEmpty()) {
            try (Writer out = new FileWriter(faultFilePath().toFile(), StandardCharsets.UTF_8)) {
                out.write(FaultFile.textOf(faultLines, plan.seed));
            } catch (IOException e) {
                addProblem("the faults cannot be saved: " + e, e);
            }
        }
    }

    /** Checks the history, and writes the page. Empty if that fails. */
    private Optional<Report> check(Failures failures) {
        try {
            HistoryFile.conclude(historyPath(), plan, start, problems);
            History read = HistoryReader.read(historyPath());
            Report checked = check(read).withNotJudged(notJudged);
            Report report = checked.verdict() != Verdict.VIOLATION && hasProblems() ? undecided(checked) : checked;
            Anomalies anomalies = new Anomalies(report, read);
            if (plan.workload != null && anomalies.hasLosses()) {
                addNote(plan.driver().explainWait());
            }
            writePage(report, read, anomalies, failures);
            notes.addAll(anomalies.sentences(faults));
            return Optional.of(report);
        } catch (IOException | MalformedHistoryException | IllegalArgumentException e) {
            addProblem("the history cannot be checked: " + e.getMessage(), e);
            return Optional.empty();
        }
    }

    private void writePage(Report report, History read, Anomalies anomalies, Failures failures) throws IOException {
        List<String> sentences = new ArrayList<>(report.sentences());
        sentences.addAll(notes);
        problems.forEach(problem -> sentences.add("Also: " + problem));
        RunPage page = new RunPage(folder, report, plan.seed, start);
        page.addExplanation(anomalies.sentences(faults), sentences);
        page.addTimeline(read, faults, anomalies, failures);
        page.addFaultFile(faultLines.isEmpty() ? "" : FaultFile.textOf(faultLines, plan.seed));
        page.addLogs(plan.nodes.names());
        page.write();
    }

    private Report check(History read) {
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
        notes.forEach(note -> lines.add("    " + note));
        problems.forEach(problem -> lines.add("    " + (report.isPresent() ? "Also: " : "") + problem));
        if (history != null) {
            lines.addAll(history.summary());
            lines.addAll(faults.lines());
            lines.add("History: " + historyPath());
        }
        report.ifPresent(written -> lines.add("Page: " + pagePath()));
        if (!faultLines.isEmpty()) {
            lines.add("Faults to replay: " + faultFilePath());
        }
        lines.add("Seed: " + plan.seed);
        return String.join("\n", lines);
    }
}
