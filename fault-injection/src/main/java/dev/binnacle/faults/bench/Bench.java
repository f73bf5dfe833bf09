package dev.binnacle.faults.bench;

import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.LatencyHistogram;
import dev.binnacle.reports.run.Measurement;
import dev.binnacle.reports.run.RunWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Measures several systems in interleaved rounds. The clusters under load run from the first round to the last, so that
 * all are equally warm and a drift of the machine affects all of them; their order changes from round to round.
 */
final class Bench {
    /** For each operation, before the first round. */
    private static final long WARM_UP_NS = 10_000_000_000L;

    private static final long IDLE_CHECK_NS = 200_000_000L;
    private static final int IDLE_CHECKS_MAX = 100;

    private final List<BenchSystem> systems;
    private final BenchPlan plan;
    private final Path data;
    private final RunWriter writer;
    private final Consumer<Measurement> progress;
    private final List<Measurement> measurements = new ArrayList<>();
    private final long startedNs = System.nanoTime();

    Bench(List<BenchSystem> systems, BenchPlan plan, Path data, RunWriter writer, Consumer<Measurement> progress) {
        this.systems = List.copyOf(systems);
        this.plan = plan;
        this.data = data;
        this.writer = writer;
        this.progress = progress;
    }

    /** Measures all cases and returns the measurements, which are also written to the run directory. */
    List<Measurement> run() throws IOException, InterruptedException {
        Map<Boolean, List<Experiment>> byWarmCluster = plan.experiments().stream()
                .collect(Collectors.partitioningBy(each -> each.memberCount() == Experiment.WARM_CLUSTER));
        runOnWarmClusters(byWarmCluster.getOrDefault(true, List.of()));
        runOnNewClusters(byWarmCluster.getOrDefault(false, List.of()));
        return measurements;
    }

    private void runOnWarmClusters(List<Experiment> experiments) throws IOException, InterruptedException {
        if (experiments.isEmpty()) {
            return;
        }
        List<BenchCluster> clusters = new ArrayList<>();
        try {
            for (BenchSystem system : systems) {
                clusters.add(BenchCluster.start(system, plan.memberCount(), false, data.resolve(system.name())));
            }
            for (BenchCluster cluster : clusters) {
                warmUp(cluster);
            }
            for (int round = 1; round <= plan.rounds(); round++) {
                runRound(experiments, clusters, round);
                Collections.reverse(clusters);
            }
            for (BenchCluster cluster : clusters) {
                cluster.requireWorking();
            }
        } finally {
            for (BenchCluster cluster : clusters) {
                cluster.close();
            }
        }
    }

    /** Writes all keys and gives the just-in-time compilers time for every path; not measured. */
    private void warmUp(BenchCluster cluster) throws IOException {
        List<PreparedRequest> requests = new ArrayList<>(List.of(PreparedRequest.ranges()));
        if (plan.usesWholeApi()) {
            requests.add(0, PreparedRequest.puts(BenchPlan.VALUE_BYTES));
        } else {
            BenchMember leader = cluster.leader();
            for (int key = 0; key < PreparedRequest.KEY_COUNT; key++) {
                leader.keyValueStub()
                        .txn(BenchRequests.swap(
                                PreparedRequest.key(key), 0, BenchRequests.value(BenchPlan.VALUE_BYTES)));
            }
        }
        for (PreparedRequest request : requests) {
            LoadDriver.run(new LoadDriver.LoadOptions(
                    cluster.leader().clientAddress(), request, 20, new LoadDriver.LoadModel(5, 0), 0, WARM_UP_NS));
        }
    }

    private void runRound(List<Experiment> experiments, List<BenchCluster> clusters, int round)
            throws IOException, InterruptedException {
        for (BenchCluster cluster : clusters) {
            if (plan.usesWholeApi()) {
                cluster.compact(); // every round starts with the same amount of data
            }
        }
        for (Experiment experiment : experiments) {
            for (BenchCluster cluster : clusters) {
                awaitIdle(clusters);
                measure(experiment, cluster, round);
            }
        }
    }

    /** Members go on working after a compaction or a load, which must not count for the next case. */
    private static void awaitIdle(List<BenchCluster> clusters) throws IOException, InterruptedException {
        List<Long> pids =
                clusters.stream().flatMap(cluster -> cluster.pids().stream()).toList();
        for (int check = 0; check < IDLE_CHECKS_MAX; check++) {
            long beforeNs = ResourceUsage.of(pids).cpuNs();
            TimeUnit.NANOSECONDS.sleep(IDLE_CHECK_NS);
            if (ResourceUsage.of(pids).cpuNs() - beforeNs <= IDLE_CHECK_NS / 4) {
                return;
            }
        }
    }

    private void runOnNewClusters(List<Experiment> experiments) throws IOException, InterruptedException {
        if (plan.needsWarmClients()) {
            for (BenchSystem system : systems) {
                measureOnNewCluster(KubernetesTraffic.clientWarmUp(), system, 0);
            }
        }
        List<BenchSystem> order = new ArrayList<>(systems);
        for (int round = 1; round <= plan.rounds(); round++) {
            for (Experiment experiment : experiments) {
                for (BenchSystem system : order) {
                    measureOnNewCluster(experiment, system, round);
                }
            }
            Collections.reverse(order);
        }
    }

    private void measureOnNewCluster(Experiment experiment, BenchSystem system, int round)
            throws IOException, InterruptedException {
        try (BenchCluster cluster = BenchCluster.start(
                system,
                experiment.memberCount() == 1 ? 1 : plan.memberCount(),
                experiment.usesTls() && plan.store() == null,
                data.resolve(system.name()))) {
            measure(experiment, cluster, round);
        }
    }

    private void measure(Experiment experiment, BenchCluster cluster, int round)
            throws IOException, InterruptedException {
        CaseRecorder recorder = new CaseRecorder(cluster, plan, round, this::nowNs);
        try {
            experiment.steps().run(cluster, recorder);
        } catch (IOException e) {
            throw new IOException(
                    cluster.system().name() + " failed in "
                            + experiment.cases().stream().map(BenchCase::name).toList() + ": " + e.getMessage()
                            + "; --cases selects other cases",
                    e);
        }
        for (LatencyHistogram histogram : recorder.histograms()) {
            writer.latency(histogram);
        }
        for (Measurement measurement : recorder.measurements()) {
            writer.measurement(measurement);
            measurements.add(measurement);
            progress.accept(measurement);
        }
    }

    private long nowNs() {
        return System.nanoTime() - startedNs;
    }
}
