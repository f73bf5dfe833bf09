package dev.binnacle.testing.recording;

import com.google.protobuf.ByteString;
import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdRequest.Compare;
import dev.binnacle.checker.etcd.EtcdRequest.Target;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.etcd.api.LeaderKey;
import dev.binnacle.etcd.api.LeaderResponse;
import dev.binnacle.etcd.api.LockResponse;
import dev.binnacle.etcd.api.ProclaimRequest;
import dev.binnacle.etcd.api.ResignRequest;
import dev.binnacle.etcd.api.UnlockRequest;
import dev.binnacle.testing.recording.CallMapper.Exchange;
import dev.binnacle.translation.ProtoReader;
import java.util.List;
import java.util.Optional;

/**
 * Translates answered calls of locks and elections into what they say about their key, as a transaction of compares at
 * the revision of the response. {@link LockRules} checks that the key was the first in its queue.
 */
final class LockMapper {
    private LockMapper() {}

    static Optional<Exchange> exchange(RecordedCall call) {
        Optional<List<Compare>> facts = switch (call.method) {
            case "Lock/Lock" ->
                call.response(LockResponse.parser()).map(lock -> List.of(created(lock.getKey(), '>', 0)));
            case "Lock/Unlock" ->
                call.request(UnlockRequest.parser()).map(unlock -> List.of(created(unlock.getKey(), '=', 0)));
            case "Election/Campaign" -> Optional.of(List.of()); // the revision may be from before the wait
            case "Election/Resign" ->
                call.request(ResignRequest.parser())
                        .map(ResignRequest::getLeader)
                        .filter(leader -> leader.getRev() > 0)
                        .map(leader -> List.of(created(leader.getKey(), '!', leader.getRev())));
            case "Election/Proclaim" ->
                call.request(ProclaimRequest.parser())
                        .map(proclaim -> holds(proclaim.getLeader(), proclaim.getValue()));
            case "Election/Leader" ->
                call.response(LeaderResponse.parser())
                        .map(LeaderResponse::getKv)
                        .map(key -> holds(
                                LeaderKey.newBuilder()
                                        .setKey(key.getKey())
                                        .setRev(key.getCreateRevision())
                                        .build(),
                                key.getValue()));
            default -> Optional.empty();
        };
        return facts.flatMap(compares -> call.revision()
                .map(revision -> new Exchange(
                        call.connection,
                        call.callNs,
                        call.returnNs(),
                        new EtcdRequest.Txn(compares, List.of(), List.of()),
                        new EtcdResponse(revision, true, List.of(), ""))));
    }

    private static List<Compare> holds(LeaderKey leader, ByteString value) {
        return List.of(
                created(leader.getKey(), '=', leader.getRev()),
                new Compare(
                        ProtoReader.BINARY.text(leader.getKey()),
                        Target.VALUE,
                        '=',
                        0,
                        ProtoReader.BINARY.text(value)));
    }

    private static Compare created(ByteString key, char relation, long revision) {
        return new Compare(ProtoReader.BINARY.text(key), Target.CREATE, relation, revision, "");
    }
}
