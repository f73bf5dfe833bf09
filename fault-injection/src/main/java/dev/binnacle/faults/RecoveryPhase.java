package dev.binnacle.faults;

import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.etcd.api.HashKVRequest;
import dev.binnacle.etcd.api.HashKVResponse;
import dev.binnacle.etcd.api.LeaseLeasesRequest;
import dev.binnacle.faults.checks.ReplicaCheck;
import dev.binnacle.faults.checks.RunChecks;
import dev.binnacle.faults.client.CallResult;
import dev.binnacle.faults.client.ErrorClassifier;
import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.faults.host.MachineLoad;
import dev.binnacle.faults.injection.MembershipClient;
import dev.binnacle.faults.recording.HistoryRecorder;
import dev.binnacle.faults.recording.RecordedClient;
import dev.binnacle.faults.recording.RequestCoverage;
import dev.binnacle.faults.store.StoreApi;
import dev.binnacle.faults.workload.EtcdRequests;
import dev.binnacle.faults.workload.KubernetesWorkload;
import dev.binnacle.faults.workload.WatchWorkload;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32;

/**
 * The phase after the faults: all members are restarted and must serve requests; then every member is read, the history
 * is watched from its beginning, and the contents of the members are compared.
 */
final class RecoveryPhase {
    /** The time within which every member of a healed cluster must serve requests. */
    static final long RECOVERY_MS_MAX = 60_000;

    /** After this time, the history recorded so far is checked; if it contains a violation, the phase ends early. */
    private static final long HISTORY_CHECK_AFTER_MS = 8_000;

    private static final long STARTUP_GRACE_MS = 2_000; // a process that cannot run has ended after this time
    private static final long CALL_TIMEOUT_MS = 3_000;
    private static final long POLL_INTERVAL_MS = 100;
    private static final int REFUSALS_MAX = 50;

    private final CampaignCluster cluster;
    private final HistoryRecorder recorder;
    private final RecordedClient.MemberDirectory members;
    private final RunClock clock;
    private final BooleanSupplier isViolationFound;
    private final MachineLoad load = MachineLoad.fromNow();
    private long healedNs; // moves on by the time that other checks take
    private boolean hasCheckedHistory;
    private boolean isStoppedEarly;
    private final Map<String, String> notServing = new TreeMap<>(); // by member: the last error
    private final Map<String, String> refusingWrites = new TreeMap<>(); // likewise
    private long recoveredNs;

    private long lastRevision;

