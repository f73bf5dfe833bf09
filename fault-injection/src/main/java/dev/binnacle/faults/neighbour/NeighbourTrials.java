package dev.binnacle.faults.neighbour;

import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.faults.client.MemberClient;
import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.faults.recording.OperationStatistics;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import io.grpc.StatusRuntimeException;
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
    /** A member still has work when a client has left. */
    private static final long AFTERMATH_MS = 300;
    /** A client pauses for this part of the time limit of a step. */
    private static final int PAUSE_DIVISOR = 20;

    private static final long REMOVAL_MS_MAX = 60_000;

    private final CampaignCluster cluster;
    private final String folderPrefix;
    private final RunClock clock;
    private final OperationStatistics statistics;
    private final List<NeighbourOutcome> outcomes = new ArrayList<>();
    private final List<WellBehavedClient> clients;
    private final ExecutorService threads =
            Executors.newCachedThreadPool(new DefaultThreadFactory("well-behaved", true));

    public NeighbourTrials(CampaignCluster cluster, RunClock clock, OperationStatistics statistics) {
        this(cluster, clock, statistics, "");
    }

    /** @param folderPrefix keeps the keys of all its clients apart from those of other trials */
    private NeighbourTrials(
            CampaignCluster cluster, RunClock clock, OperationStatistics statistics, String folderPrefix) {
        this.cluster = cluster;
        this.folderPrefix = folderPrefix;
        this.clock = clock;
        this.statistics = statistics;
        this.clients = cluster.members().stream()
                .map(member -> new WellBehavedClient(
                        folderPrefix + member,
                        cluster.backend().clientEndpoint(member),
                        clock,
                        statistics,
                        !cluster.system().api().isKubernetes()))
                .toList();
    }

    /**
     * Runs these neighbours without judging anything, so that the members have compiled the code for them, and then
     * removes their keys.
     */
    public static void rehearse(CampaignCluster cluster, List<NeighbourKind> kinds, long seed, long stepNsMax) {
        try (var trials = new NeighbourTrials(cluster, new RunClock(), new OperationStatistics(), "rehearsal-")) {
            for (NeighbourKind kind : kinds) {
                trials.run(kind, seed, stepNsMax);
                trials.removeKeysOf(kind);
            }
        }
    }

    private KeyRequests requestsOf(NeighbourKind kind) {
        return new KeyRequests(folderPrefix + "bad" + kind.ordinal());
    }

    /** A store for Kubernetes alone can neither delete a range nor compact, and keeps them. */
    private void removeKeysOf(NeighbourKind kind) {
        if (cluster.system().api().isKubernetes()) {
            return;
        }
        KeyRequests keys = requestsOf(kind);
        try (var client = new MemberClient(
                cluster.backend().clientEndpoint(cluster.members().getFirst()))) {
            long revision = client.kv(REMOVAL_MS_MAX)
                    .deleteRange(DeleteRangeRequest.newBuilder()
                            .setKey(keys.key(""))
                            .setRangeEnd(keys.end())
                            .build())
                    .getHeader()
                    .getRevision();
            client.kv(REMOVAL_MS_MAX)
                    .compact(CompactionRequest.newBuilder()
                            .setRevision(revision)
                            .setPhysical(true)
                            .build());
        } catch (StatusRuntimeException e) {
            throw new IllegalStateException(
                    "the store failed after the warm-up with " + kind.workload() + ": " + e.getMessage()
                            + "; run it without --warm-up",
                    e);
        }
    }

    /** The well-behaved clients get their watches and leases, without a neighbour. */
    public ValidatorResult warmUp() {
        return serveDuring(new ServiceRecord("warm-up"), clients, () -> clock.waitMs(WARM_UP_MS))
                .result(1, List.of());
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
        NeighbourClient neighbour = new NeighbourClient(shape, requestsOf(kind), calls, isKubernetes);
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
        String label = folderPrefix + member + " (busy, beside " + name + ")";
        try (var busy =
                new WellBehavedClient(label, cluster.backend().clientEndpoint(member), clock, statistics, true)) {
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
