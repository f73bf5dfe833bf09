package dev.binnacle.faults.nemesis;

import dev.binnacle.etcd.api.MemberListRequest;
import dev.binnacle.etcd.api.MemberListResponse;
import dev.binnacle.faults.client.ErrorClassifier;
import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.faults.workload.EtcdRequests;
import dev.binnacle.harness.nemesis.RunClock;
import io.grpc.StatusRuntimeException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Waits until every member runs, votes and answers linearizable requests, and has the id that it had before. */
final class WholeCluster {
    private static final long CALL_TIMEOUT_MS = 1_000;
    private static final long POLL_INTERVAL_MS = 200;

    private final CampaignCluster cluster;
    private final RunClock clock;
    private final Map<String, Long> ids = new TreeMap<>(); // by member: the first one seen

    WholeCluster(CampaignCluster cluster, RunClock clock) {
        this.cluster = cluster;
        this.clock = clock;
    }

    /** Returns what is still wrong when the time is over or a member has ended; nothing if the cluster is whole. */
    Optional<String> await(long timeoutMs) {
        long endNs = clock.nowNs() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        Optional<String> problem = problem();
        while (problem.isPresent()
                && clock.nowNs() < endNs
                && cluster.members().stream().allMatch(cluster::isRunning)
                && !Thread.currentThread().isInterrupted()) {
            clock.waitMs(POLL_INTERVAL_MS);
            problem = problem();
        }
        return problem;
    }

    /** Returns whether every running member has answered a linearizable read in time. Any store supports that. */
    boolean awaitReads(long timeoutMs) {
        long endNs = clock.nowNs() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        for (String member : cluster.members()) {
            while (cluster.isRunning(member)
                    && !cluster.client(member)
                            .call(EtcdRequests.get("/registry/probe"), CALL_TIMEOUT_MS)
                            .isOk()) {
                if (clock.nowNs() >= endNs || Thread.currentThread().isInterrupted()) {
                    return false;
                }
                cluster.client(member).resetConnectBackoff();
                clock.waitMs(POLL_INTERVAL_MS);
            }
        }
        return true;
    }

    private Optional<String> problem() {
        return cluster.members().stream()
                .flatMap(member -> problemOf(member).map(problem -> member + " " + problem).stream())
                .findFirst();
    }

    private Optional<String> problemOf(String member) {
        if (!cluster.isRunning(member)) {
            return Optional.of("is not running");
        }
        try {
            MemberListResponse list = cluster.client(member)
                    .cluster(CALL_TIMEOUT_MS)
                    .memberList(
                            MemberListRequest.newBuilder().setLinearizable(true).build());
            long id = list.getHeader().getMemberId();
            if (ids.computeIfAbsent(member, first -> id) != id) {
                return Optional.of("has another member id than before");
            }
            long voterCount = list.getMembersList().stream()
                    .filter(each -> !each.getIsLearner())
                    .count();
            return voterCount == cluster.members().size()
                    ? Optional.empty()
                    : Optional.of("lists " + voterCount + " voters, not "
                            + cluster.members().size());
        } catch (StatusRuntimeException e) {
            cluster.client(member).resetConnectBackoff();
            return Optional.of("does not serve: " + ErrorClassifier.describe(e.getStatus()));
        }
    }
}
