package dev.binnacle.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.fixture.RawHttp1Client;
import dev.binnacle.etcd.fixture.TestServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The API in JSON over HTTP. */
class GatewayTest {
    private static final Pattern MOD_REVISION = Pattern.compile("\"mod_revision\":\"([0-9]+)\"");

    private TestServer server = new TestServer();
    private final HttpClient client = HttpClient.newHttpClient();

    @AfterEach
    void close() {
        server.close();
    }

    /** A request of the transcript and etcd's response: the status, then the lines of the body. */
    private record RecordedExchange(String method, String path, String body, List<String> responseText) {
        static RecordedExchange of(List<String> lines) {
            String[] request = lines.get(0).split(" ", 4);
            return new RecordedExchange(
                    request[1], request[2], request.length < 4 ? "" : request[3], lines.subList(1, lines.size()));
        }
    }

    private static List<RecordedExchange> transcript() throws IOException {
        try (InputStream file = Objects.requireNonNull(GatewayTest.class.getResourceAsStream("gateway.txt"))) {
            return Arrays.stream(new String(file.readAllBytes(), UTF_8).split("\n\n"))
                    .map(block ->
                            block.lines().filter(line -> !line.startsWith("#")).toList())
                    .filter(lines -> !lines.isEmpty())
                    .map(RecordedExchange::of)
                    .toList();
        }
    }

    @Test
    void every_response_equals_etcds() throws Exception {
        for (RecordedExchange exchange : transcript()) {
            assertThat(responseText(exchange)).as("%s", exchange).isEqualTo(exchange.responseText());
        }
    }

    /** Reads as many lines as expected, because a stream may stay open. */
    private List<String> responseText(RecordedExchange exchange) throws Exception {
        HttpResponse<InputStream> response = send(exchange.method(), exchange.path(), exchange.body());
        List<String> responseText = new ArrayList<>(List.of(Integer.toString(response.statusCode())));
        try (BufferedReader body = lines(response)) {
            while (responseText.size() < exchange.responseText().size()) {
                String line = withoutIdentity(String.valueOf(body.readLine()));
                responseText.add(exchange.body().contains("start_revision") ? withoutRevisionOfCreation(line) : line);
            }
        }
        return responseText;
    }

    private HttpResponse<InputStream> send(String method, String path, String body, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server.address().getPort() + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    }

    private static BufferedReader lines(HttpResponse<InputStream> response) {
        return new BufferedReader(new InputStreamReader(response.body(), UTF_8));
    }

    /** Returns the status and the complete body. */
    private String post(String path, String body, String... headers) throws Exception {
        HttpResponse<InputStream> response = send("POST", path, body, headers);
        try (InputStream responseText = response.body()) {
            return response.statusCode() + " " + new String(responseText.readAllBytes(), UTF_8);
        }
    }

    /** Replaces values that depend on the server, as {@code impl/system-tests/run gateway} does. */
    private static String withoutIdentity(String json) {
        return json.replaceAll(
                        "\"(cluster_id|member_id|raft_term|leader|raft[A-Za-z]*|dbSize|dbSizeInUse)\":\"[0-9]+\"",
                        "\"$1\":\"*\"")
                .replaceAll("\"ID\":\"[0-9]{10,}\"", "\"ID\":\"*\"")
                .replaceAll("\"name\":\"[^\"]*\"", "\"name\":\"*\"")
                .replaceAll("\"(peer|client)URLs\":\\[[^]]*]", "\"$1URLs\":[\"*\"]");
    }

    /** The comparison of the wire judges this revision, and lists its difference. */
    private static String withoutRevisionOfCreation(String json) {
        return json.replaceAll("\"revision\":\"[0-9]+\"(.*\"created\":true)", "\"revision\":\"*\"$1");
    }

    @Test
    void invalid_json_is_reported_with_its_position() throws Exception {
        assertThat(post("/v3/kv/range", "{\"key\":"))
                .isEqualTo("400 {\"code\":3,\"message\":\"the request is not valid JSON at line 1 column 8\"}");
        assertThat(post("/v3/kv/range", "{key:\"Zm9v\"}"))
                .startsWith("400 {\"code\":3,\"message\":\"the request is not");
        assertThat(post("/v3/kv/range", "garbage")).startsWith("400 {\"code\":3,");
        assertThat(post("/v3/kv/range", "{\"key\":\"?\"}")).startsWith("400 {\"code\":3,");
        assertThat(post("/v3/watch", "garbage")).startsWith("400 {\"error\":{\"code\":3,");
        assertThat(post("/v3/lease/keepalive", "{\"ID\":\"7\"} garbage"))
                .startsWith("200 {\"result\":")
                .containsPattern("}\n\\{\"error\":\\{\"code\":3,.*}}\n$");
    }

    @Test
    void a_number_is_not_accepted_for_bytes() throws Exception {
        assertThat(post("/v3/kv/put", "{\"key\":\"Zm9v\",\"value\":1234}"))
                .isEqualTo("400 {\"code\":3,\"message\":\"value must be a base64 string, not 1234\"}");
        assertThat(post("/v3/kv/txn", "{\"success\":[{\"requestPut\":{\"key\":true}}]}"))
                .isEqualTo("400 {\"code\":3,\"message\":\"key must be a base64 string, not true\"}");
    }

    @Test
    void the_limits_of_grpc_hold_here_too() throws Exception {
        String tooLarge = "{\"key\":\"Zm9v\",\"value\":\"" + "AAAA".repeat(800_000) + "\"}";
        String absurd = " ".repeat(17_000_000);

        assertThat(post("/v3/kv/put", tooLarge))
                .startsWith(
                        "429 {\"code\":8,\"message\":\"grpc: received message larger than max (2400010 vs. 2097152)");
        assertThat(post("/v3/kv/put", absurd)).startsWith("413");
    }

