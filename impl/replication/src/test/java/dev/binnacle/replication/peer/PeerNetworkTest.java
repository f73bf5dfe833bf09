package dev.binnacle.replication.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.raft.Message;
import dev.binnacle.raft.ServerIds;
import dev.binnacle.replication.fake.FakeTransport;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.fake.Outcome;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.transport.PeerException;
import dev.binnacle.transport.PeerHandler;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerNetworkTest {
    private static final PeerRequest<Long, Long> DOUBLE = new PeerRequest<>(40, PeerRpcCodec.LONG, PeerRpcCodec.LONG);
    private static final Message MESSAGE = new Message.TimeoutNow(new Message.Header(1, 1, 2));

    private final FakeTransport transport = new FakeTransport(new ManualClock());
    private final PeerNetwork peers = new PeerNetwork(1, Duration.ofSeconds(7));

    private Outcome<Long> request() {
        return Outcome.of(callback -> peers.request(2, DOUBLE, 21L, callback));
    }

    @Test
    void before_the_start_no_peer_is_reachable() {
        peers.send(MESSAGE, new byte[0]);
        peers.setMembers(Members.voters(1, 2), id -> false);
        peers.close();

        assertThat(request().failure()).isEqualTo(RequestFailure.TIMEOUT_CONNECTION_LOST);
        assertThat(peers.stats()).isEmpty();
    }

    @Test
    void after_the_start_the_transport_is_used_and_in_the_end_closed() {
        peers.start(transport);

        peers.send(MESSAGE, new byte[0]);
        Outcome<Long> doubled = request();
        transport.takeRequest().answer(DOUBLE, 42L);
        peers.close();

        assertThat(transport.messages).containsExactly(MESSAGE);
        assertThat(doubled.value()).isEqualTo(42);
        assertThat(transport.isClosed).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "UNREACHABLE, reset, TIMEOUT_CONNECTION_LOST",
        "TIMEOUT, no answer, TIMEOUT",
        "REFUSED, NOT_LEADER, NOT_LEADER",
        "REFUSED, OF_A_LATER_RELEASE, TIMEOUT"
    })
    void the_failure_of_a_request_says_what_has_happened(PeerException.Kind kind, String text, RequestFailure failure) {
        peers.start(transport);
        Outcome<Long> doubled = request();

        transport.takeRequest().response().completeExceptionally(new PeerException(kind, text));

        assertThat(doubled.failure()).isEqualTo(failure);
    }

    @Test
    void a_malformed_reply_fails_the_request() {
        peers.start(transport);
        Outcome<Long> doubled = request();

        transport.takeRequest().response().complete(new byte[1]);

        assertThat(doubled.failure()).isEqualTo(RequestFailure.STOPPED);
    }

    @Test
    void the_answer_or_the_refusal_of_a_feature_reaches_the_sender() {
        peers.serve(
                DOUBLE,
                (number, callback) ->
                        callback.accept(number > 0 ? Long.valueOf(2 * number) : null, RequestFailure.NO_SPACE));

        assertThat(IncomingRequest.send(peers, DOUBLE, 21L).value()).isEqualTo(42);
        assertThat(IncomingRequest.send(peers, DOUBLE, 0L).failure()).isEqualTo(RequestFailure.NO_SPACE);
    }

    @ParameterizedTest
    @CsvSource({"41, unknown request 41", "40, malformed request 40"})
    void an_unknown_or_malformed_request_is_refused(int method, String refusal) {
        peers.serve(DOUBLE, (number, callback) -> callback.succeed(2 * number));
        IncomingRequest request = new IncomingRequest(new CompletableFuture<>());

        peers.onRequest(method, new byte[1], request);

        assertThatThrownBy(() -> request.response().getNow(null)).hasMessageContaining(refusal);
    }

    @Test
    void a_member_that_is_known_only_from_its_handshake_stays_connected_until_it_is_removed() {
        peers.start(transport);
        peers.addMember(8, List.of(Members.peerUrl(8)));
        peers.addMember(9, List.of(Members.peerUrl(9)));

        peers.setMembers(Members.voters(1, 2), id -> id == 8);

        assertThat(transport.addresses).containsOnlyKeys(2L, 9L);
    }

    @Test
    void a_removed_member_is_no_peer_whether_its_handshake_or_its_removal_came_first() {
        Set<Long> removed = new HashSet<>(Set.of(8L));
        peers.start(transport);
        peers.setMembers(Members.voters(1, 2), removed::contains);

        peers.addMember(8, List.of(Members.peerUrl(8)));
        peers.addMember(9, List.of(Members.peerUrl(9)));
        assertThat(transport.addresses).containsOnlyKeys(2L, 9L);

        removed.add(9L);
        peers.forgetRemovedMembers();
        assertThat(transport.addresses).containsOnlyKeys(2L);
    }

    @Test
    void the_applied_urls_of_a_member_win_over_those_of_its_handshake() {
        peers.start(transport);
        peers.addMember(2, List.of(Members.peerUrl(8)));
        peers.setMembers(Members.voters(1, 2), id -> false);

        peers.addMember(2, List.of(Members.peerUrl(9)));
        peers.addMember(3, List.of());

        assertThat(transport.addresses).isEqualTo(Map.of(2L, List.of(Members.peerUrl(2))));
    }

    @Test
    void handshakes_add_64_peers_at_most() {
        peers.start(transport);

        LongStream.range(2, 100).forEach(id -> peers.addMember(id, List.of(Members.peerUrl(id))));

        assertThat(transport.addresses).hasSize(64);
    }

    @Test
    void the_server_of_a_later_generation_belongs_to_its_member() {
        peers.start(transport);
        peers.setMembers(Members.voters(2, 3), id -> false);
        transport.connect(2);
        transport.disconnect(3);

        assertThat(peers.memberIdOf(ServerIds.of(1, 4))).isOne();
        assertThat(peers.memberIdOf(ServerIds.of(2, 4))).isEqualTo(2);
        assertThat(peers.isConnected(ServerIds.of(2, 4))).isTrue();
        assertThat(peers.isConnected(3)).isFalse();
        assertThat(peers.isConnected(4)).isFalse();
    }

    @Test
    void a_member_is_isolated_if_it_has_peers_and_none_is_connected() {
        peers.start(transport);
        assertThat(peers.isIsolated()).isFalse();

        transport.disconnect(2);
        assertThat(peers.isIsolated()).isTrue();

        transport.connect(3);
        assertThat(peers.isIsolated()).isFalse();
    }

    @Test
    void a_member_that_does_not_run_yet_refuses_the_requests_of_its_features() {
        PeerHandler handler = WaitingMemberHandler.NONE;
        IncomingRequest request = new IncomingRequest(new CompletableFuture<>());

        handler.onRequest(2, 7, new byte[0], request);

        assertThatThrownBy(() -> request.response().getNow(null)).hasMessageContaining("still starting");
        assertThat(handler.onHttpRequest("GET", "/version", new byte[0]).status())
                .isEqualTo(503);
        assertThat(handler.acceptsMember(2))
                .as("a refusal would mean a removal")
                .isTrue();
    }
}
