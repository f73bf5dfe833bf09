package dev.binnacle.testing.recording;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import dev.binnacle.etcd.api.CampaignRequest;
import dev.binnacle.etcd.api.CampaignResponse;
import dev.binnacle.etcd.api.Event;
import dev.binnacle.etcd.api.KeyValue;
import dev.binnacle.etcd.api.LeaderKey;
import dev.binnacle.etcd.api.LeaderRequest;
import dev.binnacle.etcd.api.LeaderResponse;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrantResponse;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.LeaseRevokeResponse;
import dev.binnacle.etcd.api.LockRequest;
import dev.binnacle.etcd.api.LockResponse;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.ResignRequest;
import dev.binnacle.etcd.api.ResignResponse;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.api.UnlockRequest;
import dev.binnacle.etcd.api.UnlockResponse;
import io.grpc.Status;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Responses of locks, elections and leases that no correct member sends. The store has put job/1 with lease 1 at
 * revision 2 and job/2 with lease 2 at revision 3, and has deleted job/1 at revision 4.
 */
class LockRulesTest {
    private static final LeaderKey FIRST = LeaderKey.newBuilder()
            .setKey(copyFromUtf8("job/1"))
            .setRev(2)
            .setLease(1)
            .build();
    private static final LeaderKey SECOND = LeaderKey.newBuilder()
            .setKey(copyFromUtf8("job/2"))
            .setRev(3)
            .setLease(2)
            .build();

    @TempDir
    Path pages = Path.of("set by JUnit");

    private final ChangeLog log = new ChangeLog();

    LockRulesTest() {
        log.startAt(RangeResponse.newBuilder().setHeader(at(1)).build());
        log.add(List.of(
                Event.newBuilder().setKv(key(FIRST)).build(),
                Event.newBuilder().setKv(key(SECOND)).build(),
                Event.newBuilder()
                        .setType(Event.EventType.DELETE)
                        .setKv(key(FIRST).toBuilder().setModRevision(4))
                        .build()));
    }

    private static KeyValue key(LeaderKey leader) {
        return KeyValue.newBuilder()
                .setKey(leader.getKey())
                .setCreateRevision(leader.getRev())
                .setModRevision(leader.getRev())
                .setLease(leader.getLease())
                .build();
    }

    private static ResponseHeader at(long revision) {
        return ResponseHeader.newBuilder().setRevision(revision).build();
    }

    private static RecordedCall call(String method, long callNs, long returnNs, Message request, Message response) {
        RecordedCall call = new RecordedCall(1, "n0", "/etcdserverpb." + method, callNs);
        call.addRequestData(HistoryVerifierTest.framed(request));
        call.addResponseData(HistoryVerifierTest.framed(response), returnNs);
        return call;
    }

    private void verify(RecordedCall... calls) {
        HistoryVerifier.verify(List.of(calls), log, () -> 4, false, pages, 0);
    }

    private static RecordedCall secondLocksAt(long revision) {
        return call(
                "Lock/Lock",
                1,
                2,
                LockRequest.newBuilder().setName(copyFromUtf8("job")).build(),
                LockResponse.newBuilder()
                        .setHeader(at(revision))
                        .setKey(SECOND.getKey())
                        .build());
    }

    @Test
    void a_lock_is_not_given_to_a_second_holder() {
        verify(secondLocksAt(4));
        assertThatThrownBy(() -> verify(secondLocksAt(3)))
                .hasMessageContainingAll("VIOLATION", "NOT_EXCLUSIVE", "the older key job/1");
    }

    private static RecordedCall firstUnlocksAt(long revision) {
        return call(
                "Lock/Unlock",
                1,
                2,
                UnlockRequest.newBuilder().setKey(FIRST.getKey()).build(),
                UnlockResponse.newBuilder().setHeader(at(revision)).build());
    }

    @Test
    void an_unlock_deletes_its_key() {
        verify(firstUnlocksAt(4));
        assertThatThrownBy(() -> verify(firstUnlocksAt(3))).hasMessageContainingAll("VIOLATION", "create(job/1) = 0");
    }

    private static RecordedCall grant() {
        return call(
                CallMapper.GRANT,
                1,
                2,
                LeaseGrantRequest.getDefaultInstance(),
                LeaseGrantResponse.newBuilder()
                        .setHeader(at(1))
                        .setID(1)
                        .setTTL(60)
                        .build());
    }

    /** The first leader resigns between 10 and 20 ns. */
    private void verifyCampaignThatReturnsAt(long returnNs) {
        verify(
                grant(),
                call(
                        "Election/Campaign",
                        3,
                        returnNs,
                        CampaignRequest.newBuilder()
                                .setName(copyFromUtf8("job"))
                                .build(),
                        CampaignResponse.newBuilder()
                                .setHeader(at(3))
                                .setLeader(SECOND)
                                .build()),
                call(
                        "Election/Resign",
                        10,
                        20,
                        ResignRequest.newBuilder().setLeader(FIRST).build(),
                        ResignResponse.newBuilder().setHeader(at(4)).build()));
    }

    @Test
    void a_campaign_is_not_won_before_the_leader_resigns() {
        verifyCampaignThatReturnsAt(15);
        assertThatThrownBy(() -> verifyCampaignThatReturnsAt(5))
                .hasMessageContainingAll("NOT_EXCLUSIVE", "Election/Campaign");
    }

    @Test
    void after_a_move_of_the_clock_the_lease_of_the_leader_may_have_ended_first() {
        log.noteClockMove();

        assertThatCode(() -> verifyCampaignThatReturnsAt(5)).doesNotThrowAnyException();
    }

    private static RecordedCall names(String method, LeaderKey leader) {
        return call(
                method,
                1,
                2,
                LeaderRequest.newBuilder().setName(copyFromUtf8("job")).build(),
                LeaderResponse.newBuilder().setHeader(at(3)).setKv(key(leader)).build());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Election/Leader", "Election/Observe"})
    void the_leader_is_the_oldest_candidate(String method) {
        verify(names(method, FIRST));
        assertThatThrownBy(() -> verify(names(method, SECOND))).hasMessageContaining("NOT_EXCLUSIVE");
    }

    private static RecordedCall revokeAt(long revision) {
        return call(
                CallMapper.REVOKE,
                5,
                6,
                LeaseRevokeRequest.newBuilder().setID(1).build(),
                LeaseRevokeResponse.newBuilder().setHeader(at(revision)).build());
    }

    @Test
    void a_lease_is_revoked_once_and_with_its_keys() {
        verify(grant(), revokeAt(4));
        assertThatThrownBy(() -> verify(grant(), revokeAt(3))).hasMessageContaining("KEY_SURVIVES_REVOKE");
        assertThatThrownBy(() -> verify(grant(), revokeAt(4), revokeAt(4))).hasMessageContaining("LEASE_REVOKED_TWICE");
    }

    @Test
    void a_lease_that_was_not_found_does_not_come_back() {
        RecordedCall refused = new RecordedCall(2, "n0", "/etcdserverpb." + CallMapper.REVOKE, 3);
        refused.addRequestData(HistoryVerifierTest.framed(
                LeaseRevokeRequest.newBuilder().setID(1).build()));
        refused.end(Status.NOT_FOUND.withDescription("etcdserver: requested lease not found"), 4);

        verify(grant(), refused);
        assertThatThrownBy(() -> verify(grant(), refused, revokeAt(4))).hasMessageContaining("VIOLATION");
    }
}
