package dev.binnacle.etcd.rpc;

import static dev.binnacle.etcd.fixture.TestServer.errorOf;
import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.HashKVRequest;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.MemberAddRequest;
import dev.binnacle.etcd.api.MemberPromoteRequest;
import dev.binnacle.etcd.api.MemberRemoveRequest;
import dev.binnacle.etcd.api.MemberUpdateRequest;
import dev.binnacle.etcd.api.MoveLeaderRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.fixture.InMemoryMember;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.Alarm;
import java.util.Collections;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exact code and text of every error of the API. */
class EtcdErrorsTest {
    private final TestServer server = new TestServer();

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void a_key_is_needed_everywhere() {
        String error = "INVALID_ARGUMENT: etcdserver: key is not provided";

        assertThat(errorOf(() -> server.kv().range(RangeRequest.getDefaultInstance())))
                .isEqualTo(error);
        assertThat(errorOf(() -> server.kv().put(PutRequest.getDefaultInstance())))
                .isEqualTo(error);
        assertThat(errorOf(() -> server.kv().deleteRange(DeleteRangeRequest.getDefaultInstance())))
                .isEqualTo(error);
        assertThat(errorOf(() -> server.kv()
                        .txn(TxnRequest.newBuilder()
                                .addCompare(Compare.getDefaultInstance())
                                .build())))
                .isEqualTo(error);
    }

    @Test
    void an_empty_key_is_reported_before_an_invalid_sort_option() {
        assertThat(errorOf(() -> server.kv()
                        .range(RangeRequest.newBuilder().setSortOrderValue(7).build())))
                .isEqualTo("INVALID_ARGUMENT: etcdserver: key is not provided");
        assertThat(errorOf(() -> server.kv()
                        .range(RangeRequest.newBuilder()
                                .setKey(utf8("k"))
                                .setSortOrderValue(7)
                                .build())))
                .isEqualTo("INVALID_ARGUMENT: etcdserver: invalid sort option");
        assertThat(errorOf(() -> server.kv()
                        .range(RangeRequest.newBuilder()
                                .setKey(utf8("k"))
                                .setSortTargetValue(-1)
                                .build())))
                .isEqualTo("INVALID_ARGUMENT: etcdserver: invalid sort option");
    }

    @Test
    void an_ignored_field_must_be_empty() {
        PutRequest.Builder put = PutRequest.newBuilder().setKey(utf8("k"));

        assertThat(errorOf(() -> server.kv()
                        .put(put.clone()
                                .setValue(utf8("v"))
                                .setIgnoreValue(true)
                                .build())))
                .isEqualTo("INVALID_ARGUMENT: etcdserver: value is provided");
        assertThat(errorOf(() -> server.kv()
                        .put(put.clone().setLease(1).setIgnoreLease(true).build())))
                .isEqualTo("INVALID_ARGUMENT: etcdserver: lease is provided");
        assertThat(errorOf(
                        () -> server.kv().put(put.clone().setIgnoreValue(true).build())))
                .isEqualTo("INVALID_ARGUMENT: etcdserver: key not found");
    }

    @Test
    void transactions_have_limits_and_no_duplicates() {
        RequestOp put = op("k");
        TxnRequest many = TxnRequest.newBuilder()
                .addAllSuccess(Collections.nCopies(129, put))
                .build();
        TxnRequest twice =
                TxnRequest.newBuilder().addFailure(put).addFailure(put).build();
        TxnRequest unset = TxnRequest.newBuilder()
                .addSuccess(RequestOp.getDefaultInstance())
                .build();

        assertThat(errorOf(() -> server.kv().txn(many)))
                .isEqualTo("INVALID_ARGUMENT: etcdserver: too many operations in txn request");
        assertThat(errorOf(() -> server.kv().txn(twice)))
                .isEqualTo("INVALID_ARGUMENT: etcdserver: duplicate key given in txn request");
        assertThat(errorOf(() -> server.kv().txn(unset))).isEqualTo("INVALID_ARGUMENT: etcdserver: key not found");
    }

    @Test
    void the_first_invalid_operation_is_reported() {
        TxnRequest emptyKeyFirst = TxnRequest.newBuilder()
                .addSuccess(op(""))
                .addSuccess(RequestOp.getDefaultInstance())
                .build();

        assertThat(errorOf(() -> server.kv().txn(emptyKeyFirst)))
                .isEqualTo("INVALID_ARGUMENT: etcdserver: key is not provided");
    }

    private static RequestOp op(String key) {
        return RequestOp.newBuilder()
                .setRequestPut(TestServer.putRequest(key, "v"))
                .build();
    }

