package dev.binnacle.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.binnacle.transport.PeerException;
import dev.binnacle.transport.Responder;
import dev.binnacle.transport.TransportConfig;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class PeerRequestTest {
    private static final int METHOD = 7;

    private TestPeer alice;
    private TestPeer bob;

    @BeforeEach
    void start() throws IOException {
        alice = TestPeer.start(0xa);
        bob = TestPeer.start(0xb);
        alice.setPeers(bob);
    }

    @AfterEach
    void stop() {
        alice.close();
        bob.close();
    }

    @Test
    void a_request_reaches_the_member_and_its_response_is_returned() throws Exception {
        CompletionStage<byte[]> response = alice.transport.request(bob.id, METHOD, bytes("name"), TestPeer.TIMEOUT);
        TestPeer.ReceivedRequest received = TestPeer.next(bob.requests);
        received.responder().succeed(bytes("bob"));

        assertThat(received.fromMemberId()).isEqualTo(alice.id);
        assertThat(received.method()).isEqualTo(METHOD);
        assertThat(received.body()).isEqualTo(bytes("name"));
        assertThat(get(response)).isEqualTo(bytes("bob"));
    }

    @Test
    void responses_are_matched_to_requests_in_any_order() throws Exception {
        CompletionStage<byte[]> first = alice.transport.request(bob.id, 1, bytes(""), TestPeer.TIMEOUT);
        CompletionStage<byte[]> second = alice.transport.request(bob.id, 2, bytes(""), TestPeer.TIMEOUT);
        TestPeer.ReceivedRequest one = TestPeer.next(bob.requests);
        TestPeer.ReceivedRequest two = TestPeer.next(bob.requests);

        two.responder().succeed(bytes("second"));
        one.responder().succeed(bytes("first"));

        assertThat(get(second)).isEqualTo(bytes("second"));
        assertThat(get(first)).isEqualTo(bytes("first"));
    }

    @Test
    void a_refusal_carries_its_text() throws Exception {
        CompletionStage<byte[]> response = alice.transport.request(bob.id, METHOD, bytes(""), TestPeer.TIMEOUT);
        TestPeer.next(bob.requests).responder().refuse("etcdserver: not leader");

        PeerException failure = failure(response);

        assertThat(failure.kind()).isEqualTo(PeerException.Kind.REFUSED);
        assertThat(failure).hasMessage("etcdserver: not leader");
    }

    @Test
    void only_the_first_response_counts() throws Exception {
        CompletionStage<byte[]> response = alice.transport.request(bob.id, METHOD, bytes(""), TestPeer.TIMEOUT);
        Responder responder = TestPeer.next(bob.requests).responder();
        responder.succeed(bytes("yes"));
        responder.refuse("no");

        assertThat(get(response)).isEqualTo(bytes("yes"));
    }

    @Test
    void a_request_times_out_and_a_late_response_is_ignored() throws Exception {
        int timeoutMs = 15;
        PeerException failure;
        do { // a request that times out before it is sent never arrives
            timeoutMs *= 2;
            failure = failure(alice.transport.request(bob.id, METHOD, bytes(""), Duration.ofMillis(timeoutMs)));
        } while (bob.requests.isEmpty());
        CompletionStage<byte[]> next = alice.transport.request(bob.id, METHOD, bytes("next"), TestPeer.TIMEOUT);
        TestPeer.ReceivedRequest received;
        do {
            received = TestPeer.next(bob.requests);
            received.responder().succeed(received.body());
        } while (received.body().length == 0);

        assertThat(failure.kind()).isEqualTo(PeerException.Kind.TIMEOUT);
        assertThat(failure).hasMessage("member b did not respond within " + timeoutMs + " ms");
        assertThat(get(next)).isEqualTo(bytes("next"));
    }

    @Test
    void pending_requests_fail_as_unreachable_when_the_member_stops() throws Exception {
        CompletionStage<byte[]> response = alice.transport.request(bob.id, METHOD, bytes(""), TestPeer.TIMEOUT);
        TestPeer.next(bob.requests);
        bob.close();

        assertThat(failure(response).kind()).isEqualTo(PeerException.Kind.UNREACHABLE);
    }

    @Test
    void a_refused_tcp_connection_fails_the_request_at_once() throws Exception {
        URI url = bob.url();
        bob.close();
        alice.transport.setPeers(Map.of(0xcL, List.of(url)));

        PeerException failure = failure(alice.transport.request(0xc, METHOD, bytes(""), TestPeer.TIMEOUT));

        assertThat(failure.kind()).isEqualTo(PeerException.Kind.UNREACHABLE);
        assertThat(failure).hasMessage("member c is unreachable: Connection refused");
    }

    @Test
    void a_request_to_an_unknown_member_fails() throws Exception {
        PeerException failure = failure(alice.transport.request(0xd, METHOD, bytes(""), TestPeer.TIMEOUT));

        assertThat(failure).hasMessage("member d is unreachable: it is not a known peer");
    }

    @Test
    void a_member_without_an_id_may_send_requests_by_url() throws Exception {
        TransportConfig withoutId = TransportConfig.withoutTls(0, 0, List.of());
        try (PeerTransport joining = PeerTransport.start(withoutId, bob)) {
            CompletionStage<byte[]> response =
                    joining.requestUrl(bob.url(), METHOD, bytes("members?"), TestPeer.TIMEOUT);
            TestPeer.ReceivedRequest received = TestPeer.next(bob.requests);
            received.responder().succeed(bytes("us"));

            assertThat(received.fromMemberId()).isZero();
            assertThat(get(response)).isEqualTo(bytes("us"));
        }
    }

    @Test
    void a_request_by_url_fails_when_the_port_is_closed() throws Exception {
        URI url = bob.url();
        bob.close();

        PeerException failure = failure(alice.transport.requestUrl(url, METHOD, bytes(""), TestPeer.TIMEOUT));

        assertThat(failure.kind()).isEqualTo(PeerException.Kind.UNREACHABLE);
        assertThat(failure).hasMessage("the member at " + url + " is unreachable: Connection refused");
    }

    @Test
    void a_request_by_url_times_out_without_a_response() throws Exception {
        try (UnresponsivePort blocked = new UnresponsivePort()) {
            PeerException failure =
                    failure(alice.transport.requestUrl(blocked.url(), METHOD, bytes(""), Duration.ofMillis(30)));

            assertThat(failure.kind()).isEqualTo(PeerException.Kind.TIMEOUT);
        }
    }

    @Test
    void closing_the_transport_while_its_thread_is_busy_closes_the_connection_of_a_request() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                TestPeer carol = TestPeer.start(3)) {
            URI url = URI.create("http://127.0.0.1:" + server.getLocalPort());
            CompletionStage<byte[]> response = carol.transport.requestUrl(url, METHOD, bytes(""), TestPeer.TIMEOUT);
            try (Socket connection = server.accept()) {
                connection.setSoTimeout(10_000);
                assertThat(connection.getInputStream().read()).isNotNegative();
                EventExecutor loop = (EventExecutor) carol.transport.eventLoop();
                loop.execute(() -> {
                    while (!loop.isShuttingDown()) {
                        Thread.onSpinWait();
                    }
                });

                carol.transport.close();

                assertThatNoException().isThrownBy(connection.getInputStream()::readAllBytes);
                assertThat(response.toCompletableFuture()).isCompletedExceptionally();
            }
        }
    }

    @Test
    void a_hostname_is_resolved() throws Exception {
        URI url = URI.create("http://localhost:" + bob.url().getPort());
        CompletionStage<byte[]> response = alice.transport.requestUrl(url, METHOD, bytes(""), TestPeer.TIMEOUT);
        TestPeer.next(bob.requests).responder().succeed(bytes("here"));

        assertThat(get(response)).isEqualTo(bytes("here"));
    }

    @Test
    void an_unknown_hostname_is_named_in_the_error() throws Exception {
        URI url = URI.create("http://nowhere.invalid:1");

        PeerException failure = failure(alice.transport.requestUrl(url, METHOD, bytes(""), TestPeer.TIMEOUT));

        assertThat(failure).hasMessageContaining("nowhere.invalid");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] get(CompletionStage<byte[]> response) throws Exception {
        return response.toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    private static PeerException failure(CompletionStage<byte[]> response) {
        Throwable cause =
                Objects.requireNonNull(catchThrowable(() -> get(response)).getCause());
        assertThat(cause).isInstanceOf(PeerException.class);
        return (PeerException) cause;
    }
}
