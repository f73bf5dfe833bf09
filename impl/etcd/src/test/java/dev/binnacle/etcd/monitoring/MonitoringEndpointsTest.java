package dev.binnacle.etcd.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.fixture.InMemoryMember;
import dev.binnacle.etcd.fixture.RawHttp1Client;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.Alarm;
import io.prometheus.metrics.model.registry.Collector;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class MonitoringEndpointsTest {
    private final TestServer server = new TestServer();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @AfterEach
    void close() {
        server.close();
    }

    private HttpResponse<String> send(InetSocketAddress address, String method, String path) {
        URI uri = URI.create("http://127.0.0.1:" + address.getPort() + path);
        HttpRequest request = HttpRequest.newBuilder(uri)
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        try {
            return client.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private String get(String path) {
        HttpResponse<String> response = send(server.address(), "GET", path);
        return response.statusCode() + " " + response.body();
    }

    @Test
    void a_healthy_member_reports_healthy() {
        assertThat(get("/health")).isEqualTo("200 {\"health\":\"true\",\"reason\":\"\"}");
        assertThat(get("/livez")).isEqualTo("200 ok\n");
        assertThat(get("/livez?verbose")).isEqualTo("200 [+]serializable_read ok\nok\n");
        assertThat(get("/readyz?verbose")).isEqualTo("""
                        200 [+]data_corruption ok
                        [+]serializable_read ok
                        [+]linearizable_read ok
                        [+]non_learner ok
                        ok
                        """);
        assertThat(get("/readyz/linearizable_read?verbose")).isEqualTo("200 [+]linearizable_read ok\nok\n");
        assertThat(get("/readyz/unknown")).startsWith("404");
    }

    @Test
    void alarms_make_it_unhealthy_unless_they_are_excluded() {
        server.member.raise(Alarm.Kind.NOSPACE);

        assertThat(get("/health")).isEqualTo("503 {\"health\":\"false\",\"reason\":\"ALARM NOSPACE\"}\n");
        assertThat(get("/health?exclude=NOSPACE")).startsWith("200");
        assertThat(get("/health?exclude=CORRUPT&exclude=NOSPACE")).startsWith("200");
        assertThat(get("/readyz")).isEqualTo("200 ok\n");
        server.member.raise(Alarm.Kind.CORRUPT);
        assertThat(get("/readyz"))
                .startsWith("503 [-]data_corruption failed: alarm activated: CORRUPT\n[+]serializable_read ok\n");
        assertThat(get("/readyz?exclude=data_corruption")).isEqualTo("200 ok\n");
    }

    @Test
    void without_leader_or_quorum_only_local_checks_pass() {
        server.member.leaderId = 0;
        assertThat(get("/health")).isEqualTo("503 {\"health\":\"false\",\"reason\":\"RAFT NO LEADER\"}\n");
        assertThat(get("/health?serializable=true")).startsWith("200");

        server.member.leaderId = InMemoryMember.MEMBER_ID;
        server.member.injectedFailure = RequestFailure.TIMEOUT;
        assertThat(get("/health"))
                .isEqualTo("503 {\"health\":\"false\",\"reason\":\"RANGE ERROR:etcdserver: request timed out\"}\n");
        assertThat(get("/livez")).isEqualTo("200 ok\n");
        assertThat(get("/readyz/linearizable_read"))
                .isEqualTo("503 [-]linearizable_read failed: etcdserver: request timed out\n\n");
    }

    @Test
    void only_get_is_allowed_and_options_always_succeeds() {
        assertThat(send(server.address(), "POST", "/health").statusCode()).isEqualTo(405);
        assertThat(send(server.address(), "POST", "/health").headers().firstValue("allow"))
                .hasValue("GET");
        assertThat(send(server.address(), "PUT", "/version").statusCode()).isEqualTo(405);
        assertThat(send(server.address(), "OPTIONS", "/anything").statusCode()).isEqualTo(200);
        assertThat(get("/")).isEqualTo("404 404 page not found\n");
    }

    @Test
    void any_page_may_read_the_answers_by_default() {
        assertThat(send(server.address(), "GET", "/version").headers().map())
                .containsEntry("access-control-allow-origin", List.of("*"))
                .containsEntry("access-control-allow-methods", List.of("POST, GET, OPTIONS, PUT, DELETE"))
                .containsEntry("access-control-allow-headers", List.of("accept, content-type, authorization"));
    }

    @Test
    void versions_are_reported() {
        assertThat(get("/version"))
                .isEqualTo("200 {\"etcdserver\":\"3.7.1\",\"etcdcluster\":\"3.7.0\",\"storage\":\"3.7.0\"}");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void metrics_have_etcds_names_and_are_there_before_anything_happened() {
        String before = get("/metrics");
        server.put("k", "v");
        String after = get("/metrics");

        assertThat(before)
                .contains("grpc_server_handled_total{grpc_code=\"ResourceExhausted\",grpc_method=\"Watch\","
                        + "grpc_service=\"etcdserverpb.Watch\",grpc_type=\"bidi_stream\"} 0.0")
                .contains("grpc_server_started_total{grpc_method=\"RangeStream\","
                        + "grpc_service=\"etcdserverpb.KV\",grpc_type=\"server_stream\"} 0.0")
                .contains("\netcd_server_has_leader 1.0\n")
                .contains("\netcd_server_id{server_id=\"abcdef0123456789\"} 1.0\n")
                .contains("\netcd_cluster_version{cluster_version=\"3.7\"} 1.0\n")
                .contains("# TYPE etcd_server_proposals_committed_total gauge")
                .contains("\netcd_server_health_success 0.0\n")
                .contains("\nprocess_resident_memory_bytes ");
        assertThat(after)
                .contains("grpc_server_handled_total{grpc_code=\"OK\",grpc_method=\"Put\","
                        + "grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"} 1.0")
                .contains("\netcd_debugging_mvcc_current_revision 2.0\n")
                .containsPattern("etcd_network_client_grpc_received_bytes_total [1-9]");
    }

    @Test
    void http_and_metrics_can_have_ports_of_their_own() throws IOException {
        ServerConfig config = new ServerConfig(
                new ServerConfig.ListenUrls(
                        List.of(TestServer.ANY_PORT),
                        List.of(TestServer.ANY_PORT),
                        List.of(TestServer.ANY_PORT),
                        false),
                ServerConfig.ServerLimits.DEFAULT,
                ServerConfig.KeepAliveConfig.DEFAULT,
                Duration.ofSeconds(1),
                TestServer.UNRESTRICTED,
                null);
        try (TestServer separatePorts = new TestServer(config)) {
            InetSocketAddress http =
                    separatePorts.etcdServer.clientHttpAddresses().get(0);
            InetSocketAddress metrics =
                    separatePorts.etcdServer.metricsAddresses().get(0);

            assertThat(separatePorts.put("k", "v")).isEqualTo(2);
            assertThat(send(http, "GET", "/version").statusCode()).isEqualTo(200);
            assertThat(send(metrics, "GET", "/metrics").statusCode()).isEqualTo(200);
            assertThat(send(metrics, "GET", "/readyz").statusCode()).isEqualTo(200);
            assertThat(send(metrics, "GET", "/version").statusCode()).isEqualTo(404);
            try (RawHttp1Client grpcOnly = new RawHttp1Client(separatePorts.address())) {
                assertThat(grpcOnly.request("GET /version HTTP/1.1\r\nHost: a\r\n\r\n"))
                        .isEmpty();
            }
        }
    }

    @Test
    void a_metric_that_cannot_be_read_gives_an_error_instead_of_no_answer() {
        server.registry.register((Collector) () -> {
            throw new IllegalStateException("the database cannot be read");
        });

        assertThat(get("/metrics")).startsWith("500 cannot collect the metrics");
    }

    @Test
    void only_known_hosts_and_origins_are_served_when_they_are_named() throws IOException {
        ServerConfig config = new ServerConfig(
                TestServer.withDefaults(List.of(TestServer.ANY_PORT)).addresses(),
                ServerConfig.ServerLimits.DEFAULT,
                ServerConfig.KeepAliveConfig.DEFAULT,
                Duration.ofSeconds(1),
                new ServerConfig.HttpAccess(Set.of("http://good"), Set.of("good"), true),
                null);
        try (TestServer restricted = new TestServer(config)) {
            assertThat(askRaw(restricted, "Host: bad:80")).startsWith("HTTP/1.1 421");
            assertThat(askRaw(restricted, "Host: good:80"))
                    .startsWith("HTTP/1.1 200")
                    .doesNotContain("allow-origin");
            assertThat(askRaw(restricted, "Host: good\r\nOrigin: http://good"))
                    .contains("Access-Control-Allow-Origin: http://good\r\n");
            assertThat(askRaw(restricted, "Host: good\r\nOrigin: http://bad")).doesNotContain("allow-origin");
        }
    }

    private static String askRaw(TestServer server, String headers) throws IOException {
        try (RawHttp1Client http = new RawHttp1Client(server.address())) {
            return http.request("GET /version HTTP/1.1\r\n" + headers + "\r\nConnection: close\r\n\r\n");
        }
    }

    @Test
    void pipelined_requests_are_answered_in_order() throws IOException {
        try (RawHttp1Client http = new RawHttp1Client(server.address())) {
            http.send("GET /health HTTP/1.1\r\nHost: a\r\n\r\n");
            String answers = http.request("GET /version HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");

            assertThat(answers.indexOf("health")).isPositive().isLessThan(answers.indexOf("etcdserver"));
        }
    }

    @Test
    void a_stopping_server_closes_idle_http_connections() throws IOException {
        try (RawHttp1Client http = new RawHttp1Client(server.address())) {
            http.send("GET /version HTTP/1.1\r\nHost: a\r\n\r\n");
            http.readUntil("\"storage\":\"3.7.0\"}");

            server.etcdServer.stop(Duration.ofSeconds(30));

            assertThat(http.readAll()).isEmpty();
        }
    }
}
