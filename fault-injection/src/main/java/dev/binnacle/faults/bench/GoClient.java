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
 * @param prefix of the names of its cases
 * @param readsFromCache whether a read waits for the client's watch, as with Kubernetes' ConsistentGetFromCache
 */
record GoClient(Path program, String prefix, boolean readsFromCache) {
    private static final List<String> KINDS = List.of("updates", "reads", "events", "lists");

    /**
     * Updates between the lists without a compaction; the same with one; and all updates with one. A list delays
     * updates more than upkeep does, and would hide it.
     */
    private static final List<String> UPKEEP_KINDS = List.of("calm", "upkeep", "compacting");

    private static final Pattern SAMPLE = Pattern.compile("([a-z]+) ([0-9]{1,18}) (true|false)");
    private static final int OBJECT_COUNT = 50_000;
    private static final int VALUE_BYTES = 4096;
    private static final int UPDATES_PER_SECOND = 200;
    private static final long END_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(15);

    private static final long LIST_INTERVAL_NS = TimeUnit.SECONDS.toNanos(15);
    private static final Delays THREE_ZONES = new Delays(2, 3);
    private static final Delays SLOW_DISK = new Delays(0, 20);

    /** What five minutes of this load supersede, which is the time between two compactions of Kubernetes. */
    private static final int COMPACTED_COUNT = 60_000;

    /** In measurements of {@code --seconds}; by default 45 s and 90 s. */
    private static final int WARM_UP_FACTOR = 15;

    private static final int DURATION_FACTOR = 30;

    /** @param delays of the command line, which replace the three usual settings */
    static Stream<Experiment> experiments(Path program, Delays delays) {
        List<Experiment> experiments = new ArrayList<>();
        experiments.add(new GoClient(program, "go-", false).experiment(delays));
        experiments.add(new GoClient(program, "go-cached-", true).experiment(delays));
        if (delays.equals(Delays.NONE)) {
            experiments.add(new GoClient(program, "go-zones-", false).experiment(THREE_ZONES));
            experiments.add(new GoClient(program, "go-slow-disk-", false).experiment(SLOW_DISK));
        }
        return experiments.stream();
    }

    private Experiment experiment(Delays delays) {
        List<BenchCase> cases = Stream.concat(KINDS.stream(), UPKEEP_KINDS.stream())
                .map(this::caseOf)
                .toList();
        return new Experiment(cases, BenchPlan.MEMBER_COUNT, true, delays, this::measure);
    }

    private BenchCase caseOf(String kind) {
        String name = prefix + kind + "-" + OBJECT_COUNT;
        return new BenchCase(
                name,
                name,
                kind.equals("lists") ? new BenchCase.NoLoad() : new BenchCase.OpenLoop(UPDATES_PER_SECOND),
                kind.equals("updates") ? VALUE_BYTES : 0);
    }

    private void measure(BenchCluster cluster, CaseRecorder recorder) throws IOException, InterruptedException {
        long durationNs = DURATION_FACTOR * recorder.measureNs();
        boolean compacts = Stream.of("upkeep", "compacting").map(this::caseOf).anyMatch(recorder::isSelected);
        run(cluster, 0, "-fill", "-supersede=" + (compacts ? COMPACTED_COUNT : 0));
        recorder.warmUp(
                WARM_UP_FACTOR * recorder.measureNs(), (warmUpNs, ns) -> resultOf(run(cluster, ns), "updates", ns));
        List<String> lines = record(cluster, recorder, "updates", durationNs);
        for (String kind : List.of("reads", "events", "lists")) {
            recorder.recordRequests(caseOf(kind), resultOf(lines, kind, durationNs));
        }
        recorder.recordRequests(caseOf("calm"), resultOf(lines, "between", durationNs));
        if (compacts) {
            lines = record(cluster, recorder, "compacting", durationNs, "-compact");
            recorder.recordRequests(caseOf("upkeep"), resultOf(lines, "between", durationNs));
        }
    }

    /** Records the updates of one load, and returns all its samples. */
    private List<String> record(
            BenchCluster cluster, CaseRecorder recorder, String kind, long durationNs, String... flags)
            throws IOException, InterruptedException {
        List<String> lines = new ArrayList<>();
        recorder.recordLoad(caseOf(kind), VALUE_BYTES, (warmUpNs, ns) -> {
            lines.addAll(run(cluster, durationNs, flags));
            return resultOf(lines, "updates", durationNs);
        });
        return lines;
    }

    private List<String> run(BenchCluster cluster, long durationNs, String... flags)
            throws IOException, InterruptedException {
        SharedCertificate tls =
                Objects.requireNonNull(cluster.members().get(0).address().tls());
        String endpoints = cluster.members().stream()
                .map(member -> member.address().clientUrl())
                .collect(Collectors.joining(","));
        Path samples = cluster.directory().resolve("go-client.txt");
        Path log = cluster.directory().resolve("go-client.log");
        List<String> command = new ArrayList<>(List.of(
                program.toAbsolutePath().toString(),
                "-endpoints=" + endpoints,
                "-cert=" + tls.certificate(),
                "-key=" + tls.key(),
                "-objects=" + OBJECT_COUNT,
                "-bytes=" + VALUE_BYTES,
                "-rate=" + UPDATES_PER_SECOND,
                "-duration=" + durationNs + "ns",
                "-list=" + Math.min(LIST_INTERVAL_NS, durationNs) + "ns",
                "-cached=" + readsFromCache));
        command.addAll(List.of(flags));
        Process process = new ProcessBuilder(command)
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
