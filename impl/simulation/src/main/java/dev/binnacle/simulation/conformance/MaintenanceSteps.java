package dev.binnacle.simulation.conformance;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.AlarmMember;
import dev.binnacle.etcd.api.AlarmRequest;
import dev.binnacle.etcd.api.AlarmResponse;
import dev.binnacle.etcd.api.AlarmType;
import dev.binnacle.etcd.api.DefragmentRequest;
import dev.binnacle.etcd.api.DefragmentResponse;
import dev.binnacle.etcd.api.DowngradeInfo;
import dev.binnacle.etcd.api.DowngradeRequest;
import dev.binnacle.etcd.api.DowngradeResponse;
import dev.binnacle.etcd.api.Event;
import dev.binnacle.etcd.api.HashKVRequest;
import dev.binnacle.etcd.api.HashKVResponse;
import dev.binnacle.etcd.api.HashRequest;
import dev.binnacle.etcd.api.HashResponse;
import dev.binnacle.etcd.api.KeyValue;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.SnapshotRequest;
import dev.binnacle.etcd.api.SnapshotResponse;
import dev.binnacle.etcd.api.StatusRequest;
import dev.binnacle.etcd.api.StatusResponse;
import dev.binnacle.etcd.service.ApiVersion;
import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.MachineAccess;
import dev.binnacle.simulation.scenario.SimulationRandom;
import io.grpc.Status;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/** The Maintenance service, but for the transfer of the leadership. */
final class MaintenanceSteps {
    static final long QUOTA_BYTES = 1L << 32;
    static final int CORRUPTION_CHECK_MS = 3_000;

    /** A comparison of the members' data waits this long for a member that is cut off. */
    private static final int PEER_TIMEOUT_MS = 7_000;

    private static final String VERSION = "3.7";
    private static final String EARLIER_VERSION = "3.6";

    private final ClientSession session;
    private final ClusterModel model;
    private String downgradeTarget = "";

    MaintenanceSteps(ClientSession session, ClusterModel model) {
        this.session = session;
        this.model = model;
    }

    void perform(SimulationRandom random) {
        RequestGenerator requests = new RequestGenerator(model, random);
        var at = new ClientSession.Endpoint(random.pick(session.present()), requests.caller());
        switch (random.between(0, 7)) {
            case 0 -> status(at);
            case 1, 2 -> hashKeys(at.caller(), random.nextBoolean(0.3) ? 0 : requests.revision());
            case 3 -> hashDatabase(session.rootAt(random));
            case 4 -> saveSnapshot(session.rootAt(random), random.nextBoolean(0.5));
            case 5 ->
                session.expect(
                        at, MaintenanceGrpc.getDefragmentMethod(), DefragmentRequest.getDefaultInstance(), actual -> {
                            model.permissions().requireRoot(at.caller());
                            return DefragmentResponse.getDefaultInstance();
                        });
            default ->
                downgrade(
                        at,
                        DowngradeRequest.newBuilder()
                                .setActionValue(random.between(0, 2))
                                .setVersion(random.pick(List.of("3.6", "3.6", "3.6.2", "3.5", "3.7", "2.6", "three")))
                                .build());
        }
    }

