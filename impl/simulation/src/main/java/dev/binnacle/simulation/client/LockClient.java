package dev.binnacle.simulation.client;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.CampaignRequest;
import dev.binnacle.etcd.api.ElectionGrpc;
import dev.binnacle.etcd.api.LeaderKey;
import dev.binnacle.etcd.api.LeaderRequest;
import dev.binnacle.etcd.api.LeaderResponse;
import dev.binnacle.etcd.api.LockGrpc;
import dev.binnacle.etcd.api.LockRequest;
import dev.binnacle.etcd.api.ProclaimRequest;
import dev.binnacle.etcd.api.ResignRequest;
import dev.binnacle.etcd.api.UnlockRequest;
import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.ClientCall;
import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.ReplicatedState;
import dev.binnacle.store.MvccKeyValue;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Takes locks and wins elections, each with a lease of its own. MutualExclusion: when a client is told that it has the
 * lock, its key was created, and no older key of the lock exists.
 */
final class LockClient {
    static final String PREFIX = "~";

    private static final String LOCK = PREFIX + "lock";
    private static final String ELECTION = PREFIX + "election";
    private static final long FIRST_LEASE = 1_000_000;
    private static final long TTL_SECONDS = 3;
    private static final int WAIT_MS_MAX = 2_500;

    private final LeaseClient leases;
    private final EventQueue events;
    private final ReplicatedState state;
    private long nextLease = FIRST_LEASE;

    LockClient(LeaseClient leases, EventQueue events, ReplicatedState state) {
        this.leases = leases;
        this.events = events;
        this.state = state;
    }

    void lock(Machine machine, long holdMs) {
        withLease(machine, lease -> {
            LockRequest request = LockRequest.newBuilder()
                    .setName(Calls.bytes(LOCK))
                    .setLease(lease)
                    .build();
            giveUpLater(Calls.unary(machine, LockGrpc.getLockMethod(), Caller.ROOT, request, (response, status) -> {
                if (response != null) {
                    requireOldest(LOCK, response.getKey());
                    events.schedule(
                            holdMs,
                            () -> Calls.asRoot(
                                    machine,
                                    LockGrpc.getUnlockMethod(),
                                    UnlockRequest.newBuilder()
                                            .setKey(response.getKey())
                                            .build()));
                }
            }));
        });
    }

    void campaign(Machine machine, long holdMs) {
        LeaderRequest question =
                LeaderRequest.newBuilder().setName(Calls.bytes(ELECTION)).build();
        ClientCall<LeaderRequest> observer = Calls.stream(
                machine, ElectionGrpc.getObserveMethod(), Caller.ROOT, this::requireWasLeader, status -> {});
        observer.send(question);
        observer.halfClose();
        giveUpLater(Optional.of(observer));
        withLease(machine, lease -> {
            CampaignRequest request = CampaignRequest.newBuilder()
                    .setName(question.getName())
                    .setLease(lease)
                    .setValue(Calls.bytes("first"))
                    .build();
            giveUpLater(Calls.unary(
                    machine, ElectionGrpc.getCampaignMethod(), Caller.ROOT, request, (response, status) -> {
                        if (response != null) {
                            requireOldest(ELECTION, response.getLeader().getKey());
                            lead(machine, response.getLeader(), holdMs);
                        }
                    }));
        });
    }

    private void lead(Machine machine, LeaderKey leader, long holdMs) {
        Calls.asRoot(
                machine,
                ElectionGrpc.getProclaimMethod(),
                ProclaimRequest.newBuilder()
                        .setLeader(leader)
                        .setValue(Calls.bytes("second"))
                        .build());
        Calls.asRoot(
                machine,
                ElectionGrpc.getLeaderMethod(),
                LeaderRequest.newBuilder().setName(leader.getName()).build(),
                (response, status) -> {
                    if (response != null) {
                        requireWasLeader(response);
                    }
                });
        events.schedule(
                holdMs,
                () -> Calls.asRoot(
                        machine,
                        ElectionGrpc.getResignMethod(),
                        ResignRequest.newBuilder().setLeader(leader).build()));
    }

    private void withLease(Machine machine, LongConsumer next) {
        long lease = nextLease++;
        leases.grant(machine, lease, TTL_SECONDS, status -> {
            if (status.isOk()) {
                next.accept(lease);
            }
        });
    }

    private <Q> void giveUpLater(Optional<ClientCall<Q>> call) {
        call.ifPresent(waiting -> events.schedule(WAIT_MS_MAX, waiting::cancel));
    }

    private void requireWasLeader(LeaderResponse response) {
        requireOldest(ELECTION, response.getKv().getKey());
    }

    private void requireOldest(String name, ByteString key) {
        long created = state.records().stream()
                .filter(record -> record.version() == 1 && key.equals(ByteString.copyFrom(record.key())))
                .mapToLong(MvccKeyValue::createRevision)
                .max()
                .orElse(Long.MAX_VALUE);
        boolean hasOlder = state.keys().subMap(name + "/", name + "0").values().stream()
                .anyMatch(other -> other.createRevision() < created);
        if (hasOlder || created == Long.MAX_VALUE) {
            state.invariants()
                    .reportViolation(
                            "MutualExclusion",
                            key.toStringUtf8() + " is said to hold " + name + ", but it is not its oldest key");
        }
    }
}
