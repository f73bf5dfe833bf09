package dev.binnacle.simulation.client;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LeaseKeepAliveRequest;
import dev.binnacle.etcd.api.LeaseLeasesRequest;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.LeaseTimeToLiveRequest;
import dev.binnacle.simulation.invariant.InvariantChecker;
import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.ClientCall;
import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.ReplicatedState;
import dev.binnacle.translation.ProtoReader;
import io.grpc.Status;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Grants, renews and revokes leases. LeaseKept: the cluster does not end a lease before its time to live has passed
 * since it was granted or renewed. Clocks differ by up to {@link Machine#CLOCK_SPREAD_PERCENT}; if they jump, there is
 * no such guarantee.
 */
final class LeaseClient {
    private static final long RELEASED = -1;
    private static final int OPENING_MS = 5;

    private final KeyValueClient keys;
    private final EventQueue events;
    private final InvariantChecker invariants;
    private final boolean isTimeGuaranteed;
    private final Map<Long, Long> guaranteedUntilMs = new HashMap<>();
    private final Set<Long> ended = new HashSet<>();
    private long leaseCount;

    LeaseClient(KeyValueClient keys, EventQueue events, ReplicatedState state, boolean isTimeGuaranteed) {
        this.keys = keys;
        this.events = events;
        this.invariants = state.invariants();
        this.isTimeGuaranteed = isTimeGuaranteed;
        state.onLeaseEnd(this::onEnd);
    }

    /** The id of the newest lease for age 1, and so on; 0 for none. */
    long lease(long age) {
        return age == 0 ? 0 : Math.max(0, leaseCount + 1 - age);
    }

    boolean hasEnded(long lease) {
        return ended.contains(lease);
    }

    void grant(Machine machine, long ttlSeconds) {
        grant(machine, ++leaseCount, ttlSeconds, status -> {});
    }

    void grant(Machine machine, long lease, long ttlSeconds, Consumer<Status> onEnd) {
        long invokedMs = events.nowMs();
        LeaseGrantRequest message =
                LeaseGrantRequest.newBuilder().setID(lease).setTTL(ttlSeconds).build();
        keys.send(
                machine,
                Caller.ROOT,
                new EtcdRequest.Grant(lease),
                new KeyValueClient.Exchange<>(LeaseGrpc.getLeaseGrantMethod(), message, response -> {
                    guarantee(lease, invokedMs, response.getTTL());
                    return ProtoReader.UTF_8.response(response, lease);
                }),
                onEnd);
    }

    void revoke(Machine machine, long lease) {
        guaranteedUntilMs.put(lease, RELEASED);
        LeaseRevokeRequest message =
                LeaseRevokeRequest.newBuilder().setID(lease).build();
        keys.send(
                machine,
                Caller.ROOT,
                new EtcdRequest.Revoke(lease),
                new KeyValueClient.Exchange<>(
                        LeaseGrpc.getLeaseRevokeMethod(),
                        message,
                        response -> ProtoReader.UTF_8.response(response.getHeader())),
                status -> {});
    }

    /** The request follows the opening of the stream, so a member that refuses the stream does not get it. */
    void keepAlive(Machine machine, long lease) {
        if (!machine.acceptsCalls()) {
            return;
        }
        long invokedMs = events.nowMs();
        boolean hadEnded = hasEnded(lease);
        ClientCall<LeaseKeepAliveRequest> stream = Calls.stream(
                machine,
                LeaseGrpc.getLeaseKeepAliveMethod(),
                Caller.ROOT,
                response -> {
                    if (response.getTTL() > 0) {
                        requireNotEnded(lease, hadEnded, "renews");
                        guarantee(lease, invokedMs, response.getTTL());
                    }
                },
                status -> {});
        events.schedule(OPENING_MS, () -> {
            stream.send(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
            stream.halfClose();
        });
    }

    void timeToLive(Machine machine, long lease) {
        boolean hadEnded = hasEnded(lease);
        Calls.asRoot(
                machine,
                LeaseGrpc.getLeaseTimeToLiveMethod(),
                LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build(),
                (response, status) -> {
                    if (response != null && response.getTTL() >= 0) {
                        requireNotEnded(lease, hadEnded, "reports a time to live of");
                    }
                });
        Calls.asRoot(machine, LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance());
    }

    private void requireNotEnded(long lease, boolean hadEnded, String verb) {
        if (hadEnded) {
            invariants.reportViolation(
                    "LeaseKept", "a member " + verb + " lease " + lease + ", which had ended before the request");
        }
    }

    private void guarantee(long lease, long invokedMs, long ttlSeconds) {
        long untilMs = invokedMs + ttlSeconds * 10 * (100 - Machine.CLOCK_SPREAD_PERCENT);
        Long known = guaranteedUntilMs.get(lease);
        if (known == null || known != RELEASED) {
            guaranteedUntilMs.put(lease, Math.max(untilMs, known == null ? 0 : known));
            if (hasEnded(lease)) {
                requireExpired(lease); // the response may come late, but it must not promise time that is not there
            }
        }
    }

    private void onEnd(long lease) {
        ended.add(lease);
        requireExpired(lease);
    }

    private void requireExpired(long lease) {
        long untilMs = guaranteedUntilMs.getOrDefault(lease, RELEASED);
        if (isTimeGuaranteed && events.nowMs() < untilMs) {
            invariants.reportViolation(
                    "LeaseKept",
                    "lease " + lease + " has ended at " + events.nowMs() + " ms, guaranteed until " + untilMs);
        }
    }
}
