package dev.binnacle.simulation.conformance;

import static dev.binnacle.simulation.conformance.ClientSession.bytes;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.CampaignRequest;
import dev.binnacle.etcd.api.CampaignResponse;
import dev.binnacle.etcd.api.ElectionGrpc;
import dev.binnacle.etcd.api.KeyValue;
import dev.binnacle.etcd.api.LeaderKey;
import dev.binnacle.etcd.api.LeaderRequest;
import dev.binnacle.etcd.api.LeaderResponse;
import dev.binnacle.etcd.api.LockGrpc;
import dev.binnacle.etcd.api.LockRequest;
import dev.binnacle.etcd.api.LockResponse;
import dev.binnacle.etcd.api.ProclaimRequest;
import dev.binnacle.etcd.api.ProclaimResponse;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.ResignRequest;
import dev.binnacle.etcd.api.ResignResponse;
import dev.binnacle.etcd.api.UnlockRequest;
import dev.binnacle.etcd.api.UnlockResponse;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.store.MvccKeyValue;
import java.util.List;

/** The Lock and Election services. Each step leaves no key behind. */
record LockSteps(ClientSession session, ClusterModel model, LeaseSteps leases) {
    private static final ByteString NAME = bytes("queue");
    private static final int WAIT_MS = 100;

    private static ByteString keyOf(long lease) {
        return NAME.concat(bytes("/" + Long.toHexString(lease)));
    }

    /** Waits for the key of a call that has begun, and returns its lease. */
    private long awaitKey(long lease, String value) {
        awaitChange("a call of a lock or an election puts its key");
        List<MvccKeyValue> records = session.state().records();
        long used = lease == 0 ? records.getLast().lease() : lease;
        model.keySpace().ttlsByLease().putIfAbsent(used, 60L);
        put(used, value);
        return used;
    }

    private void awaitChange(String what) {
        session.await(
                what,
                ClientSession.DEADLINE_MS,
                () -> session.state().revision() > model.keySpace().revision());
        session.awaitAgreement();
    }

    private void put(long lease, String value) {
        model.keySpace()
                .put(PutRequest.newBuilder()
                        .setKey(keyOf(lease))
                        .setValue(bytes(value))
                        .setLease(lease)
                        .build());
    }

    private void delete(long lease) {
        model.keySpace().delete(keyOf(lease), model.keySpace().revision() + 1);
    }

    private void requireWaiting(OpenCall<?, ?> call) {
        session.pass(WAIT_MS);
        session.require(
                call.responses().isEmpty() && call.status().isEmpty(), () -> "a call waits while an older key exists");
    }

    // ---- locks

    private record Contender(OpenCall<LockRequest, LockResponse> call, LockRequest request, long lease) {}

    /** Three clients ask for a lock. The second one gives up or loses its lease, and the third follows the first. */
    void lock(SimulationRandom random) {
        Contender first = contend(random);
        expectLock(first);
        Contender second = contend(random);
        Contender third = contend(random);
        boolean givesUp = random.nextBoolean(0.5);
        if (givesUp) {
            second.call.requests().cancel();
            awaitChange("the key of a cancelled call is deleted");
            delete(second.lease);
            if (second.request.getLease() == 0) {
                model.keySpace().revoke(second.lease);
            }
        }
        leases.revoke(session.rootAt(random), second.lease);
        requireWaiting(third.call);
        UnlockRequest unlock =
                UnlockRequest.newBuilder().setKey(keyOf(first.lease)).build();
        session.expect(session.rootAt(random), LockGrpc.getUnlockMethod(), unlock, actual -> {
            delete(first.lease);
            return UnlockResponse.newBuilder()
                    .setHeader(model.keySpace().header())
                    .build();
        });
        expectLock(third);
        if (!givesUp) {
            session.expectEnd(second.call, LockGrpc.getLockMethod(), second.request, actual -> {
                throw new ExpectedError("session is expired");
            });
        }
        leases.revoke(session.rootAt(random), first.lease);
        leases.revoke(session.rootAt(random), third.lease);
    }

    private Contender contend(SimulationRandom random) {
        long lease = random.nextBoolean(0.3) ? 0 : leases.grantLong(session.rootAt(random));
        LockRequest request =
                LockRequest.newBuilder().setName(NAME).setLease(lease).build();
        OpenCall<LockRequest, LockResponse> call =
                session.begin(session.rootAt(random), LockGrpc.getLockMethod(), request);
        Contender contender = new Contender(call, request, awaitKey(lease, ""));
        session.pass(WAIT_MS);
        return contender;
    }

    private void expectLock(Contender contender) {
        session.expectEnd(
                contender.call,
                LockGrpc.getLockMethod(),
                contender.request,
                actual -> LockResponse.newBuilder()
                        .setHeader(model.keySpace().header())
                        .setKey(keyOf(contender.lease))
                        .build());
    }

