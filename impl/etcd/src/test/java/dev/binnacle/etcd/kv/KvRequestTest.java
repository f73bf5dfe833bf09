package dev.binnacle.etcd.kv;

import static dev.binnacle.etcd.fixture.TestServer.rangeRequest;
import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.TxnResponse;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.store.Permission;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What each request of the KV service waits for, and which state it reads. */
class KvRequestTest {
    private final SteppedServer server = new SteppedServer();

    private static RequestOp read(String key, boolean isSerializable) {
        return RequestOp.newBuilder()
                .setRequestRange(rangeRequest(key).toBuilder().setSerializable(isSerializable))
                .build();
    }

    private SteppedCall<TxnRequest, TxnResponse> txn(TxnRequest.Builder request) {
        return server.call(KVGrpc.getTxnMethod(), request.build());
    }

    @Test
    void a_transaction_is_serializable_if_all_its_ranges_are_and_it_has_more_than_compares() {
        RequestOp local = read("a", true);
        RequestOp linearizable = read("a", false);
        TxnRequest compare = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(utf8("a")))
                .build();
        server.requests.isPaused = true;

        assertThat(txn(TxnRequest.newBuilder()).outcome()).isEqualTo("OK");
        assertThat(txn(compare.toBuilder().addSuccess(local).addFailure(local)).outcome())
                .isEqualTo("OK");
        assertThat(txn(compare.toBuilder()).outcome()).isEqualTo("open");
        assertThat(txn(compare.toBuilder().addSuccess(local).addSuccess(linearizable))
                        .outcome())
                .isEqualTo("open");
        assertThat(txn(compare.toBuilder().addSuccess(local).addFailure(linearizable))
                        .outcome())
                .isEqualTo("open");
    }

    @Test
    void the_member_counts_every_range_that_was_read() {
        server.call(KVGrpc.getRangeMethod(), rangeRequest("a"));
        txn(TxnRequest.newBuilder()
                .addSuccess(read("a", false))
                .addSuccess(read("b", true))
                .addFailure(read("c", true)));

        assertThat(server.member.rangeCount).hasValue(3);
    }

    @Test
    void reads_need_the_permission_to_their_keys() {
        server.logInWith(Permission.Kind.READ, "a", "");

        assertThat(txn(TxnRequest.newBuilder().addSuccess(read("a", false))).outcome())
                .isEqualTo("OK");
        assertThat(txn(TxnRequest.newBuilder().addFailure(read("b", false))).outcome())
                .isEqualTo(SteppedServer.PERMISSION_DENIED);
        assertThat(server.call(KVGrpc.getRangeMethod(), rangeRequest("b")).outcome())
                .isEqualTo(SteppedServer.PERMISSION_DENIED);
    }

    @Test
    void a_transaction_whose_view_is_compacted_reads_a_newer_one_unless_it_names_the_revision() {
        server.put("a", "old");
        server.member.staleView = server.member.view();
        server.put("a", "new");
        server.compact();

        TxnResponse response =
                txn(TxnRequest.newBuilder().addSuccess(read("a", false))).response();
        RangeRequest old = rangeRequest("a").toBuilder().setRevision(2).build();

        assertThat(response.getResponses(0).getResponseRange().getKvs(0).getValue())
                .isEqualTo(utf8("new"));
        assertThat(server.call(KVGrpc.getRangeMethod(), old).outcome()).isEqualTo(SteppedServer.COMPACTED);
    }

    @ParameterizedTest
    @CsvSource({"false, OK", "true, open"})
    void only_a_physical_compaction_waits_for_the_removal_of_the_records(boolean isPhysical, String outcome) {
        server.put("a", "");
        server.requests.isPaused = true;
        var call = server.call(
                KVGrpc.getCompactMethod(),
                CompactionRequest.newBuilder()
                        .setRevision(2)
                        .setPhysical(isPhysical)
                        .build());

        server.step(server.requests);
        assertThat(call.outcome()).isEqualTo(outcome);
        server.resume(server.requests);

        assertThat(call.response().getHeader().getRevision()).isEqualTo(2);
    }
}
