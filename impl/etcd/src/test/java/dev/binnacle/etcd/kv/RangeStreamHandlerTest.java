package dev.binnacle.etcd.kv;

import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.RangeStreamResponse;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.Permission;
import dev.binnacle.store.mvcc.StoreConfig;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RangeStreamHandlerTest {
    private static final int CHUNK_BYTES_TARGET = 4000;
    private static final ServerConfig.ServerLimits LIMITS =
            new ServerConfig.ServerLimits(CHUNK_BYTES_TARGET, 128, 100, 2, 1_200_000);

    private SteppedServer server = new SteppedServer(LIMITS, StoreConfig.DEFAULT);

    private void putKeys(int count, int valueBytes) {
        for (int i = 0; i < count; i++) {
            server.put("k" + (100 + i), "v".repeat(valueBytes));
        }
    }

    private static RangeRequest.Builder all() {
        return RangeRequest.newBuilder().setKey(utf8("k")).setRangeEnd(utf8("l"));
    }

    private static RangeRequest.Builder byModRevision() {
        return all().setSortTarget(RangeRequest.SortTarget.MOD);
    }

    private SteppedCall<RangeRequest, RangeStreamResponse> stream(RangeRequest.Builder request, int receivableCount) {
        return server.call(KVGrpc.getRangeStreamMethod(), request.build(), receivableCount);
    }

    private SteppedCall<RangeRequest, RangeStreamResponse> stream(RangeRequest.Builder request) {
        return stream(request, Integer.MAX_VALUE);
    }

    private static List<Integer> keyCounts(SteppedCall<RangeRequest, RangeStreamResponse> call) {
        return call.responses().stream()
                .map(chunk -> chunk.getRangeResponse().getKvsCount())
                .toList();
    }

    @Test
    void small_chunks_double() {
        putKeys(75, 1);

        assertThat(keyCounts(stream(all()))).containsExactly(10, 20, 40, 5);
        assertThat(keyCounts(stream(byModRevision()))).containsExactly(10, 20, 40, 5);
    }

    @Test
    void large_chunks_halve_down_to_one_key() {
        putKeys(20, 2 * CHUNK_BYTES_TARGET);

        assertThat(keyCounts(stream(all()))).containsExactly(10, 5, 2, 1, 1, 1);
    }

    /** A key with a value of n bytes takes n + 18 in a chunk. */
    @ParameterizedTest
    @CsvSource({"181, 1990, 20", "182, 2000, 10", "782, 8000, 10", "783, 8010, 5"})
    void chunks_from_half_to_twice_the_target_keep_their_number_of_keys(int valueBytes, int chunkBytes, int nextCount) {
        putKeys(31, valueBytes);

        SteppedCall<RangeRequest, RangeStreamResponse> call = stream(all());

        assertThat(call.responses().get(0).getRangeResponse().getSerializedSize())
                .isEqualTo(chunkBytes);
        assertThat(keyCounts(call)).startsWith(10, nextCount);
    }

    @ParameterizedTest
    @CsvSource({
        "0, false",
        "-1, false",
        "1, false",
        "10, false",
        "11, false",
        "29, false",
        "30, false",
        "31, false",
        "29, true"
    })
    void the_chunks_merge_to_the_response_of_range(long limit, boolean isCountOnly) {
        putKeys(30, 1);
        putKeys(5, 2);

        for (RangeRequest.Builder request : List.of(all(), byModRevision(), all().setRevision(25))) {
            request.setLimit(limit).setCountOnly(isCountOnly);
            SteppedCall<RangeRequest, RangeStreamResponse> call = stream(request);
            RangeResponse.Builder merged = RangeResponse.newBuilder();
            call.responses().forEach(chunk -> merged.mergeFrom(chunk.getRangeResponse()));

            assertThat(call.outcome()).isEqualTo("OK");
            assertThat(merged.build())
                    .isEqualTo(server.call(KVGrpc.getRangeMethod(), request.build())
                            .response());
        }
    }

    @Test
    void only_the_last_chunk_has_header_count_and_more() {
        putKeys(31, 1);

        assertThat(stream(all().setLimit(30)).responses())
                .extracting(RangeStreamResponse::getRangeResponse)
                .extracting(RangeResponse::hasHeader, RangeResponse::getCount, RangeResponse::getMore)
                .containsExactly(tuple(false, 0L, false), tuple(true, 31L, true));
        assertThat(keyCounts(stream(byModRevision().setLimit(30)))).containsExactly(10, 20);
        assertThat(server.member.rangeCount).hasValue(2);
    }

    @Test
    void the_next_chunk_waits_for_the_client_and_comes_from_the_same_revision() {
        putKeys(35, 1);
        SteppedCall<RangeRequest, RangeStreamResponse> call = stream(all(), 1);
        assertThat(keyCounts(call)).containsExactly(10);
        server.delete("k134");

        call.receive(1);
        assertThat(keyCounts(call)).containsExactly(10, 20);
        call.receiveAll();

        assertThat(keyCounts(call)).containsExactly(10, 20, 5);
        assertThat(call.outcome()).isEqualTo("OK");
    }

    @Test
    void a_stream_in_key_order_holds_the_memory_of_one_chunk_and_a_sorted_one_that_of_all() {
        putKeys(50, 296);
        SteppedCall<RangeRequest, RangeStreamResponse> byKey = stream(all(), 2);
        SteppedCall<RangeRequest, RangeStreamResponse> sorted = stream(byModRevision(), 2);

        assertThat(byKey.reservedBytes()).isEqualTo(10 * 500);
        assertThat(sorted.reservedBytes()).isEqualTo(50 * 500);
        byKey.cancel();
        sorted.receiveAll();

        assertThat(byKey.reservedBytes()).isZero();
        assertThat(sorted.reservedBytes()).isZero();
    }

    @Test
    void a_chunk_that_is_read_after_the_cancellation_takes_no_memory() {
        putKeys(50, 296);
        server.reads.isPaused = true;
        SteppedCall<RangeRequest, RangeStreamResponse> call = stream(all());

        call.cancel();
        server.resume(server.reads);

        assertThat(call.reservedBytes()).isZero();
    }

    @Test
    void a_client_that_goes_on_reading_keeps_its_memory_while_others_wait() {
        putKeys(20, 10_000);
        SteppedCall<RangeRequest, RangeStreamResponse> slow = stream(byModRevision(), 1);
        server.advanceMs(29_000);
        slow.receive(1);
        var other = stream(byModRevision());
        server.advanceMs(9_000);

        assertThat(other.responses()).isEmpty();
        assertThat(slow.outcome()).isEqualTo("open");
    }

    @Test
    void a_chunk_that_is_too_large_is_read_key_by_key_and_a_large_key_alone() {
        server = new SteppedServer(LIMITS, new StoreConfig(8 * 5000));
        putKeys(2, 3000);
        server.put("k999", "v".repeat(6000));
        server.largeReads.isPaused = true;

        SteppedCall<RangeRequest, RangeStreamResponse> call = stream(all());
        assertThat(keyCounts(call)).containsExactly(1, 1);
        server.resume(server.largeReads);

        assertThat(keyCounts(call)).containsExactly(1, 1, 1);
        assertThat(call.outcome()).isEqualTo("OK");
    }

    @Test
    void a_key_above_the_limit_of_a_response_ends_the_stream() {
        server = new SteppedServer(LIMITS, new StoreConfig(1000));
        putKeys(1, 1000);

        assertThat(stream(all()).outcome()).contains("its response is too large");
        assertThat(stream(byModRevision()).outcome()).contains("its response is too large");
    }

    @Test
    void a_compaction_before_the_first_chunk_restarts_the_stream_from_a_newer_view() {
        putKeys(3, 1);
        server.reads.isPaused = true;
        SteppedCall<RangeRequest, RangeStreamResponse> call = stream(all());

        putKeys(4, 2);
        server.compact();
        server.resume(server.reads);

        assertThat(call.response().getRangeResponse().getCount()).isEqualTo(4);
    }

    @Test
    void a_compaction_after_the_first_chunk_ends_the_stream() {
        putKeys(15, 1);
        SteppedCall<RangeRequest, RangeStreamResponse> call = stream(all(), 1);

        putKeys(15, 2);
        server.compact();
        call.receiveAll();

        assertThat(call.outcome()).isEqualTo(SteppedServer.COMPACTED);
        assertThat(stream(all().setRevision(2)).outcome()).isEqualTo(SteppedServer.COMPACTED);
    }

    @Test
    void only_a_linearizable_stream_needs_a_quorum() {
        server.member.injectedFailure = RequestFailure.TIMEOUT;

        assertThat(stream(all()).outcome()).isEqualTo(SteppedServer.TIMED_OUT);
        assertThat(stream(all().setSerializable(true)).outcome()).isEqualTo("OK");
    }

    @Test
    void a_stream_needs_the_permission_to_read_its_range() {
        server.logInWith(Permission.Kind.READ, "k", "l");

        assertThat(stream(all()).outcome()).isEqualTo("OK");
        assertThat(stream(all().setRangeEnd(utf8("m"))).outcome()).isEqualTo(SteppedServer.PERMISSION_DENIED);
    }

    @Test
    void a_full_pool_refuses_the_stream() {
        server.reads.isFull = true;

        assertThat(stream(all()).outcome()).isEqualTo(SteppedServer.TOO_MANY_REQUESTS);
    }

    @Test
    void a_stream_without_a_request_is_refused() {
        SteppedCall<RangeRequest, RangeStreamResponse> call = server.open(KVGrpc.getRangeStreamMethod());

        call.halfClose();

        assertThat(call.outcome()).endsWith("but received none");
    }
}
