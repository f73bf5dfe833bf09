package dev.binnacle.etcd.grpc;

import static dev.binnacle.etcd.fixture.RawHttp2Client.DATA;
import static dev.binnacle.etcd.fixture.RawHttp2Client.END_HEADERS;
import static dev.binnacle.etcd.fixture.RawHttp2Client.END_STREAM;
import static dev.binnacle.etcd.fixture.RawHttp2Client.HEADERS;
import static dev.binnacle.etcd.fixture.RawHttp2Client.RST_STREAM;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.fixture.RawHttp1Client;
import dev.binnacle.etcd.fixture.RawHttp2Client;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.memory.Share;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestMemoryTest {
    private static final int SHARE_BYTES = 40 << 10;
    private static final String LARGE_VALUE = "A".repeat(400_000);
    private static final String PUT = "/etcdserverpb.KV/Put";

    private final TestServer server =
            new TestServer(TestServer.withLimits(TestServer.limitsWith(Share.CALLS, SHARE_BYTES)));

    @AfterEach
    void close() {
        server.close();
    }

    private static void open(RawHttp2Client client, int streamId, String path) throws IOException {
        open(client, streamId, path, "a");
    }

    private static void open(RawHttp2Client client, int streamId, String path, String authority) throws IOException {
        String type = path.equals(PUT) ? "application/grpc" : "application/json";
        client.send(
                HEADERS,
                END_HEADERS,
                streamId,
                RawHttp2Client.headers(
                        ":method",
                        "POST",
                        ":scheme",
                        "http",
                        ":path",
                        path,
                        ":authority",
                        authority,
                        "te",
                        "trailers",
                        "content-type",
                        type));
    }

    /** Returns when the server has read all earlier frames. */
    private static void completeEmptyCall(RawHttp2Client client, int streamId) throws IOException {
        open(client, streamId, PUT);
        client.send(DATA, END_STREAM, streamId, new byte[5]);
        assertThat(client.next(HEADERS).streamId()).isEqualTo(streamId);
    }

    private static void putJson(RawHttp1Client client, String expectedResponse) throws IOException {
        String body = "{\"key\":\"aw==\",\"value\":\"" + LARGE_VALUE + "\"}";
        client.send("POST /v3/kv/put HTTP/1.1\r\nHost: a\r\nContent-Length: " + body.length() + "\r\n\r\n" + body);
        client.readUntil(expectedResponse);
    }

    @ParameterizedTest
    @ValueSource(strings = {PUT, "/v3/kv/put"})
    void large_requests_are_refused_while_an_incomplete_one_fills_the_memory(String path) throws IOException {
        try (RawHttp2Client slow = new RawHttp2Client(server.address());
                RawHttp1Client json = new RawHttp1Client(server.address())) {
            open(slow, 1, path);
            slow.send(
                    DATA,
                    0,
                    1,
                    ByteBuffer.allocate(16_000).put((byte) 0).putInt(100_000).array());
            completeEmptyCall(slow, 3);

            assertThat(TestServer.errorOf(() -> server.put("k", LARGE_VALUE)))
                    .contains("etcdserver: too many requests");
            putJson(json, "too many requests");
            assertThat(server.put("k", "small")).isEqualTo(2);

            slow.send(RST_STREAM, 0, 1, new byte[4]);
            completeEmptyCall(slow, 5);
            putJson(json, "\"revision\":\"3\"");
            assertThat(server.put("k", LARGE_VALUE)).isEqualTo(4);
        }
    }

    private static void openWatch(RawHttp2Client client, int streamId, int watchCount) throws IOException {
        String fields = ":method POST :scheme http :path /etcdserverpb.Watch/Watch content-type application/grpc";
        client.send(HEADERS, END_HEADERS, streamId, RawHttp2Client.headers(fields.split(" ")));
        client.send(DATA, 0, streamId, "\0\0\0\0\5\n\3\n\1k".repeat(watchCount).getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void a_burst_of_watches_is_served_although_uploads_of_its_connection_fill_the_memory() throws IOException {
        try (TestServer small = new TestServer(TestServer.withLimits(TestServer.limitsWith(Share.REQUESTS, 200_000)));
                RawHttp2Client client = new RawHttp2Client(small.address())) {
            int streamId = 1;
            for (int sizeBytes : new int[] {16_000, 1_000, 100}) {
                for (int count = 0; count < 20; count++, streamId += 2) {
                    open(client, streamId, PUT);
                    client.send(
                            DATA,
                            0,
                            streamId,
                            ByteBuffer.allocate(sizeBytes)
                                    .put((byte) 0)
                                    .putInt(100_000)
                                    .array());
                }
            }

            openWatch(client, streamId, 300);

            for (int answerCount = 0; answerCount < 300; ) {
                var frame = client.next();
                if (frame.streamId() == streamId) {
                    assertThat(frame.type()).isIn(HEADERS, DATA);
                    answerCount += frame.type() == DATA ? 1 : 0;
                }
            }
        }
    }

    /** The share and the connection have 48 KiB together. The other headers of a call have 95 bytes. */
    @ParameterizedTest
    @CsvSource({"1, 22", "120, 21"})
    void calls_beyond_the_limit_are_refused_until_others_end(int headerBytes, int acceptedCount) throws IOException {
        String authority = "a".repeat(headerBytes);
        int lastId = 2 * acceptedCount + 1;
        try (RawHttp2Client client = new RawHttp2Client(server.address())) {
            for (int streamId = 1; streamId <= lastId; streamId += 2) {
                open(client, streamId, PUT, authority);
            }
            assertThat(client.next(RST_STREAM).streamId()).isEqualTo(lastId);
            server.put("other connections", "go on");

            client.send(RST_STREAM, 0, 1, new byte[4]);
            open(client, lastId + 2, PUT, authority);
            open(client, lastId + 4, PUT, authority);
            assertThat(client.next(RST_STREAM).streamId()).isEqualTo(lastId + 4);
        }
    }
}
