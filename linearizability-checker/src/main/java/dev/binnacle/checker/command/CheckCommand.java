package dev.binnacle.checker.command;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.Checker;
import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.broker.Brokers;
import dev.binnacle.checker.broker.Promise;
import dev.binnacle.checker.cycles.ConsistencyModel;
import dev.binnacle.checker.etcd.HistoryFiles;
import dev.binnacle.checker.model.Specifications;
import dev.binnacle.checker.report.GithubAnnotations;
import dev.binnacle.checker.report.HistoryTimeline;
import dev.binnacle.checker.report.JUnitReport;
import dev.binnacle.checker.report.JsonReport;
import dev.binnacle.checker.report.MarkdownSummary;
import dev.binnacle.checker.report.Report;
import dev.binnacle.checker.report.ReportFiles;
import dev.binnacle.checker.report.UnreadableFile;
import dev.binnacle.checker.search.Progress;
import dev.binnacle.checker.signature.Signatures;
import dev.binnacle.checker.workload.Workload;
import dev.binnacle.history.History;
import dev.binnacle.history.HistoryBuilder;
import dev.binnacle.history.HistorySource;
import dev.binnacle.history.MalformedHistoryException;
import dev.binnacle.history.Nil;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** {@code binnacle check}: reads histories, checks them, and prints or writes the results. */
final class CheckCommand {
    static final int BAD_INPUT = 3;

    private final PrintStream out;
    private final PrintStream err;
    private final Path defaultReportFolder;

    /** @param defaultReportFolder where pages go without {@code --report} */
    CheckCommand(PrintStream out, PrintStream err, Path defaultReportFolder) {
        this.out = out;
        this.err = err;
        this.defaultReportFolder = defaultReportFolder;
    }

    /** Returns the exit code. */
    int run(String[] args) {
        CheckArguments arguments;
        try {
            arguments = CheckArguments.parse(args);
        } catch (IllegalArgumentException e) {
            err.println("binnacle check: " + e.getMessage());
            err.println(CheckArguments.USAGE);
            return BAD_INPUT;
        }
        if (arguments.wantsHelp()) {
            out.println(CheckArguments.USAGE);
            return 0;
        }
        if (arguments.wantsModels()) {
            printModels();
            return 0;
        }
        List<Report> reports = new ArrayList<>();
        List<UnreadableFile> unreadable = new ArrayList<>();
        for (Path file : arguments.files()) {
            String reason = "";
            try {
                reports.add(checkFile(file, arguments, reports.size()));
            } catch (MalformedHistoryException e) {
                reason = String.valueOf(e.getMessage());
            } catch (NoSuchFileException e) {
                reason = file + ": there is no such file";
            } catch (IllegalArgumentException | IOException e) {
                reason = file + ": " + (e.getMessage() == null ? e : e.getMessage());
            } catch (RuntimeException | Error e) {
                // The JVM would end with 1, the exit code of a violation.
                e.printStackTrace(err);
                reason = file + ": the checker itself has failed, which says nothing about the history: " + e;
            }
            if (!reason.isEmpty()) {
                err.println(reason);
                unreadable.add(new UnreadableFile(file.toString(), reason));
                if (arguments.isGithub()) {
                    out.println(GithubAnnotations.of(file.toString(), reason));
                }
            }
        }
        boolean isWritten = writeSummaries(arguments, reports, unreadable);
        return exitCode(reports, !isWritten || !unreadable.isEmpty());
    }

    private void printModels() {
        Specifications.all(Nil.NIL).forEach(model -> out.println(model.name()));
        out.println("etcd");
        Workload.names().forEach(out::println);
        Brokers.names().forEach(out::println);
        out.println();
        out.println("consistency models of transactions, from weak to strong:");
        for (ConsistencyModel model : ConsistencyModel.values()) {
            out.println("  " + model);
        }
        out.println();
        out.println("consistency models of registers: sequential, causal");
        out.println("consistency models of queues and logs: " + Promise.NAMES);
        out.println();
        out.println("calls and results:");
        for (String name : Signatures.names()) {
            out.println("  " + name);
            Signatures.of(name).describe().forEach(line -> out.println("    " + line));
        }
    }

