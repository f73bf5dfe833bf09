package dev.binnacle.raft.core;

import static dev.binnacle.raft.core.Messages.appendRequest;
import static dev.binnacle.raft.core.Messages.change;
import static dev.binnacle.raft.core.Messages.entry;
import static dev.binnacle.raft.core.Messages.header;
import static dev.binnacle.raft.core.Messages.preVoteRejected;
import static dev.binnacle.raft.core.Messages.voteRejected;
import static dev.binnacle.raft.core.Messages.voteRequest;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.ConfigurationChange.Kind;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.RoleName;
import dev.binnacle.raft.SnapshotMeta;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a member that does not lead does with each request. */
class PassiveRoleTest {
    private static final Input CHANGE = new Input.ChangeProposed(change(Kind.UPDATE, 2));
    private static final Message HEARTBEAT = appendRequest(1, 2, 1, 10, 10);

    private final SteppedCore member = SteppedCore.follower();

    private static void assertAllFail(SteppedCore member, String reason) {
        assertThat(member.propose(1)).containsExactly("1 dropped: " + reason);
        assertThat(member.step(CHANGE)).containsExactly("change dropped: " + reason);
        assertThat(member.step(new Input.ReadRequested(7))).containsExactly("fail 7: " + reason);
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "10, 2"})
    void without_a_leader_every_request_fails_at_once(int tickCount, long term) {
        member.tick(tickCount);

        assertAllFail(member, "NO_LEADER");
        assertThat(member.receive(new Message.ReadIndexRequest(header(term, 2), 7)))
                .containsExactly("index -1 for 7");
    }

    @Test
    void a_removed_member_says_so_and_a_joining_one_does_not() {
        assertAllFail(new SteppedCore(TestNode.LIMITS, new Membership(List.of(2L), List.of()), false), "NOT_A_MEMBER");
        assertAllFail(new SteppedCore(TestNode.LIMITS, Membership.EMPTY, false), "NO_LEADER");
    }

    @Test
    void a_follower_that_applies_its_own_removal_is_no_longer_one_that_may_campaign() {
        Entry removal = Messages.change(2, 11, ConfigurationChange.Kind.REMOVE, 1);

        member.receive(new Message.AppendRequest(header(2, 2), 10, 1, List.of(removal), 11, 0));

        assertThat(member.status().role()).isEqualTo(RoleName.LEARNER);
    }

    @Test
    void proposals_are_forwarded_in_messages_of_up_to_the_limit() {
        member.receive(HEARTBEAT);

        assertThat(member.propose(50, 50, 100, 1, 200, 201))
                .containsExactly("forward 3", "forward 1", "forward 1", "forward 1");
        assertThat(member.step(CHANGE)).containsExactly("ForwardedChange");
    }

    @Test
    void a_request_for_a_read_index_is_repeated_after_each_heartbeat_interval() {
        member.receive(HEARTBEAT);
        assertThat(member.tick(3)).isEmpty();

        assertThat(member.step(new Input.ReadRequested(7))).containsExactly("ReadIndexRequest");
        assertThat(member.step(new Input.ReadRequested(8))).isEmpty();

        assertThat(Stream.generate(() -> member.tick(1).size()).limit(4)).containsExactly(0, 1, 0, 1);
        assertThat(member.receive(voteRejected(2, 2)))
                .containsExactly("fail 7: LEADER_CHANGED", "fail 8: LEADER_CHANGED", "FOLLOWER");
    }

    @Test
    void before_their_write_only_heartbeats_new_rounds_and_durable_entries_are_acknowledged() {
        member.receive(appendRequest(1, 2, 1, 10, 10, entry(1, 11)));
        member.isDiskPaused = true;
        Message inRound = new Message.AppendRequest(header(1, 2), 11, 1, List.of(entry(1, 12)), 10, 1);

        assertThat(member.receive(appendRequest(1, 2, 1, 11, 10, entry(1, 12)))).isEmpty();
        assertThat(member.receive(appendRequest(1, 2, 1, 10, 10, entry(1, 11)))).containsExactly("accept 11");
        assertThat(member.receive(appendRequest(1, 2, 1, 12, 10))).containsExactly("accept 11");
        assertThat(member.receive(inRound)).containsExactly("accept 11");
        assertThat(member.receive(inRound)).isEmpty();
        assertThat(member.resumeDisk()).containsExactly("accept 12");
        assertThat(member.resumeDisk()).isEmpty();
    }

    @Test
    void a_heartbeat_of_a_new_term_is_acknowledged_when_the_term_is_durable() {
        member.isDiskPaused = true;

        assertThat(member.receive(appendRequest(2, 2, 1, 10, 10))).containsExactly("FOLLOWER of 2");
        assertThat(member.resumeDisk()).containsExactly("accept 10");
    }

    @Test
    void a_request_may_start_within_the_snapshot_but_must_match_its_end() {
        member.receive(appendRequest(2, 2, 1, 10, 10));

        assertThat(member.receive(appendRequest(2, 2, 2, 10, 10)))
                .singleElement()
                .asString()
                .contains("COMMITTED_ENTRY_DIFFERS");
        assertThat(member.receive(appendRequest(2, 2, 1, 8, 10, entry(1, 9), entry(1, 10), entry(2, 11))))
                .containsExactly("accept 11");
    }

    @Test
    void a_message_for_another_member_is_ignored() {
        assertThat(member.receive(new Message.TimeoutNow(new Message.Header(5, 2, 3))))
                .isEmpty();
        assertThat(member.status().hardState().term()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_campaign_ends_when_a_majority_refuses(boolean isPreVote) {
        SteppedCore candidate = new SteppedCore(TestNode.LIMITS, SteppedCore.THREE, isPreVote);
        candidate.tick(10);

        assertThat(candidate.receive(isPreVote ? preVoteRejected(1, 2) : voteRejected(2, 2)))
                .isEmpty();
        assertThat(candidate.receive(isPreVote ? preVoteRejected(1, 3) : voteRejected(2, 3)))
                .containsExactly("FOLLOWER");
    }

    @Test
    void a_member_that_follows_a_leader_gives_no_vote_in_its_term() {
        member.receive(HEARTBEAT);

        assertThat(member.receive(voteRequest(1, 2, 1, 10))).containsExactly("refuse");
    }

    @ParameterizedTest
    @CsvSource({"0, 10, a member id is not zero", "1, 9, holds entries 11 to 11", "1, 12, holds entries 11 to 11"})
    void a_start_needs_an_id_and_an_applied_index_within_the_log(long memberId, long appliedIndex, String problem) {
        SnapshotMeta snapshot = new SnapshotMeta(10, 1, SteppedCore.THREE);

        assertThatThrownBy(() -> RaftCore.start(
                        TestNode.config(memberId),
                        new HardState(1, 0, 0),
                        snapshot,
                        List.of(entry(1, 11)),
                        appliedIndex))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(problem);
    }
}
