package dev.binnacle.simulation;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.cli.Subcommand;
import dev.binnacle.simulation.explore.ExplorationBounds;
import dev.binnacle.simulation.explore.Explorer;
import dev.binnacle.simulation.scenario.ScenarioFormat;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.spec.adapter.AcceptedRules;
import dev.binnacle.spec.adapter.CheckReport;
import dev.binnacle.spec.adapter.RaftCheck;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.page.RunPage;
import dev.binnacle.spec.script.RunSearch;
import dev.binnacle.spec.script.Script;
import dev.binnacle.spec.script.ScriptRun;
import dev.binnacle.spec.trace.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs seeds until the budget is used up, lists the failures by property, and shrinks the first failing scenario. */
@Command(
        name = "simulate",
        description = {
            "Runs simulated clusters with random faults and checks the properties of the specification.",
            "Exits with 0 if every property held, 1 after a violation, 2 for invalid arguments, or if",
            "something that you have asked for was not judged. With --raft, 3 means that the adapter has failed."
        },
        footer = {
            "",
            "Examples:",
            "  binnacle simulate                   1000 seeds",
            "  binnacle simulate --minutes 10      as many seeds as fit into ten minutes",
            "  binnacle simulate --seed 4711       replay seed 4711",
            "  binnacle simulate --script figure-8 --page run.html",
            "  binnacle simulate --raft 'python3 adapter.py' --junit raft.xml"
        })
public final class SimulateCommand extends Subcommand {
    private static final long PROGRESS_EVERY_MS = 5_000;
    private static final long DEFAULT_RUN_COUNT = 1_000;
    private static final long SHRINK_MS_MAX = 60_000;

    @Option(
            names = "--seed",
            paramLabel = "<n>",
            description = "First seed (default: 1). Without --runs, only this one.")
    private @Nullable Long seed;

    @Option(names = "--runs", paramLabel = "<n>", description = "Number of seeds (default: 1000, or 1 with --seed).")
    private @Nullable Long runCountMax;

    @Option(names = "--minutes", paramLabel = "<n>", description = "Stop after this time instead of a number of seeds.")
    private @Nullable Long minutes;

    @Option(names = "--each", description = "Print the result and the hash of each seed, also if it holds.")
    private boolean printsEach;

    @Option(
            names = "--shrink",
            paramLabel = "<n>",
            description =
                    "Runs to use for shrinking a failing scenario, 0 for none (default: as many as fit into a minute).")
    private @Nullable Integer shrinkRunCountMax;

    @Option(
            names = "--page",
            paramLabel = "<file>",
            description =
                    "Write the page of a single run, or of the first failed one, to this file (default: seed-N.html after a violation).")
    private @Nullable Path pageFile;

    @Option(
            names = "--scenario",
            paramLabel = "<file>",
            description = "Run the scenario of this file instead of seeds.")
    private @Nullable Path scenarioFile;

    @Option(
            names = "--script",
            paramLabel = "<file>",
            description = {
                "Run the steps of this file on the Raft core, or those of a shipped script:",
                "figure-7, figure-8, single-server-change, pre-vote, stale-read"
            })
    private @Nullable String scriptName;

    @Option(
            names = "--explore",
            paramLabel = "<bounds>",
            description = {
                "Run every schedule of the core within these bounds, such as",
                "members=2,terms=2,proposals=1,reads=0,crashes=1,messages=5,pre-vote=no"
            })
    private @Nullable String explorationBounds;

    @Option(
            names = "--states",
            paramLabel = "<n>",
            description = "Limit of states in an exploration (default: ${DEFAULT-VALUE}).")
    private int stateCountMax = 1_000_000;

    @Option(
            names = "--raft",
            paramLabel = "<command>",
            description = {
                "Check the Raft behind the adapter that this shell command starts, with random",
                "runs or --script. The word 'binnacle' stands for Binnacle's own core."
            })
    private @Nullable String raftCommand;

    @Option(
            names = "--accept",
            paramLabel = "<rule>",
            split = ",",
            description = "With --raft: a rule that may be broken without harm.")
    private List<String> acceptedRules = new ArrayList<>();

