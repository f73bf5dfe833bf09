package dev.binnacle.mutation.worker;

import dev.binnacle.simulation.Simulation;
import dev.binnacle.simulation.SimulationResult;
import dev.binnacle.simulation.explore.Explorer;
import dev.binnacle.simulation.scenario.ScenarioFormat;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.spec.TraceCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** The seeds of the simulation from 1 to {@code count}. A planted bug names its run as {@code SEED KIND SUBJECT}. */
public record SeedSuite(long count) implements CheckSuite {
    private static final int STATE_COUNT_MAX = 8_000;
    private static final int TRACE_LINE_COUNT_MAX = 4_000;

    /** Seeds with the same remainder by this number have the same checks. */
    private static final int SEED_STEP = 16;

    /** Each variation of a scenario delays its actions by so much more. No timer of a member has this period. */
    private static final int VARIATION_MS = 7;

    @Override
    public List<String> names() {
        return LongStream.rangeClosed(1, count).mapToObj(Long::toString).toList();
    }

    @Override
    public Optional<String> run(String name) throws IOException {
        String[] words = name.split(" ", 3);
        long seed = Long.parseLong(words[0]);
        String property = switch (words.length == 1 ? "simulation" : words[1]) {
            case "simulation" -> Simulation.run(scenarioOf(name)).violatedProperty();
            case "invariant" -> Simulation.runWithProofOnly(scenarioOf(name)).violatedProperty();
            case "scenario" -> runScenario(Path.of(words[2]), seed).violatedProperty();
            case "exploration" -> Explorer.explore(words[2], STATE_COUNT_MAX);
            case "trace" -> isTraceAccepted(scenarioOf(name)) ? "" : "TraceAccepted";
            default -> throw new IllegalArgumentException("unknown run " + name);
        };
        return property.isEmpty() ? Optional.empty() : Optional.of(property);
    }

    /** Runs a scenario with one of its seeds. Number 1 is the seed in the file. */
    public static SimulationResult runScenario(Path file, long number) throws IOException {
        String text = Files.readString(file);
        long seed = ScenarioFormat.parse(text).seed() + SEED_STEP * (number - 1);
        return Simulation.run(text.replaceFirst("(?m)^(run.* seed=)\\S+", "$1" + seed));
    }

    /**
     * The scenario of a run of the kind {@code simulation}, {@code invariant} or {@code trace}. If its subject is
     * {@code SEED VARIATION}, its number counts the variations from that one on.
     */
    public static SimulationScenario scenarioOf(String name) {
        String[] words = name.strip().split(" ", -1);
        long number = Long.parseLong(words[0]);
        boolean isVariation = words.length == 4;
        long seed = isVariation ? Long.parseLong(words[2]) : number;
        SimulationScenario generated = words.length == 1 || words[1].equals("simulation")
                ? SimulationScenario.generate(seed)
                : SimulationScenario.generateForModels(seed);
        int delayCount = isVariation ? Integer.parseInt(words[3]) - 1 + Math.toIntExact(number - 1) : 0;
        return delayCount == 0 ? generated : generated.delayedBy(VARIATION_MS * delayCount);
    }

    private static boolean isTraceAccepted(SimulationScenario scenario) {
        List<String> lines = new ArrayList<>();
        Simulation.runTraced(scenario, lines::add);
        return TraceCheck.check(
                        "seed " + scenario.seed(), lines.subList(0, Math.min(lines.size(), TRACE_LINE_COUNT_MAX)))
                .isAccepted();
    }
}
