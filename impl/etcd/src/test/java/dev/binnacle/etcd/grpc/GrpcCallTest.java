package dev.binnacle.etcd.grpc;

import static dev.binnacle.etcd.fixture.RawHttp2Client.DATA;
import static dev.binnacle.etcd.fixture.RawHttp2Client.END_HEADERS;
import static dev.binnacle.etcd.fixture.RawHttp2Client.END_STREAM;
import static dev.binnacle.etcd.fixture.RawHttp2Client.HEADERS;
import static dev.binnacle.etcd.fixture.RawHttp2Client.RST_STREAM;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.fixture.RawHttp2Client;
import dev.binnacle.etcd.fixture.TestServer;
import io.grpc.Status;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls whose frames no library would send, and clients that do not read. */
class GrpcCallTest {
    private static final byte[] RANGE_HEADERS = RawHttp2Client.headers(
            ":method",
            "POST",
            ":scheme",
            "http",
            ":path",
            "/etcdserverpb.KV/Range",
            ":authority",
            "a",
            "te",
            "trailers",
            "content-type",
            "application/grpc");
    private static final String LARGE_VALUE = "v".repeat(200_000);

    /** Has memory for one response with the large value. */
    private final TestServer server =
            new TestServer(TestServer.withLimits(new ServerConfig.ServerLimits(1 << 20, 128, 100, 2, 1_200_000)));

    @AfterEach
    void close() {
        server.close();
    }

