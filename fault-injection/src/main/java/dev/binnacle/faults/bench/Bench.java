package dev.binnacle.faults.bench;

import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.LatencyHistogram;
import dev.binnacle.reports.run.Measurement;
import dev.binnacle.reports.run.RunWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Measures several systems in rounds of {@link Turn}s, so that a drift of the machine affects all of them. Each round
 * has new clusters, because two clusters of one build differ in speed, and the rounds of one cluster would hide that.
 * Only the many short measurements of calls run {@link SideBySide} instead.
 */
final class Bench {
    /** For the puts of a new cluster, and again for its ranges. */
    private static final long WARM_UP_NS = 10_000_000_000L;

    private static final long IDLE_CHECK_NS = 200_000_000L;

    private final List<BenchSystem> systems;
    private final BenchPlan plan;
    private final Delays delays;
    private final Path data;
    private final RunWriter writer;
    private final Consumer<Measurement> progress;
    private final List<Measurement> measurements = new ArrayList<>();
    private final long startedNs = System.nanoTime();
    private int roundCount;

    Bench(
            List<BenchSystem> systems,
            BenchPlan plan,
            Delays delays,
            Path data,
            RunWriter writer,
            Consumer<Measurement> progress) {
        this.systems = List.copyOf(systems);
        this.plan = plan;
        this.delays = delays;
        this.data = data;
        this.writer = writer;
        this.progress = progress;
    }

    /** All measurements so far, which are also written to the run directory. */
    List<Measurement> measurements() {
        return List.copyOf(measurements);
    }

    int roundCount() {
        return roundCount;
    }

    /** Runs further rounds of the experiments, until there are so many rounds in all. */
    void runUntil(int lastRound, List<Experiment> experiments) throws IOException, InterruptedException {
        if (roundCount == 0 && plan.needsWarmClients()) {
            for (BenchSystem system : systems) {
                take(new Turn(system, List.of(KubernetesTraffic.clientWarmUp())));
            }
        }
        List<Experiment> inTurns = new ArrayList<>();
        for (Experiment experiment : experiments) {
            switch (experiment.procedure()) {
                case Experiment.Steps _ -> inTurns.add(experiment);
                case Experiment.JointSteps steps -> measureSideBySide(experiment, steps, lastRound);
            }
        }
        while (roundCount < lastRound) {
            roundCount++;
            for (Turn turn : Turn.ofRound(roundCount, systems, inTurns)) {
                take(turn);
            }
        }
    }

    private void measureSideBySide(Experiment experiment, Experiment.JointSteps steps, int lastRound)
            throws IOException, InterruptedException {
        try (SideBySide all = new SideBySide(roundCount + 1, lastRound, this::publish)) {
            for (BenchSystem system : systems) {
                BenchCluster cluster = start(system, experiment);
                all.add(new SideBySide.Side(cluster, new CaseRecorder(cluster, plan, 0, this::nowNs)));
            }
            steps.run(all);
        }
    }

    private BenchCluster start(BenchSystem system, Experiment experiment) throws IOException {
        return BenchCluster.start(
                MemoryLock.appliesTo(experiment) ? system.withLockedMemory() : system,
                experiment.memberCount() == 1 ? 1 : plan.memberCount(),
                experiment.usesTls() && plan.store() == null,
                Objects.requireNonNullElse(experiment.delays(), delays),
                data.resolve(system.name()));
    }

    private void take(Turn turn) throws IOException, InterruptedException {
        Experiment first = turn.experiments().get(0);
        try (BenchCluster cluster = start(turn.system(), first)) {
            if (first.sharesCluster()) {
                measureWhenWarm(turn.experiments(), cluster);
            } else {
                measure(first, cluster);
            }
        }
    }

    private void measureWhenWarm(List<Experiment> experiments, BenchCluster cluster)
            throws IOException, InterruptedException {
        warmUp(cluster, experiments);
        if (plan.usesWholeApi()) {
            cluster.compact(); // every system starts with the same amount of data
        }
        for (Experiment experiment : experiments) {
            ResourceUsage.awaitIdle(cluster.pids(), IDLE_CHECK_NS);
            measure(experiment, cluster);
        }
        cluster.requireWorking();
    }

    /** Writes all keys and gives the just-in-time compilers time for every path; not measured. */
    private void warmUp(BenchCluster cluster, List<Experiment> experiments) throws IOException, InterruptedException {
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
                    plan.target(cluster).clientAddress(), request, 20, new LoadDriver.LoadModel(5, 0), 0, WARM_UP_NS));
        }
        for (Experiment experiment : experiments) {
            // It is one long operation; the other experiments warm up by themselves.
            if (experiment.cases().stream().anyMatch(each -> each.operation().equals("leases"))) {
                run(experiment, cluster, new CaseRecorder(cluster, plan, 0, this::nowNs));
            }
        }
    }

    private static void run(Experiment experiment, BenchCluster cluster, CaseRecorder recorder)
            throws IOException, InterruptedException {
        try {
            experiment.steps().run(cluster, recorder);
        } catch (IOException e) {
            throw new IOException(
                    cluster.system().name() + " failed in "
                            + experiment.cases().stream().map(BenchCase::name).toList() + ": " + e.getMessage()
                            + "; --cases selects other cases",
                    e);
        }
    }

    private void measure(Experiment experiment, BenchCluster cluster) throws IOException, InterruptedException {
        CaseRecorder recorder = new CaseRecorder(cluster, plan, roundCount, this::nowNs);
        run(experiment, cluster, recorder);
        publish(recorder);
    }

    private void publish(CaseRecorder recorder) throws IOException {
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
