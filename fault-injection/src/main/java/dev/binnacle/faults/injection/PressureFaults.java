package dev.binnacle.faults.injection;

import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.faults.cluster.SystemUnderTest;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.injection.FaultContext;
import dev.binnacle.harness.injection.InjectableFault;
import dev.binnacle.harness.injection.TargetSelector;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** Ordinary pressure on disk and memory, and ordinary restarts. No member may end because of these faults. */
final class PressureFaults {
    /** The database gets more than {@link #FREE_BYTES}, so that no copy of it fits on a small disk. */
    private static final int STORED_VALUE_COUNT = 24;

    private static final long FREE_BYTES = 20_000_000;

    /** More than a campaign's members keep in their logs, so that a follower needs a snapshot. */
    private static final int MISSED_ENTRY_COUNT = 700;

    /** A leader needs up to two election timeouts to send the first chunk of a snapshot. */
    private static final long SNAPSHOT_ATTEMPT_MS = 2_500;

    private static final long START_SECONDS_MAX = 60;
    private static final int HEAP_MEGABYTES = 128;
    private static final int ABOVE_DEFAULT_LIMIT_BYTES = 3_000_000;
    private static final List<String> OTHER_FLAGS = List.of(
            "--max-request-bytes=10485760",
            "--max-txn-ops=1024",
            "--snapshot-count=200",
            "--backend-batch-interval=1s",
            "--quota-backend-bytes=4294967296");
    private static final long LEASE_TTL_SECONDS = 2;
    private static final int LEASE_COUNT_MAX = 1_000;
    private static final long GRANTING_MS = 200;

    private PressureFaults() {}

    /** While the disks have no room for a copy of the database, a follower returns and backups are taken. */
    static InjectableFault<CampaignCluster> smallDisk(TargetSelector target) {
        return new AdminOperation(
                "small-disk", Set.of(Capability.ADMIN, Capability.DISKS, Capability.PROCESSES), context -> {
                    CampaignCluster cluster = context.cluster();
                    List<String> members = selectServing(context, target);
                    String follower =
                            new TargetSelector("follower").select(context).get(0);
                    List<String> others = new ArrayList<>(cluster.members());
                    others.remove(follower);
                    if (others.size() < 2) {
                        throw new IOException("the cluster has no majority without " + follower);
                    }
                    List<String> failures = new ArrayList<>();
                    cluster.kill(follower);
                    try {
                        FaultWrites.putValues(context, others.get(0), STORED_VALUE_COUNT, FaultWrites.LARGE_BYTES);
                        failures.addAll(fillLog(cluster, others, MISSED_ENTRY_COUNT, 0));
                        for (String member : members) {
                            cluster.volume(member).limitFreeSpace(FREE_BYTES);
                        }
                        cluster.restart(follower);
                        others.forEach(member -> Backup.failureOf(cluster.client(member))
                                .ifPresent(failure -> failures.add("a backup of " + member + ": " + failure)));
                        awaitLeaderUnlessEnded(cluster, follower);
                        context.cluster().admin().clock().waitMs(SNAPSHOT_ATTEMPT_MS);
                    } finally {
                        for (String member : members) {
                            cluster.volume(member).freeSpace();
                        }
                        cluster.restart(follower);
                    }
                    return new AdminOperation.CompletedAction(
                            members,
                            "with " + FREE_BYTES + " free bytes, " + follower + " returned and " + others
                                    + " were asked for backups",
                            failures);
                });
    }

    /** A follower that gets the missed entries in place of a snapshot can fill its disk with them, and then stops. */
    private static void awaitLeaderUnlessEnded(CampaignCluster cluster, String member) throws IOException {
        try {
            AdminOperations.awaitLeaderAt(cluster, member, START_SECONDS_MAX);
        } catch (IOException e) {
            if (cluster.isRunning(member)) {
                throw e;
            }
        }
    }

