package dev.binnacle.etcd.grpc;

import static dev.binnacle.etcd.fixture.RawHttp2Client.DATA;
import static dev.binnacle.etcd.fixture.RawHttp2Client.END_HEADERS;
import static dev.binnacle.etcd.fixture.RawHttp2Client.END_STREAM;
import static dev.binnacle.etcd.fixture.RawHttp2Client.GOAWAY;
import static dev.binnacle.etcd.fixture.RawHttp2Client.HEADERS;
import static dev.binnacle.etcd.fixture.RawHttp2Client.RST_STREAM;
import static dev.binnacle.etcd.fixture.RawHttp2Client.WINDOW_UPDATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.fixture.RawHttp2Client;
import dev.binnacle.etcd.fixture.TestServer;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.Inflater;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The duties of a gRPC server, one in each test. They hold however a request is cut into frames, and for a response in
 * parts. A connection may have one open call, so a further call also shows that the previous one has freed its stream.
 */
@ParameterizedClass(name = "split request: {0}, response in parts: {1}")
@CsvSource({"false, false", "false, true", "true, false", "true, true"})
class CallDutiesTest {
    private static final int GZIP_HEADER_BYTES = 10;
    private static final int GZIP_TRAILER_BYTES = 8;

    private final boolean isSplit;
    private final TestServer server =
            new TestServer(TestServer.withLimits(new ServerConfig.ServerLimits(1 << 20, 128, 1, 2)));
    private final RawHttp2Client client = new RawHttp2Client(server.address());
    private final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder();
    private final byte[] request = TestServer.rangeRequest("k").toBuilder()
            .setRangeEnd(TestServer.utf8("l"))
            .build()
            .toByteArray();
    private final int keyCount;
    private byte[] expected = {};
    private int streamId = -1;
    private boolean hasGoAway;

    /** @param headers with the trailers; a reset is the entry {@code reset} */
    private record Response(Map<String, String> headers, byte[] body) {
        boolean isOk() {
            return "0".equals(headers.get("grpc-status"));
        }

        byte[] message() {
            assertThat(ByteBuffer.wrap(body).getInt(1)).isEqualTo(body.length - TransportCall.PREFIX_BYTES);
            return Arrays.copyOfRange(body, TransportCall.PREFIX_BYTES, body.length);
        }
    }

    CallDutiesTest(boolean isSplit, boolean isInParts) throws IOException {
        this.isSplit = isSplit;
        this.keyCount = isInParts ? 10 : 1;
    }

    /** One value is larger than the client's first window. */
    @BeforeEach
    void fill() throws IOException {
        String value = IntStream.range(0, 20_000).mapToObj(Integer::toString).collect(Collectors.joining());
        IntStream.range(0, keyCount).forEach(key -> server.put("k" + key, value));
        expected = server.kv().range(RangeRequest.parseFrom(request)).toByteArray();
        client.send(RawHttp2Client.SETTINGS, 1, 0, new byte[0]); // only now does the limit of streams hold
        client.send(WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(1 << 30).array());
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
    }

    private void sendHeaders(String... further) throws IOException {
        List<String> fields = new ArrayList<>(List.of(":method", "POST", ":scheme", "http"));
        fields.addAll(List.of(":path", "/etcdserverpb.KV/Range", "content-type", "application/grpc", "te", "trailers"));
        fields.addAll(List.of(further));
        streamId += 2;
        client.send(HEADERS, END_HEADERS, streamId, RawHttp2Client.headers(fields.toArray(String[]::new)));
    }

    private void sendMessage(boolean isCompressed, byte[] message) throws IOException {
        byte[] data = ByteBuffer.allocate(TransportCall.PREFIX_BYTES + message.length)
                .put((byte) (isCompressed ? 1 : 0))
                .putInt(message.length)
                .put(message)
                .array();
        if (isSplit) {
            client.send(DATA, 0, streamId, Arrays.copyOf(data, 1));
        }
        client.send(DATA, END_STREAM, streamId, Arrays.copyOfRange(data, isSplit ? 1 : 0, data.length));
    }

    private void begin(String... headers) throws IOException {
        client.beginBatch();
        sendHeaders(headers);
        sendMessage(false, request);
        client.sendBatch();
    }

