package dev.binnacle.faults.bench;

import dev.binnacle.local.ManagedProcess;
import dev.binnacle.local.SharedCertificate;
import dev.binnacle.reports.run.BenchCase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/**
 * A large cluster under the load of {@code fault-injection/go-client}, which uses etcd's client for Go as Kubernetes
 * does. That program writes one line for each request: its kind, its latency in microseconds, and whether it succeeded.
 *
 * @param readsFromCache whether a read waits for the client's watch, as with Kubernetes' ConsistentGetFromCache
 */
record GoClient(Path program, boolean readsFromCache) {
    private static final List<String> KINDS = List.of("updates", "reads", "events", "lists");
    private static final Pattern SAMPLE = Pattern.compile("([a-z]+) ([0-9]{1,18}) (true|false)");
    private static final int OBJECT_COUNT = 50_000;
    private static final int VALUE_BYTES = 4096;
    private static final int UPDATES_PER_SECOND = 200;
    private static final long END_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(15);

    /** In measurements of {@code --seconds}; by default 15 s, 30 s, a minute and 90 s. */
    private static final int LIST_INTERVAL_FACTOR = 5;

    private static final int WARM_UP_FACTOR = 10;
    private static final int COMPACTION_INTERVAL_FACTOR = 20;
    private static final int DURATION_FACTOR = 30;

    static Stream<Experiment> experiments(Path program) {
        return Stream.of(new GoClient(program, false), new GoClient(program, true))
                .map(client -> new Experiment(
                        KINDS.stream().map(client::caseOf).toList(), BenchPlan.MEMBER_COUNT, true, client::measure));
    }

    private BenchCase caseOf(String kind) {
        String name = (readsFromCache ? "go-cached-" : "go-") + kind + "-" + OBJECT_COUNT;
        return new BenchCase(
                name,
                name,
                kind.equals("lists") ? new BenchCase.NoLoad() : new BenchCase.OpenLoop(UPDATES_PER_SECOND),
                kind.equals("updates") ? VALUE_BYTES : 0);
    }

    private void measure(BenchCluster cluster, CaseRecorder recorder) throws IOException, InterruptedException {
        long unitNs = recorder.measureNs();
        long durationNs = DURATION_FACTOR * unitNs;
        run(cluster, unitNs, WARM_UP_FACTOR * unitNs, true);
        List<String> lines = new ArrayList<>();
        recorder.recordLoad(caseOf("updates"), VALUE_BYTES, (warmUpNs, ns) -> {
            lines.addAll(run(cluster, unitNs, durationNs, false));
            return resultOf(lines, "updates", durationNs);
        });
        for (String kind : KINDS.subList(1, KINDS.size())) {
            recorder.recordRequests(caseOf(kind), resultOf(lines, kind, durationNs));
        }
    }

    private List<String> run(BenchCluster cluster, long unitNs, long durationNs, boolean fills)
            throws IOException, InterruptedException {
        SharedCertificate tls =
                Objects.requireNonNull(cluster.members().get(0).address().tls());
        String endpoints = cluster.members().stream()
                .map(member -> member.address().clientUrl())
                .collect(Collectors.joining(","));
        Path samples = cluster.directory().resolve("go-client.txt");
        Path log = cluster.directory().resolve("go-client.log");
        Process process = new ProcessBuilder(
                        program.toAbsolutePath().toString(),
                        "-endpoints=" + endpoints,
                        "-cert=" + tls.certificate(),
                        "-key=" + tls.key(),
                        "-objects=" + OBJECT_COUNT,
                        "-bytes=" + VALUE_BYTES,
                        "-rate=" + UPDATES_PER_SECOND,
                        "-duration=" + durationNs + "ns",
                        "-list=" + LIST_INTERVAL_FACTOR * unitNs + "ns",
                        "-compact=" + COMPACTION_INTERVAL_FACTOR * unitNs + "ns",
                        "-cached=" + readsFromCache,
                        "-fill=" + fills)
                .redirectOutput(samples.toFile())
                .redirectError(log.toFile())
                .start();
        try {
            if (!process.waitFor(durationNs + END_TIMEOUT_NS, TimeUnit.NANOSECONDS)) {
                throw new IOException(program + " did not end after its load");
            }
            if (process.exitValue() != 0) {
                throw new IOException(
                        program + " ended with " + process.exitValue() + ": " + ManagedProcess.endOfLog(log));
            }
            return Files.readAllLines(samples);
        } finally {
            process.destroyForcibly();
        }
    }

    static LoadResult resultOf(List<String> lines, String kind, long durationNs) throws IOException {
        Histogram latenciesUs = new Histogram(LoadDriver.LATENCY_MAX_US, 3);
        long okCount = 0;
        for (String line : lines) {
            Matcher sample = SAMPLE.matcher(line);
            if (!sample.matches()) {
                throw new IOException(
                        "the program of --go-client wrote '" + line + "', and not KIND MICROSECONDS true|false");
            }
            if (sample.group(1).equals(kind)) {
                latenciesUs.recordValue(Math.min(LoadDriver.LATENCY_MAX_US, Long.parseLong(sample.group(2))));
                okCount += Boolean.parseBoolean(sample.group(3)) ? 1 : 0;
            }
        }
        return new LoadResult(latenciesUs, okCount, latenciesUs.getTotalCount() - okCount, durationNs, okCount);
    }
}