    @Test
    void compacted_and_future_revisions_are_out_of_range() {
        String compacted = "OUT_OF_RANGE: etcdserver: mvcc: required revision has been compacted";
        String future = "OUT_OF_RANGE: etcdserver: mvcc: required revision is a future revision";
        server.put("k", "1");
        server.put("k", "2");
        server.kv().compact(CompactionRequest.newBuilder().setRevision(3).build());

        assertThat(errorOf(() -> server.kv().range(at(2)))).isEqualTo(compacted);
        assertThat(errorOf(() -> server.kv().range(at(4)))).isEqualTo(future);
        assertThat(errorOf(() -> server.kv()
                        .compact(CompactionRequest.newBuilder().setRevision(3).build())))
                .isEqualTo(compacted);
        assertThat(errorOf(() -> server.kv()
                        .compact(CompactionRequest.newBuilder().setRevision(4).build())))
                .isEqualTo(future);
        assertThat(errorOf(() -> server.maintenance()
                        .hashKV(HashKVRequest.newBuilder().setRevision(2).build())))
                .isEqualTo(compacted);
        assertThat(errorOf(() -> server.maintenance()
                        .hashKV(HashKVRequest.newBuilder().setRevision(9).build())))
                .isEqualTo(future);
    }

    private static RangeRequest at(long revision) {
        return RangeRequest.newBuilder().setKey(utf8("k")).setRevision(revision).build();
    }

