package dev.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.fixture.RawHttp1Client;
import dev.binnacle.etcd.fixture.TestServer;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests as shell scripts and load balancers write them. */
class HttpProbeTest {
    private static final String WATCH = "\r\nContent-Length: 33\r\n\r\n{\"create_request\":{\"key\":\"YQ==\"}}";

    private final TestServer server = new TestServer();

    @AfterEach
    void close() {
        server.close();
    }

    private String responseTo(String request) throws IOException {
        try (RawHttp1Client client = new RawHttp1Client(server.address())) {
            client.send(request);
            client.endRequests();
            return client.readAll();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /health HTTP/1.0\r\n\r\n",
                "GET /health HTTP/1.0\n\n",
                "GET /readyz HTTP/1.1\nHost: a\n\n\n",
                "GET /metrics HTTP/1.1\r\nHost: a\r\n\r\n",
                "GET http://a:2379/version HTTP/1.1\r\nHost: a\r\n\r\n",
                "GET /health?load=5% HTTP/1.0\r\n\r\n",
                "OPTIONS * HTTP/1.0\r\n\r\n"
            })
    void a_probe_is_answered_in_its_version_although_its_client_has_stopped_sending(String probe) throws IOException {
        assertThat(responseTo(probe)).startsWith((probe.contains("HTTP/1.0") ? "HTTP/1.0" : "HTTP/1.1") + " 200 OK");
    }

    @Test
    void requests_before_a_malformed_one_are_answered_first() throws IOException {
        assertThat(responseTo("GET /health HTTP/1.1\r\n\r\nGET /version HTTP/1.1\r\n\r\nquit\r\n\r\n"))
                .containsSubsequence("\"health\":\"true\"", "etcdserver", "400 Bad Request");
    }

    @Test
    void a_client_of_http_1_0_is_told_that_its_connection_stays_open() throws IOException {
        assertThat(responseTo("GET /health HTTP/1.0\r\nConnection: Keep-Alive\r\n\r\n"))
                .contains("Connection: keep-alive");
    }

    @Test
    void a_path_with_a_malformed_escape_is_not_found() throws IOException {
        assertThat(responseTo("GET /%zz HTTP/1.0\r\n\r\n")).startsWith("HTTP/1.0 404");
    }

    @Test
    void a_path_with_a_doubled_slash_is_redirected() throws IOException {
        assertThat(responseTo("GET //health?a=b HTTP/1.0\r\n\r\n"))
                .startsWith("HTTP/1.0 307")
                .contains("Location: /health?a=b\r\n");
    }

    /** A proxy could otherwise disagree with the member about where the next request begins. */
    @Test
    void the_lines_of_a_chunked_body_must_end_with_both_characters() throws IOException {
        assertThat(responseTo("GET /version HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n1\na\r\n0\r\n\r\n"))
                .startsWith("HTTP/1.1 400");
    }

    @Test
    void a_stream_in_http_1_0_has_no_chunks_and_ends_when_its_client_stops_sending() throws IOException {
        try (RawHttp1Client client = new RawHttp1Client(server.address())) {
            client.send("POST /v3/watch HTTP/1.0" + WATCH);
            client.readUntil("\r\n\r\n");
            client.endRequests();

            assertThat(client.readAll()).startsWith("{\"result\":");
        }
    }

    @Test
    void a_call_that_still_waits_is_cancelled_when_its_client_stops_sending() throws IOException {
        server.member.requestExecutor = request -> {};

        assertThat(responseTo("POST /v3/kv/put HTTP/1.1\r\nContent-Length: 14\r\n\r\n{\"key\":\"YQ==\"}"))
                .startsWith("HTTP/1.1 499");
    }
}
