package dev.binnacle.etcd.http2;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.fixture.SteppedHttp2Client;
import dev.binnacle.etcd.fixture.SteppedHttp2Client.Call;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.store.Permission;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected outcomes are those of etcd. */
class RequestHeadersTest {
    private final SteppedServer server = new SteppedServer();
    private final SteppedHttp2Client client = new SteppedHttp2Client(server, 2);

    @AfterEach
    void close() {
        client.close();
    }

    private Call get(String... metadata) {
        return client.call(KVGrpc.getRangeMethod(), TestServer.rangeRequest("k"), metadata);
    }

    private String outcomeWith(String... metadata) {
        Call call = get(metadata);
        SteppedHttp2Client.settle(server, List.of(client));
        return call.outcome();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            te                | trailers, deflate | OK
            content-length    | 1000              | OK
            content-length    | none              | OK
            keep-alive        | timeout=5         | OK
            transfer-encoding | chunked           | OK
            upgrade           | h2c               | OK
            connection        | close             | PROTOCOL_ERROR
            :authority        | after the others  | PROTOCOL_ERROR
            """)
    void a_header_affects_at_most_its_own_stream(String name, String value, String outcome) {
        assertThat(outcomeWith(name, value)).isEqualTo(outcome);
        assertThat(outcomeWith()).isEqualTo("OK");
    }

    @Test
    void a_burst_above_the_limit_of_streams_before_the_settings_loses_only_its_surplus() {
        List<Call> calls = List.of(get(), get(), get(), get());

        SteppedHttp2Client.settle(server, List.of(client));

        assertThat(calls).extracting(Call::outcome).containsExactly("OK", "OK", "REFUSED_STREAM", "REFUSED_STREAM");
        assertThat(outcomeWith()).isEqualTo("OK");
    }

    @ParameterizedTest
    @CsvSource({"token", "authorization"})
    void of_two_tokens_the_first_counts(String name) {
        server.logInWith(Permission.Kind.READ, "k", "");

        assertThat(outcomeWith(name, server.token, name, "forwarded")).isEqualTo("OK");
        assertThat(outcomeWith(name, "forwarded", name, server.token)).isEqualTo("etcdserver: invalid auth token");
    }

    @Test
    void of_two_demands_for_a_leader_the_first_counts() {
        server.member.leaderId = 0;

        assertThat(outcomeWith("hasleader", "true", "hasleader", "false")).isEqualTo("etcdserver: no leader");
        assertThat(outcomeWith("hasleader", "false", "hasleader", "true")).isEqualTo("OK");
    }

    @Test
    void of_two_deadlines_the_last_counts() {
        assertThat(outcomeWith("grpc-timeout", "0n", "grpc-timeout", "1H")).isEqualTo("OK");
    }
}
