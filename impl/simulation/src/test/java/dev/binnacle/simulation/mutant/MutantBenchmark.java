package dev.binnacle.simulation.mutant;

import dev.binnacle.simulation.mutant.MutantTable.Detection;
import dev.binnacle.simulation.mutant.MutantTable.MutantRow;
import dev.binnacle.simulation.mutant.MutantTable.TraceRejection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Measures which methods detect each mutant, and writes the table. It is not part of the build, which only verifies the
 * table. Run it with {@code ./mvnw -pl impl/simulation -am test -Dtest=MutantBenchmark
 * -Dsurefire.failIfNoSpecifiedTests=false}. {@code -Dmutants.only=REGEX} selects the rows whose name contains a match;
 * missing rows are always measured. Only the times depend on the machine. They are CPU times of the process, which
 * other load can double.
 */
class MutantBenchmark {
    private static final Path TABLE = Path.of("src", "test", "resources", MutantTable.FILE);
    private static final long FIRST_START = Long.getLong("mutants.start", 1L);

    private static final int TRACE_COUNT_MAX = 10;
    private static final double NS_PER_SECOND = 1e9;

    private final Map<CodeMutant, MutantRow> rows = new EnumMap<>(CodeMutant.class);

    @Test
    void measure() throws IOException {
        Pattern only = Pattern.compile(System.getProperty("mutants.only", ""));
        if (Files.exists(TABLE)) {
            Files.readAllLines(TABLE).stream()
                    .skip(1)
                    .map(MutantRow::parse)
                    .forEach(row -> rows.put(row.mutant(), row));
        }
        for (CodeMutant mutant : CodeMutant.values()) {
            if (!rows.containsKey(mutant) || only.matcher(mutant.name()).find()) {
                keep(measured(mutant));
            }
        }
    }

    /** Written after each measurement, so that results survive an interruption. */
    private void keep(MutantRow measured) {
        rows.put(measured.mutant(), measured);
        System.out.println(measured.line());
        List<String> lines = new ArrayList<>(List.of(MutantTable.HEADER));
        rows.values().forEach(row -> lines.add(row.line()));
        try {
            Files.write(TABLE, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static MutantRow measured(CodeMutant mutant) {
        MutantSearch search = searchFor(mutant);
        Detection bySimulation = search(search::violationInSimulation);
        // Trace.tla and the explorer cover only the core.
        boolean isInCore = mutant.change().module().equals("raft");
        TraceRejection byTrace = isInCore ? rejection(search, bySimulation.seed()) : TraceRejection.NEVER;
        String explored = isInCore ? search.violationInExploration().orElse(MutantTable.NONE) : MutantTable.NONE;
        return new MutantRow(mutant, bySimulation, byTrace, explored);
    }

    /** Starts at the seed that triggers the mutant in the simulation. */
    private static TraceRejection rejection(MutantSearch search, long firstSeed) {
        for (long seed = firstSeed; seed < firstSeed + TRACE_COUNT_MAX; seed++) {
            int line = search.rejectedTraceLine(seed, MutantTable.TRACE_LINE_COUNT_MAX);
            if (line > 0) {
                return new TraceRejection(seed, line);
            }
        }
        return TraceRejection.NEVER;
    }

    private static MutantSearch searchFor(CodeMutant mutant) {
        try {
            return new MutantSearch(mutant);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Detection search(LongFunction<Optional<String>> test) {
        long startNs = processNs();
        for (int count = 1; count <= MutantTable.CLUSTER_COUNT_MAX; count++) {
            long seed = FIRST_START + count - 1;
            Optional<String> property = test.apply(seed);
            if (property.isPresent()) {
                return new Detection(property.get(), count, (processNs() - startNs) / NS_PER_SECOND, seed);
            }
        }
        return Detection.NEVER;
    }

    private static long processNs() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }
}