    @Option(names = "--junit", paramLabel = "<file>", description = "With --raft: write the verdicts as JUnit XML.")
    private @Nullable Path junitFile;

    private long reportMs;

    /** If an option is repeated, its last value counts. */
    @Override
    protected CommandLine createCommandLine() {
        return super.createCommandLine().setOverwrittenOptionsAllowed(true);
    }

    @Override
    public Integer call() {
        checkOptions();
        try {
            if (raftCommand != null) {
                return checkRaft(raftCommand);
            } else if (junitFile != null || !acceptedRules.isEmpty()) {
                throw usageError((junitFile != null ? "--junit" : "--accept") + " needs --raft");
            } else if (explorationBounds != null) {
                return explore(explorationBounds);
            } else if (scriptName != null) {
                return runScript(scriptName);
            }
            return scenarioFile != null ? runScenario(scenarioFile) : runSeeds();
        } catch (IOException e) {
            throw usageError("cannot write " + e.getMessage());
        }
    }

    /** An option that is ignored would make the verdict one about something else. */
    private void checkOptions() {
        boolean hasSeeds = seed != null || runCountMax != null || minutes != null;
        if (Stream.of(scenarioFile, scriptName, explorationBounds)
                                .filter(Objects::nonNull)
                                .count()
                        + (hasSeeds ? 1 : 0)
                > 1) {
            throw usageError(
                    "give only one of --scenario, --script, --explore, or the seeds (--seed, --runs, --minutes)");
        } else if (seedCountMax() < 1 || (minutes != null && minutes < 1)) {
            throw usageError("--runs and --minutes must be at least 1");
        }
        try {
            var _ = ProofModel.load("raft");
        } catch (IllegalArgumentException e) {
            throw usageError(String.valueOf(e.getMessage()));
        }
    }

    private int checkRaft(String command) throws IOException {
        if (explorationBounds != null || scenarioFile != null || shrinkRunCountMax != null) {
            throw usageError("--raft cannot be combined with --explore, --scenario or --shrink");
        }
        for (Path file : Stream.of(pageFile, junitFile).filter(Objects::nonNull).toList()) {
            Files.createDirectories(file.toAbsolutePath().resolveSibling("."));
        }
        var check = new RaftCheck(
                command, pageFileFor(scriptName == null ? "raft" : scriptName), pageFile != null, out()::println);
        try {
            check.accept(AcceptedRules.of(acceptedRules));
        } catch (IllegalArgumentException e) {
            throw usageError("--accept: " + e.getMessage());
        }
        long startMs = System.currentTimeMillis();
        CheckReport report = scriptName != null
                ? check.ofScript(scriptName, scriptOf(scriptName))
                : check.ofSeeds(LongStream.iterate(
                                0, count -> count < seedCountMax() && hasTimeLeft(startMs), count -> count + 1)
                        .map(count -> firstSeed() + count));
        if (junitFile != null) {
            Files.writeString(junitFile, report.junitXml());
        }
        return report.exitCode();
    }

    private long firstSeed() {
        return seed == null ? 1 : seed;
    }

    private long seedCountMax() {
        long defaultRunCount = minutes != null ? Long.MAX_VALUE : seed != null ? 1 : DEFAULT_RUN_COUNT;
        return runCountMax == null ? defaultRunCount : runCountMax;
    }

    private boolean hasTimeLeft(long startMs) {
        return minutes == null || System.currentTimeMillis() - startMs < 60_000 * minutes;
    }

    private Script scriptOf(String name) {
        boolean isShipped = Script.SHIPPED.contains(name) && !Files.isRegularFile(Path.of(name));
        return isShipped ? Script.shipped(name) : read(Path.of(name), Script::parse);
    }

