package dev.binnacle.simulation.client;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LeaseKeepAliveRequest;
import dev.binnacle.etcd.api.LeaseLeasesRequest;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.LeaseTimeToLiveRequest;
import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.ClientCall;
import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.ReplicatedState;
import dev.binnacle.simulation.scenario.ActionType;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.spec.invariant.InvariantChecker;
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
 * no such guarantee. Until then no member says that the lease is gone or has less time, and each new leader gives it
 * its full time and an election timeout. LeaseEnds: no lease has more time than that.
 */
final class LeaseClient {
    private static final long RELEASED = -1;
    private static final int OPENING_MS = 5;

    /** @param term not before that of the entry */
    private record Grant(long ttlSeconds, long term) {}

    private final KeyValueClient keys;
    private final ReplicatedState state;
    private final long electionMs;
    private final EventQueue events;
    private final InvariantChecker invariants;
    private final boolean isTimeGuaranteed;
    private final Map<Long, Long> guaranteedUntilMs = new HashMap<>();
    private final Map<Long, Grant> grants = new HashMap<>();
    private final Set<Long> ended = new HashSet<>();
    private long leaseCount;

    LeaseClient(KeyValueClient keys, EventQueue events, ReplicatedState state, SimulationScenario scenario) {
        this.state = state;
        this.electionMs = scenario.config().electionMs();
        this.keys = keys;
        this.events = events;
        this.invariants = state.invariants();
        this.isTimeGuaranteed = !scenario.has(ActionType.JUMP_CLOCK);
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
                    grants.put(lease, new Grant(response.getTTL(), state.appliedTerm()));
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

    void keepAlive(Machine machine, long lease) {
        keepAlive(machine, lease, () -> {});
    }

    /** The request follows the opening of the stream, so a member that refuses the stream does not get it. */
    void keepAlive(Machine machine, long lease, Runnable onAnswer) {
        if (!machine.acceptsCalls()) {
            return;
        }
        long invokedMs = events.nowMs();
        boolean hadEnded = hasEnded(lease);
        long untilMs = guaranteedUntilMs.getOrDefault(lease, RELEASED);
        ClientCall<LeaseKeepAliveRequest> stream = Calls.stream(
                machine,
                LeaseGrpc.getLeaseKeepAliveMethod(),
                Caller.ROOT,
                response -> {
                    if (response.getTTL() > 0) {
                        requireNotEnded(lease, hadEnded, "renews");
                        guarantee(lease, invokedMs, response.getTTL());
                    } else {
                        requireLessTime(lease, untilMs, 0, "does not renew");
                    }
                    onAnswer.run();
                },
                status -> {});
        events.schedule(OPENING_MS, () -> {
            stream.send(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
            stream.halfClose();
        });
    }

    void timeToLive(Machine machine, long lease) {
        boolean hadEnded = hasEnded(lease);
        long untilMs = guaranteedUntilMs.getOrDefault(lease, RELEASED);
        Calls.asRoot(
                machine,
                LeaseGrpc.getLeaseTimeToLiveMethod(),
                LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build(),
                (response, status) -> {
                    if (response != null && response.getTTL() >= 0) {
                        requireNotEnded(lease, hadEnded, "reports a time to live of");
                    }
                    if (response != null) {
                        checkRemainingTime(lease, untilMs, response.getTTL(), response.getGrantedTTL());
                    }
                });
        Calls.asRoot(machine, LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance());
    }

    /** @param seconds rounded down; -1 for a lease that is gone */
    private void checkRemainingTime(long lease, long untilMs, long seconds, long grantedSeconds) {
        requireLessTime(lease, untilMs, 1_000 * (seconds + 1), "reports a time to live of " + seconds + " s for");
        if (1_000 * seconds > 1_000 * grantedSeconds + electionMs) {
            invariants.reportViolation(
                    "LeaseEnds", "lease " + lease + " of " + grantedSeconds + " s has " + seconds + " s left");
        }
    }

    /** @param untilMs what was guaranteed before the request */
    private void requireLessTime(long lease, long untilMs, long reportedMs, String verb) {
        boolean isReleased = guaranteedUntilMs.getOrDefault(lease, RELEASED) == RELEASED;
        if (isTimeGuaranteed && !isReleased && lessSpread(untilMs - events.nowMs()) > reportedMs) {
            invariants.reportViolation(
                    "LeaseKept",
                    "a member " + verb + " lease " + lease + " at " + events.nowMs() + " ms, guaranteed until "
                            + untilMs);
        }
    }

    /** The least that a duration can be on another clock. */
    private static long lessSpread(long durationMs) {
        return durationMs * (100 - Machine.CLOCK_SPREAD_PERCENT) / 100;
    }

    private void requireNotEnded(long lease, boolean hadEnded, String verb) {
        if (hadEnded) {
            invariants.reportViolation(
                    "LeaseKept", "a member " + verb + " lease " + lease + ", which had ended before the request");
        }
    }

    private void guarantee(long lease, long invokedMs, long ttlSeconds) {
        long untilMs = invokedMs + lessSpread(1_000 * ttlSeconds);
        Long known = guaranteedUntilMs.get(lease);
        if (known == null || known != RELEASED) {
            guaranteedUntilMs.put(lease, Math.max(untilMs, known == null ? 0 : known));
            if (hasEnded(lease)) {
                requireExpired(lease); // the response may come late, but it must not promise time that is not there
            }
        }
    }

    /** Only the leader of the entry's term can have proposed that the lease expires. */
    private void onEnd(long lease) {
        Grant grant = grants.get(lease);
        if (grant != null && grant.term < state.appliedTerm()) {
            long untilMs =
                    invariants.electedMs(state.appliedTerm()) + lessSpread(1_000 * grant.ttlSeconds + electionMs);
            guaranteedUntilMs.computeIfPresent(
                    lease, (id, known) -> known == RELEASED ? known : Math.max(known, untilMs));
        }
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
