package dev.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.PutResponse;
import dev.binnacle.etcd.fixture.InMemoryMember;
import dev.binnacle.etcd.fixture.RawHttp1Client;
import dev.binnacle.etcd.fixture.RawHttp2Client;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.token.AuthenticationConfig;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client port of a member that has not joined its cluster. */
class StartingServerTest {
    private final InMemoryMember member = new InMemoryMember();
    private final EtcdServer server;

    StartingServerTest() throws IOException {
        server = EtcdServer.start(
                TestServer.withDefaults(List.of(TestServer.ANY_PORT)),
                AuthenticationConfig.defaults(),
                MonitoringConfig.DEFAULT,
                member,
                new PrometheusRegistry());
    }

    @AfterEach
    void stop() {
        server.stop(Duration.ZERO);
        member.close();
    }

    private InetSocketAddress address() {
        return server.clientAddresses().get(0);
    }

    private String get(String path) throws IOException {
        try (RawHttp1Client http = new RawHttp1Client(address())) {
            return http.request("GET " + path + " HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
        }
    }

    @Test
    void serves_health_checks_metrics_and_the_version() throws IOException {
        for (String path : List.of("/livez", "/health?serializable=true", "/metrics", "/version", "/debug/vars")) {
            assertThat(get(path)).as(path).startsWith("HTTP/1.1 200");
        }
        try (RawHttp2Client http2 = new RawHttp2Client(address())) {
            http2.send(
                    RawHttp2Client.HEADERS,
                    RawHttp2Client.END_HEADERS | RawHttp2Client.END_STREAM,
                    1,
                    RawHttp2Client.headers(":method", "GET", ":scheme", "http", ":path", "/livez", ":authority", "a"));

            assertThat(new String(http2.next(RawHttp2Client.DATA).payload(), StandardCharsets.UTF_8))
                    .isEqualTo("ok\n");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/readyz", "/readyz?exclude=linearizable_read", "/readyz/serializable_read", "/health"})
    void is_ready_only_once_it_accepts_calls(String path) throws IOException {
        assertThat(get(path)).startsWith("HTTP/1.1 503").contains("has not joined its cluster yet");

        server.acceptCalls();

        assertThat(get(path)).startsWith("HTTP/1.1 200");
    }

    /** Such a write could otherwise precede the password of root. */
    @Test
    void refuses_a_grpc_call_that_has_not_waited_for_its_settings() throws IOException {
        try (RawHttp2Client http2 = new RawHttp2Client(address())) {
            byte[] headers = RawHttp2Client.headers(
                    ":method",
                    "POST",
                    ":scheme",
                    "http",
                    ":path",
                    "/etcdserverpb.KV/Put",
                    "content-type",
                    "application/grpc");
            http2.send(RawHttp2Client.HEADERS, RawHttp2Client.END_HEADERS, 1, headers);
            http2.send(RawHttp2Client.DATA, RawHttp2Client.END_STREAM, 1, new byte[] {0, 0, 0, 0, 3, 10, 1, 'k'});

            assertThat(http2.next(RawHttp2Client.HEADERS).flags() & RawHttp2Client.END_STREAM)
                    .isOne();
            assertThat(member.view().revision()).isEqualTo(1);
        }
    }

    @Test
    void rejects_json_calls_with_a_reason() throws IOException {
        assertThat(get("/v3/kv/range")).startsWith("HTTP/1.1 503").contains("has not joined its cluster yet");

        server.acceptCalls();

        assertThat(get("/v3/kv/range")).doesNotContain("has not joined");
    }

    @Test
    void lets_grpc_clients_wait_so_that_they_choose_another_member() throws ExecutionException, InterruptedException {
        ManagedChannel channel =
                NettyChannelBuilder.forAddress(address()).usePlaintext().build();
        try {
            Future<PutResponse> put = KVGrpc.newFutureStub(channel).put(TestServer.putRequest("k", "v"));
            assertThat(channel.getState(true)).isNotEqualTo(ConnectivityState.READY);
            assertThat(member.view().revision()).isEqualTo(1);

            server.acceptCalls();

            assertThat(put.get().getHeader().getRevision()).isEqualTo(2);
        } finally {
            channel.shutdownNow();
        }
    }
}
