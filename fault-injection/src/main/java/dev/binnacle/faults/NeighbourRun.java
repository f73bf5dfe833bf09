package dev.binnacle.faults;

import dev.binnacle.faults.checks.MemberFailureChecks;
import dev.binnacle.faults.checks.RunChecks;
import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.faults.cluster.CampaignClusterConfig;
import dev.binnacle.faults.host.MachineLoad;
import dev.binnacle.faults.neighbour.MemoryPeak;
import dev.binnacle.faults.neighbour.NeighbourKind;
import dev.binnacle.faults.neighbour.NeighbourOutcome;
import dev.binnacle.faults.neighbour.NeighbourTrials;
import dev.binnacle.faults.nemesis.CampaignScenario;
import dev.binnacle.faults.recording.OperationStatistics;
import dev.binnacle.harness.host.ClusterReservation;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Runs a scenario whose workloads are generated clients. They write too much for a history, so it judges only whether
 * the members go on, stay within their memory, serve others, and start again.
 */
final class NeighbourRun {
    private static final int DEFAULT_SNAPSHOT_COUNT = 10_000; // of etcd and of Binnacle
    private static final long LOAD_SAMPLE_MS = 500;
    private static final List<String> NOT_JUDGED = List.of("faults", "the contents of responses");

    private final TestEnvironment environment;
    private final CampaignScenario scenario;
    private final Path directory;
    private final OperationStatistics statistics = new OperationStatistics();
    private final List<ValidatorResult> results = new ArrayList<>();
    private volatile String phase = "the start";

    NeighbourRun(TestEnvironment environment, CampaignScenario scenario, Path directory) {
        this.environment = environment;
        this.scenario = scenario;
        this.directory = directory;
    }

    /** Callable from any thread. */
    String progress() {
        return phase;
    }

    CampaignRun.RunResult execute(ClusterReservation reservation, String id, String title) throws IOException {
        // Before the members start, because a neighbour overloads the machine by itself.
        MachineLoad load = MachineLoad.fromNow();
        new RunClock().waitMs(LOAD_SAMPLE_MS);
        boolean isBusy = load.isOverloaded();
        List<NeighbourOutcome> ofPrevious = runOnPreviousRelease(reservation);
        Path logs = directory.resolve("logs");
        try (CampaignCluster cluster = newCluster(reservation, reservation.directory(), logs);
                MemoryPeak memory = new MemoryPeak()) {
            cluster.start();
            memory.start(cluster, this::progress);
            ClusterStartup.awaitServing(cluster);
            if (environment.warmUpNs() > 0) {
                phase = "the warm-up";
                NeighbourTrials.rehearse(cluster, scenario.neighbours(), scenario.seed(), environment.warmUpNs());
            }
            var header =
                    new RunFileWriter.RunHeader(id, title, Instant.now(), scenario, environment, cluster.members());
            RunClock clock = new RunClock();
            List<NeighbourOutcome> outcomes = runNeighbours(cluster, clock);
            if (isBusy) {
                results.replaceAll(result -> RunChecks.excused(result, RunChecks.BUSY));
            }
            if (environment.previous() != null) {
                results.add(NeighbourOutcome.compare(ofPrevious, outcomes, environment.memoryMib()));
            }
            results.add(restart(cluster));
            results.add(memory.result(environment.memoryMib()));
            checkMembers(cluster, logs);
            ValidatorResult.notJudged(NOT_JUDGED).ifPresent(results::add);
            new RunFileWriter(directory, header)
                    .write(
                            new RunFileWriter.RunFindings(
                                    TimeUnit.NANOSECONDS.toMillis(clock.nowNs()), results, List.of(), Map.of()),
                            statistics,
                            List.of());
            return new CampaignRun.RunResult(
                    directory, results, List.of(), statistics.total().ok(), NOT_JUDGED);
        }
    }

    private CampaignCluster newCluster(ClusterReservation reservation, Path data, Path logs) throws IOException {
        return new CampaignCluster(
                environment.system().withScenarioFlags(scenario.memberFlags()),
                environment.open(reservation, scenario.seed()),
                new CampaignClusterConfig(scenario.memberCount(), DEFAULT_SNAPSHOT_COUNT, false, false, logs),
                data);
    }

    /** The same shapes on a cluster of its own. A member that has ended is started again for the next shape. */
    private List<NeighbourOutcome> runOnPreviousRelease(ClusterReservation reservation) throws IOException {
        TestEnvironment.PreviousBuild previous = environment.previous();
        if (previous == null) {
            return List.of();
        }
        List<NeighbourOutcome> outcomes = new ArrayList<>();
        Path data = Files.createDirectories(reservation.directory().resolve("previous"));
        try (CampaignCluster cluster = newCluster(reservation, data, directory.resolve("previous-logs"))) {
            cluster.beginWith(previous.system());
            cluster.start();
            for (NeighbourKind kind : scenario.neighbours()) {
                phase = kind.workload() + " on the previous release";
                for (String member : cluster.members()) {
                    if (!cluster.isRunning(member)) {
                        cluster.restart(member);
                    }
                }
                ClusterStartup.awaitServing(cluster);
                try (NeighbourTrials trials = new NeighbourTrials(cluster, new RunClock(), new OperationStatistics())) {
                    trials.run(kind, scenario.seed(), scenario.durationNs());
                    outcomes.addAll(trials.outcomes());
                }
            }
        }
        return List.copyOf(outcomes);
    }

    private List<NeighbourOutcome> runNeighbours(CampaignCluster cluster, RunClock clock) {
        try (NeighbourTrials trials = new NeighbourTrials(cluster, clock, statistics)) {
            results.add(trials.warmUp());
            for (NeighbourKind kind : scenario.neighbours()) {
                phase = kind.workload();
                results.add(
                        cluster.members().stream().allMatch(cluster::isRunning)
                                ? trials.run(kind, scenario.seed(), scenario.durationNs())
                                : ValidatorResult.of(
                                        kind.workload(),
                                        RunVerdict.UNKNOWN,
                                        "It did not run, because a member had ended.",
                                        0));
            }
            return trials.outcomes();
        }
    }

    /** With all that the neighbours have left in the store and in the log. */
    private ValidatorResult restart(CampaignCluster cluster) throws IOException {
        phase = "the restart";
        cluster.members().forEach(cluster::kill);
        for (String member : cluster.members()) {
            cluster.restart(member);
        }
        try {
            ClusterStartup.awaitServing(cluster);
            return ValidatorResult.of(
                    "restart",
                    RunVerdict.VALID,
                    "Each member was killed, started again, and served a read.",
                    scenario.memberCount());
        } catch (IOException e) {
            boolean hasEnded = !cluster.members().stream().allMatch(cluster::isRunning);
            return ValidatorResult.of(
                    "restart",
                    hasEnded ? RunVerdict.INVALID : RunVerdict.UNKNOWN,
                    String.valueOf(e.getMessage()),
                    scenario.memberCount());
        }
    }

    private void checkMembers(CampaignCluster cluster, Path logs) throws IOException {
        var failures = new MemberFailureChecks(List.of(), environment.system().promisesHealing());
        results.add(environment.system().store() == null ? failures.logs(logs) : failures.logsOfUnknownStore(logs));
        results.add(failures.exits(
                scenario.memberCount(),
                cluster.members().stream()
                        .filter(cluster::hasEndedByItself)
                        .collect(Collectors.toMap(member -> member, cluster::log))));
    }
}