    private int runScript(String name) throws IOException {
        ScriptRun run = ScriptRun.of(scriptOf(name));
        boolean isInvalid = !run.hasFailed() && !run.impossibleStep().isEmpty();
        if (!isInvalid) {
            run.sentences().forEach(out()::println);
        }
        if (pageFile != null || run.hasFailed()) {
            writePage(run.page(), pageFileFor(name));
        }
        if (isInvalid) {
            throw usageError(name + ": " + run.impossibleStep());
        }
        run.impossibleStep().lines().forEach(out()::println);
        return exitCodeOf(run.hasFailed(), !run.isIncomplete());
    }

    private static int exitCodeOf(boolean hasFailed, boolean isJudged) {
        return hasFailed ? ExitCodes.FAILURE : isJudged ? ExitCodes.SUCCESS : ExitCodes.UNDECIDED;
    }

    private <T> T read(Path file, Function<String, T> parser) {
        try {
            return parser.apply(SavedText.read(file));
        } catch (IOException e) {
            throw usageError("cannot read " + file + ": " + e);
        } catch (IllegalArgumentException e) {
            throw usageError(file + ": " + e.getMessage());
        }
    }

    private int explore(String text) throws IOException {
        ExplorationBounds bounds;
        try {
            bounds = ExplorationBounds.parse(text);
        } catch (IllegalArgumentException e) {
            throw usageError("--explore: " + e.getMessage());
        }
        Explorer.ExplorationResult result = Explorer.explore(bounds, stateCountMax, out()::println);
        if (result.script().isPresent()) {
            out().print(result.script().get().text());
            ScriptRun.of(result.script().get())
                    .shrunk()
                    .report(pageFileFor("exploration"))
                    .forEach(out()::println);
        }
        String end = result.isComplete() ? "every schedule within the bounds" : "not every schedule";
        out().println(result.stateCount() + " states, " + result.generatedCount() + " steps, depth " + result.depth()
                + (result.violatedProperty().isEmpty()
                        ? ", no violation, " + end
                        : ", " + result.violatedProperty() + " is violated"));
        if (result.violatedProperty().isEmpty() && !result.isComplete()) {
            out().println("UNDECIDED: the exploration has reached its limit. Raise --states, or lower the bounds.");
        }
        return exitCodeOf(!result.violatedProperty().isEmpty(), result.isComplete());
    }

    private int runScenario(Path file) throws IOException {
        ScenarioFile asked = read(file, ScenarioFile::parse);
        SimulationScenario scenario = asked.scenario();
        SimulationResult result = Simulation.run(scenario);
        out().println(result.summary());
        asked.skippedIn(result).forEach(skip -> out().println(skip.sentence()));
        if (result.isOk() && !asked.isJudgedBy(result)) {
            out().println("UNDECIDED: the run has left out a part of the scenario. Move or remove that part, or add the"
                    + " line '" + ScenarioFormat.MAY_SKIP + "' if the run may do without it.");
        }
        if (!result.isOk() && shrinkRunCountMax != null) {
            return explain(scenario, "seed-" + scenario.seed() + "-shrunk");
        } else if (!result.isOk() || pageFile != null) {
            writePage(scenario, pageFileFor(file.toString()));
        }
        return exitCodeOf(!result.isOk(), asked.isJudgedBy(result));
    }

    /** Runs seeds on all cores, and explains the lowest one that fails. */
    private int runSeeds() throws IOException {
        long startMs = System.currentTimeMillis();
        reportMs = startMs + PROGRESS_EVERY_MS;
        var series = new SeedSeries(firstSeed(), seedCountMax(), () -> hasTimeLeft(startMs));
        IntStream.range(0, Runtime.getRuntime().availableProcessors())
                .parallel()
                .forEach(core -> series.play(Simulation::run, result -> {
                    print(result);
                    reportNowAndThen(progress(series, startMs));
                }));
        Optional<SimulationScenario> failing = series.firstFailing();
        if (series.runCount() > 1) {
            out().println("disks went back in time in " + series.rollbackCount() + " runs");
        }
        if (failing.isEmpty()) {
            if (seedCountMax() == 1) {
                SimulationScenario scenario = SimulationScenario.generate(firstSeed());
                out().println(scenario.config());
                writePageIfAsked(scenario);
            }
            out().println(progress(series, startMs) + ", no violation");
            return ExitCodes.SUCCESS;
        }
        int exitCode = explain(failing.get(), "seed-" + failing.get().seed());
        if (series.runCount() > 1) {
            out().println(progress(series, startMs));
            series.failureReport().forEach(out()::println);
        }
        return exitCode;
    }

