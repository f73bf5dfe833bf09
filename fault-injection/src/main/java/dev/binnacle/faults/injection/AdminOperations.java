package dev.binnacle.faults.injection;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.DefragmentRequest;
import dev.binnacle.etcd.api.MoveLeaderRequest;
import dev.binnacle.etcd.api.StatusResponse;
import dev.binnacle.faults.client.CallResult;
import dev.binnacle.faults.client.ErrorClassifier;
import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.harness.injection.InjectableFault;
import dev.binnacle.harness.injection.TargetSelector;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The administrative operations of a cluster in normal use. */
final class AdminOperations {
    private static final long CALL_TIMEOUT_MS = 5_000;
    private static final long RESTART_SECONDS_MAX = 20;
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private AdminOperations() {}

    /** Transfers leadership to the first member of the target. A member that is named may lead already. */
    static InjectableFault<CampaignCluster> transfer(TargetSelector target) {
        return new AdminOperation("transfer", context -> {
            CampaignCluster cluster = context.cluster();
            String leader = cluster.leader().orElseThrow(() -> new IOException("the cluster has no leader"));
            String transferee = target.select(context).getFirst();
            return transferee.equals(leader) && target.expression().equals(leader)
                    ? new AdminOperation.CompletedAction(List.of(leader), leader + " leads already")
                    : transfer(cluster, leader, transferee);
        });
    }

    static AdminOperation.CompletedAction transfer(CampaignCluster cluster, String leader, String transferee)
            throws IOException {
        StatusResponse status = cluster.status(transferee);
        if (status == null || transferee.equals(leader)) {
            throw new IOException(transferee + " does not respond");
        }
        call(
                leader,
                () -> cluster.client(leader)
                        .maintenance(CALL_TIMEOUT_MS)
                        .moveLeader(MoveLeaderRequest.newBuilder()
                                .setTargetID(status.getHeader().getMemberId())
                                .build()));
        return new AdminOperation.CompletedAction(
                List.of(leader, transferee), leader + " confirmed the transfer of leadership to " + transferee);
    }

    static InjectableFault<CampaignCluster> defragment(TargetSelector target) {
        return new AdminOperation("defragment", context -> {
            List<String> members = target.select(context);
            for (String member : members) {
                call(
                        member,
                        () -> context.cluster()
                                .client(member)
                                .maintenance(CALL_TIMEOUT_MS)
                                .defragment(DefragmentRequest.getDefaultInstance()));
            }
            return new AdminOperation.CompletedAction(members, "confirmed by each member");
        });
    }

    /** Compacts to one of the last 50 revisions; the compaction is recorded in the history. */
    static InjectableFault<CampaignCluster> compact() {
        return new AdminOperation("compact", context -> {
            CallResult currentRevision = context.cluster()
                    .admin()
                    .call(new EtcdRequest.Range("compact/probe", EtcdRequest.SINGLE, 0, 0, false));
            if (currentRevision.response() == null) {
                throw new IOException("cannot read the current revision: " + currentRevision.error());
            }
            long revision = Math.max(
                    1, currentRevision.response().revision() - context.random().nextInt(50));
            CallResult completion = context.cluster().admin().call(new EtcdRequest.Compact(revision));
            if (!completion.isOk()) {
                throw new IOException("compaction to " + revision + ": " + completion.error());
            }
            return new AdminOperation.CompletedAction(
                    List.of(context.cluster().admin().member()), "confirmed to revision " + revision);
        });
    }

    /** Restarts all members one after the other, as for an upgrade, starting with the leader. */
    static InjectableFault<CampaignCluster> rollingRestart() {
        return new AdminOperation("rolling-restart", context -> {
            List<String> members = new ArrayList<>(context.cluster().members());
            Collections.rotate(
                    members, -members.indexOf(context.cluster().leader().orElse(members.get(0))));
            return restartOneByOne(context.cluster(), members, member -> {});
        });
    }

    /** @param whileStopped changes a member before it starts again */
    static AdminOperation.CompletedAction restartOneByOne(
            CampaignCluster cluster, List<String> members, Consumer<String> whileStopped) throws IOException {
        List<String> completion = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        boolean mustServe =
                cluster.system().stopsWithoutFailedWrites() && cluster.members().size() > 2;
        for (String member : members) {
            if (cluster.isRunning(member)) {
                failures.addAll(terminateUnderWrites(cluster, member));
                whileStopped.accept(member);
                cluster.restart(member);
                completion.add(member);
                try {
                    awaitLeaderAt(cluster, member, RESTART_SECONDS_MAX);
                } catch (IOException e) {
                    return new AdminOperation.CompletedAction(
                            completion, "ended early: " + e.getMessage(), mustServe ? failures : null);
                }
            }
        }
        return new AdminOperation.CompletedAction(
                completion, "every restarted member has a leader", mustServe ? failures : null);
    }

    /** Returns the writes through other members that failed, if these members are a majority and served before. */
    private static List<String> terminateUnderWrites(CampaignCluster cluster, String member) {
        List<String> others = new ArrayList<>(cluster.members());
        others.remove(member);
        boolean mustSucceed = cluster.system().stopsWithoutFailedWrites()
                && others.size() >= 2
                && others.stream()
                        .allMatch(other -> FaultWrites.withoutEffect(cluster.client(other), 0)
                                .isOk());
        ConcurrentRequests writes = ConcurrentRequests.start(
                mustSucceed ? others : List.of(),
                Integer.MAX_VALUE,
                other -> FaultWrites.withoutEffect(cluster.client(other), 0));
        cluster.terminate(member);
        return writes.stop().stream()
                .filter(failure -> !EtcdClient.asksForLogin(failure)) // a workload has changed the users
                .map(failure -> "a write while " + member + " stopped, through " + failure)
                .toList();
    }

    static void awaitLeaderAt(CampaignCluster cluster, String member, long timeoutSeconds) throws IOException {
        long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(timeoutSeconds)
                && cluster.isRunning(member)
                && !Thread.currentThread().isInterrupted()) {
            @Nullable StatusResponse status = cluster.status(member);
            if (status != null && status.getLeader() != 0) {
                return;
            }
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
        throw new IOException(member + " ended, or did not find a leader within " + timeoutSeconds + " s");
    }

    private static void call(String member, Runnable call) throws IOException {
        try {
            call.run();
        } catch (StatusRuntimeException e) {
            throw new IOException(member + ": " + ErrorClassifier.describe(e.getStatus()), e);
        }
    }
}
