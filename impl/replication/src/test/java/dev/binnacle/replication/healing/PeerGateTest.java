package dev.binnacle.replication.healing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.raft.Input;
import dev.binnacle.raft.Message;
import dev.binnacle.replication.BareReplica;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.peer.IncomingRequest;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.transport.HandshakeRefusal;
import dev.binnacle.transport.PeerHttpResponse;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class PeerGateTest {
    private final BareReplica node = new BareReplica();
    private final DataDirRecord record = DataDirRecord.create(new SplittableRandom(1), 0, Origin.EMPTY, List.of());
    private final AtomicInteger removalCount = new AtomicInteger();
    private final PeerAdmission admission =
            new PeerAdmission(record, bytes -> {}, Members.peerUrl(1), List::of, () -> false, loss -> {});
    private final PeerGate handler = new PeerGate(
            node.context,
            admission,
            Runnable::run,
            () -> true,
            removalCount::incrementAndGet,
            path -> PeerHttpResponse.text(200, path));

    @BeforeEach
    void start() {
        node.start();
    }

    @Test
    void messages_and_broken_connections_reach_the_core() {
        Message message = new Message.TimeoutNow(new Message.Header(1, 2, 1));

        handler.onMessage(message);
        handler.onUnreachable(2);
        node.clock.settle();

        assertThat(node.inbox.inputs).containsExactly(new Input.Received(message), new Input.PeerUnreachable(2));
    }

    @Test
    void requests_reach_the_features() {
        IncomingRequest request = new IncomingRequest(new CompletableFuture<>());

        handler.onRequest(2, 99, new byte[0], request);

        assertThatThrownBy(() -> request.response().getNow(null)).hasMessageContaining("unknown request 99");
    }

    @Test
    void a_removed_member_is_not_told_so_while_its_removal_is_in_doubt() {
        node.addMembers(Members.voters(1, 3));
        node.changeMembers(new MemberCommand.RemoveMember(3));

        handler.reportCallers(new Callers(), () -> false);

        assertThat(handler.acceptsMember(3)).isTrue();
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
        node.changeMembers(new MemberCommand.RemoveMember(3));

        assertThat(handler.acceptsMember(3)).isEqualTo(isAccepted);
        assertThat(handler.acceptsMember(2)).isTrue();
    }

    @Test
    void http_requests_reach_the_service() {
        assertThat(handler.onHttpRequest("GET", "/members?x=1", new byte[0]).body())
                .asString(UTF_8)
                .isEqualTo("/members?x=1");
    }
}