    private Response call(String... headers) throws IOException, Http2Exception {
        begin(headers);
        return receive();
    }

    private Response receive() throws IOException, Http2Exception {
        client.send(
                WINDOW_UPDATE,
                0,
                streamId,
                ByteBuffer.allocate(4).putInt(1 << 30).array());
        return awaitEnd();
    }

    private Response awaitEnd() throws IOException, Http2Exception {
        Map<String, String> headers = new HashMap<>();
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        while (true) {
            var frame = next();
            boolean isOwn = frame.streamId() == streamId;
            if (frame.type() == HEADERS) {
                decoder.decodeHeaders(frame.streamId(), Unpooled.wrappedBuffer(frame.payload()))
                        .forEach(field -> (isOwn ? headers : new HashMap<String, String>())
                                .put("" + field.getKey(), "" + field.getValue()));
            } else if (isOwn && frame.type() == DATA) {
                body.writeBytes(frame.payload());
            } else if (isOwn && frame.type() == RST_STREAM) {
                headers.put("reset", "" + ByteBuffer.wrap(frame.payload()).getInt());
            }
            if (isOwn && (frame.type() == RST_STREAM || (frame.flags() & END_STREAM) != 0)) {
                return new Response(headers, body.toByteArray());
            }
        }
    }

    private RawHttp2Client.Http2Frame next() throws IOException {
        var frame = client.next();
        hasGoAway |= frame.type() == GOAWAY;
        return frame;
    }

    private void assertServed() throws IOException, Http2Exception {
        Response response = call();
        assertThat(response.headers).containsEntry("grpc-status", "0");
        assertThat(response.message()).isEqualTo(expected);
        assertThat(hasGoAway).isFalse();
    }

    @Test
    void each_response_allows_the_client_another_ping() throws IOException, Http2Exception {
        for (int round = 0; round < 5; round++) {
            client.pings(1);
            assertServed();
        }
    }

    @Test
    void a_request_that_is_late_ends_alone() throws IOException, Http2Exception {
        sendHeaders("grpc-timeout", "1m");
        if (isSplit) {
            client.send(DATA, 0, streamId, new byte[1]);
        }

        assertThat(awaitEnd().isOk()).isFalse();
        assertServed();
    }

    @Test
    void the_deadline_ends_a_response_that_the_client_does_not_read() throws IOException, Http2Exception {
        begin("grpc-timeout", "300m");

        assertThat(awaitEnd().isOk()).isFalse();
        assertServed();
    }

    @Test
    void the_client_can_cancel_in_the_middle_of_the_response() throws IOException, Http2Exception {
        begin();
        decoder.decodeHeaders(
                streamId, Unpooled.wrappedBuffer(client.next(HEADERS).payload()));

        client.send(RST_STREAM, 0, streamId, new byte[] {0, 0, 0, 8});

        assertServed();
    }

    @Test
    void an_exception_ends_only_its_call() throws IOException, Http2Exception {
        server.member.beforeEachCall = () -> {
            throw new IllegalStateException("planted by the test");
        };
        assertThat(call().isOk()).isFalse();

        server.member.beforeEachCall = () -> {};
        assertServed();
    }

    @ParameterizedTest
    @CsvSource({
        "grpc-timeout, 1x, 400, 13, malformed grpc-timeout",
        "grpc-timeout, 123456789S, 400, 13, malformed grpc-timeout",
        "grpc-timeout, -1S, 400, 13, malformed grpc-timeout",
        "grpc-encoding, snappy, 200, 12, Decompressor is not installed"
    })
    void a_header_that_breaks_the_protocol_gets_etcds_error(
            String name, String value, String ofHttp, String code, String text) throws IOException, Http2Exception {
        Response response = call(name, value);

        assertThat(response.headers).containsEntry(":status", ofHttp).containsEntry("grpc-status", code);
        assertThat(response.headers.get("grpc-message")).contains(text);
        assertServed();
    }

    @Test
    void a_compressed_request_must_name_its_encoding() throws IOException, Http2Exception {
        sendHeaders();
        sendMessage(true, request);

        assertThat(awaitEnd().headers).containsEntry("grpc-status", "13");
        assertServed();
    }