    /** @param isViolationFound checks the history recorded so far; called at most once */
    RecoveryPhase(
            CampaignCluster cluster,
            HistoryRecorder recorder,
            RecordedClient.MemberDirectory members,
            BooleanSupplier isViolationFound) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.members = members;
        this.clock = recorder.clock();
        this.isViolationFound = isViolationFound;
        this.healedNs = clock.nowNs();
    }

    /**
     * Restarts stopped members, replaces those that end again, for example after damage to their disks, and promotes
     * learners.
     *
     * @param selfHealing members that are neither replaced nor promoted
     */
    void restartStoppedMembers(Set<String> selfHealing, List<String> errors) {
        List<String> stopped = stopped();
        stopped.forEach(member -> tryStep(errors, () -> cluster.restart(member)));
        if (!stopped.isEmpty()) {
            clock.waitMs(STARTUP_GRACE_MS);
        }
        if (cluster.system().missing().containsKey(Capability.MEMBERSHIP)) {
            return;
        }
        while (!isWaitingOver() && cluster.leader().isEmpty()) {
            // Members may start slowly on a busy machine, and membership changes need a leader.
            clock.waitMs(POLL_INTERVAL_MS);
        }
        if (isMajorityLost() || isStoppedEarly) {
            return;
        }
        for (String member :
                stopped().stream().filter(each -> !selfHealing.contains(each)).toList()) {
            tryStep(errors, () -> {
                MembershipClient membership = new MembershipClient(cluster);
                membership.remove(member);
                membership.addVoter(false);
            });
        }
        tryStep(errors, () -> promoteLearners(selfHealing));
    }

    /** A learner that was just restarted has the whole time of the recovery to catch up, like any other member. */
    private void promoteLearners(Set<String> except) throws IOException {
        while (true) {
            try {
                new MembershipClient(cluster).promoteLearners(except);
                return;
            } catch (IOException e) {
                if (isWaitingOver() || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
        }
    }

    private interface RecoveryStep {
        void run() throws IOException;
    }

    private static void tryStep(List<String> errors, RecoveryStep attempt) {
        try {
            attempt.run();
        } catch (IOException e) {
            errors.add("recovery: " + e.getMessage());
        }
    }

    private List<String> stopped() {
        return cluster.members().stream()
                .filter(member -> !cluster.isRunning(member))
                .toList();
    }

    /** Whether the phase should stop waiting. */
    private boolean isWaitingOver() {
        long waitedMs = TimeUnit.NANOSECONDS.toMillis(clock.nowNs() - healedNs);
        if (waitedMs > HISTORY_CHECK_AFTER_MS && !hasCheckedHistory) {
            hasCheckedHistory = true;
            isStoppedEarly = isViolationFound.getAsBoolean();
        }
        return waitedMs > RECOVERY_MS_MAX || isStoppedEarly || isMajorityLost();
    }

    /** Whether at least half of the members have stopped, so that the others can neither serve nor replace them. */
    private boolean isMajorityLost() {
        return 2 * stopped().size() >= cluster.members().size();
    }

    /** Reads every member until each has answered a linearizable read; all reads are recorded in the history. */
    void awaitLinearizableReads() {
        List<String> names = cluster.members();
        for (int memberIndex = 0; memberIndex < names.size(); memberIndex++) {
            try (RecordedClient client = new RecordedClient(recorder, members, "final", memberIndex, memberIndex)) {
                CallResult result = readAll(client);
                while (!result.isOk() && !isWaitingOver()) {
                    clock.waitMs(POLL_INTERVAL_MS);
                    result = readAll(client);
                }
                if (result.isOk() && result.response() != null) {
                    lastRevision = Math.max(lastRevision, result.response().revision());
                } else {
                    notServing.put(names.get(memberIndex), result.error());
                }
            }
        }
        recoveredNs = clock.nowNs();
    }

    /** Writes through every member that answers reads: a store may have refused all writes since its first fault. */
    void awaitWrites() {
        List<String> names = cluster.members();
        for (int memberIndex = 0; memberIndex < names.size(); memberIndex++) {
            if (!notServing.containsKey(names.get(memberIndex))) {
                try (RecordedClient client = new RecordedClient(recorder, members, "final", memberIndex, memberIndex)) {
                    awaitWrite(client, names.get(memberIndex));
                }
            }
        }
        recoveredNs = clock.nowNs();
    }

    private void awaitWrite(RecordedClient client, String member) {
        int refusalCount = 0;
        while (true) {
            String name = member + "-" + clock.nowNs();
            CallResult result = KubernetesWorkload.create(client, "/registry/final/" + name, name);
            if (result.isOk() && result.response() != null) {
                lastRevision = Math.max(lastRevision, result.response().revision());
                return;
            }
            boolean isOutage = RequestCoverage.isOutage(result.error());
            refusalCount += isOutage ? 0 : 1;
            if (refusalCount == REFUSALS_MAX || isWaitingOver()) {
                (isOutage ? notServing : refusingWrites).put(member, result.error());
                return;
            }
            clock.waitMs(POLL_INTERVAL_MS);
        }
    }

    private static CallResult readAll(RecordedClient client) {
        return client.call(client.api().readAll(0));
    }

    /**
     * Watches all revisions that are not compacted, on every member. The events are checked with the rest of the
     * history; they also show which of the writes with unknown outcome took effect.
     *
     * @param fromRevision the first revision that has events and is not compacted
     */
    void watchHistoryOnAllMembers(long fromRevision) {
        List<String> names = cluster.members();
        for (int memberIndex = 0; memberIndex < names.size() && fromRevision <= lastRevision; memberIndex++) {
            try (RecordedClient client = new RecordedClient(recorder, members, "final", memberIndex, memberIndex)) {
                boolean isReceived = WatchWorkload.watchRevisions(client, fromRevision, lastRevision, CALL_TIMEOUT_MS);
                while (!isReceived && !isWaitingOver()) {
                    isReceived = WatchWorkload.watchRevisions(client, fromRevision, lastRevision, CALL_TIMEOUT_MS);
                }
                if (!isReceived) {
                    notServing.putIfAbsent(names.get(memberIndex), "a watch did not receive revision " + lastRevision);
                }
            }
        }
    }

    /** Whether every member served reads, writes and watches in time. */
    ValidatorResult availability() {
        if (isStoppedEarly && !notServing.isEmpty()) {
            return RunChecks.availabilityUnknown(notServing.keySet());
        }
        if (notServing.isEmpty() && !refusingWrites.isEmpty()) {
            // A refusal may be correct, as after an exceeded quota.
            return ValidatorResult.of(
                    "availability",
                    RunVerdict.UNKNOWN,
                    "After all faults were healed, members still refused writes: " + refusingWrites,
                    0);
        }
        long tookMs = TimeUnit.NANOSECONDS.toMillis(recoveredNs - healedNs);
        ValidatorResult result =
                RunChecks.availability(notServing.isEmpty() ? tookMs : -1, RECOVERY_MS_MAX, notServing);
        return load.isOverloaded() && stopped().isEmpty() ? RunChecks.excused(result, RunChecks.BUSY) : result;
    }

    /** The members that have served a read and a write after the faults. */
    List<String> serving() {
        return cluster.members().stream()
                .filter(member -> !notServing.containsKey(member) && !refusingWrites.containsKey(member))
                .toList();
    }

    /** Runs checks that wait and write. Their time does not count as that of the recovery. */
    void interpose(Runnable checks) {
        long beforeNs = clock.nowNs();
        checks.run();
        try (RecordedClient client = new RecordedClient(
                recorder, members, "final", cluster.members().indexOf(serving().get(0)), 0)) {
            EtcdResponse response =
                    client.call(EtcdRequests.get("/registry/final/absent")).response();
            lastRevision = Math.max(lastRevision, response == null ? 0 : response.revision());
        }
        healedNs += clock.nowNs() - beforeNs;
        recoveredNs += clock.nowNs() - beforeNs;
    }

    /** Returns a sentence for each lease of this run that a member lists; nothing if no member answers. */
    Optional<List<String>> listedLeases() {
        for (String member : serving()) {
            try {
                return Optional.of(cluster
                        .client(member)
                        .lease(CALL_TIMEOUT_MS)
                        .leaseLeases(LeaseLeasesRequest.getDefaultInstance())
                        .getLeasesList()
                        .stream()
                        .filter(lease -> !recorder.initial().leases().contains(lease.getID()))
                        .map(lease -> "A lease did not expire: " + member + " still lists lease "
                                + Long.toHexString(lease.getID()) + " long after its time to live.")
                        .toList());
            } catch (StatusRuntimeException e) {
                cluster.client(member).resetConnectBackoff();
            }
        }
        return Optional.empty();
    }

    /** Compares the hashes of all members at the last revision that was read. */
    ValidatorResult compareReplicas() {
        if (cluster.members().size() == 1) {
            return ValidatorResult.of("replica-agreement", RunVerdict.NOT_APPLICABLE, "The cluster has one member.", 0);
        }
        ValidatorResult result = compareReplicasOnce();
        // A follower may still apply entries. A member that does not serve gets no further time.
        for (int tries = notServing.isEmpty() ? 30 : 0; tries > 0 && result.verdict() == RunVerdict.UNKNOWN; tries--) {
            clock.waitMs(POLL_INTERVAL_MS * 2);
            result = compareReplicasOnce();
        }
        return result;
    }

    /** Another store may have no HashKV, or one that returns a constant, so its keys are compared. */
    private ValidatorResult compareReplicasOnce() {
        Map<String, ReplicaCheck.ReplicaHash> hashes = new TreeMap<>();
        Map<String, String> failures = new TreeMap<>();
        for (String member : cluster.members()) {
            try {
                hashes.put(member, cluster.system().store() == null ? hash(member) : hashOfKeys(member));
            } catch (StatusRuntimeException e) {
                failures.put(member, ErrorClassifier.describe(e.getStatus()));
                cluster.client(member).resetConnectBackoff();
            }
        }
        return ReplicaCheck.check(hashes, failures);
    }

    private ReplicaCheck.ReplicaHash hash(String member) {
        HashKVResponse response = cluster.client(member)
                .maintenance(CALL_TIMEOUT_MS)
                .hashKV(HashKVRequest.newBuilder().setRevision(lastRevision).build());
        return new ReplicaCheck.ReplicaHash(
                Integer.toUnsignedLong(response.getHash()), response.getCompactRevision(), lastRevision);
    }

    private ReplicaCheck.ReplicaHash hashOfKeys(String member) {
        StoreApi api = recorder.api();
        CallResult read = cluster.client(member).call(api.readAll(lastRevision), CALL_TIMEOUT_MS);
        EtcdResponse response = read.response();
        if (response == null || !read.isOk()) {
            throw Status.UNKNOWN.withDescription(read.error()).asRuntimeException();
        }
        CRC32 hash = new CRC32();
        response.results()
                .get(0)
                .keyValues()
                .forEach(key -> hash.update(api.judgedKey(key).toString().getBytes(StandardCharsets.UTF_8)));
        return new ReplicaCheck.ReplicaHash(hash.getValue(), 0, lastRevision);
    }
}
