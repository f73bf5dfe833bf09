package dev.binnacle.etcd.grpc;

import static dev.binnacle.etcd.fixture.RawHttp2Client.DATA;
import static dev.binnacle.etcd.fixture.RawHttp2Client.END_HEADERS;
import static dev.binnacle.etcd.fixture.RawHttp2Client.HEADERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.fixture.RawHttp2Client;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.memory.Share;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class RequestMemoryTest {
    private static final String PUT = "/etcdserverpb.KV/Put";

    private static void open(RawHttp2Client client, int streamId) throws IOException {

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
                        PUT,
                        ":authority",
                        "a",
                        "te",
                        "trailers",
                        "content-type",
                        "application/grpc"));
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
                    open(client, streamId);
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
                    assertThat(frame.type()).isIn(HEADERS, DATA, RawHttp2Client.WINDOW_UPDATE);
                    answerCount += frame.type() == DATA ? 1 : 0;
                }
            }
        }
    }
}