    /** Restarts members with a small heap, which they keep, and sends them more large values than fit into it. */
    static InjectableFault<CampaignCluster> smallHeap(TargetSelector target) {
        return new AdminOperation("small-heap", Set.of(Capability.HEAP, Capability.PROCESSES), context -> {
            List<String> members = restart(context, target, system -> system.withHeap(HEAP_MEGABYTES));
            FaultWrites.putValues(context, members.get(0), STORED_VALUE_COUNT / 2, FaultWrites.LARGE_BYTES);
            List<String> failures =
                    fillLog(context.cluster(), members.subList(0, 1), HEAP_MEGABYTES, FaultWrites.LARGE_BYTES);
            return new AdminOperation.CompletedAction(
                    members, "large values were written with a heap of " + HEAP_MEGABYTES + " MiB", failures);
        });
    }

    /** Restarts members with other limits, which they keep, and writes values that only they accept from clients. */
    static InjectableFault<CampaignCluster> otherFlags(TargetSelector target) {
        return new AdminOperation("other-flags", Set.of(Capability.FLAGS, Capability.PROCESSES), context -> {
            List<String> members = restart(context, target, system -> system.withExtraFlags(OTHER_FLAGS));
            FaultWrites.putValues(context, members.get(0), 2, ABOVE_DEFAULT_LIMIT_BYTES);
            return new AdminOperation.CompletedAction(
                    members, "values of " + ABOVE_DEFAULT_LIMIT_BYTES + " bytes were written with " + OTHER_FLAGS);
        });
    }

    /**
     * Kills and restarts members while they grant leases. The leases have no keys, so they need not be in the history.
     */
    static InjectableFault<CampaignCluster> killDuringGrants(TargetSelector target) {
        return new AdminOperation(
                FaultParser.KILL_DURING_GRANTS, Set.of(Capability.ADMIN, Capability.PROCESSES), context -> {
                    CampaignCluster cluster = context.cluster();
                    List<String> members = selectServing(context, target);
                    AtomicInteger requestCount = new AtomicInteger();
                    ConcurrentRequests grants = ConcurrentRequests.start(members, LEASE_COUNT_MAX, member -> {
                        requestCount.incrementAndGet();
                        return cluster.client(member).grant(0, LEASE_TTL_SECONDS, FaultWrites.TIMEOUT_MS);
                    });
                    context.cluster().admin().clock().waitMs(GRANTING_MS);
                    cluster.stopAtOnce(members);
                    members.forEach(cluster::kill);
                    grants.stop();
                    for (String member : members) {
                        cluster.restart(member);
                    }
                    return new AdminOperation.CompletedAction(
                            members, "killed after " + requestCount + " requests for leases");
                });
    }

    /** Waits for the members that an earlier fault has restarted, and then selects the targets. */
    static List<String> selectServing(FaultContext<CampaignCluster> context, TargetSelector target) throws IOException {
        for (String member : context.cluster().members()) {
            AdminOperations.awaitLeaderAt(context.cluster(), member, START_SECONDS_MAX);
        }
        return target.select(context);
    }

    private static List<String> restart(
            FaultContext<CampaignCluster> context, TargetSelector target, UnaryOperator<SystemUnderTest> change)
            throws IOException {
        CampaignCluster cluster = context.cluster();
        List<String> members = selectServing(context, target);
        for (String member : members) {
            cluster.terminate(member);
            cluster.reconfigure(member, change);
            cluster.restart(member);
        }
        for (String member : members) {
            AdminOperations.awaitLeaderAt(cluster, member, START_SECONDS_MAX);
        }
        return members;
    }

    private static List<String> fillLog(CampaignCluster cluster, List<String> members, int count, int sizeBytes) {
        return ConcurrentRequests.start(
                        members, count, member -> FaultWrites.withoutEffect(cluster.client(member), sizeBytes))
                .await()
                .stream()
                .map(failure -> "a write through " + failure)
                .toList();
    }
}
