package dev.binnacle.faults.neighbour;

import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.faults.recording.OperationStatistics;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Runs one generated client after the other on a cluster, beside well-behaved clients at each member. */
public final class NeighbourTrials implements AutoCloseable {
    /** A stall can look shorter than it is by this much. */
    private static final long ROUND_PAUSE_MS = 25;
    /** The first requests load classes, in the members and here. */
    private static final long WARM_UP_MS = 1_000;

    private static final int WARMING_CLIENTS_PER_MEMBER = 4;
    /** A member still has work when a client has left. */
    private static final long AFTERMATH_MS = 300;
    /** A client pauses for this part of the time limit of a step. */
    private static final int PAUSE_DIVISOR = 20;

    private final CampaignCluster cluster;
    private final RunClock clock;
    private final OperationStatistics statistics;
    private final List<NeighbourOutcome> outcomes = new ArrayList<>();
    private final List<WellBehavedClient> clients;
    private final ExecutorService threads =
            Executors.newCachedThreadPool(new DefaultThreadFactory("well-behaved", true));

    public NeighbourTrials(CampaignCluster cluster, RunClock clock, OperationStatistics statistics) {
        this.cluster = cluster;
        this.clock = clock;
        this.statistics = statistics;
        this.clients = cluster.members().stream()
                .map(member -> newClient(member, member))
                .toList();
    }

    /**
     * The well-behaved clients get their watches and leases, without a neighbour.
     *
     * @param fullSpeedNs so long, further such clients run their rounds without a pause
     */
    public ValidatorResult warmUp(long fullSpeedNs) {
        ServiceRecord record = new ServiceRecord("warm-up");
        return serveDuring(record, clients, () -> {
                    runAtFullSpeed(record, fullSpeedNs);
                    clock.waitMs(WARM_UP_MS);
                })
                .result(1, List.of());
    }

    private void runAtFullSpeed(ServiceRecord record, long durationNs) {
        long endNs = clock.nowNs() + durationNs;
        List<CompletableFuture<Void>> loads = new ArrayList<>();
        for (int number = 0; durationNs > 0 && number < WARMING_CLIENTS_PER_MEMBER * clients.size(); number++) {
            String member = cluster.members().get(number % clients.size());
            WellBehavedClient client = newClient(member + " (warming " + number + ")", member);
            loads.add(CompletableFuture.runAsync(
                    () -> {
                        try (client) {
                            while (clock.nowNs() < endNs) {
                                client.runRound(record);
                            }
                        }
                    },
                    threads));
        }
        loads.forEach(CompletableFuture::join);
    }

    private WellBehavedClient newClient(String label, String member) {
        boolean hasLease = !cluster.system().api().isKubernetes();
        return new WellBehavedClient(label, cluster.backend().clientEndpoint(member), clock, statistics, hasLease);
    }

    /** @param stepNsMax after this time, the neighbour goes on to its next step */
    public ValidatorResult run(NeighbourKind kind, long seed, long stepNsMax) {
        boolean isKubernetes = cluster.system().api().isKubernetes();
        if (isKubernetes && (kind == NeighbourKind.EXPIRING_LEASES || kind == NeighbourKind.SLOW_WATCH)) {
            String summary = "Leases and compactions need 'api etcd' in the store file.";
            return ValidatorResult.of(kind.workload(), RunVerdict.NOT_APPLICABLE, summary, 0);
        }
        NeighbourShape shape = NeighbourGenerator.generate(kind, seed);
        String member = cluster.members().get(shape.memberNumber() % clients.size());
        String role = cluster.leader()
                .filter(member::equals)
                .map(leader -> ", the leader")
                .orElse("");
        long startNs = clock.nowNs();
        NeighbourCalls calls = new NeighbourCalls(stepNsMax, () -> cluster.isRunning(member));
        NeighbourClient neighbour =
                new NeighbourClient(shape, new KeyRequests("bad" + kind.ordinal()), calls, isKubernetes);
        ServiceRecord record = serveWithBusyClientAt(member, kind.workload(), () -> {
            try (calls) {
                neighbour.run(cluster.backend().clientEndpoint(member), stepNsMax / PAUSE_DIVISOR);
                if (kind == NeighbourKind.EXPIRING_LEASES) {
                    neighbour.awaitExpiry();
                }
            }
            clock.waitMs(AFTERMATH_MS);
        });
        neighbour.addOwnHarmTo(record);
        List<String> sentences = new ArrayList<>(
                List.of("The neighbour used " + member + role + ". " + shape.describe(), neighbour.describeAccepted()));
        sentences.addAll(calls.describe());
        boolean isComplete =
                calls.hasEndedInTime() && cluster.members().stream().allMatch(cluster::isRunning);
        outcomes.add(new NeighbourOutcome(kind, shape.connectionCount(), calls.refusalReasons(), isComplete));
        return record.result(neighbour.writtenCount(), sentences)
                .withDuration(TimeUnit.NANOSECONDS.toMillis(clock.nowNs() - startNs));
    }

    public List<NeighbourOutcome> outcomes() {
        return List.copyOf(outcomes);
    }

    /** A store for Kubernetes alone need not keep up with a busy client. */
    private ServiceRecord serveWithBusyClientAt(String member, String name, Runnable action) {
        ServiceRecord record = new ServiceRecord(name);
        if (cluster.system().api().isKubernetes()) {
            return serveDuring(record, clients, action);
        }
        AtomicBoolean isOver = new AtomicBoolean();
        try (var busy = newClient(member + " (busy, beside " + name + ")", member)) {
            busy.runRound(record); // it connects before the neighbour
            threads.execute(() -> busy.stayBusy(isOver::get));
            return serveDuring(
                    record, Stream.concat(clients.stream(), Stream.of(busy)).toList(), action);
        } finally {
            isOver.set(true);
        }
    }

    /** Each client ends with a whole round after the action, which shows that it still has its watch and lease. */
    private ServiceRecord serveDuring(ServiceRecord record, List<WellBehavedClient> served, Runnable action) {
        AtomicBoolean isOver = new AtomicBoolean();
        List<CompletableFuture<Void>> rounds = served.stream()
                .map(client -> CompletableFuture.runAsync(
                        () -> {
                            while (!isOver.get()) {
                                client.runRound(record);
                                clock.waitMs(ROUND_PAUSE_MS);
                            }
                            if (cluster.members().stream().allMatch(cluster::isRunning)) {
                                client.runRound(record);
                            }
                        },
                        threads))
                .toList();
        try {
            action.run();
        } finally {
            isOver.set(true);
        }
        rounds.forEach(CompletableFuture::join);
        return record;
    }

    @Override
    public void close() {
        threads.shutdownNow();
        clients.forEach(WellBehavedClient::close);
    }
}