    // ---- elections

    private record Campaign(OpenCall<CampaignRequest, CampaignResponse> call, CampaignRequest request, LeaderKey key) {}

    /** Two candidates lead one after the other, while a third client observes. */
    void elect(SimulationRandom random) {
        LeaderRequest question = LeaderRequest.newBuilder().setName(NAME).build();
        session.expectError(session.rootAt(random), ElectionGrpc.getLeaderMethod(), question, "election: no leader");
        OpenCall<LeaderRequest, LeaderResponse> observer =
                session.begin(session.rootAt(random), ElectionGrpc.getObserveMethod(), question);
        session.pass(WAIT_MS);
        Campaign first = campaign(random, "first");
        expectElected(first, observer);
        Campaign second = campaign(random, "second");
        requireWaiting(second.call);
        observer.requests().setReading(random.nextBoolean(0.5));
        proclaim(random, first.key, "news");
        expectObserved(first.key, observer);
        observer.requests().setReading(true);
        proclaim(random, first.key.toBuilder().setRev(1).build(), "forged");
        proclaim(random, first.key.toBuilder().setLease(0).build(), "more news");
        expectObserved(first.key, observer);
        session.expect(
                session.rootAt(random), ElectionGrpc.getLeaderMethod(), question, actual -> leaderResponse(first.key));
        ResignRequest resign = ResignRequest.newBuilder().setLeader(first.key).build();
        session.expect(session.rootAt(random), ElectionGrpc.getResignMethod(), resign, actual -> {
            delete(first.key.getLease());
            return ResignResponse.newBuilder()
                    .setHeader(model.keySpace().header())
                    .build();
        });
        expectElected(second, observer);
        observer.requests().cancel();
        session.expectError(
                session.rootAt(random),
                ElectionGrpc.getResignMethod(),
                ResignRequest.getDefaultInstance(),
                "must be provided");
        leases.revoke(session.rootAt(random), first.key.getLease());
        leases.revoke(session.rootAt(random), second.key.getLease());
    }

    private Campaign campaign(SimulationRandom random, String value) {
        long lease = leases.grantLong(session.rootAt(random));
        CampaignRequest request = CampaignRequest.newBuilder()
                .setName(NAME)
                .setLease(lease)
                .setValue(bytes(value))
                .build();
        OpenCall<CampaignRequest, CampaignResponse> call =
                session.begin(session.rootAt(random), ElectionGrpc.getCampaignMethod(), request);
        awaitKey(lease, value);
        return new Campaign(
                call,
                request,
                LeaderKey.newBuilder()
                        .setName(NAME)
                        .setKey(keyOf(lease))
                        .setLease(lease)
                        .setRev(model.keySpace().revision())
                        .build());
    }

    private void expectElected(Campaign campaign, OpenCall<LeaderRequest, LeaderResponse> observer) {
        session.expectEnd(
                campaign.call,
                ElectionGrpc.getCampaignMethod(),
                campaign.request,
                actual -> CampaignResponse.newBuilder()
                        .setHeader(ModelKeySpace.headerAt(campaign.key.getRev()))
                        .setLeader(campaign.key)
                        .build());
        expectObserved(campaign.key, observer);
    }

    private void proclaim(SimulationRandom random, LeaderKey leader, String value) {
        ProclaimRequest request = ProclaimRequest.newBuilder()
                .setLeader(leader)
                .setValue(bytes(value))
                .build();
        session.expect(session.rootAt(random), ElectionGrpc.getProclaimMethod(), request, actual -> {
            KeyValue key = model.keySpace().get(leader.getKey()).orElseThrow();
            ExpectedError.throwIf(key.getCreateRevision() != leader.getRev(), "election: not leader");
            put(key.getLease(), value);
            return ProclaimResponse.newBuilder()
                    .setHeader(model.keySpace().header())
                    .build();
        });
    }

    private LeaderResponse leaderResponse(LeaderKey leader) {
        return LeaderResponse.newBuilder()
                .setHeader(model.keySpace().header())
                .setKv(model.keySpace().get(leader.getKey()).orElseThrow())
                .build();
    }

    private void expectObserved(LeaderKey leader, OpenCall<LeaderRequest, LeaderResponse> observer) {
        session.await(
                "an observer learns of the leader",
                ClientSession.DEADLINE_MS,
                () -> !observer.responses().isEmpty());
        LeaderResponse actual = session.withCheckedHeader(
                observer.machine(), observer.responses().remove());
        session.require(
                actual.equals(leaderResponse(leader)),
                () -> "an observer gets " + ClientSession.textOf(leaderResponse(leader)) + ", not "
                        + ClientSession.textOf(actual));
    }
}
