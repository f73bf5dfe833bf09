package dev.binnacle.system.e2e.clients;

import static dev.binnacle.system.e2e.clients.Outcome.ERROR;
import static dev.binnacle.system.e2e.clients.Outcome.GOES_ON;

import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.ClusterGrpc;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.refusal.Refusal;

/** Refusals that a request or an alarm provokes on one member. */
final class RequestCases {
    private RequestCases() {}

    /** One request for each code that a wrong request can get. */
    static void invalidRequest(Trial trial) throws Exception {
        Programs programs = trial.programs();
        var held = programs.hold("app");
        programs.call(Request.put("", 1)).expectError("key is not provided");
        programs.call(new Request<>(KVGrpc.getPutMethod(), "key: 'k' lease: 7")).expectError("lease not found");
        programs.call(new Request<>(KVGrpc.getRangeMethod(), "key: 'k' revision: 999999"))
                .expectError("future revision");
        programs.call(new Request<>(AuthGrpc.getRoleDeleteMethod(), "role: 'none'"))
                .expectError("role name not found");
        programs.call(new Request<>(AuthGrpc.getUserAddMethod(), PlainClient.credentialsOf("u".repeat(80))))
                .expectError("exceeds 72 bytes");
        held.expect(GOES_ON);
    }

    static void requestTooLarge(Trial trial) throws Exception {
        Programs programs = trial.programs();
        var held = programs.hold("app");
        programs.call(Request.put("large", 1_600_000)).expectError("request is too large");
        programs.call(Request.put("large", 2_200_000)).expectError("larger than max");
        held.expect(GOES_ON);
    }

    static void noSpace(Trial trial) throws Exception {
        alarm(trial, "NOSPACE", "database space exceeded");
    }

    static void corrupt(Trial trial) throws Exception {
        alarm(trial, "CORRUPT", "corrupt cluster");
    }

    private static void alarm(Trial trial, String type, String error) throws Exception {
        Programs programs = trial.programs();
        var held = programs.hold("app");
        long id = trial.administer(MaintenanceGrpc.getStatusMethod(), "")
                .getHeader()
                .getMemberId();
        String alarm = " alarm: " + type + " memberID: " + Long.toUnsignedString(id);
        trial.administer(MaintenanceGrpc.getAlarmMethod(), "action: ACTIVATE" + alarm);
        programs.put(type).expectError(error);
        trial.expectNoSpinning();
        trial.administer(MaintenanceGrpc.getAlarmMethod(), "action: DEACTIVATE" + alarm);

        held.expect(GOES_ON);
    }

    static void learner(Trial trial) throws Exception {
        String peer = "isLearner: true peerURLs: '" + trial.members.addSpec().peerUrl() + "'";
        long id = trial.administer(ClusterGrpc.getMemberAddMethod(), peer)
                .getMember()
                .getID();
        trial.atEnd(() -> trial.administer(ClusterGrpc.getMemberRemoveMethod(), "ID: " + Long.toUnsignedString(id)));
        trial.members.start(1);
        trial.members.process(1).awaitLog(trial.members.log(1), Waits.PATIENCE, "serving client traffic");
        Programs programs = trial.programs(1, "");
        programs.put("k").expectError("not supported for learner");
        programs.beginWatch("k", trial.write("k", 1), false).expect(ERROR);
    }

    static void internalError(Trial trial) throws Exception {
        Programs programs = trial.programs();
        var held = programs.hold("app");
        for (int i = 0; i < 3; i++) { // a snapshot that fits into the client's window would end although it is unread
            trial.write("large-" + i, 1_000_000);
        }
        PlainClient filler = trial.plainClient(0);
        var hash = new Request<>(MaintenanceGrpc.getHashMethod(), "");
        Waits.until("unread snapshots hold all copies of the database", () -> {
            PlainClient reader = trial.plainClient(0); // one connection would wait for memory before that
            reader.start(new Request<>(MaintenanceGrpc.getSnapshotMethod(), "")).next();
            return filler.start(hash).next().isEmpty();
        });
        filler.start(new Request<>(MaintenanceGrpc.getSnapshotMethod(), "")).requireEnd(Refusal.INTERNAL_ERROR, "");
        programs.call(hash).expectError("cannot copy the database");
        held.expect(GOES_ON);
    }

    static void watchCompacted(Trial trial) throws Exception {
        Programs programs = trial.programs();
        var held = programs.hold("app");
        long old = trial.write("k", 1);
        trial.administer(KVGrpc.getCompactMethod(), "revision: " + trial.write("k", 1));
        programs.beginWatch("k", old, false).expect(ERROR);
        held.expect(GOES_ON);
    }

    static void watchStreamUnused(Trial trial) throws Exception {
        Programs programs = trial.programs();
        programs.watch("only").cancel();
        var held = programs.hold("app");
        programs.watch("second").cancel();
        var witness = trial.plainClient(0).open(WatchGrpc.getWatchMethod());
        witness.halfClose();
        var others = trial.plainClient(0);
        Waits.until("later unused streams end the first", () -> {
            for (int i = 0; i < 100; i++) {
                others.open(WatchGrpc.getWatchMethod()).halfClose();
            }
            return witness.hasEnded();
        });
        witness.requireEnd(Refusal.WATCH_STREAM_UNUSED, "");
        held.expect(GOES_ON);
    }
}