    void status(ClientSession.Endpoint at) {
        long indexBefore = session.state().appliedIndex();
        session.expect(at, MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), actual -> {
            model.permissions().requireUser(at.caller());
            long applied =
                    Math.min(session.state().appliedIndex(), Math.max(indexBefore, actual.getRaftAppliedIndex()));
            long usedBytes = Math.max(new MachineAccess(at.machine()).recordCount(), actual.getDbSizeInUse());
            return StatusResponse.newBuilder()
                    .setHeader(model.keySpace().header())
                    .setVersion(ApiVersion.CURRENT)
                    .setStorageVersion(VERSION + ".0")
                    .setLeader(session.idOf(session.leader().orElseThrow()))
                    .setRaftTerm(ClientSession.termOf(at.machine()))
                    .setRaftIndex(Math.max(
                            applied,
                            Math.min(actual.getRaftIndex(), session.state().appliedIndex())))
                    .setRaftAppliedIndex(applied)
                    .setDbSizeInUse(usedBytes)
                    .setDbSize(Math.max(usedBytes, actual.getDbSize()))
                    .setDbSizeQuota(QUOTA_BYTES)
                    .setDowngradeInfo(DowngradeInfo.newBuilder()
                            .setEnabled(!downgradeTarget.isEmpty())
                            .setTargetVersion(downgradeTarget))
                    .addAllErrors(model.alarms().stream()
                            .map(alarm -> "memberID:" + alarm.getMemberID() + " alarm:" + alarm.getAlarm())
                            .toList())
                    .build();
        });
    }

    /** A member may know the hash of a compacted revision. Only the comparison with etcd judges that response. */
    private void hashKeys(Caller caller, long revision) {
        ModelKeySpace keySpace = model.keySpace();
        long at = revision == 0 ? keySpace.revision() : revision;
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        if (at <= keySpace.compactRevision()) {
            var endpoint = new ClientSession.Endpoint(session.present().get(0), caller);
            session.awaitEnd(
                    session.begin(endpoint, MaintenanceGrpc.getHashKVMethod(), request), "a request for a hash");
            return;
        }
        for (Machine machine : session.present()) {
            session.expect(
                    new ClientSession.Endpoint(machine, caller), MaintenanceGrpc.getHashKVMethod(), request, actual -> {
                        model.permissions().requireRoot(caller);
                        keySpace.requireReadable(at);
                        return HashKVResponse.newBuilder()
                                .setHeader(keySpace.header())
                                .setHash(hashAt(at))
                                .setHashRevision(at)
                                .setCompactRevision(keySpace.compactRevision())
                                .build();
                    });
        }
    }

    /**
     * etcd's checksum of the stored versions. Of those through the compact revision, it has the ones that are current
     * at the hashed revision, or at the compact revision if no key exists.
     */
    private int hashAt(long at) {
        ModelKeySpace keySpace = model.keySpace();
        Set<KeyValue> current = new HashSet<>(keySpace.allKeysAt(at));
        if (current.isEmpty()) {
            current.addAll(keySpace.allKeysAt(keySpace.compactRevision()));
        }
        return checksumOf(
                keySpace.events(),
                version -> version.getModRevision() <= at
                        && (version.getModRevision() > keySpace.compactRevision() || current.contains(version)));
    }

    /** @param events all those of their revisions, in order */
    static int checksumOf(Iterable<Event> events, Predicate<KeyValue> isIncluded) {
        CRC32C checksum = new CRC32C();
        checksum.update(ClientSession.bytes("key").toByteArray());
        long previous = 0;
        long sub = 0;
        for (Event event : events) {
            KeyValue version = event.getKv();
            long main = version.getModRevision();
            sub = main == previous ? sub + 1 : 0;
            previous = main;
            if (isIncluded.test(version)) {
                checksum.update(ByteBuffer.allocate(2 * Long.BYTES + 1)
                        .putLong(main)
                        .put((byte) '_')
                        .putLong(sub)
                        .array());
                if (version.getVersion() == 0) {
                    checksum.update('t');
                    version = version.toBuilder().clearModRevision().build();
                }
                checksum.update(version.toByteArray());
            }
        }
        return (int) checksum.getValue();
    }

    /** The hash covers the storage engine's own data, so the model only knows that a put changes it. */
    private void hashDatabase(ClientSession.Endpoint at) {
        Set<Integer> hashes = new HashSet<>();
        for (int i = 0; i < 2; i++) {
            new KeyValueSteps(session, model).put(at, "/hashed", "", 0);
            session.expect(
                    at,
                    MaintenanceGrpc.getHashMethod(),
                    HashRequest.getDefaultInstance(),
                    actual -> HashResponse.newBuilder()
                            .setHeader(model.keySpace().header())
                            .setHash(hashes.add(actual.getHash()) ? actual.getHash() : actual.getHash() + 1)
                            .build());
        }
    }

    /** Each chunk says how many bytes follow it, and the last message is their SHA-256 hash. */
    private void saveSnapshot(ClientSession.Endpoint at, boolean readsLate) {
        OpenCall<SnapshotRequest, SnapshotResponse> call =
                session.begin(at, MaintenanceGrpc.getSnapshotMethod(), SnapshotRequest.getDefaultInstance());
        if (readsLate) {
            call.requests().setReading(false);
            session.pass(100);
            session.require(call.responses().isEmpty(), () -> "a snapshot waits for a client that does not read");
            call.requests().setReading(true);
        }
        Status status = session.awaitEnd(call, "a request for a snapshot");
        session.require(status.isOk() && call.responses().size() >= 2, () -> "a snapshot, not " + status);
        ByteString hash = call.responses().removeLast().getBlob();
        long remainingBytes = call.responses().stream()
                .mapToLong(chunk -> chunk.getBlob().size())
                .sum();
        MessageDigest digest = sha256();
        for (SnapshotResponse chunk : call.responses()) {
            digest.update(chunk.getBlob().asReadOnlyByteBuffer());
            remainingBytes -= chunk.getBlob().size();
            session.require(
                    chunk.getRemainingBytes() == remainingBytes
                            && chunk.getVersion().equals(VERSION + ".0"),
                    () -> "each chunk of a snapshot has the version and the number of the remaining bytes");
        }
        session.require(hash.equals(ByteString.copyFrom(digest.digest())), () -> "a snapshot ends with its hash");
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        }
    }

    private void downgrade(ClientSession.Endpoint at, DowngradeRequest request) {
        session.expect(at, MaintenanceGrpc.getDowngradeMethod(), request, actual -> {
            model.permissions().requireRoot(at.caller());
            if (request.getAction() == DowngradeRequest.DowngradeAction.CANCEL) {
                downgradeTarget = "";
            } else {
                ExpectedError.throwIf(!request.getVersion().contains("."), "wrong downgrade target version format");
                ExpectedError.throwIf(!request.getVersion().startsWith(EARLIER_VERSION), "invalid downgrade target");
                ExpectedError.throwIf(!downgradeTarget.isEmpty(), "downgrade job in progress");
                boolean enables = request.getAction() == DowngradeRequest.DowngradeAction.ENABLE;
                downgradeTarget = enables ? EARLIER_VERSION + ".0" : "";
            }
            return DowngradeResponse.newBuilder()
                    .setHeader(model.keySpace().header())
                    .setVersion(VERSION)
                    .build();
        });
        status(at);
    }

    /**
     * The leader finds a value that differs on a follower. The watches get the value before it changes, and it is
     * repaired before any other check sees it.
     */
    void corruptFollower(SimulationRandom random, WatchSteps watches) {
        ClientSession.Endpoint at = session.rootAt(random);
        if (session.leader().equals(Optional.of(at.machine()))) {
            return;
        }
        new KeyValueSteps(session, model).put(at, "/corrupted", "x", 0);
        watches.check();
        MachineAccess follower = new MachineAccess(at.machine());
        long index = session.state().appliedIndex();
        follower.flipBitOfValue(model.keySpace().revision());
        session.await(
                "the leader reports a corrupt member",
                2L * (CORRUPTION_CHECK_MS + PEER_TIMEOUT_MS),
                () -> session.state().appliedIndex() > index);
        follower.flipBitOfValue(model.keySpace().revision());
        session.awaitAgreement();
        AlarmMember alarm = AlarmMember.newBuilder()
                .setMemberID(session.idOf(at.machine()))
                .setAlarm(AlarmType.CORRUPT)
                .build();
        model.alarms().add(alarm);
        alarm(at, AlarmRequest.AlarmAction.GET, AlarmMember.getDefaultInstance());
        alarm(at, AlarmRequest.AlarmAction.DEACTIVATE, alarm);
    }

    /** Raises an alarm, runs {@code meanwhile}, and ends the alarm. */
    void withAlarm(SimulationRandom random, Runnable meanwhile) {
        long unknownId = random.between(1, 1_000);
        AlarmType raised = random.pick(List.of(AlarmType.NOSPACE, AlarmType.NOSPACE, AlarmType.CORRUPT));
        // A member that starts ends the alarm NOSPACE of every unknown id but 0, at a time that the model cannot know.
        AlarmMember alarm = AlarmMember.newBuilder()
                .setMemberID(raised == AlarmType.NOSPACE ? 0 : unknownId)
                .setAlarm(raised)
                .build();
        var anybody = new ClientSession.Endpoint(
                random.pick(session.present()), new RequestGenerator(model, random).caller());
        alarm(anybody, AlarmRequest.AlarmAction.ACTIVATE, alarm);
        alarm(session.rootAt(random), AlarmRequest.AlarmAction.ACTIVATE, alarm);
        meanwhile.run();
        status(session.rootAt(random));
        for (int type = 0; type <= AlarmType.CORRUPT_VALUE; type++) {
            alarm(
                    session.rootAt(random),
                    AlarmRequest.AlarmAction.GET,
                    AlarmMember.newBuilder().setAlarmValue(type).build());
        }
        alarm(session.rootAt(random), AlarmRequest.AlarmAction.DEACTIVATE, alarm);
        alarm(session.rootAt(random), AlarmRequest.AlarmAction.DEACTIVATE, alarm);
    }

    private void alarm(ClientSession.Endpoint at, AlarmRequest.AlarmAction action, AlarmMember alarm) {
        AlarmRequest request = AlarmRequest.newBuilder()
                .setAction(action)
                .setMemberID(alarm.getMemberID())
                .setAlarm(alarm.getAlarm())
                .build();
        session.expect(at, MaintenanceGrpc.getAlarmMethod(), request, actual -> {
            AlarmResponse.Builder response =
                    AlarmResponse.newBuilder().setHeader(model.keySpace().header());
            if (action == AlarmRequest.AlarmAction.GET) {
                model.alarms().stream()
                        .filter(each -> alarm.getAlarm() == AlarmType.NONE || alarm.getAlarm() == each.getAlarm())
                        .forEach(response::addAlarms);
                return response.build();
            }
            model.permissions().requireRoot(at.caller());
            boolean wasRaised = model.alarms().remove(alarm);
            if (action == AlarmRequest.AlarmAction.ACTIVATE) {
                model.alarms().add(alarm);
            }
            return (wasRaised || model.alarms().contains(alarm) ? response.addAlarms(alarm) : response).build();
        });
    }
}
