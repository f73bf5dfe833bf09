package dev.binnacle.checker.benchmark;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.CheckResult;
import dev.binnacle.checker.Checker;
import dev.binnacle.checker.model.CasRegister;
import dev.binnacle.history.History;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * {@code binnacle check --benchmark DIRECTORY PORCUPINE [OPERATIONS_MAX [SECONDS [CELLS]]]}: compares this checker with
 * porcupine over a matrix of clients, operations, unknown outcomes, violations and values. Writes {@code table.csv} and
 * {@code table.svg}. PORCUPINE is the program built from {@code src/benchmark/porcupine}; it runs once per cell, on one
 * processor. The table contains the seeds, so every history can be generated again. Cells that the table already
 * contains are skipped.
 *
 * <p>Processor time is measured, so other load on the machine has little effect. Porcupine may take SECONDS, but is
 * stopped earlier once it has taken {@value #PORCUPINE_FACTOR_MAX} times as long as this checker; the table then
 * contains a lower bound of the factor.
 */
public final class BenchmarkCommand {
    private static final String USAGE = """
            usage: binnacle check --benchmark DIRECTORY PORCUPINE [OPERATIONS_MAX [SECONDS_PER_CELL [CELLS]]]

            CELLS is a regular expression that the name of a cell must contain, e.g. 'five-c20-n10000' or \
            'u1.0-good'.""";
    private static final int[] CLIENTS = {1, 5, 10, 20, 50};
    private static final int[] OPERATIONS = {1_000, 10_000, 100_000, 1_000_000};
    private static final int[] UNKNOWN_PERMILLE = {0, 1, 10, 50};
    /**
     * Both checkers repeat a check for this long, at most {@link #RUNS_MAX} times and at least once; the mean of the
     * later half counts.
     */
    private static final long RUNS_NS = 100_000_000L;

    private static final int RUNS_MAX = 1000;
    /**
     * Porcupine is stopped after this many times the time of this checker, but not before {@link #PORCUPINE_NS_MIN}.
     */
    private static final int PORCUPINE_FACTOR_MAX = 25;

    private static final long PORCUPINE_NS_MIN = 500_000_000L;
    private static final long PORCUPINE_KIB_MAX = 8L << 20;
    private static final int WARM_UP_ROUNDS = 25;
    private static final long SEED = 1;

    private final PrintStream out;
    private final Path directory;
    private final String porcupine;
    private final int operationsMax;
    private final int seconds;
    private final Pattern cellFilter; // matches names of cells

    private BenchmarkCommand(PrintStream out, String[] arguments) {
        this.out = out;
        this.directory = Path.of(arguments[0]);
        this.porcupine = arguments[1];
        this.operationsMax = arguments.length > 2 ? Integer.parseInt(arguments[2]) : Integer.MAX_VALUE;
        this.seconds = arguments.length > 3 ? Integer.parseInt(arguments[3]) : 60;
        this.cellFilter = Pattern.compile(arguments.length > 4 ? arguments[4] : "");
    }

    /** Returns the exit code. */
    public static int run(PrintStream out, PrintStream err, String[] arguments) {
        if (arguments.length < 2) {
            err.println(USAGE);
            return 3;
        }
        try {
            new BenchmarkCommand(out, arguments).measure();
            return 0;
        } catch (IOException | IllegalArgumentException e) {
            err.println("the benchmark failed: " + e);
            return 3;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 3;
        }
    }

    private void measure() throws IOException, InterruptedException {
        BenchmarkTable table = BenchmarkTable.open(directory);
        warmUp();
        for (BenchmarkCell cell : cells()) {
            if (!table.contains(cell)) {
                BenchmarkRow row = measure(cell);
                table.add(row);
                out.println(row.csv());
            }
        }
        table.writeChart();
        Files.deleteIfExists(historyFile());
        BenchmarkSummary.of(table.rows()).forEach(out::println);
    }

    private List<BenchmarkCell> cells() {
        List<BenchmarkCell> cells = new ArrayList<>();
        for (int operations : OPERATIONS) {
            for (BenchmarkCell.ValueDistribution values : BenchmarkCell.ValueDistribution.values()) {
                for (int clients : CLIENTS) {
                    for (int unknown : UNKNOWN_PERMILLE) {
                        for (BenchmarkCell.GroundTruth truth : BenchmarkCell.GroundTruth.values()) {
                            cells.add(new BenchmarkCell(clients, operations, unknown, truth, values, SEED));
                        }
                    }
                }
            }
        }
        cells.removeIf(cell -> cell.operations() > operationsMax
                || !cellFilter.matcher(cell.name()).find());
        return cells;
    }

    private void warmUp() {
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            for (BenchmarkCell.ValueDistribution values : BenchmarkCell.ValueDistribution.values()) {
                for (int unknown : UNKNOWN_PERMILLE) {
                    for (BenchmarkCell.GroundTruth truth : BenchmarkCell.GroundTruth.values()) {
                        int clients = CLIENTS[round % CLIENTS.length];
                        check(HistoryGenerator.of(
                                new BenchmarkCell(clients, 1_000, unknown, truth, values, -1 - round)));
                    }
                }
            }
        }
    }

    private CheckResult<Object> check(History history) {
        // This limit is wall-clock time, of which a busy machine gives the process only a part.
        CheckOptions options = CheckOptions.defaults().withTimeLimit(Duration.ofNanos(10L * seconds * 1_000_000_000L));
        return Checker.check(history, CasRegister.absent(), options);
    }

    private BenchmarkRow measure(BenchmarkCell cell) throws IOException, InterruptedException {
        History history = HistoryGenerator.of(cell);
        CheckMeasurement binnacle = measureBinnacle(history);
        return new BenchmarkRow(cell, binnacle, measurePorcupine(history, binnacle.cpuNs()));
    }

    private CheckMeasurement measureBinnacle(History history) throws IOException {
        checkRepeatedly(history); // warms up caches and compilers
        resetPeak();
        long startNs = CpuClock.usedNs();
        RepeatedRuns runs = checkRepeatedly(history);
        return new CheckMeasurement(runs.verdict, (CpuClock.usedNs() - startNs) / runs.count, peakKib());
    }

    private record RepeatedRuns(int count, String verdict) {}

    private RepeatedRuns checkRepeatedly(History history) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long endNs = threads.getCurrentThreadCpuTime() + RUNS_NS / 2;
        int count = 0;
        String verdict;
        do {
            verdict = check(history).verdict().name();
            count++;
        } while (count < RUNS_MAX && threads.getCurrentThreadCpuTime() < endNs);
        return new RepeatedRuns(count, verdict);
    }

    private Path historyFile() {
        return directory.resolve("history.bin");
    }

    private CheckMeasurement measurePorcupine(History history, long binnacleNs)
            throws IOException, InterruptedException {
        PorcupineHistoryFile.write(historyFile(), history);
        long limitNs =
                Math.min(seconds * 1_000_000_000L, Math.max(PORCUPINE_NS_MIN, PORCUPINE_FACTOR_MAX * binnacleNs));
        ProcessBuilder builder = new ProcessBuilder(
                porcupine,
                historyFile().toString(),
                String.valueOf(limitNs),
                String.valueOf(PORCUPINE_KIB_MAX),
                String.valueOf(RUNS_MAX),
                String.valueOf(RUNS_NS));
        builder.environment().put("GOMAXPROCS", "1");
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String output;
        try (InputStream stdout = process.getInputStream()) {
            output = new String(stdout.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
        String[] fields = output.split("\t", -1);
        if (process.waitFor() != 0 || fields.length != 3) {
            throw new IOException("porcupine failed: " + output);
        }
        return new CheckMeasurement(fields[0], Long.parseLong(fields[1]), Long.parseLong(fields[2]));
    }

    private static void resetPeak() {
        heapPools().forEach(MemoryPoolMXBean::resetPeakUsage);
    }

    private static long peakKib() {
        return heapPools().stream()
                        .mapToLong(pool -> pool.getPeakUsage().getUsed())
                        .sum()
                >> 10;
    }

    private static List<MemoryPoolMXBean> heapPools() {
        List<MemoryPoolMXBean> pools = new ArrayList<>(ManagementFactory.getMemoryPoolMXBeans());
        pools.removeIf(pool -> pool.getType() != MemoryType.HEAP);
        return pools;
    }
}
