package dev.binnacle.etcd.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.UnknownFieldSet;
import dev.binnacle.etcd.EtcdServer;
import dev.binnacle.etcd.MonitoringConfig;
import dev.binnacle.etcd.fixture.InMemoryMember;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.token.AuthenticationConfig;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class DebugEndpointsTest {
    private static final int PROFILE_SAMPLE = 2;

    private final InMemoryMember member = new InMemoryMember();
    private final EtcdServer server;

    DebugEndpointsTest() throws IOException {
        server = EtcdServer.start(
                TestServer.withDefaults(List.of(TestServer.ANY_PORT)),
                AuthenticationConfig.defaults(),
                new MonitoringConfig(true, true, Duration.ofSeconds(9), List.of("binnacle", "--name=a")),
                member,
                new PrometheusRegistry());
    }

    @AfterEach
    void stop() {
        server.stop(Duration.ZERO);
        member.close();
    }

    private HttpResponse<byte[]> get(String path, String... headers) throws IOException, InterruptedException {
        String address = "http://127.0.0.1:" + server.clientAddresses().get(0).getPort();
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + path));
        return HttpClient.newHttpClient()
                .send(
                        (headers.length == 0 ? request : request.headers(headers)).build(),
                        HttpResponse.BodyHandlers.ofByteArray());
    }

    private String text(String path) throws IOException, InterruptedException {
        return new String(get(path).body(), StandardCharsets.UTF_8);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void variables_of_the_process_are_json() throws IOException, InterruptedException {
        JsonObject vars = JsonParser.parseString(text("/debug/vars")).getAsJsonObject();

        assertThat(vars.get("cmdline")).hasToString("[\"binnacle\",\"--name=a\"]");
        assertThat(vars.getAsJsonObject("memstats").get("HeapAlloc").getAsLong())
                .isPositive();
    }

    @ParameterizedTest
    @ValueSource(strings = {"goroutine", "heap", "profile?seconds=0", "allocs?seconds=0", "mutex?seconds=0"})
    void profiles_have_the_format_of_pprof(String name) throws IOException, InterruptedException {
        HttpResponse<byte[]> response = get("/debug/pprof/" + name);

        assertThat(response.statusCode()).isEqualTo(200);
        UnknownFieldSet profile = UnknownFieldSet.parseFrom(response.body());
        assertThat(profile.hasField(PROFILE_SAMPLE) || name.contains("seconds")).isTrue();
    }

    @Test
    void profiles_are_listed_and_exist_as_text() throws IOException, InterruptedException {
        assertThat(text("/debug/pprof/")).contains("<a href=\"goroutine?debug=1\">");
        assertThat(text("/debug/pprof/goroutine?debug=1")).contains("\"etcd-io-", "    at ");
        assertThat(text("/debug/pprof/heap?debug=1")).contains("java.lang.String");
        assertThat(get("/debug/pprof/none").statusCode()).isEqualTo(404);
    }

    @Test
    void a_trace_has_nothing_of_the_environment_or_the_command_line() throws IOException, InterruptedException {
        String trace = text("/debug/pprof/trace?seconds=0");

        assertThat(trace.startsWith("FLR")).as("a recording").isTrue();
        assertThat(List.of(System.getenv("PATH"), System.getProperty("java.class.path")))
                .noneMatch(trace::contains);
    }

    @Test
    void profiles_must_be_enabled() throws IOException, InterruptedException {
        try (TestServer usual = new TestServer()) {
            URI uri = URI.create("http://127.0.0.1:" + usual.address().getPort() + "/debug/pprof/");

            assertThat(HttpClient.newHttpClient()
                            .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding())
                            .statusCode())
                    .isEqualTo(404);
        }
    }

    @Test
    void metrics_are_compressed_on_request() throws IOException, InterruptedException {
        HttpResponse<byte[]> response = get("/metrics", "Accept-Encoding", "gzip");

        assertThat(response.headers().firstValue("content-encoding")).contains("gzip");
        try (GZIPInputStream body = new GZIPInputStream(new ByteArrayInputStream(response.body()))) {
            assertThat(new String(body.readAllBytes(), StandardCharsets.UTF_8)).contains("etcd_server_has_leader 1.0");
        }
    }
}
