package dev.binnacle.faults.workload;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.etcd.api.LeaseKeepAliveRequest;
import dev.binnacle.etcd.api.LeaseKeepAliveResponse;
import dev.binnacle.faults.recording.RecordedClient;
import dev.binnacle.harness.nemesis.RunClock;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Observes what the clients of each member get during a fault. Four times a second it starts a write on every member,
 * whether or not the earlier ones have returned, and renews one lease through that member.
 */
public final class ServiceProbe implements Workload {
    public static final long LEASE_TTL_SECONDS = 3;

    private static final long INTERVAL_MS = 250;
    private static final long NO_LEASE = 0;

    public enum RequestKind {
        WRITE,
        RENEWAL
    }

    /** A request that a member has answered. */
    public record ServedRequest(String member, RequestKind kind, long callNs, long returnNs) {}

    /**
     * A lease that ended although its renewals were requested all the time.
     *
     * @param renewedNs the call of its last successful renewal
     * @param endedNs when a member first answered that it does not exist
     */
    public record EndedLease(long lease, long renewedNs, long endedNs) {}

    // All guarded by this.
    private final List<ServedRequest> served = new ArrayList<>();
    private final List<EndedLease> endedLeases = new ArrayList<>();
    private final Map<String, Long> nextStartNs = new HashMap<>(); // by member
    private long lease = NO_LEASE;
    private long renewedNs;

    @Override
    public String name() {
        return "probe";
    }

    @Override
    public boolean isPaced() {
        return false;
    }

    /** Enough that one is free when the next write is due. */
    @Override
    public int clientCount(int memberCount) {
        return (int) (RecordedClient.TIMEOUT_MS / INTERVAL_MS) * memberCount;
    }

    public synchronized List<ServedRequest> served() {
        return List.copyOf(served);
    }

    public synchronized List<EndedLease> endedLeases() {
        return List.copyOf(endedLeases);
    }

    @Override
    public void step(RecordedClient client) {
        RunClock clock = client.clock();
        client.connection(); // selects the member
        String member = client.member();
        clock.waitUntil(takeStartNs(member, clock.nowNs()));
        long callNs = clock.nowNs();
        long current = currentLease();
        if (current != NO_LEASE) {
            startRenewal(client, current, callNs);
        }
        String value = "p" + client.client() + "-" + callNs;
        if (client.call(EtcdRequest.single(new EtcdRequest.Put("probe/" + member, value, 0)))
                .isOk()) {
            onServed(new ServedRequest(member, RequestKind.WRITE, callNs, clock.nowNs()));
            grantIfNeeded(client);
        }
    }

    private synchronized long takeStartNs(String member, long nowNs) {
        long startNs = Math.max(nowNs, nextStartNs.getOrDefault(member, nowNs));
        nextStartNs.put(member, startNs + TimeUnit.MILLISECONDS.toNanos(INTERVAL_MS));
        return startNs;
    }

    private synchronized long currentLease() {
        return lease;
    }

    private synchronized void onServed(ServedRequest request) {
        served.add(request);
    }

    private void grantIfNeeded(RecordedClient client) {
        long fresh = 1 + (client.random().nextLong() >>> 2);
        long callNs = client.clock().nowNs();
        if (currentLease() == NO_LEASE && client.grant(fresh, LEASE_TTL_SECONDS).isOk()) {
            onGranted(fresh, callNs);
        }
    }

    /** If another client was quicker, this lease is left to expire. */
    private synchronized void onGranted(long granted, long callNs) {
        if (lease == NO_LEASE) {
            lease = granted;
            renewedNs = callNs;
        }
    }

    private void startRenewal(RecordedClient client, long renewed, long callNs) {
        RunClock clock = client.clock();
        String member = client.member();
        StreamObserver<LeaseKeepAliveRequest> requests = client.connection()
                .leaseStreamStub(RecordedClient.TIMEOUT_MS)
                .leaseKeepAlive(new StreamObserver<>() {
                    @Override
                    public void onNext(LeaseKeepAliveResponse response) {
                        onServed(new ServedRequest(member, RequestKind.RENEWAL, callNs, clock.nowNs()));
                        onAnswer(renewed, response.getTTL() > 0, callNs, clock.nowNs());
                    }

                    @Override
                    public void onError(Throwable error) {
                        // This says nothing about the lease, and the next renewal is already due.
                    }

                    @Override
                    public void onCompleted() {}
                });
        requests.onNext(LeaseKeepAliveRequest.newBuilder().setID(renewed).build());
        requests.onCompleted();
    }

    private synchronized void onAnswer(long answered, boolean isAlive, long callNs, long returnNs) {
        if (answered == lease && isAlive) {
            renewedNs = Math.max(renewedNs, callNs);
        } else if (answered == lease) {
            endedLeases.add(new EndedLease(lease, renewedNs, returnNs));
            lease = NO_LEASE;
        }
    }
}
