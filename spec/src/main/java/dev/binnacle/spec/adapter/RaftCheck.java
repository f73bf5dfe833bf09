package dev.binnacle.spec.adapter;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.spec.observed.RunCounts;
import dev.binnacle.spec.script.AdapterException;
import dev.binnacle.spec.script.DrivenRaft;
import dev.binnacle.spec.script.Finding;
import dev.binnacle.spec.script.RunSearch;
import dev.binnacle.spec.script.Script;
import dev.binnacle.spec.script.ScriptRun;
import dev.binnacle.spec.script.Stall;
import dev.binnacle.spec.script.Step.Verb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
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
    private final LongSupplier clockMs;
    private AcceptedRules accepted = AcceptedRules.NONE;

    /** @param pageFile of the first finding; the others get a number */
    public RaftCheck(String command, Path pageFile, boolean alwaysWritesPage, Consumer<String> console) {
        this(command, pageFile, alwaysWritesPage, console, () -> System.nanoTime() / 1_000_000);
    }

    /** @param clockMs limits the time of shrinking */
    RaftCheck(String command, Path pageFile, boolean alwaysWritesPage, Consumer<String> console, LongSupplier clockMs) {
        this.clockMs = clockMs;
        this.command = command;
        this.pageFile = pageFile;
        this.alwaysWritesPage = alwaysWritesPage;
        this.console = console;
        this.report = new CheckReport(console);
    }

    /** These rules fail no check unless they lead to harm. */
    public void accept(AcceptedRules rules) {
        accepted = rules;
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
            if (!accepted.names().isEmpty()) {
                lines.add("Accepted: " + String.join(", ", accepted.names()) + ".");
            }
            if (alwaysWritesPage || run.hasFailed()) {
                Files.writeString(pageFile, run.page().html());
                lines.add("page: " + pageFile);
            }
            int withoutFailure = run.isIncomplete() ? ExitCodes.UNDECIDED : ExitCodes.SUCCESS;
            int decided = run.hasFailed() ? ExitCodes.FAILURE : withoutFailure;
            report.add(name, isInvalid || run.isUndecided() ? ExitCodes.UNDECIDED : decided, lines);
        });
    }

    private CheckReport of(Runs runs) throws IOException {
        if (command.equals(CORE)) {
            runs.play(DrivenRaft.CORE);
            return report;
        }
        var raft = new AdaptedRaft(() -> new AdapterProcess(command), accepted);
        try (raft) {
            runs.play(raft);
            raft.requireWorking();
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
        return beside(pageFile, ending);
    }

    private static Path beside(Path page, String ending) {
        return page.resolveSibling(page.getFileName().toString().replaceFirst("\\.html$", "") + ending);
    }

    /** @throws AdapterException if the adapter fails, but only after all findings up to then are reported */
    CheckReport search(DrivenRaft raft, Iterator<Long> seeds) throws IOException {
        var search = new RunSearch(raft, console, clockMs);
        long lastSeed;
        try {
            lastSeed = play(search, seeds);
        } catch (AdapterException e) {
            addFindings(search);
            throw e;
        }
        if (raft.offers(Verb.COMPACT)) {
            search.situations().lines().forEach(line -> console.accept("  " + line));
        }
        List<ScriptRun> shown = addFindings(search);
        if (search.repeatability().neverRepeats() && shown.stream().noneMatch(ScriptRun::isRepeatable)) {
            throw new AdapterException("the adapter is not deterministic, so no run can be repeated. "
                    + search.repeatability().remark().orElseThrow());
        }
        Stream.of(search.repeatability().remark(), search.waste())
                .flatMap(Optional::stream)
                .forEach(remark -> report.add("a remark", ExitCodes.SUCCESS, List.of("REMARK: " + remark)));
        String extent = search.runCount() + " runs of up to " + RunSearch.STEPS_PER_RUN + " steps and a recovery, with "
                + search.counts();
        if (shown.isEmpty()) {
            addVerdictWithoutFinding(raft, search, extent, lastSeed);
        } else {
            console.accept("\n" + (report.exitCode() == ExitCodes.FAILURE ? "FAILED: " : "UNDECIDED: ") + extent + "; "
                    + search.variationCount() + " further runs looked for harm" + reservations(raft));
        }
        return report;
    }

    /** Returns the last seed. */
    private long play(RunSearch search, Iterator<Long> seeds) {
        long seed = 0;
        try {
            search.playShippedScripts();
            for (long runCount = 1; seeds.hasNext(); runCount++) {
                seed = seeds.next();
                search.run(seed);
                if (runCount % RUNS_PER_REPORT == 0) {
                    console.accept("  " + runCount + " runs");
                }
            }
        } finally {
            search.finish();
        }
        return seed;
    }

    private void addVerdictWithoutFinding(DrivenRaft raft, RunSearch search, String extent, long seed)
            throws IOException {
        if (alwaysWritesPage) {
            Files.writeString(pageFile, search.runOf(seed).page().html());
            console.accept("page of the last run: " + pageFile);
        }
        String missing = missingEvents(raft, search.counts());
        String verdict = missing.isEmpty()
                ? "PASSED: " + extent + reservations(raft)
                : "UNDECIDED: no rule is broken, but there were no " + missing + ": " + extent + reservations(raft)
                        + ". --page shows a run.";
        report.add(
                "Raft's rules and properties",
                missing.isEmpty() ? ExitCodes.SUCCESS : ExitCodes.UNDECIDED,
                List.of(verdict));
    }

    private String reservations(DrivenRaft raft) {
        List<String> spots = raft instanceof AdaptedRaft adapted ? adapted.blindSpots() : List.of();
        return (accepted.names().isEmpty() ? "" : ". Accepted: " + String.join(", ", accepted.names()))
                + (spots.isEmpty() ? "" : ". Not judged: " + String.join("; ", spots));
    }

    /** Returns the runs that have got a page. */
    private List<ScriptRun> addFindings(RunSearch search) throws IOException {
        List<ScriptRun> shown = new ArrayList<>();
        for (Finding finding : search.findings()) {
            String share = " (first in " + finding.runCount() + " of " + search.runCount() + " random runs)";
            if (!finding.hasConsequence() && accepted.accepts(finding.rule())) {
                addAccepted(finding, share);
            } else if (finding.verdict() != Finding.Verdict.STUCK || !neverWorks(finding, search.counts())) {
                Path page = shown.isEmpty() ? pageFile : besidePage("-" + (shown.size() + 1) + ".html");
                shown.add(add(finding, share, page));
            }
        }
        return shown;
    }

    /** What works in no run is more likely missing in the adapter than in the Raft. Such a check is undecided. */
    private static boolean neverWorks(Finding stall, RunCounts counts) {
        if (stall.hasConsequence()) {
            return false; // it has broken a rule too
        }
        return counts.of(RunCounts.Event.APPLIED_ENTRIES) == 0
                || (counts.of(RunCounts.Event.READS) == 0
                        && Stream.of(Stall.Symptom.NO_ANSWER, Stall.Symptom.NO_REPETITION)
                                .anyMatch(symptom -> symptom.words().equals(stall.rule())));
    }

    private void addAccepted(Finding finding, String share) {
        String name = AcceptedRules.nameOf(finding.rule()).orElseThrow();
        String limit = finding.verdict() == Finding.Verdict.UNDECIDED
                ? "The progress of these runs is not judged."
                : "No harm was found. The rest of such a run is judged by Raft's properties"
                        + " and by progress, but not by the model.";
        report.add(
                finding.rule(), ExitCodes.SUCCESS, List.of("ACCEPTED, " + name + ": " + finding.rule() + share, limit));
    }

    private static String missingEvents(DrivenRaft raft, RunCounts counts) {
        return Stream.of(RunCounts.Event.values())
                .filter(event -> event != RunCounts.Event.READS || raft.offers(Verb.READ))
                .filter(event -> event != RunCounts.Event.RESTORED_SNAPSHOTS || raft.offers(Verb.COMPACT))
                .filter(event -> event != RunCounts.Event.CRASHES || raft.offers(Verb.CRASH))
                .filter(event -> counts.of(event) == 0)
                .map(RunCounts.Event::words)
                .collect(Collectors.joining(", no "));
    }

    private ScriptRun add(Finding finding, String share, Path page) throws IOException {
        String verdict = switch (finding.verdict()) {
            case HARM -> "HARM: ";
            case STUCK -> "STUCK: ";
            case RULE_BROKEN -> "RULE BROKEN, no harm found: ";
            case NOT_MODELLED -> "NOT MODELLED: ";
            case UNDECIDED -> "UNDECIDED: ";
        };
        List<String> lines = new ArrayList<>();
        lines.add(verdict + finding.rule() + share);
        String options = " --raft " + ScriptRun.forShell(command);
        ScriptRun run = finding.shortestRun();
        lines.addAll(run.report(page, options));
        finding.otherOutcomes().forEach(outcome -> lines.add("Another run with this step ends with " + outcome));
        Optional<ScriptRun> stall = finding.furtherStall();
        if (stall.isPresent()) {
            lines.add("Another run with this step makes no progress:");
            lines.addAll(stall.get().report(beside(page, "-stuck.html"), options));
        }
        Optional<String> name = AcceptedRules.nameOf(finding.rule());
        if (name.filter(rule -> rule.startsWith("durable-")).isPresent()) {
            lines.add("If your Raft has no disk yet, let its adapter add the word 'no-disk' to its answer 'ready'.");
        }
        if (!finding.hasConsequence()) {
            name.ifPresent(rule -> lines.add("If you know that this is safe in your Raft: --accept " + rule));
        } else if (accepted.accepts(finding.rule())) {
            lines.add("This rule is accepted, but its harm cannot be.");
        }
        console.accept("");
        boolean isUndecided =
                finding.verdict() == Finding.Verdict.NOT_MODELLED || finding.verdict() == Finding.Verdict.UNDECIDED;
        report.add(finding.rule(), isUndecided ? ExitCodes.UNDECIDED : ExitCodes.FAILURE, lines);
        return run;
    }
}
