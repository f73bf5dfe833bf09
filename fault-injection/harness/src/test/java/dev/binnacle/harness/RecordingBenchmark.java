package dev.binnacle.harness;

import dev.binnacle.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Measures how many operations a second the library records against a map in memory, and the live heap of whole runs,
 * with their check and page. It fails below 50,000 a second, or if ten times the operations take over fifteen times the
 * heap.
 */
public final class RecordingBenchmark {
    private static final int KEYS = 100;
    private static final long SAMPLE_INTERVAL_MS = 100;

    private RecordingBenchmark() {}

    /** @param arguments the folder for the histories */
    public static void main(String[] arguments) throws Exception {
        Path output = Path.of(arguments[0]);
        run(output, 20_000, Duration.ofSeconds(1)); // loads and compiles the code
        double perSecond = run(output, Integer.MAX_VALUE, Duration.ofSeconds(3));
        double small = heapMib(output, Duration.ofSeconds(1)); // each run goes on for another second
        double large = heapMib(output, Duration.ofSeconds(19));
        System.out.printf(
                Locale.ROOT,
                "%.0f operations a second; %.1f MiB for 2 s and %.1f MiB for 20 s%n",
                perSecond,
                small,
                large);
        System.exit(perSecond >= 50_000 && large <= 15 * small ? 0 : 1);
    }

    /** Returns the operations a second. */
    private static double run(Path output, int rate, Duration duration) throws IOException {
        Map<Integer, Long> map = new ConcurrentHashMap<>();
        AtomicLong startNs = new AtomicLong();
        AtomicLong endNs = new AtomicLong();
        Result result = FaultTest.of(Nodes.inJvm(1, node -> map, server -> endNs.set(System.nanoTime())), node -> map)
                .setUp(client -> startNs.set(System.nanoTime()))
                .operation((client, op) -> {
                    int key = op.random().nextInt(KEYS);
                    op.key(key).write("write", op.unique(), value -> client.put(key, value));
                })
                .operation((client, op) -> {
                    int key = op.random().nextInt(KEYS);
                    op.key(key).read("read", () -> client.get(key));
                })
                .model("register")
                .seed(Seeds.of(1))
                .rate(rate)
                .duration(duration)
                .output(output)
                .run();
        try (Stream<String> lines = Files.lines(result.history())) {
            return (lines.count() - 1) * 1e9 / (endNs.get() - startNs.get());
        }
    }

    /** The most that is live after a collection, above what was live before the run. */
    private static double heapMib(Path output, Duration duration) throws Exception {
        long before = liveBytes();
        long most = before;
        CountDownLatch ended = new CountDownLatch(1);
        Task<Double> running = Task.call("the run", () -> {
            try {
                return run(output, 20_000, duration);
            } finally {
                ended.countDown();
            }
        });
        while (!ended.await(SAMPLE_INTERVAL_MS, TimeUnit.MILLISECONDS)) {
            most = Math.max(most, liveBytes());
        }
        running.await(Task.LIMIT);
        return (most - before) / (double) (1 << 20);
    }

    private static long liveBytes() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