    @Test
    void leases_can_be_unknown_existing_or_too_long() {
        LeaseGrantRequest grant =
                LeaseGrantRequest.newBuilder().setID(5).setTTL(9).build();
        server.lease().leaseGrant(grant);

        assertThat(errorOf(() -> server.lease().leaseGrant(grant)))
                .isEqualTo("FAILED_PRECONDITION: etcdserver: lease already exists");
        assertThat(errorOf(() -> server.lease()
                        .leaseGrant(LeaseGrantRequest.newBuilder()
                                .setTTL(9_000_000_001L)
                                .build())))
                .isEqualTo("OUT_OF_RANGE: etcdserver: too large lease TTL");
        assertThat(errorOf(() -> server.lease()
                        .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(6).build())))
                .isEqualTo("NOT_FOUND: etcdserver: requested lease not found");
        assertThat(errorOf(() -> server.kv()
                        .put(TestServer.putRequest("k", "v").toBuilder()
                                .setLease(6)
                                .build())))
                .isEqualTo("NOT_FOUND: etcdserver: requested lease not found");
    }

    @Test
    void an_exceeded_quota_is_reported_before_other_errors() {
        String noSpace = "RESOURCE_EXHAUSTED: etcdserver: mvcc: database space exceeded";
        server.put("k", "v");
        server.member.hasRoom = false;

        assertThat(errorOf(() -> server.kv().put(PutRequest.getDefaultInstance())))
                .isEqualTo(noSpace);
        assertThat(errorOf(() -> server.kv()
                        .txn(TxnRequest.newBuilder().addSuccess(op("")).build())))
                .isEqualTo(noSpace);
        assertThat(errorOf(() -> server.lease().leaseGrant(LeaseGrantRequest.getDefaultInstance())))
                .isEqualTo(noSpace);
        assertThat(server.kv()
                        .deleteRange(DeleteRangeRequest.newBuilder()
                                .setKey(utf8("k"))
                                .build())
                        .getDeleted())
                .isEqualTo(1);
    }

    @Test
    void store_alarms_have_their_errors() {
        server.member.raise(Alarm.Kind.NOSPACE);
        assertThat(errorOf(() -> server.put("k", "v")))
                .isEqualTo("RESOURCE_EXHAUSTED: etcdserver: mvcc: database space exceeded");

        server.member.raise(Alarm.Kind.CORRUPT);
        assertThat(errorOf(() -> server.put("k", "v"))).isEqualTo("DATA_LOSS: etcdserver: corrupt cluster");
    }

    @Test
    void members_can_be_unknown_existing_or_have_invalid_urls() {
        MemberAddRequest learner = MemberAddRequest.newBuilder()
                .addPeerURLs("http://10.0.0.1:2380")
                .setIsLearner(true)
                .build();
        server.cluster().memberAdd(learner);

        assertThat(errorOf(() -> server.cluster().memberAdd(learner)))
                .isEqualTo("FAILED_PRECONDITION: etcdserver: Peer URLs already exists");

        assertThat(errorOf(() -> server.cluster().memberAdd(MemberAddRequest.getDefaultInstance())))
                .isEqualTo("INVALID_ARGUMENT: etcdserver: given member URLs are invalid");
        assertThat(errorOf(() -> server.cluster()
                        .memberRemove(MemberRemoveRequest.newBuilder().setID(1).build())))
                .isEqualTo("NOT_FOUND: etcdserver: member not found");
        assertThat(errorOf(() -> server.cluster()
                        .memberUpdate(MemberUpdateRequest.newBuilder().setID(1).build())))
                .isEqualTo("NOT_FOUND: etcdserver: member not found");
        assertThat(errorOf(() -> server.cluster()
                        .memberPromote(MemberPromoteRequest.newBuilder()
                                .setID(InMemoryMember.MEMBER_ID)
                                .build())))
                .isEqualTo("FAILED_PRECONDITION: etcdserver: can only promote a learner member");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "NO_LEADER | UNAVAILABLE: etcdserver: no leader",
                "NOT_LEADER | FAILED_PRECONDITION: etcdserver: not leader",
                "LEADER_CHANGED | UNAVAILABLE: etcdserver: leader changed",
                "TIMEOUT | UNAVAILABLE: etcdserver: request timed out",
                "TIMEOUT_WITHOUT_LEADER|DEADLINE_EXCEEDED: context deadline exceeded",
                "TIMEOUT_LEADER_LOST"
                        + "|UNAVAILABLE: etcdserver: request timed out, possibly due to previous leader failure",
                "TIMEOUT_CONNECTION_LOST"
                        + "|UNAVAILABLE: etcdserver: request timed out, possibly due to connection lost",
                "TIMEOUT_WAIT_APPLIED"
                        + "|UNAVAILABLE: etcdserver: request timed out, waiting for the applied index took too long",
                "REQUEST_TOO_LARGE | INVALID_ARGUMENT: etcdserver: request is too large",
                "STOPPED | UNAVAILABLE: etcdserver: server stopped",
                "BAD_LEADER_TRANSFEREE | FAILED_PRECONDITION: etcdserver: bad leader transferee",
                "NOT_ENOUGH_STARTED_MEMBERS"
                        + "|UNKNOWN: etcdserver: re-configuration failed due to not enough started members",
                "UNHEALTHY_CLUSTER | UNAVAILABLE: etcdserver: unhealthy cluster",
                "MEMBER_NOT_FOUND | NOT_FOUND: etcdserver: member not found",
                "MEMBER_ID_EXISTS | FAILED_PRECONDITION: etcdserver: member ID already exist",
                "PEER_URL_EXISTS | FAILED_PRECONDITION: etcdserver: Peer URLs already exists",
                "MEMBER_NOT_LEARNER | FAILED_PRECONDITION: etcdserver: can only promote a learner member",
                "LEARNER_NOT_READY | FAILED_PRECONDITION: etcdserver: can only promote a learner member which is in"
                        + " sync with leader",
                "TOO_MANY_LEARNERS | FAILED_PRECONDITION: etcdserver: too many learner members in cluster",
                "NO_SPACE | RESOURCE_EXHAUSTED: etcdserver: mvcc: database space exceeded",
                "CORRUPT | DATA_LOSS: etcdserver: corrupt cluster"
            })
    void member_failures_have_etcds_texts(RequestFailure failure, String error) {
        server.member.injectedFailure = failure;

        assertThat(errorOf(() -> server.put("k", "v"))).isEqualTo(error);
        assertThat(errorOf(() -> server.kv().range(TestServer.rangeRequest("k"))))
                .isEqualTo(error);
        assertThat(errorOf(() -> server.cluster()
                        .memberRemove(MemberRemoveRequest.newBuilder().setID(1).build())))
                .isEqualTo(error);
    }

    /** A write would wait. */
    @Test
    void a_read_that_finds_the_queues_full_has_etcds_text() {
        server.member.injectedFailure = RequestFailure.TOO_MANY_REQUESTS;

        assertThat(errorOf(() -> server.kv().range(TestServer.rangeRequest("k"))))
                .isEqualTo("UNKNOWN: etcdserver: too many requests");
    }

    @Test
    void leadership_is_moved_by_the_leader_only() {
        server.member.leaderId = 1;

        assertThat(errorOf(() -> server.maintenance().moveLeader(MoveLeaderRequest.getDefaultInstance())))
                .isEqualTo("FAILED_PRECONDITION: etcdserver: not leader");
    }

    @Test
    void an_internal_error_fails_only_its_own_call() {
        server.member.injectedException = new IllegalStateException("injected");
        assertThat(errorOf(() -> server.put("k", "v"))).isEqualTo("INTERNAL: etcdserver: internal error");

        server.member.injectedException = null;
        assertThat(server.put("k", "v")).isEqualTo(2);
    }
}
