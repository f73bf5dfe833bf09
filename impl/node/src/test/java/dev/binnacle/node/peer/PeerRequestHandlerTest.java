package dev.binnacle.node.peer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.node.BareNode;
import dev.binnacle.node.ServingNode;
import dev.binnacle.node.fake.Members;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Message;
import dev.binnacle.store.command.Command;
import dev.binnacle.transport.HandshakeRefusal;
import dev.binnacle.transport.PeerHttpResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class PeerRequestHandlerTest {
    private final BareNode node = new BareNode();
    private final List<Long> receivers = new ArrayList<>();
    private final AtomicInteger removalCount = new AtomicInteger();
    private final PeerRequestHandler handler = new PeerRequestHandler(
            ServingNode.start(node).member(),
            node.context.peers(),
            new EchoingDataDirs(receivers),
            node.context.inbox(),
            removalCount::incrementAndGet,
            node.clock);

    /** Admits those who repeat its introduction. */
    private record EchoingDataDirs(List<Long> receivers) implements DataDirApi {
        @Override
        public byte[] introductionFor(long memberId) {
            return new byte[] {(byte) memberId};
        }

        @Override
        public boolean admits(long memberId, byte[] introduction) {
            return Arrays.equals(introduction, introductionFor(memberId));
        }

        @Override
        public void onMessageFor(long serverId) {
            receivers.add(serverId);
        }
    }

    private String get(String path) {
        PeerHttpResponse response = handler.onHttpRequest("GET", path, new byte[0]);
        return response.status() + " " + new String(response.body(), UTF_8).replace('"', '\'');
    }

    @Test
    void messages_and_broken_connections_reach_the_core() {
        Message message = new Message.TimeoutNow(new Message.Header(1, 2, 1));

        handler.onMessage(message);
        handler.onUnreachable(2);
        node.clock.settle();

        assertThat(node.inbox.inputs).containsExactly(new Input.Received(message), new Input.PeerUnreachable(2));
        assertThat(receivers).containsExactly(1L);
    }

    @Test
    void requests_reach_the_features() {
        IncomingRequest request = new IncomingRequest(new CompletableFuture<>());

        handler.onRequest(2, 99, new byte[0], request);

        assertThatThrownBy(() -> request.response().getNow(null)).hasMessageContaining("unknown request 99");
    }

    @Test
    void the_data_dirs_decide_the_handshake() {
        assertThat(handler.admits(2, handler.introductionFor(2))).isTrue();
        assertThat(handler.admits(2, handler.introductionFor(3))).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void only_the_refusal_of_a_removed_member_stops_it(HandshakeRefusal reason) {
        handler.onRefused(2, reason);

        assertThat(removalCount).hasValue(reason == HandshakeRefusal.REMOVED ? 1 : 0);
    }

    /** The last voter may still need the removed member. */
    @ParameterizedTest
    @CsvSource({"false, false, false", "false, true, false", "true, false, true"})
    void a_removed_member_is_refused_except_by_the_learners_of_a_single_voter(
            boolean isLearner, boolean isOtherLearner, boolean isAccepted) {
        node.addMembers(List.of(
                isLearner ? Members.learner(1) : Members.voter(1),
                isOtherLearner ? Members.learner(2) : Members.voter(2),
                Members.voter(3)));
        node.apply(new Command.RemoveMember(3));

        assertThat(handler.acceptsMember(3)).isEqualTo(isAccepted);
        assertThat(handler.acceptsMember(2)).isTrue();
    }

    @Test
    void the_members_are_listed_as_etcd_does_it() {
        node.addMembers(List.of(Members.unstarted(1), Members.learner(2)));

        assertThat(get("/members?x=1"))
                .isEqualTo("200 [{'id':1,'peerURLs':['http://127.0.0.1:2380']},"
                        + "{'id':2,'peerURLs':['http://127.0.0.2:2380'],'isLearner':true,'name':'m2',"
                        + "'clientURLs':['http://127.0.0.2:2379']}]\n");
    }

    @Test
    void the_version_and_the_time_are_told_and_other_paths_are_not_found() {
        assertThat(get("/version")).startsWith("200 ").contains("'etcdcluster':'not_decided'");
        assertThat(get("/raft/probing")).isEqualTo("200 {'OK':true,'Now':'1970-01-11T00:00:00Z'}\n");
        assertThat(get("/raft")).isEqualTo("404 404 page not found\n");
    }

    @Test
    void only_a_member_with_a_leader_tells_whether_a_downgrade_is_enabled() {
        assertThat(get("/downgrade/enabled")).isEqualTo("500 failed linearized read: there is no leader\n");

        node.follow(2);
        assertThat(get("/downgrade/enabled")).isEqualTo("200 false");

        node.apply(new Command.SetDowngradeTarget("3.6.0"));
        assertThat(get("/downgrade/enabled")).isEqualTo("200 true");
    }
}