    @Test
    void a_request_that_is_too_large_is_refused_by_its_prefix_and_its_client_is_stopped()
            throws IOException, Http2Exception {
        sendHeaders();
        client.send(DATA, 0, streamId, new byte[] {0, -1, -1, -1, -1});

        assertThat(awaitEnd().headers.get("grpc-message")).endsWith("larger than max (4294967295 vs. 1572864)");
        assertThat(awaitEnd().headers).containsEntry("reset", "0");
        client.send(DATA, 0, streamId, new byte[10]); // it was on its way
        client.pings(1);
        assertThat(next().type()).as("the frame after the reset").isEqualTo(RawHttp2Client.PING);
        assertServed();
    }

    @Test
    void the_limit_of_size_also_holds_after_decompression() throws IOException, Http2Exception {
        sendHeaders("grpc-encoding", "gzip");
        sendMessage(true, gzip(new byte[10 << 20]));

        assertThat(awaitEnd().headers).containsEntry("grpc-status", "8");
        assertServed();
    }

    @Test
    void a_client_may_do_without_the_table_of_headers() throws IOException, Http2Exception {
        assertServed();
        client.send(RawHttp2Client.SETTINGS, 0, 0, new byte[] {0, 1, 0, 0, 0, 0});
        decoder.configuration().maxHeaderTableSize(0);

        assertServed();
        assertServed();
    }

    @Test
    void a_request_may_name_only_one_host() throws IOException, Http2Exception {
        assertThat(call("host", "a", "host", "b").isOk()).isFalse();
        assertThat(call("host", "a").isOk()).isTrue();
    }

    @Test
    void a_stopping_server_finishes_the_response() throws IOException, Http2Exception {
        begin();
        decoder.decodeHeaders(
                streamId, Unpooled.wrappedBuffer(client.next(HEADERS).payload()));
        var stopped = CompletableFuture.runAsync(() -> server.etcdServer.stop(Duration.ofMinutes(1)));
        client.next(GOAWAY);

        assertThat(receive().isOk()).isTrue();
        client.close();
        stopped.join();
    }

    private static byte[] gzip(byte[] message) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
            gzip.write(message);
        }
        return compressed.toByteArray();
    }

    private Response callWithGzip(String accepted) throws IOException, Http2Exception {
        sendHeaders("grpc-encoding", "gzip", "grpc-accept-encoding", accepted);
        sendMessage(true, gzip(request));
        return receive();
    }

    @Test
    void a_request_in_gzip_gets_one_member_of_gzip() throws Exception {
        Response response = callWithGzip("deflate, gzip");

        assertThat(response.headers).containsEntry("grpc-encoding", "gzip").containsEntry("grpc-status", "0");
        assertThat(response.body).startsWith(1).hasSizeLessThan(expected.length * 2 / 3);
        byte[] message = response.message();
        assertThat(new GZIPInputStream(new ByteArrayInputStream(message))).hasBinaryContent(expected);
        Inflater firstMember = new Inflater(true);
        firstMember.setInput(message, GZIP_HEADER_BYTES, message.length - GZIP_HEADER_BYTES);
        firstMember.inflate(new byte[expected.length + 1]);
        assertThat(firstMember.getRemaining()).isEqualTo(GZIP_TRAILER_BYTES);
        firstMember.end();
    }

    @Test
    void a_response_is_plain_unless_the_client_both_sends_and_accepts_gzip() throws IOException, Http2Exception {
        assertThat(callWithGzip("identity").message()).isEqualTo(expected);
        assertThat(call("grpc-accept-encoding", "gzip").message()).isEqualTo(expected);
    }

    @Test
    void the_metrics_count_the_uncompressed_size_of_each_response() throws IOException, Http2Exception {
        double before = sentBytes();

        call();
        callWithGzip("gzip");

        assertThat(sentBytes() - before).isEqualTo(2.0 * expected.length);
    }

    private double sentBytes() {
        var counter = (CounterSnapshot) server.registry
                .scrape(name -> name.startsWith("etcd_network_client_grpc_sent_bytes"))
                .get(0);
        return counter.getDataPoints().get(0).getValue();
    }
}
