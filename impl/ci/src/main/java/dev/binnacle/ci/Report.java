package dev.binnacle.ci;

import dev.binnacle.ci.Result.Verdict;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints the course of a run, and its verdicts. */
final class Report {
    private static final int REPEATED_LINES = 25;

    private final PrintStream out;
    private final Shell shell;
    private final long startNs = System.nanoTime();
    private final List<Result> results = new ArrayList<>();

    Report(PrintStream out, Shell shell) {
        this.out = out;
        this.shell = shell;
    }

    void started(Check check) {
        printEvent("started", check, "");
    }

    void stillRuns(Check check) throws IOException {
        printEvent("runs", check, shell.lastLineOf(check));
    }

    void ended(Result result) throws IOException {
        results.add(result);
        printEvent(result.verdict().label, result.check(), result.note());
        if (result.verdict() == Verdict.FAILED) {
            shell.outputOf(result.check()).forEach(line -> out.println("    " + line));
        }
    }

    /** Returns whether all checks have passed. */
    boolean finish() throws IOException {
        for (Result result : results) {
            if (result.verdict() == Verdict.FAILED) {
                repeatEndOf(result.check());
            }
        }
        out.println();
        printRow("check", "verdict", "time", "CPU", "");
        for (Result result : results) {
            String reason = result.hasPassed() ? "" : result.note();
            printRow(
                    result.check().name(),
                    result.verdict().label,
                    minutes(result.time()),
                    minutes(result.cpuTime()),
                    reason);
        }
        Duration cpuTime = results.stream().map(Result::cpuTime).reduce(Duration.ZERO, Duration::plus);
        printRow("all", "", minutes(elapsed()), minutes(cpuTime), "");
        long failedCount =
                results.stream().filter(result -> !result.hasPassed()).count();
        out.println("The logs are in " + shell.logs() + ".");
        if (failedCount > 0) {
            out.println("To repeat what has not passed: " + shell.form().command() + " --failed");
        }
        out.println((results.size() - failedCount) + " passed, " + failedCount + " failed");
        return failedCount == 0;
    }

    /** For a reader who sees only the end of a long output. */
    private void repeatEndOf(Check check) throws IOException {
        List<String> lines = shell.outputOf(check);
        out.println();
        out.println("The end of " + shell.logOf(check) + ":");
        lines.stream().skip(Math.max(0, lines.size() - REPEATED_LINES)).forEach(line -> out.println("    " + line));
    }

    private void printEvent(String event, Check check, String note) {
        String line =
                String.format(Locale.ROOT, "%6s  %-7s  %-26s %.160s", minutes(elapsed()), event, check.name(), note);
        out.println(line.stripTrailing());
    }

    private void printRow(String name, String verdict, String time, String cpuTime, String note) {
        String line = String.format(Locale.ROOT, "%-26s %-7s %7s %7s  %s", name, verdict, time, cpuTime, note);
        out.println(line.stripTrailing());
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNs);
    }

    private static String minutes(Duration time) {
        return String.format(Locale.ROOT, "%d:%02d", time.toMinutes(), time.toSecondsPart());
    }
}
