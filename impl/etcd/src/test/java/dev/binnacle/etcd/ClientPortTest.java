package dev.binnacle.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Empty;
import dev.binnacle.etcd.ServerConfig.ServerLimits;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.fixture.InMemoryMember;
import dev.binnacle.etcd.fixture.RawHttp1Client;
import dev.binnacle.etcd.fixture.RawHttp2Client;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.monitoring.HealthService;
import dev.binnacle.etcd.token.AuthenticationConfig;
import io.grpc.CallOptions;
import io.grpc.Metadata;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Protocols, limits and errors of the client port. */
class ClientPortTest {
    private final TestServer server = new TestServer();

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void plain_http_and_grpc_share_an_http2_connection() throws IOException {
        try (RawHttp2Client client = new RawHttp2Client(server.address())) {
            client.send(
                    RawHttp2Client.HEADERS,
                    RawHttp2Client.END_HEADERS | RawHttp2Client.END_STREAM,
                    1,
                    RawHttp2Client.headers(":method", "GET", ":scheme", "http", ":path", "/health", ":authority", "a"));
            byte[] range = RangeRequest.newBuilder()
                    .setKey(TestServer.utf8("k"))
                    .build()
                    .toByteArray();
            client.send(
                    RawHttp2Client.HEADERS,
                    RawHttp2Client.END_HEADERS,
                    3,
                    RawHttp2Client.headers(
                            ":method", "POST",
                            ":scheme", "http",
                            ":path", "/etcdserverpb.KV/Range",
                            ":authority", "a",
                            "te", "trailers",
                            "content-type", "application/grpc"));
            client.send(
                    RawHttp2Client.DATA,
                    RawHttp2Client.END_STREAM,
                    3,
                    ByteBuffer.allocate(5 + range.length)
                            .put((byte) 0)
                            .putInt(range.length)
                            .put(range)
                            .array());

            RawHttp2Client.Http2Frame first = client.next(RawHttp2Client.DATA);
            RawHttp2Client.Http2Frame second = client.next(RawHttp2Client.DATA);
            RawHttp2Client.Http2Frame health = first.streamId() == 1 ? first : second;
            RawHttp2Client.Http2Frame grpc = first.streamId() == 1 ? second : first;

            assertThat(new String(health.payload(), UTF_8)).isEqualTo("{\"health\":\"true\",\"reason\":\"\"}");
            assertThat(grpc.streamId()).isEqualTo(3);
            assertThat(grpc.payload()).hasSizeGreaterThan(5);
        }
    }

    @Test
    void a_plain_http2_request_has_a_body_and_may_get_a_streamed_response() throws Exception {
        String watch = "{\"create_request\":{\"key\":\"aw==\"}}";
        try (RawHttp2Client client = new RawHttp2Client(server.address())) {
            client.send(
                    RawHttp2Client.HEADERS,
                    RawHttp2Client.END_HEADERS,
                    1,
                    RawHttp2Client.headers(
                            ":method", "POST", ":scheme", "http", ":path", "/v3/watch", ":authority", "a"));
            client.send(RawHttp2Client.DATA, 0, 1, watch.substring(0, 9).getBytes(UTF_8));
            client.send(
                    RawHttp2Client.DATA,
                    RawHttp2Client.END_STREAM,
                    1,
                    watch.substring(9).getBytes(UTF_8));

            assertThat(new String(client.next(RawHttp2Client.DATA).payload(), UTF_8))
                    .contains("\"created\":true");
            server.put("k", "v");
            assertThat(new String(client.next(RawHttp2Client.DATA).payload(), UTF_8))
                    .contains("\"events\":[");

            client.send(RawHttp2Client.RST_STREAM, 0, 1, new byte[] {0, 0, 0, 8});
            assertThat(server.member.watchStreamClosed.await(60, TimeUnit.SECONDS))
                    .isTrue();
        }
    }

