package dev.binnacle.simulation.conformance;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.CompactionResponse;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeStreamResponse;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.MachineAccess;
import dev.binnacle.simulation.scenario.SimulationRandom;
import java.util.List;
import java.util.Optional;

/** The KV service. */
record KeyValueSteps(ClientSession session, ClusterModel model) {
    static final int REQUEST_BYTES_MAX = 20_000;

    private static final int MANY_KEY_COUNT = 4 * RequestRules.STEP_COUNT_MAX;

    void perform(SimulationRandom random) {
        RequestGenerator requests = new RequestGenerator(model, random);
        perform(new ClientSession.Endpoint(random.pick(session.present()), requests.caller()), requests);
    }

    void perform(ClientSession.Endpoint endpoint, RequestGenerator requests) {
        SimulationRandom random = requests.random();
        switch (random.between(0, 19)) {
            case 0, 1, 2, 3 -> range(endpoint, requests.range());
            case 4, 5 -> rangeStream(endpoint, requests.range());
            case 6, 7 -> delete(endpoint, requests.delete());
            case 8, 9, 10, 11, 12 -> txn(endpoint, requests.txn(2));
            case 13 -> txn(endpoint, requests.manyPuts());
            case 14 -> compact(endpoint, requests.revision(), random.nextBoolean(0.5));
            default -> put(endpoint, requests.put());
        }
    }

