package dev.binnacle.mutation.worker;

import dev.binnacle.simulation.Simulation;
import dev.binnacle.simulation.SimulationResult;
import dev.binnacle.simulation.explore.Explorer;
import dev.binnacle.simulation.scenario.ScenarioFormat;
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

    @Override
    public List<String> names() {
        return LongStream.rangeClosed(1, count).mapToObj(Long::toString).toList();
    }

    @Override
    public Optional<String> run(String name) throws IOException {
        String[] words = name.split(" ", 3);
        long seed = Long.parseLong(words[0]);
        String property = switch (words.length == 1 ? "simulation" : words[1]) {
            case "simulation" -> Simulation.run(seed).violatedProperty();
            case "invariant" -> Simulation.runWithProofOnly(seed).violatedProperty();
            case "scenario" -> runScenario(Path.of(words[2]), seed).violatedProperty();
            case "exploration" -> Explorer.explore(words[2], STATE_COUNT_MAX);
            case "trace" -> isTraceAccepted(seed) ? "" : "TraceAccepted";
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

    private static boolean isTraceAccepted(long seed) {
        List<String> lines = new ArrayList<>();
        Simulation.runTraced(seed, lines::add);
        return TraceCheck.check("seed " + seed, lines.subList(0, Math.min(lines.size(), TRACE_LINE_COUNT_MAX)))
                .isAccepted();
    }
}
