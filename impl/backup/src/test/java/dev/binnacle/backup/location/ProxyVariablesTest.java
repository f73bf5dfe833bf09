package dev.binnacle.backup.location;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both the server and the proxy are those of the test. */
@Isolated
class ProxyVariablesTest {
    private final SdkEnvironment environment = new SdkEnvironment();
    private final List<String> logins = new CopyOnWriteArrayList<>();
    private final HttpServer server = serve(200);

    ProxyVariablesTest() throws IOException {}

    private HttpServer serve(int status) throws IOException {
        HttpServer started = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        started.createContext("/", exchange -> {
            try (exchange) {
                String login = exchange.getRequestHeaders().getFirst("Proxy-Authorization");
                login = login != null ? login : exchange.getRequestHeaders().getFirst("Authorization");
                if (login != null) {
                    logins.add(new String(Base64.getDecoder().decode(login.substring("Basic ".length())), UTF_8));
                }
                exchange.getResponseHeaders().add("Proxy-Authenticate", "Basic realm=\"proxy\"");
                exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"server\"");
                exchange.sendResponseHeaders(login == null ? status : 204, -1);
            }
        });
        started.start();
        return started;
    }

    @AfterEach
    void stop() {
        server.stop(0);
        environment.close();
    }

    /** Of a request to the server, whose proxy answers with this status until it gets a login. */
    private int statusOf(int statusOfProxy, String login, String exceptions) throws IOException {
        HttpServer proxy = serve(statusOfProxy);
        try {
            String port = Integer.toString(server.getAddress().getPort());
            AwsSettings settings = AwsSettings.read(Map.of(
                    "http_proxy",
                    login + "127.0.0.1:" + proxy.getAddress().getPort(),
                    "NO_PROXY",
                    exceptions.replace("PORT", port)));
            return new ProxyVariables(settings)
                    .open(URI.create("http://127.0.0.1:" + port + "/"))
                    .getResponseCode();
        } finally {
            proxy.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "*, true",
        "'other, 127.0.0.1', true",
        "*.0.1, true",
        "127.0.0.1:PORT, true",
        "127.0.0.1:1, false",
        "27.0.0.1, false",
        "'other, .', false"
    })
    void an_exception_is_a_host_or_a_domain_with_or_without_its_port(String exceptions, boolean isDirect)
            throws IOException {
        assertThat(statusOf(202, "", exceptions)).isEqualTo(isDirect ? 200 : 202);
    }

    @ParameterizedTest
    @CsvSource({"us%40er:a+b%3Ac@, us@er:a+b:c", "user@, user:"})
    void the_proxy_gets_the_login_of_its_url(String userInfo, String login) throws IOException {
        assertThat(statusOf(407, userInfo, "")).isEqualTo(204);
        assertThat(logins).containsExactly(login);
    }

    @Test
    void no_server_behind_the_proxy_gets_that_login() throws IOException {
        assertThat(statusOf(401, "user:password@", "")).isEqualTo(401);
        assertThat(logins).isEmpty();
    }
}