    /** In ascending order, as a loader writes them, or scattered. */
    void putManyKeys(ClientSession.Endpoint endpoint, SimulationRandom random) {
        int stride = random.pick(List.of(1, 37));
        for (int first = 0; first < MANY_KEY_COUNT; first += RequestRules.STEP_COUNT_MAX) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            for (int i = first; i < first + RequestRules.STEP_COUNT_MAX; i++) {
                txn.addSuccessBuilder().getRequestPutBuilder().setKey(oneOfManyKeys(i * stride % MANY_KEY_COUNT));
            }
            txn(endpoint, txn.build());
        }
    }

    /** Leaves a few of the keys of {@link #putManyKeys}. */
    void deleteManyKeys(ClientSession.Endpoint endpoint, SimulationRandom random) {
        int kept = random.nextInt(MANY_KEY_COUNT);
        DeleteRangeRequest.Builder range = DeleteRangeRequest.newBuilder();
        delete(
                endpoint,
                range.setKey(oneOfManyKeys(1)).setRangeEnd(oneOfManyKeys(kept)).build());
        delete(
                endpoint,
                range.setKey(oneOfManyKeys(kept + 1))
                        .setRangeEnd(oneOfManyKeys(MANY_KEY_COUNT - 1))
                        .build());
    }

    private static ByteString oneOfManyKeys(int number) {
        return ClientSession.bytes("/many/keys/with/a/long/prefix/" + (1_000 + number));
    }

    void range(ClientSession.Endpoint endpoint, RangeRequest request) {
        session.expect(endpoint, KVGrpc.getRangeMethod(), request, actual -> {
            model.permissions().requireUser(endpoint.caller());
            RequestRules.check(request);
            model.permissions().require(endpoint.caller(), request);
            return model.keySpace().range(request);
        });
    }

    private void rangeStream(ClientSession.Endpoint endpoint, RangeRequest request) {
        OpenCall<RangeRequest, RangeStreamResponse> call =
                session.begin(endpoint, KVGrpc.getRangeStreamMethod(), request);
        if (request.getSerializable()) {
            call.requests().setReading(false);
            session.pass(20);
            session.require(call.responses().size() <= 1, () -> "a range waits for a client that does not read");
            call.requests().setReading(true);
        }
        session.expectEnd(call, KVGrpc.getRangeStreamMethod(), request, actual -> {
            RequestRules.check(request);
            boolean isByKey = request.getSortOrder() == RangeRequest.SortOrder.ASCEND
                    && request.getSortTarget() == RangeRequest.SortTarget.KEY;
            ExpectedError.throwIf(
                    request.getSortOrder() != RangeRequest.SortOrder.NONE && !isByKey, "custom sort orders");
            long bounds = request.getMinModRevision()
                    | request.getMaxModRevision()
                    | request.getMinCreateRevision()
                    | request.getMaxCreateRevision();
            ExpectedError.throwIf(bounds != 0, "revision filters");
            model.permissions().require(endpoint.caller(), request);
            return RangeStreamResponse.newBuilder()
                    .setRangeResponse(model.keySpace().range(request))
                    .build();
        });
    }

    void put(ClientSession.Endpoint endpoint, PutRequest request) {
        session.expect(endpoint, KVGrpc.getPutMethod(), request, actual -> {
            model.permissions().requireUser(endpoint.caller());
            RequestRules.check(request);
            ExpectedError.throwIf(request.getSerializedSize() > REQUEST_BYTES_MAX, "request is too large");
            model.permissions().require(endpoint.caller(), request);
            model.requireNoAlarm(true);
            return model.keySpace().put(request);
        });
    }

    void put(ClientSession.Endpoint endpoint, String key, String value, long lease) {
        put(
                endpoint,
                PutRequest.newBuilder()
                        .setKey(ClientSession.bytes(key))
                        .setValue(ClientSession.bytes(value))
                        .setLease(lease)
                        .build());
    }

    void delete(ClientSession.Endpoint endpoint, DeleteRangeRequest request) {
        session.expect(endpoint, KVGrpc.getDeleteRangeMethod(), request, actual -> {
            model.permissions().requireUser(endpoint.caller());
            RequestRules.requireKey(request.getKey());
            model.permissions().require(endpoint.caller(), request);
            model.requireNoAlarm(false);
            return model.keySpace().delete(request);
        });
    }

    void txn(ClientSession.Endpoint endpoint, TxnRequest request) {
        session.expect(endpoint, KVGrpc.getTxnMethod(), request, actual -> {
            model.permissions().requireUser(endpoint.caller());
            RequestRules.check(request);
            model.permissions().require(endpoint.caller(), request);
            if (!RequestRules.stepsOf(request).allMatch(RequestOp::hasRequestRange)) {
                model.requireNoAlarm(RequestRules.stepsOf(request)
                        .flatMap(RequestRules::flatten)
                        .anyMatch(RequestOp::hasRequestPut));
            }
            return model.keySpace().txn(request);
        });
    }

    /** The old versions leave the databases: with {@code isPhysical}, on the called member before it responds. */
    void compact(ClientSession.Endpoint endpoint, long revision, boolean isPhysical) {
        if (session.isRepeatedOnEtcd() && model.keySpace().changesAKeyTwice(revision)) {
            return; // on etcd, a watch from this revision would lose an event
        }
        CompactionRequest request = CompactionRequest.newBuilder()
                .setRevision(revision)
                .setPhysical(isPhysical)
                .build();
        OpenCall<CompactionRequest, CompactionResponse> call =
                session.begin(endpoint, KVGrpc.getCompactMethod(), request);
        session.await(
                "a compaction is answered",
                5L * ClientSession.DEADLINE_MS,
                () -> call.status().isPresent());
        long countAtResponse = new MachineAccess(endpoint.machine()).recordCount();
        Optional<CompactionResponse> response = session.expectEnd(call, KVGrpc.getCompactMethod(), request, actual -> {
            model.permissions().requireRoot(endpoint.caller());
            model.requireNoAlarm(false);
            model.keySpace().compact(revision);
            return CompactionResponse.newBuilder()
                    .setHeader(model.keySpace().header())
                    .build();
        });
        session.require(
                response.isEmpty()
                        || !isPhysical
                        || countAtResponse <= model.keySpace().neededVersionCount(),
                () -> "a physical compaction is answered when it has ended");
    }

    /** Every member has all keys, and after a while no versions but the needed ones. */
    void compareAllKeys() {
        ByteString all = ClientSession.bytes("\0");
        long neededCount = model.keySpace().neededVersionCount();
        for (Machine machine : session.present()) {
            range(
                    new ClientSession.Endpoint(machine, Caller.ROOT),
                    RangeRequest.newBuilder().setKey(all).setRangeEnd(all).build());
            MachineAccess access = new MachineAccess(machine);
            for (int waitedMs = 0; waitedMs < 5 * ClientSession.DEADLINE_MS && access.recordCount() > neededCount; ) {
                session.pass(100);
                waitedMs += 100;
            }
            session.require(
                    access.recordCount() <= neededCount,
                    () -> "m" + machine.number() + " keeps " + neededCount + " versions, not " + access.recordCount());
        }
    }
}
