package dev.binnacle.etcd.service;

import static dev.binnacle.etcd.fixture.TestServer.rangeRequest;
import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.api.Compare.CompareTarget;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedPool;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.store.mvcc.StoreConfig;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Where a read runs: on the event loop, in the pool, or alone because its response is large. */
class ReadExecutorTest {
    private static final RangeRequest ALL = range().build();

    private SteppedServer server = new SteppedServer();

    private void limitResponsesTo8000Bytes() {
        server = new SteppedServer(ServerConfig.ServerLimits.DEFAULT, new StoreConfig(8 * 1000));
    }

    private static RangeRequest.Builder range() {
        return RangeRequest.newBuilder().setKey(utf8("a")).setRangeEnd(utf8("z"));
    }

    private SteppedCall<RangeRequest, RangeResponse> read(RangeRequest request) {
        return server.call(KVGrpc.getRangeMethod(), request);
    }

    private String outcomeWithoutPool(RangeRequest.Builder request) {
        server.reads.isPaused = true;
        return read(request.build()).outcome();
    }

    private String outcomeWithoutPool(RangeRequest success, RangeRequest failure) {
        server.reads.isPaused = true;
        TxnRequest txn = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestRange(success))
                .addFailure(RequestOp.newBuilder().setRequestRange(failure))
                .build();
        return server.call(KVGrpc.getTxnMethod(), txn).outcome();
    }

    private void putKeys(int count) {
        IntStream.range(0, count).forEach(number -> server.put("k" + number, ""));
    }

    @Test
    void one_key_or_a_page_of_up_to_100_does_not_wait_for_the_pool() {
        putKeys(500);
        server.put("large", "v".repeat(150_000));

        assertThat(outcomeWithoutPool(rangeRequest("large").toBuilder())).isEqualTo("OK");
        assertThat(outcomeWithoutPool(range().setLimit(1))).isEqualTo("OK");
        assertThat(outcomeWithoutPool(range().setLimit(100))).isEqualTo("OK");
    }

    @Test
    void a_list_of_a_dozen_small_keys_does_not_wait_for_the_pool() {
        putKeys(12);

        assertThat(outcomeWithoutPool(range())).isEqualTo("OK");
        assertThat(outcomeWithoutPool(range().setLimit(500))).isEqualTo("OK");
        assertThat(outcomeWithoutPool(range().setLimit(1).setSortTarget(RangeRequest.SortTarget.CREATE)))
                .isEqualTo("OK");
        assertThat(outcomeWithoutPool(ALL, ALL)).isEqualTo("OK");
    }

    @Test
    void a_read_that_visits_many_keys_leaves_the_event_loop() {
        putKeys(500);

        assertThat(outcomeWithoutPool(range())).isEqualTo("open");
        assertThat(outcomeWithoutPool(range().setLimit(101))).isEqualTo("open");
        assertThat(outcomeWithoutPool(range().setLimit(1).setSortOrder(RangeRequest.SortOrder.DESCEND)))
                .isEqualTo("open");
        assertThat(outcomeWithoutPool(range().setLimit(1).setMinModRevision(999)))
                .isEqualTo("open");
    }

    @Test
    void a_list_that_has_left_the_event_loop_releases_its_memory_if_its_client_goes() {
        putKeys(500);
        server.reads.isPaused = true;
        var call = read(ALL);

        call.cancel();
        server.resume(server.reads);

        assertThat(call.receivedBytes()).isZero();
        assertThat(server.reservedBytes()).isZero();
    }

    @Test
    void a_count_without_a_limit_at_an_old_revision_stays_off_the_event_loop() {
        putKeys(2);

        assertThat(outcomeWithoutPool(range().setCountOnly(true))).isEqualTo("OK");
        assertThat(outcomeWithoutPool(range().setCountOnly(true).setRevision(2)))
                .isEqualTo("open");
    }

    @Test
    void a_transaction_is_small_if_all_its_ranges_are() {
        putKeys(13);
        RangeRequest page = range().setLimit(100).build();

        assertThat(outcomeWithoutPool(page, rangeRequest("b"))).isEqualTo("OK");
        assertThat(outcomeWithoutPool(ALL, rangeRequest("b"))).isEqualTo("open");
        assertThat(outcomeWithoutPool(page, ALL)).isEqualTo("open");
    }

    @Test
    void a_response_above_an_eighth_of_the_limit_is_read_alone() {
        limitResponsesTo8000Bytes();
        server.put("a", "v".repeat(799));
        server.put("b", "v".repeat(800));
        server.largeReads.isPaused = true;

        assertThat(read(rangeRequest("a")).outcome()).isEqualTo("OK");
        SteppedCall<RangeRequest, RangeResponse> large = read(rangeRequest("b"));
        assertThat(large.outcome()).isEqualTo("open");
        server.resume(server.largeReads);

        assertThat(large.response().getKvs(0).getValue().size()).isEqualTo(800);
    }

    @Test
    void a_response_above_the_limit_is_refused() {
        limitResponsesTo8000Bytes();
        server.put("a", "v".repeat(8000));

        assertThat(read(ALL).outcome()).contains("its response is too large");
    }

    @Test
    void another_error_is_not_read_again() {
        server.largeReads.isFull = true;

        assertThat(read(range().setRevision(9).build()).outcome()).endsWith("is a future revision");
    }

    @Test
    void a_full_pool_refuses_reads() {
        putKeys(13);
        server.reads.isFull = true;

        assertThat(read(ALL).outcome()).isEqualTo(SteppedServer.TOO_MANY_REQUESTS);
    }

    @Test
    void closing_ends_all_pools_and_later_reads_learn_that_the_server_has_stopped() {
        putKeys(13);
        server.services.close();

        assertThat(List.of(server.reads, server.largeReads, server.passwords)).allMatch(SteppedPool::isShutdown);
        assertThat(read(ALL).outcome()).isEqualTo("UNAVAILABLE: etcdserver: server stopped");
    }

    @Test
    void a_read_that_needs_more_than_a_slice_leaves_the_event_loop_and_then_the_pool() {
        putKeys(5_000);
        server.reads.isPaused = true;
        server.largeReads.isPaused = true;
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addCompareBuilder()
                .setKey(ALL.getKey())
                .setRangeEnd(ALL.getRangeEnd())
                .setTarget(CompareTarget.VALUE);

        var call = server.call(KVGrpc.getTxnMethod(), txn.build());
        server.step(server.reads);
        assertThat(call.outcome()).isEqualTo("open");
        server.step(server.largeReads);

        assertThat(call.response().getSucceeded()).isTrue();
    }
}
