package dev.binnacle.simulation.conformance;

import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrantResponse;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LeaseKeepAliveRequest;
import dev.binnacle.etcd.api.LeaseKeepAliveResponse;
import dev.binnacle.etcd.api.LeaseLeasesRequest;
import dev.binnacle.etcd.api.LeaseLeasesResponse;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.LeaseRevokeResponse;
import dev.binnacle.etcd.api.LeaseStatus;
import dev.binnacle.etcd.api.LeaseTimeToLiveRequest;
import dev.binnacle.etcd.api.LeaseTimeToLiveResponse;
import dev.binnacle.etcd.api.Permission;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.scenario.SimulationRandom;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The Lease service. Only the leases of {@link #expire} are short enough to end by themselves. */
final class LeaseSteps {
    private static final long LONG_TTL_SECONDS = 5_000;
    private static final long TTL_SECONDS_MAX = 9_000_000_000L;

    /** The leader looks for expired leases twice a second, and must then replicate the revoke. */
    private static final long EXPIRY_DELAY_MS_MAX = 1_000;

    private final ClientSession session;
    private final ClusterModel model;
    private final Map<Long, Long> renewedMs = new HashMap<>();

    LeaseSteps(ClientSession session, ClusterModel model) {
        this.session = session;
        this.model = model;
    }

    void perform(SimulationRandom random) {
        RequestGenerator requests = new RequestGenerator(model, random);
        var endpoint = new ClientSession.Endpoint(random.pick(session.present()), requests.caller());
        switch (random.between(0, 11)) {
            case 0, 1, 2 -> grant(endpoint, random.between(0, 6), LONG_TTL_SECONDS + random.nextInt(100));
            case 3 -> grant(endpoint, random.between(1, 6), TTL_SECONDS_MAX + random.between(0, 1));
            case 4, 5 -> revoke(endpoint, requests.lease());
            case 6, 7 -> keepAlive(endpoint, List.of(requests.lease(), requests.lease(), requests.lease()));
            case 8, 9, 10 -> timeToLive(endpoint, requests.lease(), random.nextBoolean(0.7));
            default -> list(endpoint);
        }
    }

    /** Returns the id, or 0 if the grant is refused. */
    long grant(ClientSession.Endpoint endpoint, long id, long ttlSeconds) {
        long sentMs = session.nowMs();
        LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setID(id).setTTL(ttlSeconds).build();
        return session.expect(endpoint, LeaseGrpc.getLeaseGrantMethod(), request, actual -> {
                    model.permissions().requireUser(endpoint.caller());
                    ExpectedError.throwIf(ttlSeconds > TTL_SECONDS_MAX, "too large lease TTL");
                    model.requireNoAlarm(true);
                    long lease = id == 0 ? Math.max(1, actual.getID()) : id;
                    long granted = Math.max(1, ttlSeconds);
                    ExpectedError.throwIf(
                            model.keySpace().ttlsByLease().putIfAbsent(lease, granted) != null, "lease already exists");
                    renewedMs.put(lease, sentMs);
                    return LeaseGrantResponse.newBuilder()
                            .setHeader(model.keySpace().header())
                            .setID(lease)
                            .setTTL(granted)
                            .build();
                })
                .map(LeaseGrantResponse::getID)
                .orElse(0L);
    }

    long grantLong(ClientSession.Endpoint endpoint) {
        return grant(endpoint, 0, LONG_TTL_SECONDS);
    }

    void revoke(ClientSession.Endpoint endpoint, long lease) {
        LeaseRevokeRequest request =
                LeaseRevokeRequest.newBuilder().setID(lease).build();
        session.expect(endpoint, LeaseGrpc.getLeaseRevokeMethod(), request, actual -> {
            model.permissions().requireKeysOf(endpoint.caller(), Permission.Type.WRITE, lease);
            model.requireNoAlarm(false);
            model.keySpace().revoke(lease);
            return LeaseRevokeResponse.newBuilder()
                    .setHeader(model.keySpace().header())
                    .build();
        });
    }

    /** The responses come in the order of the requests. The first one that is refused ends the stream. */
    private void keepAlive(ClientSession.Endpoint endpoint, List<Long> leases) {
        long sentMs = session.nowMs();
        OpenCall<LeaseKeepAliveRequest, LeaseKeepAliveResponse> call =
                session.open(endpoint, LeaseGrpc.getLeaseKeepAliveMethod());
        List<LeaseKeepAliveResponse> expected = new ArrayList<>();
        Optional<String> error = ExpectedError.of(() -> leases.forEach(lease -> {
            call.requests().send(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
            model.permissions().requireKeysOf(endpoint.caller(), Permission.Type.WRITE, lease);
            renewedMs.put(lease, sentMs);
            expected.add(LeaseKeepAliveResponse.newBuilder()
                    .setHeader(model.keySpace().header())
                    .setID(lease)
                    .setTTL(model.keySpace().ttlsByLease().getOrDefault(lease, 0L))
                    .build());
        }));
        call.requests().halfClose();
        Status status = session.awaitEnd(call, "a renewal");
        List<LeaseKeepAliveResponse> actual = call.responses().stream()
                .map(response -> session.withCheckedHeader(endpoint.machine(), response))
                .toList();
        session.require(
                actual.equals(expected)
                        && error.map(String.valueOf(status.getDescription())::contains)
                                .orElse(status.isOk()),
                () -> "the renewals " + expected + " and " + error + ", not " + actual + " and " + status);
    }

    private void timeToLive(ClientSession.Endpoint endpoint, long lease, boolean wantsKeys) {
        LeaseTimeToLiveRequest request = LeaseTimeToLiveRequest.newBuilder()
                .setID(lease)
                .setKeys(wantsKeys)
                .build();
        session.expect(endpoint, LeaseGrpc.getLeaseTimeToLiveMethod(), request, actual -> {
            model.permissions().requireKeysOf(endpoint.caller(), Permission.Type.READ, wantsKeys ? lease : 0);
            long granted = model.keySpace().ttlsByLease().getOrDefault(lease, 0L);
            return LeaseTimeToLiveResponse.newBuilder()
                    .setHeader(model.keySpace().header())
                    .setID(lease)
                    .setGrantedTTL(granted)
                    .setTTL(granted == 0 ? -1 : nearestPossibleTtl(lease, granted, actual.getTTL()))
                    .addAllKeys(model.keySpace().keysOf(wantsKeys ? lease : 0))
                    .build();
        });
    }

    /** A new leader starts the time again, with an election timeout more. */
    private long nearestPossibleTtl(long lease, long grantedSeconds, long actualSeconds) {
        long sinceMs = renewedMs.getOrDefault(lease, 0L);
        long usedMsMax = (session.nowMs() - sinceMs) * (100 + Machine.CLOCK_SPREAD_PERCENT) / 100;
        long usedMsMin = (session.nowMs() - Math.max(sinceMs, session.disturbedMs()))
                * (100 - Machine.CLOCK_SPREAD_PERCENT)
                / 100;
        return Math.max(
                grantedSeconds - usedMsMax / 1000 - 1, Math.min(actualSeconds, grantedSeconds - usedMsMin / 1000));
    }

    /** The order differs between the leader and the others. */
    void list(ClientSession.Endpoint endpoint) {
        session.expect(endpoint, LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance(), actual -> {
            Set<Long> leases = model.keySpace().ttlsByLease().keySet();
            model.permissions().requireUser(endpoint.caller());
            leases.forEach(lease -> model.permissions().requireKeysOf(endpoint.caller(), Permission.Type.READ, lease));
            return LeaseLeasesResponse.newBuilder()
                    .setHeader(model.keySpace().header())
                    .addAllLeases(leases.stream()
                            .map(lease -> LeaseStatus.newBuilder().setID(lease).build())
                            .sorted(Comparator.comparingInt(actual.getLeasesList()::indexOf))
                            .toList())
                    .build();
        });
    }

    /**
     * A short lease with two keys ends neither early nor late.
     *
     * @param changeLeader may run while the lease lives
     */
    void expire(SimulationRandom random, Runnable changeLeader) {
        boolean changesLeader = random.nextBoolean(0.3);
        long asked = changesLeader ? 4 : random.between(-1, 2);
        long ttlMs = 1000 * Math.max(1, asked);
        long lease = grant(session.rootAt(random), 0, asked);
        KeyValueSteps keys = new KeyValueSteps(session, model);
        keys.put(session.rootAt(random), "/leased/2", "x", lease);
        keys.put(session.rootAt(random), "/leased/1", "y", lease);
        if (changesLeader) {
            changeLeader.run();
        }
        for (int count = changesLeader ? 0 : random.between(0, 3); count > 0; count--) {
            session.pass(ttlMs / 2);
            keepAlive(session.rootAt(random), List.of(lease));
        }
        session.await(
                "lease " + lease + " expires",
                ttlMs * 100 / (100 - Machine.CLOCK_SPREAD_PERCENT) + EXPIRY_DELAY_MS_MAX,
                () -> session.state().revision() > model.keySpace().revision());
        long livedMs = session.nowMs() - renewedMs.getOrDefault(lease, 0L);
        session.require(
                livedMs >= ttlMs * 100 / (100 + Machine.CLOCK_SPREAD_PERCENT),
                () -> "a lease lives for " + ttlMs + " ms, not for " + livedMs);
        model.keySpace().revoke(lease);
        session.awaitAgreement();
        timeToLive(session.rootAt(random), lease, true);
    }
}
