package dev.binnacle.faults.liveness;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.LockRequest;
import dev.binnacle.etcd.api.LockResponse;
import dev.binnacle.etcd.api.UnlockRequest;
import dev.binnacle.faults.client.ErrorClassifier;
import dev.binnacle.faults.client.MemberClient;
import dev.binnacle.faults.liveness.TimeLimit.WaitResult;
import dev.binnacle.faults.recording.RecordedClient;
import dev.binnacle.faults.workload.EtcdRequests;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Checks that the service {@code Lock} passes a lock on: to the second client when the first releases it, and to the
 * third when the lease of the second ends. The members write the keys of a lock themselves, so this check runs after
 * the history is complete.
 */
public final class LockHandover {
    public static final String NAME = "lock-handover";
    private static final String LOCK = "liveness-lock";
    private static final int CLIENT_COUNT = 3;
    private static final long LEASE_TTL_SECONDS = 600;

    private final RecordedClient.MemberDirectory members;
    private final RunClock clock;
    private final TimeLimit limit;
    private final LivenessFindings findings = new LivenessFindings();

    // By client.
    private final List<MemberClient> connections = new ArrayList<>();
    private final List<Long> leases = new ArrayList<>();
    private final List<Future<LockResponse>> requests = new ArrayList<>();

    public LockHandover(RecordedClient.MemberDirectory members, RunClock clock, TimeLimit limit) {
        this.members = members;
        this.clock = clock;
        this.limit = limit;
    }

    /** NOT_APPLICABLE if the store has no such service. */
    public ValidatorResult check() {
        try {
            passLockOn();
        } catch (ExecutionException | StatusRuntimeException | TimeoutException e) {
            Status status = e instanceof TimeoutException ? Status.DEADLINE_EXCEEDED : Status.fromThrowable(e);
            if (status.getCode() == Status.Code.UNIMPLEMENTED) {
                return ValidatorResult.of(
                        NAME,
                        RunVerdict.NOT_APPLICABLE,
                        "The store does not implement the service Lock or its leases.",
                        0);
            }
            findings.addUndecided("A request about the lock failed: " + ErrorClassifier.describe(status));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            findings.addUndecided("The check was interrupted.");
        } finally {
            connections.forEach(MemberClient::close);
        }
        return findings.result(
                NAME,
                "A lock went to the next client " + limit.within() + ", after a release and after the end of a lease.",
                CLIENT_COUNT);
    }

    private void passLockOn() throws ExecutionException, InterruptedException, TimeoutException {
        request(0);
        if (!awaitLock(0, "A client did not get a free lock") || !enqueue(1) || !enqueue(2)) {
            return;
        }
        requireWaiting(1);
        UnlockRequest unlock = UnlockRequest.newBuilder()
                .setKey(requests.get(0).get().getKey())
                .build();
        connections.get(0).lockFutureStub().unlock(unlock).get(limit.limitMs(), TimeUnit.MILLISECONDS);
        if (awaitLock(1, "A released lock did not go to the next client")) {
            requireWaiting(2);
            revokeLease(1);
            if (awaitLock(2, "The lock of a client whose lease had ended did not go to the next client")) {
                revokeLease(2);
            }
        }
    }

    private void revokeLease(int client) {
        connections
                .get(client)
                .lease(limit.limitMs())
                .leaseRevoke(LeaseRevokeRequest.newBuilder()
                        .setID(leases.get(client))
                        .build());
    }

    private void request(int client) {
        List<String> names = members.names().get();
        MemberClient connection = new MemberClient(members.endpoint().apply(names.get(client % names.size())));
        connections.add(connection);
        leases.add(connection
                .lease(limit.limitMs())
                .leaseGrant(
                        LeaseGrantRequest.newBuilder().setTTL(LEASE_TTL_SECONDS).build())
                .getID());
        requests.add(connection
                .lockFutureStub()
                .lock(LockRequest.newBuilder()
                        .setName(ByteString.copyFromUtf8(LOCK))
                        .setLease(leases.get(client))
                        .build()));
    }

    /** Waits until the request has its key, which fixes its place in the queue. */
    private boolean enqueue(int client) {
        request(client);
        WaitResult wait = limit.await(
                clock,
                () -> requests.get(client).isDone()
                        || EtcdRequests.keyValues(connections
                                                .get(client)
                                                .call(EtcdRequests.prefix(LOCK + "/", 0, 0), RecordedClient.TIMEOUT_MS))
                                        .size()
                                > client);
        if (wait != WaitResult.MET) {
            findings.addUndecided("A request for a lock created no key " + limit.within() + ".");
        }
        return wait == WaitResult.MET;
    }

    private boolean awaitLock(int client, String loss) throws ExecutionException, InterruptedException {
        boolean isAnswered =
                findings.require(limit.await(clock, requests.get(client)::isDone), loss + " " + limit.within() + ".");
        if (isAnswered) {
            requests.get(client).get(); // throws if the answer is an error
        }
        return isAnswered;
    }

    private void requireWaiting(int firstClient) throws ExecutionException, InterruptedException {
        for (Future<LockResponse> request : requests.subList(firstClient, CLIENT_COUNT)) {
            if (request.isDone()) {
                findings.addViolation("Two clients held a lock at once: "
                        + request.get().getKey().toStringUtf8() + " got it before its holder had released it.");
            }
        }
    }
}