    private static void sendRange(RawHttp2Client client, int streamId, String key, int firstFrameBytes)
            throws IOException {
        byte[] request = TestServer.rangeRequest(key).toByteArray();
        byte[] data = ByteBuffer.allocate(5 + request.length)
                .put((byte) 0)
                .putInt(request.length)
                .put(request)
                .array();
        client.send(HEADERS, END_HEADERS, streamId, RANGE_HEADERS);
        if (firstFrameBytes > 0) {
            client.send(DATA, 0, streamId, Arrays.copyOf(data, firstFrameBytes));
        }
        client.send(DATA, END_STREAM, streamId, Arrays.copyOfRange(data, firstFrameBytes, data.length));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 5, 6, 8})
    void the_response_does_not_depend_on_the_frames_of_the_request(int firstFrameBytes) throws IOException {
        server.put("k", "v");
        try (RawHttp2Client client = new RawHttp2Client(server.address())) {
            sendRange(client, 1, "k", firstFrameBytes);

            assertThat(client.next(DATA).payload())
                    .endsWith(server.kv().range(TestServer.rangeRequest("k")).toByteArray());
            assertThat(client.next(HEADERS).flags() & END_STREAM).isEqualTo(END_STREAM);
        }
    }

    private static byte[] putHeaders(String timeout) {
        return RawHttp2Client.headers(
                ":method",
                "POST",
                ":scheme",
                "http",
                ":path",
                "/etcdserverpb.KV/Put",
                ":authority",
                "a",
                "content-type",
                "application/grpc",
                "grpc-timeout",
                timeout);
    }

    @Test
    void a_put_whose_deadline_has_passed_fails_and_writes_nothing() throws IOException, Http2Exception {
        try (RawHttp2Client client = new RawHttp2Client(server.address())) {
            client.beginBatch();
            client.send(HEADERS, END_HEADERS, 1, putHeaders("0n"));
            client.send(DATA, END_STREAM, 1, new byte[] {0, 0, 0, 0, 3, 0x0a, 1, 'k'});
            client.sendBatch();

            var headers = new DefaultHttp2HeadersDecoder()
                    .decodeHeaders(
                            1, Unpooled.wrappedBuffer(client.next(HEADERS).payload()));
            assertThat(headers.getInt("grpc-status")).isEqualTo(Status.Code.DEADLINE_EXCEEDED.value());
            assertThat(server.kv().range(TestServer.rangeRequest("k")).getKvsCount())
                    .isZero();
        }
    }

    @Test
    void each_call_ends_at_its_own_deadline() throws IOException {
        try (RawHttp2Client client = new RawHttp2Client(server.address())) {
            client.beginBatch();
            client.send(HEADERS, END_HEADERS, 1, putHeaders("99999999H"));
            client.send(HEADERS, END_HEADERS, 3, putHeaders("40m"));
            client.send(HEADERS, END_HEADERS, 5, putHeaders("1m"));
            client.sendBatch();

            assertThat(List.of(
                            client.next(RST_STREAM).streamId(),
                            client.next(RST_STREAM).streamId()))
                    .containsExactlyInAnyOrder(3, 5);
            client.send(DATA, END_STREAM, 1, new byte[] {0, 0, 0, 0, 3, 0x0a, 1, 'k'});
            assertThat(client.next(DATA).streamId()).isEqualTo(1);
        }
    }

    private static void sendRangesTogether(RawHttp2Client client, int count, String key, int firstFrameBytes)
            throws IOException {
        client.beginBatch();
        for (int call = 0; call < count; call++) {
            sendRange(client, 2 * call + 1, key, firstFrameBytes);
        }
        client.sendBatch();
    }

    @Test
    void responses_that_are_written_together_are_whole_and_stay_within_the_window() throws IOException, Http2Exception {
        int callCount = 20;
        server.put("k", "v".repeat(5_000));
        byte[] expected = server.kv().range(TestServer.rangeRequest("k")).toByteArray();
        var decoder = new DefaultHttp2HeadersDecoder();
        Map<Integer, ByteArrayOutputStream> bodies = new HashMap<>();
        List<String> headers = new ArrayList<>();
        try (RawHttp2Client client = new RawHttp2Client(server.address())) {
            sendRangesTogether(client, callCount, "k", 0);
            for (int window = Http2CodecUtil.DEFAULT_WINDOW_SIZE; headers.size() < 4 * callCount; ) {
                var frame = client.next();
                if (frame.type() == HEADERS) {
                    decoder.decodeHeaders(frame.streamId(), Unpooled.wrappedBuffer(frame.payload()))
                            .forEach(header -> headers.add(header + " " + (frame.flags() & END_STREAM)));
                } else if (frame.type() == DATA) {
                    bodies.computeIfAbsent(frame.streamId(), id -> new ByteArrayOutputStream())
                            .writeBytes(frame.payload());
                    window -= frame.payload().length;
                }
                assertThat(window).isNotNegative();
                if (window == 0) {
                    window = 9_000;
                    client.send(
                            RawHttp2Client.WINDOW_UPDATE,
                            0,
                            0,
                            ByteBuffer.allocate(4).putInt(window).array());
                }
            }
        }
        assertThat(headers)
                .containsOnly(":status=200 0", "content-type=application/grpc 0", "grpc-status=0 1", "grpc-message= 1");
        assertThat(bodies.values())
                .hasSize(callCount)
                .allSatisfy(body -> assertThat(body.toByteArray())
                        .hasSize(5 + expected.length)
                        .endsWith(expected));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void many_small_responses_that_a_client_does_not_read_are_limited_on_its_connection_only(int firstFrameBytes)
            throws IOException {
        server.put("k", "v".repeat(20_000));
        try (RawHttp2Client client = new RawHttp2Client(server.address())) {
            sendRangesTogether(client, 20, "k", firstFrameBytes);
            sendRange(client, 41, "none", firstFrameBytes);
            Set<Integer> answered = new HashSet<>();
            for (int id = client.next(HEADERS).streamId();
                    id != 41;
                    id = client.next(HEADERS).streamId()) {
                answered.add(id);
            }

            assertThat(answered.size())
                    .as("calls with headers; the last ones wait for memory")
                    .isBetween(1, 19);
            assertThat(server.kv().range(TestServer.rangeRequest("k")).getKvsCount())
                    .isOne();
        }
    }

    @Test
    void a_response_in_json_counts_until_its_client_has_read_it() throws IOException {
        server.put("k", LARGE_VALUE);
        server.put("j", "v".repeat(55_000)); // fits beside the large value, but not five times
        try (RawHttp2Client client = new RawHttp2Client(server.address())) {
            client.send(
                    HEADERS,
                    END_HEADERS,
                    1,
                    RawHttp2Client.headers(
                            ":method", "POST", ":scheme", "http", ":path", "/v3/kv/range", ":authority", "a"));
            client.send(DATA, END_STREAM, 1, "{\"key\":\"ag==\"}".getBytes(StandardCharsets.UTF_8));
            client.next(DATA);

            assertRewriteWaits("k");

            client.send(RST_STREAM, 0, 1, new byte[4]);
            sendRange(client, 3, "none", 0);
            client.next(HEADERS);
            assertThat(server.kv().range(TestServer.rangeRequest("k")).getKvsCount())
                    .isOne();
        }
    }

    @Test
    void calls_without_a_whole_request_leave_their_connection_usable() throws IOException {
        try (RawHttp2Client client = new RawHttp2Client(server.address())) {
            for (int streamId = 1; streamId <= 7; streamId += 2) {
                client.send(HEADERS, END_HEADERS, streamId, RANGE_HEADERS);
            }
            client.send(RST_STREAM, 0, 1, new byte[4]);
            client.send(DATA, END_STREAM, 3, new byte[0]);
            client.send(DATA, END_STREAM, 5, new byte[] {0, 0, 0, 0, 9, 1});
            sendRange(client, 9, "k", 0);

            assertThat(client.next(DATA).streamId()).isEqualTo(9);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void responses_that_a_client_does_not_read_are_limited_until_it_cancels(int firstFrameBytes) throws IOException {
        server.put("large", LARGE_VALUE);
        try (RawHttp2Client client = new RawHttp2Client(server.address())) {
            sendRange(client, 1, "large", firstFrameBytes);
            client.next(DATA); // it opens no window for the rest

            assertRewriteWaits("large");
            server.put("small", "is not limited");

            client.send(RST_STREAM, 0, 1, new byte[4]);
            sendRange(client, 3, "small", 0);
            client.next(HEADERS);
            for (int i = 0; i < 3; i++) {
                assertThat(server.kv().range(TestServer.rangeRequest("large")).getKvsCount())
                        .isOne();
            }
        }
    }

    /** A write waits for the memory of its response before it takes effect. */
    private void assertRewriteWaits(String key) {
        var rewrite = TestServer.putRequest(key, "").toBuilder().setPrevKv(true).build();
        long revision =
                server.kv().range(TestServer.rangeRequest("none")).getHeader().getRevision();

        assertThat(TestServer.errorOf(() ->
                        server.kv().withDeadlineAfter(Duration.ofMillis(300)).put(rewrite)))
                .startsWith("DEADLINE_EXCEEDED");
        assertThat(server.kv()
                        .range(TestServer.rangeRequest("none"))
                        .getHeader()
                        .getRevision())
                .isEqualTo(revision);
    }

    /** A request for a key of this size, with its prefix. */
    private static byte[] rangeMessage(int keyBytes) {
        byte[] request = TestServer.rangeRequest("k".repeat(keyBytes)).toByteArray();
        return ByteBuffer.allocate(5 + request.length)
                .put((byte) 0)
                .putInt(request.length)
                .put(request)
                .array();
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 65_000})
    void a_request_in_many_frames_arrives_whole(int keyBytes) throws IOException {
        String key = "k".repeat(keyBytes);
        server.put(key, "v");
        byte[] message = rangeMessage(keyBytes);
        try (RawHttp2Client client = new RawHttp2Client(server.address())) {
            client.send(HEADERS, END_HEADERS, 1, RANGE_HEADERS);
            for (int start = 0; start < message.length; start += 50) {
                int end = Math.min(start + 50, message.length);
                client.send(DATA, end == message.length ? END_STREAM : 0, 1, Arrays.copyOfRange(message, start, end));
            }

            assertThat(ByteBuffer.wrap(client.next(DATA).payload()).getInt(1))
                    .isEqualTo(server.kv().range(TestServer.rangeRequest(key)).getSerializedSize());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"too short", "too long", "trailers"})
    void a_split_request_that_ends_wrongly_fails_and_leaves_its_connection_usable(String end)
            throws IOException, Http2Exception {
        byte[] message = rangeMessage(20);
        try (RawHttp2Client client = new RawHttp2Client(server.address())) {
            client.send(HEADERS, END_HEADERS, 1, RANGE_HEADERS);
            client.send(DATA, 0, 1, Arrays.copyOf(message, 10));
            if (end.equals("trailers")) {
                client.send(HEADERS, END_HEADERS | END_STREAM, 1, RawHttp2Client.headers("a", "b"));
            } else {
                int length = message.length + (end.equals("too short") ? -1 : 5);
                client.send(DATA, END_STREAM, 1, Arrays.copyOfRange(message, 10, length));
            }
            sendRange(client, 3, "k", 6);

            var decoder = new DefaultHttp2HeadersDecoder();
            Map<Integer, Integer> statuses = new HashMap<>();
            while (!statuses.containsKey(3)) {
                var frame = client.next(HEADERS);
                Integer status = decoder.decodeHeaders(frame.streamId(), Unpooled.wrappedBuffer(frame.payload()))
                        .getInt("grpc-status");
                if (status != null) {
                    statuses.put(frame.streamId(), status);
                }
            }
            assertThat(statuses).containsEntry(3, 0).doesNotContainEntry(1, 0);
        }
    }

    /** The client begins many requests before it ends any, and cancels every second. */
    @Test
    void many_split_requests_at_once_are_all_answered() throws IOException {
        byte[] message = rangeMessage(16_000);
        int callCount = 80;
        try (TestServer roomy = new TestServer();
                RawHttp2Client client = new RawHttp2Client(roomy.address())) {
            WindowedSender sender = new WindowedSender(client);
            for (int first = 1; first < 2 * 20 * callCount; first += 2 * callCount) {
                for (int call = 0; call < callCount; call++) {
                    client.send(HEADERS, END_HEADERS, first + 2 * call, RANGE_HEADERS);
                    sender.send(0, first + 2 * call, Arrays.copyOf(message, message.length - 1));
                }
                for (int call = 0; call < callCount; call += 2) {
                    client.send(RST_STREAM, 0, first + 2 * call, new byte[] {0, 0, 0, 8});
                    sender.send(END_STREAM, first + 2 * call + 2, new byte[] {'k'});
                }
                sender.awaitResponses(callCount / 2);
            }
            assertThat(sender.responseCount).isZero();
        }
    }

    private static final class WindowedSender {
        private final RawHttp2Client client;
        private int window = Http2CodecUtil.DEFAULT_WINDOW_SIZE;
        private int responseCount;

        WindowedSender(RawHttp2Client client) {
            this.client = client;
        }

        void send(int flags, int streamId, byte[] data) throws IOException {
            while (window < data.length) {
                read();
            }
            window -= data.length;
            client.send(DATA, flags, streamId, data);
        }

        void awaitResponses(int count) throws IOException {
            while (responseCount < count) {
                read();
            }
            responseCount -= count;
        }

        private void read() throws IOException {
            var frame = client.next();
            if (frame.type() == RawHttp2Client.WINDOW_UPDATE && frame.streamId() == 0) {
                window += ByteBuffer.wrap(frame.payload()).getInt();
            } else if (frame.type() == DATA) {
                responseCount++;
            }
        }
    }
}
