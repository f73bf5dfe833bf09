package dev.binnacle.replication.serving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.fake.FakeTransport.SentRequest;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.fake.Settings;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.wal.format.WalIdentity;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The member has the state existing. */
class JoiningTest extends EmptyMemberFixture {
    @Test
    void a_joining_member_takes_its_identity_from_the_first_answer_within_five_seconds() throws Exception {
        CompletableFuture<InitialState> state = start(among(1, 2, 3).joining());
        SentRequest request = transport.takeRequests().get(1);

        request.answer(PeerRpcCodec.MEMBERS, Members.answerOf(9, AFTER_ADDING, 77));
        clock.settle();

        assertThat(request.timeout()).isEqualTo(Duration.ofSeconds(5));
        assertThat(state).isCompletedWithValue(new InitialState(new WalIdentity(9, 1), AFTER_ADDING, List.of(), 77));
    }

    @Test
    void a_joining_member_that_its_flags_do_not_list_asks_nobody() {
        Settings settings = among(2).joining();

        assertThatThrownBy(() -> start(settings).getNow(null))
                .hasCauseInstanceOf(StartException.class)
                .hasMessageContaining("couldn't find local name \"m1\"");
        assertThat(transport.takeRequests()).isEmpty();
    }

    @Test
    void a_joining_member_asks_three_times_and_says_why_each_other_one_has_not_answered() throws Exception {
        CompletableFuture<InitialState> state = start(among(1, 2, 3).joining());

        for (int attempt = 0; attempt < 3; attempt++) {
            List<SentRequest> requests = transport.takeRequests();
            requests.get(0).lose();
            requests.get(1).answer(PeerRpcCodec.MEMBERS, new ClusterMembers(9, List.of()));
            clock.settle();
        }

        assertThatThrownBy(() -> state.getNow(null))
                .hasMessageContaining(
                        "(http://127.0.0.2:2380: connection refused; http://127.0.0.3:2380: it has not joined yet)");
    }

    @Test
    void a_joining_member_must_list_as_many_members_as_the_cluster_has() throws Exception {
        CompletableFuture<InitialState> state = start(among(1, 2).joining());

        answerAll(new ClusterMembers(9, AFTER_ADDING));

        assertThatThrownBy(() -> state.getNow(null))
                .hasMessageContaining("--initial-cluster lists 2 members, the existing cluster has 3");
    }

    @Test
    void a_joining_member_must_list_the_urls_that_the_cluster_has() throws Exception {
        CompletableFuture<InitialState> state = start(among(1, 2, 4).joining());

        answerAll(new ClusterMembers(9, AFTER_ADDING));
        answer(); // m3, of which the answers have told, is off

        assertThatThrownBy(() -> state.getNow(null))
                .hasMessageContaining("unmatched member: --initial-cluster has m4=http://127.0.0.4:2380,");
    }
}