    @Test
    void large_responses_are_complete() throws Exception {
        String value = "AAAA".repeat(100_000);
        post("/v3/kv/put", "{\"key\":\"Zm9v\",\"value\":\"" + value + "\"}");

        assertThat(post("/v3/kv/range", "{\"key\":\"Zm9v\"}"))
                .startsWith("200 {")
                .contains(value);
    }

    @Test
    void a_snapshot_comes_in_lines() throws Exception {
        assertThat(post("/v3/maintenance/snapshot", ""))
                .startsWith("200 {\"result\":{\"blob\":\"AQID\",\"version\":\"3.7.0\"}}\n{\"result\":{\"blob\":\"");
    }

    @Test
    void a_client_may_require_a_leader() throws Exception {
        server.close();
        server = TestServer.withoutLeader();

        assertThat(post("/v3/kv/range", "{\"key\":\"Zm9v\"}", "Grpc-Metadata-hasleader", "true"))
                .isEqualTo("503 {\"code\":14,\"message\":\"etcdserver: no leader\"}");
    }

    @Test
    void a_disconnected_client_leaves_no_watch() throws Exception {
        try (BufferedReader watch = lines(send("POST", "/v3/watch", "{\"create_request\":{\"key\":\"aw==\"}}"))) {
            assertThat(watch.readLine()).contains("\"created\":true");
            assertThat(server.member.watchStreamClosed.getCount()).isEqualTo(1);
        }

        assertThat(server.member.watchStreamClosed.await(60, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void an_event_that_takes_more_than_a_twentieth_of_the_heap_ends_its_watch() throws Exception {
        var limits = new ServerConfig.ServerLimits(1 << 20, 128, 1000, 2, 16 << 20);
        try (TestServer small = new TestServer(TestServer.withLimits(limits))) {
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create("http://127.0.0.1:" + small.address().getPort() + "/v3/watch"))
                    .POST(HttpRequest.BodyPublishers.ofString("{\"create_request\":{\"key\":\"aw==\"}}"))
                    .build();
            try (BufferedReader watch = lines(client.send(request, HttpResponse.BodyHandlers.ofInputStream()))) {
                watch.readLine();

                small.put("k", "x".repeat(900_000));

                assertThat(watch.readLine())
                        .startsWith("{\"error\":{\"code\":8,")
                        .contains("is too large");
            }
        }
    }

    @Test
    void a_client_that_does_not_read_misses_nothing() throws Exception {
        try (BufferedReader watch = lines(send("POST", "/v3/watch", "{\"create_request\":{\"key\":\"aw==\"}}"))) {
            watch.readLine();
            String large = "x".repeat(10_000);
            for (int i = 0; i < 1000; i++) { // more than the buffers of sockets and queue hold
                server.put("k", large);
            }

            List<Long> received = new ArrayList<>();
            while (received.size() < 1000) {
                MOD_REVISION
                        .matcher(watch.readLine())
                        .results()
                        .forEach(event -> received.add(Long.parseLong(event.group(1))));
            }
            assertThat(received).isSorted().doesNotHaveDuplicates();
        }
    }

    @Test
    void on_a_websocket_requests_may_follow_answers() throws Exception {
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        WebSocket socket = client.newWebSocketBuilder()
                .subprotocols("Bearer", "token")
                .buildAsync(
                        URI.create("ws://127.0.0.1:" + server.address().getPort() + "/v3/lease/keepalive"),
                        new MessageCollector(received))
                .get();

        socket.sendText("{\"ID\":7}", true).get();
        assertThat(received.poll(60, TimeUnit.SECONDS))
                .startsWith("{\"result\":")
                .endsWith("\"ID\":\"7\"}}");
        socket.sendText("{\"ID\":", false).get();
        socket.sendText("8}", true).get();
        assertThat(received.poll(60, TimeUnit.SECONDS))
                .startsWith("{\"result\":")
                .endsWith("\"ID\":\"8\"}}");
        socket.sendText("garbage", true).get();
        assertThat(received.poll(60, TimeUnit.SECONDS)).startsWith("{\"error\":{\"code\":3,");
        assertThat(received.poll(60, TimeUnit.SECONDS)).isEqualTo("closed with 1000");
    }

    /** Collects the messages of a websocket. */
    private record MessageCollector(BlockingQueue<String> received) implements WebSocket.Listener {
        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean isLast) {
            received.add(text.toString());
            return WebSocket.Listener.super.onText(socket, text, isLast);
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            received.add("closed with " + code);
            return null;
        }
    }

    @Test
    void a_stopping_server_ends_its_streams_with_an_error() throws Exception {
        try (BufferedReader watch = lines(send("POST", "/v3/watch", "{\"create_request\":{\"key\":\"aw==\"}}"))) {
            watch.readLine();
            server.etcdServer.stop(Duration.ofSeconds(5));

            assertThat(watch.readLine())
                    .isEqualTo("{\"error\":{\"code\":14,\"message\":\"etcdserver: server stopped\"}}");
        }
    }

    @Test
    void the_gateway_can_be_disabled() throws Exception {
        ServerConfig defaults = TestServer.withDefaults(List.of(TestServer.ANY_PORT));
        ServerConfig without = new ServerConfig(
                defaults.addresses(),
                defaults.limits(),
                defaults.keepAlive(),
                defaults.electionTimeout(),
                new ServerConfig.HttpAccess(Set.of("*"), Set.of("*"), false),
                null);
        try (TestServer plain = new TestServer(without);
                RawHttp1Client http = new RawHttp1Client(plain.address())) {
            assertThat(http.request("POST /v3/kv/range HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n"))
                    .startsWith("HTTP/1.1 404")
                    .endsWith("404 page not found\n");
        }
    }
}
