package dev.binnacle.simulation;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.cli.Subcommand;
import dev.binnacle.simulation.explore.ExplorationBounds;
import dev.binnacle.simulation.explore.Explorer;
import dev.binnacle.simulation.scenario.ScenarioFormat;
import dev.binnacle.simulation.scenario.SimulationScenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs seeds until one violates a property or the budget is used up, then shrinks the failing scenario. */
@Command(
        name = "simulate",
        description = {
            "Runs simulated clusters with random faults and checks the properties of the specification.",
            "Exits with 0 if every property held, 1 after a violation, 2 for invalid arguments."
        },
        footer = {
            "",
            "Examples:",
            "  binnacle simulate                   1000 seeds",
            "  binnacle simulate --minutes 10      as many seeds as fit into ten minutes",
            "  binnacle simulate --seed 4711       replay seed 4711"
        })
public final class SimulateCommand extends Subcommand {
    private static final long PROGRESS_EVERY_MS = 5_000;
    private static final long DEFAULT_RUN_COUNT = 1_000;
    private static final int SEEDS_PER_CORE = 16;

    @Option(
            names = "--seed",
            paramLabel = "<n>",
            description = "First seed (default: 1). Without --runs, only this one.")
    private @Nullable Long seed;

    @Option(names = "--runs", paramLabel = "<n>", description = "Number of seeds (default: 1000, or 1 with --seed).")
    private @Nullable Long runCountMax;

    @Option(names = "--minutes", paramLabel = "<n>", description = "Stop after this time instead of a number of seeds.")
    private @Nullable Long minutes;

    @Option(
            names = "--shrink",
            paramLabel = "<n>",
            description = "Runs to use for shrinking a failing scenario, 0 for none (default: ${DEFAULT-VALUE}).")
    private int shrinkRunCountMax = 500;

    @Option(
            names = "--page",
            paramLabel = "<file>",
            description =
                    "Write the timeline of a single run, or of the failed one, to this file (default: seed-N.html after a violation).")
    private @Nullable Path pageFile;

    @Option(
            names = "--scenario",
            paramLabel = "<file>",
            description = "Run the scenario of this file instead of seeds.")
    private @Nullable Path scenarioFile;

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

    /** If an option is repeated, its last value counts. */
    @Override
    protected CommandLine createCommandLine() {
        return super.createCommandLine().setOverwrittenOptionsAllowed(true);
    }

    @Override
    public Integer call() throws IOException {
        if (explorationBounds != null) {
            return explore(explorationBounds);
        }
        return scenarioFile != null ? runScenario(scenarioFile) : runSeeds();
    }

    private int explore(String text) {
        ExplorationBounds bounds;
        try {
            bounds = ExplorationBounds.parse(text);
        } catch (IllegalArgumentException e) {
            throw usageError("--explore: " + e.getMessage());
        }
        Explorer.ExplorationResult result = Explorer.explore(bounds, stateCountMax, out()::println);
        result.steps().forEach(out()::println);
        String end = result.isComplete() ? "every schedule within the bounds" : "not every schedule";
        out().println(result.stateCount() + " states, " + result.generatedCount() + " steps, depth " + result.depth()
                + (result.violatedProperty().isEmpty()
                        ? ", no violation, " + end
                        : ", " + result.violatedProperty() + " is violated"));
        return result.violatedProperty().isEmpty() ? ExitCodes.SUCCESS : ExitCodes.FAILURE;
    }

    private int runScenario(Path file) throws IOException {
        SimulationScenario scenario;
        try {
            scenario = ScenarioFormat.parse(Files.readString(file));
        } catch (IOException e) {
            throw usageError("cannot read " + file + ": " + e);
        } catch (IllegalArgumentException e) {
            throw usageError(file + ": " + e.getMessage());
        }
        SimulationResult result = Simulation.run(scenario);
        out().println(result.summary());
        writePageIfAsked(scenario);
        return result.isOk() ? ExitCodes.SUCCESS : ExitCodes.FAILURE;
    }

    /** Runs seeds on all cores, and reports the lowest one that fails. */
    private int runSeeds() throws IOException {
        long firstSeed = seed == null ? 1 : seed;
        long defaultRunCount = minutes != null ? Long.MAX_VALUE : seed != null ? 1 : DEFAULT_RUN_COUNT;
        long countMax = runCountMax == null ? defaultRunCount : runCountMax;
        long durationMsMax = minutes == null ? Long.MAX_VALUE : 60_000 * minutes;
        long startMs = System.currentTimeMillis();
        long reportMs = startMs + PROGRESS_EVERY_MS;
        long runCount = 0;
        long eventCount = 0;
        while (runCount < countMax && System.currentTimeMillis() - startMs < durationMsMax) {
            long batchCount = Math.min(
                    countMax - runCount,
                    (long) SEEDS_PER_CORE * Runtime.getRuntime().availableProcessors());
            for (SimulationResult result : runInParallel(firstSeed + runCount, batchCount)) {
                runCount++;
                eventCount += result.statistics().eventCount();
                if (!result.isOk()) {
                    return reportFailure(result);
                }
                if (countMax == 1) {
                    out().println(result.summary());
                    out().println(result.scenario().config());
                    writePageIfAsked(result.scenario());
                }
            }
            if (System.currentTimeMillis() >= reportMs) {
                reportMs = System.currentTimeMillis() + PROGRESS_EVERY_MS;
                out().println(progress(runCount, eventCount, startMs));
            }
        }
        out().println(progress(runCount, eventCount, startMs) + ", no violation");
        return ExitCodes.SUCCESS;
    }

    private static List<SimulationResult> runInParallel(long firstSeed, long count) {
        return LongStream.range(0, count)
                .parallel()
                .mapToObj(offset -> Simulation.run(firstSeed + offset))
                .toList();
    }

    private void writePageIfAsked(SimulationScenario scenario) throws IOException {
        if (pageFile != null) {
            writePage(scenario, pageFile);
        }
    }

    private void writePage(SimulationScenario scenario, Path file) throws IOException {
        Files.writeString(file, TimelinePage.of(RecordedRun.of(scenario)));
        out().println("timeline: " + file);
    }

    /** Prints the violation and how to replay it, and writes a shrunk scenario and its timeline. */
    private int reportFailure(SimulationResult result) throws IOException {
        out().println(result.summary());
        out().println(result.replayCommand());
        SimulationScenario failing = result.scenario();
        SimulationScenario small = failing;
        if (shrinkRunCountMax > 0) {
            out().println("shrinking " + failing.actions().size() + " actions ...");
            small = ScenarioShrinker.shrink(failing, shrinkRunCountMax);
            Path file = Path.of("seed-" + failing.seed() + ".scenario");
            Files.writeString(file, ScenarioFormat.format(small));
            out().println(Simulation.run(small).summary());
            out().println(small.actions().size() + " actions are left; replay: ./binnacle simulate --scenario " + file);
        }
        writePage(small, pageFile == null ? Path.of("seed-" + failing.seed() + ".html") : pageFile);
        return ExitCodes.FAILURE;
    }

    private static String progress(long runCount, long eventCount, long startMs) {
        double seconds = Math.max(1, System.currentTimeMillis() - startMs) / 1000.0;
        return String.format(
                Locale.ROOT,
                "%d clusters, %d events, %.0f clusters/min",
                runCount,
                eventCount,
                60 * runCount / seconds);
    }
}