    private static int exitCode(List<Report> reports, boolean isBad) {
        Verdict worst = Verdict.LINEARIZABLE;
        for (Report report : reports) {
            worst = worst.worse(report.verdict());
        }
        if (worst == Verdict.VIOLATION) {
            return 1;
        }
        if (isBad) {
            return BAD_INPUT;
        }
        return worst == Verdict.UNDECIDED ? 2 : 0;
    }

    private Report checkFile(Path file, CheckArguments arguments, int number)
            throws IOException, MalformedHistoryException {
        Report report = check(file, arguments);
        out.println(arguments.isQuiet() ? report.headline() : report.text());
        if (arguments.isGithub()) {
            GithubAnnotations.of(report).ifPresent(out::println);
        }
        if (arguments.report().isPresent()) {
            report.writePage(
                    numbered(arguments.report().get(), arguments.files().size(), number));
        } else if (report.verdict() != Verdict.LINEARIZABLE && !arguments.isQuiet()) {
            writeDefaultReport(file, report);
        }
        return report;
    }

    /** Without this page a user would have to check the history again to see one. */
    private void writeDefaultReport(Path file, Report report) {
        String stamp = Long.toString(System.nanoTime() / 1000, Character.MAX_RADIX);
        Path page =
                defaultReportFolder.resolve(file.toAbsolutePath().normalize().getFileName() + "-" + stamp + ".html");
        try {
            ReportFiles.createPrivate(page);
            report.writePage(page);
            err.println("    As a page: " + page); // on err, as the name differs in every run
        } catch (IOException e) {
            err.println("the page cannot be written: " + e + "; name a file for it with --report");
        }
    }

    /** {@code out.html} for one file; {@code out-1.html}, {@code out-2.html} for several. */
    private static Path numbered(Path report, int files, int number) {
        if (files == 1) {
            return report;
        }
        String name = report.toString();
        int dot = name.lastIndexOf('.') > name.lastIndexOf('/') ? name.lastIndexOf('.') : name.length();
        return Path.of(name.substring(0, dot) + "-" + (number + 1) + name.substring(dot));
    }

    /** A heap that cannot hold the history makes the result undecided. */
    private Report check(Path file, CheckArguments arguments) throws IOException, MalformedHistoryException {
        try {
            return check(HistoryFiles.read(file, arguments.renames()), arguments);
        } catch (OutOfMemoryError e) {
            History emptyHistory = new HistoryBuilder().build(HistorySource.of(file.toString(), "unknown"));
            return new Report(
                    new Report.ReportHeader(file.toString(), "unknown", Verdict.UNDECIDED, 0),
                    HistoryTimeline.of(emptyHistory),
                    List.of("Undecided: out of memory; give the JVM a larger heap (-Xmx)."),
                    Report.Core.none(),
                    Report.Witness::none);
        }
    }

    private Report check(History history, CheckArguments arguments) {
        if (arguments.isQuiet()) {
            return check(history, arguments, Progress.NONE);
        }
        try (ProgressBar progressBar =
                new ProgressBar(err, history.eventCount(), System::nanoTime, CheckCommand::isInteractive)) {
            return check(history, arguments, progressBar);
        }
    }

    private static Report check(History history, CheckArguments arguments, Progress progress) {
        CheckOptions options = arguments.options(history).withProgress(progress);
        return ModelClasses.isClassName(arguments.model())
                ? Checker.report(history, ModelClasses.create(arguments.model(), arguments.classPath()), options)
                : Checker.report(history, options);
    }

    private static boolean isInteractive() {
        return System.getenv("TERM") != null && System.getenv("CI") == null;
    }

    /** Returns false if a file could not be written. */
    private boolean writeSummaries(CheckArguments arguments, List<Report> reports, List<UnreadableFile> unreadable) {
        try {
            if (arguments.json().isPresent()) {
                JsonReport.write(arguments.json().get(), reports, unreadable);
            }
            if (arguments.junit().isPresent()) {
                JUnitReport.write(arguments.junit().get(), reports, unreadable);
            }
            if (arguments.summary().isPresent()) {
                MarkdownSummary.append(arguments.summary().get(), reports, unreadable);
            }
            return true;
        } catch (IOException e) {
            err.println("a summary cannot be written: " + e);
            return false;
        }
    }
}
