package dev.binnacle.etcd.parts;

import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.Event;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.fixture.RawHttp2Client;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.fixture.WatchClient;
import dev.binnacle.store.FixedSizes;
import dev.binnacle.store.mvcc.StoreConfig;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that sends nearly everything in parts must answer exactly as one that sends everything at once. */
class LargeResponsesTest {
    private static final int KEY_COUNT = 40;
    private static final RangeRequest ALL =
            RangeRequest.newBuilder().setKey(utf8("k")).setRangeEnd(utf8("l")).build();
    private static final DeleteRangeRequest DELETE_ALL = DeleteRangeRequest.newBuilder()
            .setKey(ALL.getKey())
            .setRangeEnd(ALL.getRangeEnd())
            .setPrevKv(true)
            .build();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Fragments of a watch then have a little more than 512 KiB. */
    private static final ServerConfig CONFIG =
            TestServer.withLimits(new ServerConfig.ServerLimits(100_000, 128, 100, 2));

    private final TestServer atOnce = new TestServer(CONFIG, StoreConfig.DEFAULT);

    /** Refuses a response that holds more than a few of its values in memory. */
    private final TestServer inParts = new TestServer(CONFIG, new StoreConfig(100_000, 300, 0));

    @BeforeEach
    void fill() {
        for (TestServer server : List.of(atOnce, inParts)) {
            server.lease()
                    .leaseGrant(
                            LeaseGrantRequest.newBuilder().setID(-7).setTTL(60).build());
            for (int i = 0; i < KEY_COUNT + 10; i++) {
                server.kv()
                        .put(put(i % KEY_COUNT, Integer.toString(i * 7 % 10).repeat(i * i * 17))
                                .setLease(i % 3 == 0 ? -7 : 0)
                                .build());
            }
        }
    }

    @AfterEach
    void stop() {
        atOnce.close();
        inParts.close();
    }

    private static PutRequest.Builder put(int key, String value) {
        return PutRequest.newBuilder().setKey(utf8("k" + key)).setValue(utf8(value));
    }

    private <T> T assertSame(Function<TestServer, T> request) {
        T expected = request.apply(atOnce);
        assertThat(request.apply(inParts).equals(expected))
                .as("the responses are equal")
                .isTrue();
        return expected;
    }

    /** A compressed request takes gRPC's own way through the member. */
    private static KVGrpc.KVBlockingStub kv(TestServer server, boolean isDirect) {
        return isDirect ? server.kv() : server.kv().withCompression("gzip");
    }

    private static List<RangeRequest> ranges() {
        List<RangeRequest> ranges = new ArrayList<>(List.of(
                ALL,
                ALL.toBuilder().setRevision(20).build(),
                ALL.toBuilder().setKeysOnly(true).build(),
                ALL.toBuilder().setMinModRevision(30).setLimit(9).build()));
        for (var target :
                List.of(RangeRequest.SortTarget.KEY, RangeRequest.SortTarget.MOD, RangeRequest.SortTarget.VALUE)) {
            RangeRequest.Builder sorted =
                    ALL.toBuilder().setSortTarget(target).setSortOrder(RangeRequest.SortOrder.DESCEND);
            ranges.add(sorted.build());
            ranges.add(sorted.setKeysOnly(true).setLimit(30).build());
        }
        return ranges;
    }