    @Test
    void metadata_may_have_megabytes() {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("large", Metadata.ASCII_STRING_MARSHALLER), "x".repeat(3_000_000));
        KVGrpc.KVBlockingStub stub = server.kv().withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));

        assertThat(stub.range(TestServer.rangeRequest("k")).getCount()).isZero();
    }

    @Test
    void http1_headers_may_have_a_megabyte() throws IOException {
        assertThat(getWithHeader("x".repeat(20_000))).startsWith("HTTP/1.1 200 OK");
        assertThat(getWithHeader("x".repeat(1 << 20))).startsWith("HTTP/1.1 431 Request Header Fields Too Large");
    }

    @Test
    void any_number_of_short_pipelined_requests_are_answered() throws IOException {
        int count = 500;
        try (RawHttp1Client http = new RawHttp1Client(server.address())) {
            String responses = http.request("GET /version HTTP/1.1\r\n\r\n".repeat(count - 1)
                    + "GET /version HTTP/1.1\r\nConnection: close\r\n\r\n");

            assertThat(responses.split("HTTP/1.1 200 OK", -1)).hasSize(count + 1);
        }
    }

    private String getWithHeader(String value) throws IOException {
        try (RawHttp1Client http = new RawHttp1Client(server.address())) {
            return http.request("GET /health HTTP/1.1\r\nHost: a\r\nConnection: close\r\nLarge: " + value + "\r\n\r\n");
        }
    }

    @Test
    void the_health_service_lists_the_server() {
        Empty response = ClientCalls.blockingUnaryCall(
                server.channel, HealthService.LIST_METHOD, CallOptions.DEFAULT, Empty.getDefaultInstance());

        // HealthListResponse{statuses: {"": {status: SERVING}}}, as etcd sends it
        assertThat(HexFormat.of().formatHex(response.toByteArray())).isEqualTo("0a060a0012020801");
    }

    @Test
    void a_client_that_pings_too_often_gets_goaway() throws IOException {
        try (RawHttp2Client client = new RawHttp2Client(server.address())) {
            client.pings(10);

            byte[] payload = client.next(RawHttp2Client.GOAWAY).payload();

            assertThat(ByteBuffer.wrap(payload).getInt(4)).isEqualTo(11); // ENHANCE_YOUR_CALM
            assertThat(new String(payload, 8, payload.length - 8, UTF_8)).isEqualTo("too_many_pings");
        }
    }

    @Test
    void garbage_closes_its_own_connection_only() throws IOException {
        for (String garbage :
                List.of("\0\1\2\3garbage\r\n\r\n", "GET\r\n\r\n", "PRI * HTTP/2.0\r\n\r\ngarbage garbage")) {
            try (Socket socket =
                    new Socket(server.address().getAddress(), server.address().getPort())) {
                socket.setSoTimeout(60_000);
                socket.getOutputStream().write(garbage.getBytes(UTF_8));
                String received = new String(socket.getInputStream().readAllBytes(), UTF_8); // until it is closed

                assertThat(received).doesNotContain("200 OK");
            }
        }
        assertThat(server.put("k", "v")).isEqualTo(2);
    }

    @Test
    void too_large_messages_get_etcds_error_and_the_connection_stays_open() {
        PutRequest tooLargeToRead = TestServer.putRequest("k", "x".repeat(2_200_000));
        PutRequest tooLargeToPropose = TestServer.putRequest("k", "x".repeat(1_600_000));
        PutRequest largest = TestServer.putRequest("k", "x".repeat(1_572_000));

        assertThat(TestServer.errorOf(() -> server.kv().put(tooLargeToRead)))
                .isEqualTo("RESOURCE_EXHAUSTED: grpc: received message larger than max ("
                        + tooLargeToRead.getSerializedSize() + " vs. 2097152)");
        assertThat(TestServer.errorOf(() -> server.kv().put(tooLargeToPropose)))
                .isEqualTo("INVALID_ARGUMENT: etcdserver: request is too large");
        assertThat(server.kv().put(largest).getHeader().getRevision()).isEqualTo(2);
    }

    @Test
    void a_message_far_over_the_limit_is_refused_without_buffering() {
        try (TestServer small =
                new TestServer(TestServer.withLimits(new ServerLimits(1000, 128, Integer.MAX_VALUE, 2)))) {
            PutRequest absurd = TestServer.putRequest("k", "x".repeat(20_000_000));

            assertThat(TestServer.errorOf(() -> small.kv().put(absurd))).startsWith("RESOURCE_EXHAUSTED");
            assertThat(small.put("k", "v")).isEqualTo(2);
        }
    }

    @Test
    void an_address_in_use_is_reported_with_the_remedy() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                InMemoryMember member = new InMemoryMember()) {
            ServerConfig config =
                    TestServer.withDefaults(List.of(URI.create("http://127.0.0.1:" + taken.getLocalPort())));

            assertThatThrownBy(() ->
                            TestServer.start(config, AuthenticationConfig.defaults(), member, new PrometheusRegistry()))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("cannot listen on http://127.0.0.1:" + taken.getLocalPort())
                    .hasMessageContaining("in use")
                    .hasMessageContaining("choose another address");
        }
    }

    @Test
    void https_without_a_certificate_and_unknown_schemes_are_refused() throws IOException {
        try (InMemoryMember member = new InMemoryMember()) {
            for (String url : List.of("https://127.0.0.1:0", "ftp://127.0.0.1:0")) {
                ServerConfig config = TestServer.withDefaults(List.of(URI.create(url)));

                assertThatThrownBy(() -> TestServer.start(
                                config, AuthenticationConfig.defaults(), member, new PrometheusRegistry()))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("cannot listen on " + url);
            }
        }
    }
}
