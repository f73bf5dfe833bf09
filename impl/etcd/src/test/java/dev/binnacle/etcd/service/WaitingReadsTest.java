package dev.binnacle.etcd.service;

import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.store.mvcc.StoreConfig;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The memory for responses holds one list of all keys, and a client that does not read has taken it. */
class WaitingReadsTest {
    private static final RangeRequest ALL = RangeRequest.newBuilder()
            .setKey(utf8("a"))
            .setRangeEnd(utf8("z"))
            .setSortTarget(RangeRequest.SortTarget.MOD)
            .build();

    private final SteppedServer server = serverWithKeys();
    private final SteppedCall<?, ?> holder = unreadList();

    private static SteppedServer serverWithKeys() {
        var server =
                new SteppedServer(new ServerConfig.ServerLimits(1 << 20, 128, 100, 2, 1_200_000), StoreConfig.DEFAULT);
        for (int i = 0; i < 20; i++) {
            server.put("k" + i, "v".repeat(10_000));
        }
        return server;
    }

    private SteppedCall<?, ?> unreadList() {
        return server.call(KVGrpc.getRangeStreamMethod(), ALL, 1);
    }

    private SteppedCall<RangeRequest, RangeResponse> list() {
        return server.call(KVGrpc.getRangeMethod(), ALL);
    }

    @Test
    void each_kind_of_read_waits_without_memory_and_is_served_in_its_turn() {
        TxnRequest txn = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestRange(ALL))
                .build();
        var first = list();
        List<SteppedCall<?, ?>> calls = List.of(
                first, server.call(KVGrpc.getTxnMethod(), txn), server.call(KVGrpc.getRangeStreamMethod(), ALL));
        server.put("later", "v");
        server.advanceMs(9_000);
        assertThat(calls).allMatch(call -> call.reservedBytes() == 0);

        holder.receiveAll();

        for (SteppedCall<?, ?> call : calls) {

            assertThat(call.outcome()).isEqualTo("OK");
            assertThat(call.reservedBytes()).isZero();
        }
        assertThat(first.response().getKvsCount()).isEqualTo(20);
    }

    @Test
    void a_read_that_fits_does_not_wait_behind_a_larger_one() {
        list();

        assertThat(server.call(
                                KVGrpc.getRangeMethod(),
                                ALL.toBuilder().setLimit(2).build())
                        .outcome())
                .isEqualTo("OK");
    }

    @Test
    void a_read_waits_for_as_long_as_earlier_ones_are_served() {
        List<SteppedCall<?, ?>> earlier =
                Stream.<SteppedCall<?, ?>>generate(this::unreadList).limit(10).toList();
        var last = list();
        holder.receiveAll();

        for (SteppedCall<?, ?> call : earlier) {
            assertThat(last.outcome()).isEqualTo("open");
            server.advanceMs(9_000);
            call.receiveAll();
        }

        assertThat(earlier).allMatch(call -> call.outcome().equals("OK"));
        assertThat(last.outcome()).isEqualTo("OK");
    }

    @Test
    void a_read_gets_the_memory_of_a_client_that_has_not_read_for_ten_seconds() {
        var call = list();

        server.advanceMs(9_900);
        assertThat(call.outcome()).isEqualTo("open");
        server.advanceMs(100);

        assertThat(holder.isReset()).isTrue();
        assertThat(call.outcome()).isEqualTo("OK");
    }

    @Test
    void cancelled_reads_lose_their_turn() {
        list().cancel();
        unreadList().cancel();
        var next = list();
        holder.receiveAll();

        server.advanceMs(10);

        assertThat(next.outcome()).isEqualTo("OK");
    }

    @Test
    void a_server_that_stops_answers_its_waiting_reads() {
        var call = list();

        server.services.close();
        server.run();

        assertThat(call.outcome()).isEqualTo("UNAVAILABLE: etcdserver: server stopped");
    }
}