    /** Reads before, between and after its writes, also in a nested transaction. */
    private static TxnRequest transaction() {
        TxnRequest.Builder nested =
                TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestRange(ALL));
        for (int key = 30; key <= KEY_COUNT; key++) {
            nested.addSuccess(
                    RequestOp.newBuilder().setRequestPut(put(key, "new").setPrevKv(true)));
        }
        return TxnRequest.newBuilder()
                .addSuccess(
                        RequestOp.newBuilder().setRequestRange(ALL.toBuilder().setCountOnly(true)))
                .addSuccess(RequestOp.newBuilder().setRequestTxn(nested))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestDeleteRange(DELETE_ALL.toBuilder().setRangeEnd(utf8("k3"))))
                .addSuccess(RequestOp.newBuilder().setRequestRange(ALL))
                .build();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ranges_transactions_and_deletes_are_complete_over_grpc(boolean isDirect) {
        TxnRequest.Builder reads = TxnRequest.newBuilder();
        for (RangeRequest range : ranges()) {
            assertThat(assertSame(server -> kv(server, isDirect).range(range)).getKvsCount())
                    .isGreaterThan(8);
            reads.addSuccess(RequestOp.newBuilder().setRequestRange(range));
        }
        assertSame(server -> kv(server, isDirect).txn(reads.build()));
        assertSame(server -> kv(server, isDirect).txn(transaction()));
        assertThat(assertSame(server -> kv(server, isDirect).deleteRange(DELETE_ALL))
                        .getPrevKvsCount())
                .isEqualTo(18);
    }

    private static HttpRequest json(TestServer server, String path, Message request) {
        return HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server.address().getPort() + "/v3/" + path))
                .POST(HttpRequest.BodyPublishers.ofString(JsonEncoding.print(request)))
                .build();
    }

    private static String post(TestServer server, String path, Message request) {
        return HTTP.sendAsync(json(server, path, request), BodyHandlers.ofString())
                .join()
                .body();
    }

    @Test
    void ranges_transactions_and_deletes_are_complete_in_json() {
        ranges().forEach(range -> assertThat(this.<String>assertSame(server -> post(server, "kv/range", range)))
                .contains("\"kvs\":[{"));
        assertThat(this.<String>assertSame(server -> post(server, "kv/txn", transaction())))
                .contains("\"prev_kv\":{");
        assertThat(this.<String>assertSame(server -> post(server, "kv/deleterange", DELETE_ALL)))
                .contains("\"prev_kvs\":[{");
    }

    @Test
    void a_range_on_a_websocket_is_one_message() {
        assertThat(assertSame(LargeResponsesTest::rangeOnWebSocket)).endsWith("\"count\":\"40\"}");
    }

    private static String rangeOnWebSocket(TestServer server) {
        CompletableFuture<String> message = new CompletableFuture<>();
        StringBuilder text = new StringBuilder();
        WebSocket.Listener listener = new WebSocket.Listener() {
            @Override
            public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean isLast) {
                text.append(part);
                if (isLast) {
                    message.complete(text.toString());
                }
                socket.request(1);
                return null;
            }
        };
        return HTTP.newWebSocketBuilder()
                .buildAsync(URI.create("ws://127.0.0.1:" + server.address().getPort() + "/v3/kv/range"), listener)
                .thenCompose(socket -> socket.sendText("{\"key\":\"aw==\",\"range_end\":\"bA==\"}", true))
                .thenCompose(socket -> message)
                .join();
    }

    private static List<WatchResponse> responsesThrough(WatchClient watch, long revision) {
        List<WatchResponse> responses = new ArrayList<>();
        WatchResponse last;
        do {
            last = watch.next();
            responses.add(last);
        } while (last.getFragment()
                || last.getEvents(last.getEventsCount() - 1).getKv().getModRevision() < revision);
        return responses;
    }

    private static WatchClient watch(TestServer server, long startRevision, boolean usesFragments) {
        WatchClient client = server.watch()
                .create(watch -> watch.setKey(ALL.getKey())
                        .setRangeEnd(ALL.getRangeEnd())
                        .setPrevKv(true)
                        .setFragment(usesFragments)
                        .setStartRevision(startRevision));
        assertThat(client.next().getCreated()).isTrue();
        return client;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_watch_gets_all_previous_values_of_a_large_delete_and_then_the_next_event(boolean usesFragments) {
        List<WatchResponse> responses = assertSame(server -> {
            WatchClient live = watch(server, 0, usesFragments);
            server.kv().deleteRange(DELETE_ALL);
            return responsesThrough(live, server.put("k", "next"));
        });

        assertThat(responses).hasSize(usesFragments ? 3 : 2);
        assertThat(this.<List<Event>>assertSame(server -> responsesThrough(watch(server, 2, usesFragments), 53).stream()
                        .flatMap(response -> response.getEventsList().stream())
                        .toList()))
                .hasSize(2 * KEY_COUNT + 11);
    }

    @Test
    void a_watch_with_gzip_gets_large_and_small_responses_in_their_order() {
        assertThat(this.<List<WatchResponse>>assertSame(server -> {
                    WatchClient live = new WatchClient(
                                    WatchGrpc.newStub(server.channel).withCompression("gzip"))
                            .create(watch -> watch.setKey(ALL.getKey())
                                    .setRangeEnd(ALL.getRangeEnd())
                                    .setPrevKv(true));
                    assertThat(live.next().getCreated()).isTrue();
                    server.kv().deleteRange(DELETE_ALL);
                    return responsesThrough(live, server.put("k", "next"));
                }))
                .hasSize(2);
    }

    @Test
    void a_large_watch_response_is_one_line_of_json() {
        assertThat(this.<String>assertSame(server -> {
                    long revision =
                            server.kv().deleteRange(DELETE_ALL).getHeader().getRevision();
                    var create =
                            WatchCreateRequest.newBuilder().setKey(ALL.getKey()).setRangeEnd(ALL.getRangeEnd());
                    Message request = WatchRequest.newBuilder()
                            .setCreateRequest(create.setPrevKv(true).setStartRevision(revision))
                            .build();
                    try (Stream<String> lines = HTTP.sendAsync(json(server, "watch", request), BodyHandlers.ofLines())
                            .join()
                            .body()) {
                        return lines.skip(1).findFirst().orElseThrow();
                    }
                }))
                .contains("\"type\":\"DELETE\"", "\"prev_kv\":{");
    }

    @Test
    void a_json_watch_that_ends_inside_an_event_is_reset_and_gets_no_error_text() throws IOException {
        long revision = inParts.kv().deleteRange(DELETE_ALL).getHeader().getRevision();
        String create = String.format(
                        Locale.ROOT,
                        "{'create_request':{'key':'aw==','range_end':'bA==','prev_kv':true,'start_revision':%d}}",
                        revision)
                .replace('\'', '"');
        try (RawHttp2Client client = new RawHttp2Client(inParts.address())) {
            client.send(
                    RawHttp2Client.HEADERS,
                    RawHttp2Client.END_HEADERS,
                    1,
                    RawHttp2Client.headers(
                            ":method", "POST", ":scheme", "http", ":path", "/v3/watch", ":authority", "a"));
            client.send(
                    RawHttp2Client.DATA,
                    RawHttp2Client.END_STREAM,
                    1,
                    utf8(create).toByteArray());
            for (int receivedBytes = 0; receivedBytes < 10_000; ) {
                receivedBytes += client.next(RawHttp2Client.DATA).payload().length;
            }

            inParts.member.diskHangListener.accept(true);

            assertThat(client.next(RawHttp2Client.RST_STREAM).streamId()).isOne();
        }
    }

    @Test
    void a_compaction_between_two_parts_changes_nothing() {
        SteppedServer server = new SteppedServer(ServerConfig.ServerLimits.DEFAULT, new StoreConfig(100_000, 300, 0));
        List.of("k1", "k2", "k3").forEach(key -> server.put(key, "old".repeat(100)));
        server.reads.isPaused = true;
        var call = server.call(KVGrpc.getRangeMethod(), ALL);
        server.step(server.reads);

        List.of("k1", "k2", "k3").forEach(key -> server.put(key, "new"));
        server.compact();
        server.resume(server.reads);

        assertThat(call.response().getKvsList())
                .hasSize(3)
                .allMatch(kv -> kv.getValue().size() == 300);
    }

    @Test
    void a_compaction_before_the_records_are_protected_repeats_the_read() {
        SteppedServer server = new SteppedServer(ServerConfig.ServerLimits.DEFAULT, new StoreConfig(100_000, 300, 0));
        List.of("k1", "k2", "k3").forEach(key -> server.put(key, "old".repeat(100)));
        server.reads.isPaused = true;
        var call = FixedSizes.whileTiny(() -> server.call(KVGrpc.getRangeMethod(), ALL)); // so it leaves the event loop

        List.of("k1", "k2", "k3").forEach(key -> server.put(key, "newer".repeat(100)));
        server.compact();
        server.resume(server.reads);

        assertThat(call.response().getKvsList())
                .hasSize(3)
                .allMatch(kv -> kv.getValue().size() == 500);
    }
}
