package dev.binnacle.etcd.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.token.AuthenticationConfig;
import dev.binnacle.etcd.token.TokenProvider;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TokenCookieTest {
    private static final String RANGE = "{\"key\":\"YQ==\"}";
    private static final String ROOT = "{\"name\":\"root\",\"password\":\"secret\"}";
    private static final String ANONYMOUS = "user name is empty";

    private final TestServer server = new TestServer(
            TestServer.withDefaults(List.of(TestServer.ANY_PORT)),
            new AuthenticationConfig(TokenProvider.simple(Duration.ofMinutes(5)), 4, false));
    private final String host = "127.0.0.1:" + server.address().getPort();
    private final HttpClient client = HttpClient.newHttpClient();
    private String cookies = "theme=dark";

    @BeforeEach
    void logIn() throws Exception {
        post("auth/user/add", ROOT);
        post("auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
        post("auth/enable", "{}");
        cookies += "; token=" + post("auth/authenticate", ROOT).replaceAll("(?s).*\"token\":\"([^\"]+).*", "$1");
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void the_cookie_logs_in_the_websocket_of_a_program_or_of_a_page_of_the_same_origin() throws Exception {
        assertThat(read(client.newWebSocketBuilder())).contains("revision");
        assertThat(read(client.newWebSocketBuilder().header("Origin", "http://" + host)))
                .contains("revision");
    }

    @Test
    void the_cookie_does_not_count_for_a_page_of_another_origin() throws Exception {
        for (String origin :
                List.of("http://other.example", "http://127.0.0.1:1", "http://" + host + ".example", "null")) {
            assertThat(read(client.newWebSocketBuilder().header("Origin", origin)))
                    .as(origin)
                    .contains(ANONYMOUS);
        }
    }

    @Test
    void the_cookie_does_not_count_without_a_websocket() throws Exception {
        assertThat(post("kv/range", RANGE)).contains(ANONYMOUS);
    }

    private String post(String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + host + "/v3/" + path))
                .header("Cookie", cookies)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }

    private String read(WebSocket.Builder builder) throws Exception {
        CompletableFuture<String> answer = new CompletableFuture<>();
        WebSocket socket = builder.header("Cookie", cookies)
                .buildAsync(URI.create("ws://" + host + "/v3/kv/range"), new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onText(WebSocket from, CharSequence text, boolean isLast) {
                        answer.complete(text.toString());
                        return answer;
                    }
                })
                .get();
        var _ = socket.sendText(RANGE, true); // a refusal may close the socket first
        return answer.get(60, TimeUnit.SECONDS);
    }
}
