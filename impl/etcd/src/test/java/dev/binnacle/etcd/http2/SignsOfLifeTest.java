package dev.binnacle.etcd.http2;

import static dev.binnacle.etcd.fixture.RawHttp2Client.DATA;
import static dev.binnacle.etcd.fixture.RawHttp2Client.END_HEADERS;
import static dev.binnacle.etcd.fixture.RawHttp2Client.END_STREAM;
import static dev.binnacle.etcd.fixture.RawHttp2Client.HEADERS;
import static dev.binnacle.etcd.fixture.RawHttp2Client.PING;
import static dev.binnacle.etcd.fixture.RawHttp2Client.WINDOW_UPDATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.fixture.RawHttp2Client;
import dev.binnacle.etcd.fixture.TestServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member pings at most once a second, so all cases wait together. */
@Tag("full")
class SignsOfLifeTest {
    private static TestServer pingingServer() {
        ServerConfig usual = TestServer.withDefaults(List.of(TestServer.ANY_PORT));
        var pings = new ServerConfig.KeepAliveConfig(Duration.ZERO, Duration.ofSeconds(1), Duration.ofHours(1));
        return new TestServer(new ServerConfig(
                usual.addresses(), usual.limits(), pings, usual.electionTimeout(), usual.httpAccess(), null));
    }

    private static void post(RawHttp2Client client, String path, String type, byte[] body) throws IOException {
        byte[] headers = RawHttp2Client.headers(
                ":method", "POST", ":scheme", "http", ":path", path, ":authority", "a", "content-type", type);
        client.send(HEADERS, END_HEADERS, 1, headers);
        client.send(DATA, END_STREAM, 1, body);
    }

    /** A server that still waited for the answer to its first ping would send no second one, and drop the client. */
    @Test
    void whatever_a_client_sends_counts_as_the_answer_to_a_ping() throws IOException {
        try (TestServer server = pingingServer();
                RawHttp2Client caller = new RawHttp2Client(server.address());
                RawHttp2Client json = new RawHttp2Client(server.address());
                RawHttp2Client reader = new RawHttp2Client(server.address())) {
            byte[] ping = caller.next(PING).payload();
            json.next(PING);
            reader.next(PING);

            post(caller, "/etcdserverpb.KV/Put", "application/grpc", new byte[] {0, 0, 0, 0, 3, 0x0a, 1, 'k'});
            post(json, "/v3/maintenance/status", "application/json", new byte[] {'{', '}'});
            reader.send(WINDOW_UPDATE, 0, 0, new byte[] {0, 0, 1, 0});

            for (RawHttp2Client client : List.of(caller, json, reader)) {
                assertThat(client.next(PING).payload()).isEqualTo(ping);
            }
        }
    }
}
