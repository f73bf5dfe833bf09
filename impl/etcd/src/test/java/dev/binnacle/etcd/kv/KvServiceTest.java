package dev.binnacle.etcd.kv;

import static dev.binnacle.etcd.fixture.TestServer.errorOf;
import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.KeyValue;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.RangeStreamResponse;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.api.ResponseOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.TxnResponse;
import dev.binnacle.etcd.fixture.InMemoryMember;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.mvcc.View;
import java.util.Iterator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KvServiceTest {
    private static final ByteString ALL = ByteString.copyFrom(new byte[] {0});

    private final TestServer server = new TestServer();

    @AfterEach
    void close() {
        server.close();
    }

    private static ResponseHeader header(long revision) {
        return ResponseHeader.newBuilder()
                .setClusterId(InMemoryMember.CLUSTER_ID)
                .setMemberId(InMemoryMember.MEMBER_ID)
                .setRaftTerm(InMemoryMember.RAFT_TERM)
                .setRevision(revision)
                .build();
    }

    private static KeyValue keyValue(String key, String value, long created, long modified, long version) {
        return KeyValue.newBuilder()
                .setKey(utf8(key))
                .setValue(utf8(value))
                .setCreateRevision(created)
                .setModRevision(modified)
                .setVersion(version)
                .build();
    }

    @Test
    void headers_have_cluster_member_term_and_the_revision_of_execution() {
        server.put("k", "1");
        server.put("k", "2");

        RangeResponse old = server.kv()
                .range(TestServer.rangeRequest("k").toBuilder().setRevision(2).build());

        assertThat(old)
                .isEqualTo(RangeResponse.newBuilder()
                        .setHeader(header(3))
                        .addKvs(keyValue("k", "1", 2, 2, 1))
                        .setCount(1)
                        .build());
    }

    @Test
    void a_read_whose_view_is_compacted_meanwhile_uses_a_newer_view() {
        server.put("k", "1");
        View old = server.member.view();
        server.put("k", "2");
        server.kv().compact(CompactionRequest.newBuilder().setRevision(3).build());
        server.member.staleView = old;
        RangeRequest get = TestServer.rangeRequest("k");
        RequestOp getInTxn = RequestOp.newBuilder().setRequestRange(get).build();

        assertThat(server.kv().range(get).getKvs(0)).isEqualTo(keyValue("k", "2", 2, 3, 2));
        assertThat(server.kv()
                        .txn(TxnRequest.newBuilder().addSuccess(getInTxn).build())
                        .getSucceeded())
                .isTrue();
        assertThat(errorOf(
                        () -> server.kv().range(get.toBuilder().setRevision(2).build())))
                .isEqualTo("OUT_OF_RANGE: etcdserver: mvcc: required revision has been compacted");
    }

    @Test
    void puts_and_deletes_return_previous_values_on_request() {
        PutRequest put =
                TestServer.putRequest("k", "1").toBuilder().setPrevKv(true).build();

        assertThat(server.kv().put(put).hasPrevKv()).isFalse();
        assertThat(server.kv().put(put).getPrevKv()).isEqualTo(keyValue("k", "1", 2, 2, 1));
        assertThat(server.kv()
                        .deleteRange(DeleteRangeRequest.newBuilder()
                                .setKey(utf8("k"))
                                .setPrevKv(true)
                                .build())
                        .getPrevKvsList())
                .containsExactly(keyValue("k", "1", 2, 3, 2));
    }

    @Test
    void headers_inside_a_transaction_hold_the_revision_only_and_nested_ones_nothing() {
        RequestOp range = RequestOp.newBuilder()
                .setRequestRange(TestServer.rangeRequest("k"))
                .build();
        RequestOp put = RequestOp.newBuilder()
                .setRequestPut(TestServer.putRequest("k", "v"))
                .build();
        RequestOp nested = RequestOp.newBuilder()
                .setRequestTxn(TxnRequest.newBuilder().addSuccess(range))
                .build();

        TxnResponse response = server.kv()
                .txn(TxnRequest.newBuilder()
                        .addSuccess(range)
                        .addSuccess(put)
                        .addSuccess(nested)
                        .build());

        assertThat(response.getHeader()).isEqualTo(header(2));
        assertThat(response.getSucceeded()).isTrue();
        ResponseOp first = response.getResponses(0);
        assertThat(first.getResponseRange().getHeader())
                .isEqualTo(ResponseHeader.newBuilder().setRevision(1).build());
        assertThat(response.getResponses(1).getResponsePut().getHeader())
                .isEqualTo(ResponseHeader.newBuilder().setRevision(2).build());
        TxnResponse inner = response.getResponses(2).getResponseTxn();
        assertThat(inner.hasHeader()).isTrue();
        assertThat(inner.getHeader()).isEqualTo(ResponseHeader.getDefaultInstance());
        assertThat(inner.getResponses(0).getResponseRange().getKvsCount()).isEqualTo(1);
    }

    @Test
    void compares_choose_the_branch_and_unknown_ones_follow_etcd() {
        server.put("k", "v");
        Compare.Builder compare = Compare.newBuilder().setKey(utf8("k")).setTarget(Compare.CompareTarget.VALUE);

        assertThat(succeeds(compare.clone().setValue(utf8("v")))).isTrue();
        assertThat(succeeds(compare.clone().setValue(utf8("w")))).isFalse();
        // a field of the union that does not match the target counts as unset
        assertThat(succeeds(compare.clone().setVersion(1))).isFalse();
        assertThat(succeeds(compare.clone().setResultValue(9))).isTrue();
        assertThat(succeeds(compare.clone().setKey(utf8("absent")).setResultValue(9)))
                .isFalse();
        assertThat(succeeds(compare.clone().setTargetValue(9))).isTrue();
        assertThat(succeeds(compare.clone().setTargetValue(9).setResult(Compare.CompareResult.NOT_EQUAL)))
                .isFalse();
    }

    private boolean succeeds(Compare.Builder compare) {
        return server.kv()
                .txn(TxnRequest.newBuilder().addCompare(compare).build())
                .getSucceeded();
    }

    @Test
    void serializable_reads_need_no_quorum() {
        server.put("k", "v");
        server.member.injectedFailure = RequestFailure.TIMEOUT;
        RangeRequest linearizable = TestServer.rangeRequest("k");
        RangeRequest serializable =
                linearizable.toBuilder().setSerializable(true).build();

        assertThat(server.kv().range(serializable).getCount()).isEqualTo(1);
        assertThat(errorOf(() -> server.kv().range(linearizable)))
                .isEqualTo("UNAVAILABLE: etcdserver: request timed out");
        assertThat(server.kv().txn(onlyReads(serializable)).getSucceeded()).isTrue();
        assertThat(server.kv().txn(TxnRequest.getDefaultInstance()).getSucceeded())
                .isTrue();
        assertThat(errorOf(() -> server.kv().txn(onlyReads(linearizable))))
                .isEqualTo("UNAVAILABLE: etcdserver: request timed out");
    }

    @Test
    void a_transaction_with_only_compares_needs_a_quorum() {
        server.put("k", "v");
        TxnRequest txn = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(utf8("k"))
                        .setTarget(Compare.CompareTarget.VALUE)
                        .setValue(utf8("v")))
                .build();
        assertThat(server.kv().txn(txn).getSucceeded()).isTrue();

        server.member.injectedFailure = RequestFailure.TIMEOUT;

        assertThat(errorOf(() -> server.kv().txn(txn))).isEqualTo("UNAVAILABLE: etcdserver: request timed out");
    }

    @Test
    void a_full_store_accepts_only_puts_that_do_not_grow_a_key() {
        String noSpace = "RESOURCE_EXHAUSTED: etcdserver: mvcc: database space exceeded";
        server.put("compact_rev_key", "999");
        server.member.hasRoom = false;
        server.member.hasRoomToOverwrite = true;

        assertThat(server.kv().txn(puts("compact_rev_key", "1000")).getSucceeded())
                .isTrue();
        server.put("compact_rev_key", "1001");
        assertThat(errorOf(() -> server.put("compact_rev_key", "x".repeat(1000))))
                .isEqualTo(noSpace);
        assertThat(errorOf(() -> server.put("new", ""))).isEqualTo(noSpace);
        assertThat(errorOf(() -> server.kv().txn(puts("new", "")))).isEqualTo(noSpace);
    }

    private static TxnRequest puts(String key, String value) {
        PutRequest.Builder put = PutRequest.newBuilder().setKey(utf8(key)).setValue(utf8(value));
        return TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                .build();
    }

    private static TxnRequest onlyReads(RangeRequest range) {
        return TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestRange(range))
                .build();
    }

    @Test
    void a_physical_compaction_has_the_usual_response() {
        server.put("k", "1");
        server.put("k", "2");

        assertThat(server.kv()
                        .compact(CompactionRequest.newBuilder()
                                .setRevision(2)
                                .setPhysical(true)
                                .build())
                        .getHeader())
                .isEqualTo(header(3));
    }

    @Test
    void a_range_stream_merges_to_what_range_answers() {
        for (int i = 0; i < 100; i++) {
            server.put("key" + i, "value" + i);
        }
        RangeRequest all =
                RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).build();

        assertThat(merged(all)).isEqualTo(server.kv().range(all));
        for (long limit : new long[] {1, 9, 10, 11, 30, 99, 100, 101}) {
            RangeRequest limited = all.toBuilder().setLimit(limit).build();
            assertThat(merged(limited)).isEqualTo(server.kv().range(limited));
        }
        RangeRequest counted = all.toBuilder().setCountOnly(true).setLimit(3).build();
        assertThat(merged(counted)).isEqualTo(server.kv().range(counted));
        RangeRequest none = TestServer.rangeRequest("absent");
        assertThat(merged(none)).isEqualTo(server.kv().range(none));
        RangeRequest old = all.toBuilder()
                .setRevision(40)
                .setKeysOnly(true)
                .setSerializable(true)
                .build();
        assertThat(merged(old)).isEqualTo(server.kv().range(old));
    }

    /** etcd 3.7.1 repeats some keys of such a stream. */
    @Test
    void a_range_stream_with_a_sort_target_and_no_order_merges_to_what_range_answers() {
        for (int i = 0; i < 30; i++) {
            server.put("key" + (99 - i), "v");
        }
        RangeRequest byCreation = RangeRequest.newBuilder()
                .setKey(ALL)
                .setRangeEnd(ALL)
                .setSortTarget(RangeRequest.SortTarget.CREATE)
                .build();

        for (long limit : new long[] {0, 10, 11, 30}) {
            RangeRequest limited = byCreation.toBuilder().setLimit(limit).build();
            assertThat(merged(limited)).isEqualTo(server.kv().range(limited));
        }
        assertThat(merged(byCreation).getKvs(0).getKey()).isEqualTo(utf8("key99"));
        assertThat(errorOf(() -> server.kv()
                        .rangeStream(byCreation.toBuilder()
                                .setSortOrder(RangeRequest.SortOrder.ASCEND)
                                .build())
                        .next()))
                .isEqualTo("UNIMPLEMENTED: RangeStream does not support custom sort orders");
    }

    private RangeResponse merged(RangeRequest request) {
        RangeStreamResponse.Builder merged = RangeStreamResponse.newBuilder();
        server.kv().rangeStream(request).forEachRemaining(merged::mergeFrom);
        return merged.build().getRangeResponse();
    }

    @Test
    void a_range_stream_is_sent_in_chunks_and_only_the_last_has_a_header() {
        for (int i = 0; i < 25; i++) {
            server.put("key" + i, "v");
        }

        Iterator<RangeStreamResponse> pieces = server.kv()
                .rangeStream(
                        RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).build());
        RangeResponse first = pieces.next().getRangeResponse();
        RangeResponse last = pieces.next().getRangeResponse();

        assertThat(first.getKvsCount()).isEqualTo(10);
        assertThat(first.hasHeader()).isFalse();
        assertThat(first.getCount()).isZero();
        assertThat(last.getKvsCount()).isEqualTo(15);
        assertThat(last.getHeader()).isEqualTo(header(26));
        assertThat(last.getCount()).isEqualTo(25);
        assertThat(pieces.hasNext()).isFalse();
    }

    @Test
    void a_range_stream_supports_neither_order_nor_filters() {
        RangeRequest.Builder range = TestServer.rangeRequest("k").toBuilder();

        assertThat(errorOf(() -> server.kv()
                        .rangeStream(range.clone()
                                .setSortOrder(RangeRequest.SortOrder.DESCEND)
                                .build())
                        .next()))
                .isEqualTo("UNIMPLEMENTED: RangeStream does not support custom sort orders");
        assertThat(errorOf(() -> server.kv()
                        .rangeStream(range.clone().setMinModRevision(1).build())
                        .next()))
                .isEqualTo("UNIMPLEMENTED: RangeStream does not support revision filters");
        assertThat(errorOf(() -> server.kv()
                        .rangeStream(range.clone().setRevision(99).build())
                        .next()))
                .isEqualTo("OUT_OF_RANGE: etcdserver: mvcc: required revision is a future revision");
    }
}
