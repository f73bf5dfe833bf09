package dev.binnacle.spec.adapter;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.spec.observed.RunCounts;
import dev.binnacle.spec.script.AdapterException;
import dev.binnacle.spec.script.DrivenRaft;
import dev.binnacle.spec.script.Finding;
import dev.binnacle.spec.script.RunSearch;
import dev.binnacle.spec.script.Script;
import dev.binnacle.spec.script.ScriptRun;
import dev.binnacle.spec.script.Step.Verb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Checks a Raft with random runs or with one script, and reports each finding with its page. */
public final class RaftCheck {
    /** In place of a command, this names the core of the class path. */
    public static final String CORE = "binnacle";

    private static final int RUNS_PER_REPORT = 250;

    /** The part of a check that needs the running Raft. */
    private interface Runs {
        void play(DrivenRaft raft) throws IOException;
    }

    private final String command;
    private final Path pageFile;
    private final boolean alwaysWritesPage;
    private final Consumer<String> console;
    private final CheckReport report;

    /** @param pageFile of the first finding; the others get a number */
    public RaftCheck(String command, Path pageFile, boolean alwaysWritesPage, Consumer<String> console) {
        this.command = command;
        this.pageFile = pageFile;
        this.alwaysWritesPage = alwaysWritesPage;
        this.console = console;
        this.report = new CheckReport(console);
    }

    public CheckReport ofSeeds(LongStream seeds) throws IOException {
        return of(raft -> search(raft, seeds.iterator()));
    }

    public CheckReport ofScript(String name, Script script) throws IOException {
        return of(raft -> {
            ScriptRun run = ScriptRun.of(raft, script);
            boolean isInvalid = !run.hasFailed() && !run.impossibleStep().isEmpty();
            List<String> lines = isInvalid ? new ArrayList<>() : run.sentences();
            run.impossibleStep().lines().forEach(lines::add);
            if (alwaysWritesPage || run.hasFailed()) {
                Files.writeString(pageFile, run.page().html());
                lines.add("page: " + pageFile);
            }
            int decided = run.hasFailed() ? ExitCodes.FAILURE : ExitCodes.SUCCESS;
            report.add(name, isInvalid || run.isUndecided() ? ExitCodes.UNDECIDED : decided, lines);
        });
    }

    private CheckReport of(Runs runs) throws IOException {
        if (command.equals(CORE)) {
            runs.play(DrivenRaft.CORE);
            return report;
        }
        var raft = new AdaptedRaft(command);
        try (raft) {
            runs.play(raft);
        } catch (AdapterException e) {
            Path input = Files.write(besidePage(".input"), raft.requests());
            report.add(
                    "the adapter",
                    ExitCodes.ERROR,
                    List.of("ERROR: " + e.getMessage(), "The adapter's input in this run: " + input));
        }
        return report;
    }

    private Path besidePage(String ending) {
        return pageFile.resolveSibling(pageFile.getFileName().toString().replaceFirst("\\.html$", "") + ending);
    }

    CheckReport search(DrivenRaft raft, Iterator<Long> seeds) throws IOException {
        var search = new RunSearch(raft, console);
        search.playShippedScripts();
        long runCount = 0;
        long seed = 0;
        while (seeds.hasNext()) {
            seed = seeds.next();
            search.run(seed);
            if (++runCount % RUNS_PER_REPORT == 0) {
                console.accept("  " + runCount + " runs");
            }
        }
        search.finish();
        String extent = runCount + " runs of up to " + RunSearch.STEPS_PER_RUN + " steps, with " + search.counts();
        List<Finding> findings = search.findings();
        for (int i = 0; i < findings.size(); i++) {
            add(findings.get(i), runCount, i == 0 ? pageFile : besidePage("-" + (i + 1) + ".html"));
        }
        if (!findings.isEmpty()) {
            console.accept("\n" + (report.exitCode() == ExitCodes.FAILURE ? "FAILED: " : "UNDECIDED: ") + extent + "; "
                    + search.variationCount() + " further runs looked for harm");
            return report;
        }
        if (alwaysWritesPage) {
            Files.writeString(pageFile, search.runOf(seed).page().html());
            console.accept("page of the last run: " + pageFile);
        }
        String missing = missingEvents(raft, search.counts());
        report.add(
                "Raft's rules and properties",
                missing.isEmpty() ? ExitCodes.SUCCESS : ExitCodes.UNDECIDED,
                List.of(
                        missing.isEmpty()
                                ? "PASSED: " + extent
                                : "UNDECIDED: no rule is broken, but there were no " + missing + ": " + extent
                                        + ". --page shows a run."));
        return report;
    }

    private static String missingEvents(DrivenRaft raft, RunCounts counts) {
        return Stream.of(RunCounts.Event.values())
                .filter(event -> event != RunCounts.Event.READS || raft.offers(Verb.READ))
                .filter(event -> event != RunCounts.Event.RESTORED_SNAPSHOTS || raft.offers(Verb.COMPACT))
                .filter(event -> counts.of(event) == 0)
                .map(RunCounts.Event::words)
                .collect(Collectors.joining(", no "));
    }

    private void add(Finding finding, long runCount, Path page) throws IOException {
        String verdict = switch (finding.verdict()) {
            case HARM -> "HARM: ";
            case RULE_BROKEN -> "RULE BROKEN, no harm found: ";
            case NOT_MODELLED -> "NOT MODELLED: ";
        };
        List<String> lines = new ArrayList<>();
        lines.add(verdict + finding.rule() + " (first in " + finding.runCount() + " of " + runCount + " random runs)");
        lines.addAll(finding.shortestRun().report(page, " --raft " + ScriptRun.forShell(command)));
        console.accept("");
        report.add(
                finding.rule(),
                finding.verdict() == Finding.Verdict.NOT_MODELLED ? ExitCodes.UNDECIDED : ExitCodes.FAILURE,
                lines);
    }
}