    private void print(SimulationResult result) {
        if (!result.isOk() || printsEach || seedCountMax() == 1) {
            out().println(result.summary());
        }
        if (!result.isOk()) {
            out().println(result.replayCommand());
        }
    }

    private void writePageIfAsked(SimulationScenario scenario) throws IOException {
        if (pageFile != null) {
            writePage(scenario, pageFile);
        }
    }

    private void writePage(SimulationScenario scenario, Path file) throws IOException {
        RunPage page = RecordedRun.of(scenario).page();
        page.forbiddenSentence().ifPresent(out()::println);
        writePage(page, file);
    }

    private void writePage(RunPage page, Path file) throws IOException {
        Files.writeString(file, page.html());
        out().println("page: " + file
                + (page.shownCount() < page.stepCount()
                        ? " (opens with " + page.shownCount() + " of " + page.stepCount() + " steps)"
                        : ""));
    }

    private Path pageFileFor(String name) {
        return pageFile != null
                ? pageFile
                : Path.of(Path.of(name).getFileName().toString().replaceFirst("\\.(script|scenario)$", "") + ".html");
    }

    /** Writes a short run that fails, and its page: a script if the core alone fails, and otherwise a scenario. */
    private int explain(SimulationScenario failing, String name) throws IOException {
        if (shrinkRunCountMax != null && shrinkRunCountMax <= 0) {
            writePage(failing, pageFileFor(name));
            return ExitCodes.FAILURE;
        }

        RecordedRun recorded = RecordedRun.of(failing);
        recorded.forbidden().ifPresent(step -> out().println("The model forbids a step of it: " + step.reason()));
        Optional<ScriptRun> ofCore = recorded.mayShowUnsafeCore() ? RunSearch.find(out()::println) : Optional.empty();
        SimulationScenario small = ofCore.isPresent() && shrinkRunCountMax == null ? failing : shrink(recorded);
        Path file = Files.writeString(Path.of(name + ".scenario"), ScenarioFile.textOf(small));
        out().println("The scenario has " + small.actions().size() + " actions; replay: ./binnacle simulate --scenario "
                + file);
        if (ofCore.isPresent()) {
            ofCore.get().report(pageFileFor(name)).forEach(out()::println);
        } else {
            writePage(small, pageFileFor(name));
        }
        return ExitCodes.FAILURE;
    }

    private SimulationScenario shrink(RecordedRun recorded) {
        long endMs = System.currentTimeMillis() + SHRINK_MS_MAX;
        reportMs = System.currentTimeMillis() + PROGRESS_EVERY_MS;
        SimulationScenario failing = recorded.result().scenario();
        out().println("shrinking " + failing.actions().size() + " actions ...");
        ScenarioShrinker.Progress progress = (runCount, smallest) -> {
            reportNowAndThen("  " + smallest.actions().size() + " actions are left after " + runCount + " runs");
            return shrinkRunCountMax == null ? System.currentTimeMillis() < endMs : runCount < shrinkRunCountMax;
        };
        SimulationScenario small = ScenarioShrinker.shrink(failing, recorded.failureMs(), progress, Simulation::run);
        out().println(Simulation.run(small).summary());
        return small;
    }

    private void reportNowAndThen(String line) {
        if (System.currentTimeMillis() >= reportMs) {
            reportMs = System.currentTimeMillis() + PROGRESS_EVERY_MS;
            out().println(line);
        }
    }

    private static String progress(SeedSeries series, long startMs) {
        double seconds = Math.max(1, System.currentTimeMillis() - startMs) / 1000.0;
        return String.format(
                Locale.ROOT,
                "%d clusters, %d events, %.0f clusters/min",
                series.runCount(),
                series.eventCount(),
                60 * series.runCount() / seconds);
    }
}
