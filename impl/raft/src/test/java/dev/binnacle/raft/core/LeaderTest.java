package dev.binnacle.raft.core;

import static dev.binnacle.raft.core.Messages.appendAccepted;
import static dev.binnacle.raft.core.Messages.appendAcceptedInRound;
import static dev.binnacle.raft.core.Messages.change;
import static dev.binnacle.raft.core.Messages.header;
import static dev.binnacle.raft.core.Messages.voteRejected;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.ConfigurationChange.Kind;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The deadlines and limits of the leader of term 2, to the tick and to the byte. */
class LeaderTest {
    private final SteppedCore leader = SteppedCore.leader(TestNode.LIMITS);

    private List<String> transferTo(long memberId) {
        return leader.step(new Input.TransferRequested(memberId));
    }

    private List<String> proposeChange(Kind kind, long memberId) {
        return leader.step(new Input.ChangeProposed(change(kind, memberId)));
    }

    @Test
    void a_heartbeat_is_due_after_each_interval() {
        assertThat(Stream.generate(() -> leader.tick(1).size()).limit(4)).containsExactly(0, 1, 0, 1);
    }

    @Test
    void a_leader_steps_down_at_the_end_of_the_first_timeout_without_a_voter() {
        SteppedCore lonely = SteppedCore.newLeader(TestNode.LIMITS, new Membership(List.of(1L, 2L), List.of(3L)));
        lonely.receive(appendAccepted(2, 2, 11));
        lonely.tick(10);
        lonely.receive(appendAccepted(2, 3, 11));

        assertThat(lonely.tick(9)).doesNotContain("FOLLOWER");
        assertThat(lonely.tick(1)).endsWith("FOLLOWER");
    }

    @Test
    void the_status_has_the_match_of_each_other_member() {
        leader.propose(1);

        leader.receive(appendAccepted(2, 3, 12));
        leader.receive(appendAccepted(2, 9, 12));

        assertThat(leader.status().matchIndexes()).isEqualTo(Map.of(2L, 11L, 3L, 12L));
    }

    @Test
    void unapplied_entries_may_reach_their_limit_and_a_single_one_may_exceed_it() {
        assertThat(leader.propose(5000, 0)).contains("1 dropped: OVERLOADED");
        leader.receive(appendAccepted(2, 2, 12));

        assertThat(leader.propose(1976, 1977)).contains("1 dropped: OVERLOADED");
        assertThat(leader.propose(1976)).noneMatch(line -> line.contains("dropped"));
        assertThat(leader.status().positions().lastIndex()).isEqualTo(14);
    }

    @Test
    void forwarded_proposals_and_changes_are_appended_also_from_an_earlier_term() {
        assertThat(leader.receive(new Message.ForwardedProposals(header(2, 3), List.of(new byte[1]))))
                .containsExactly("append 11+1");
        assertThat(leader.receive(new Message.ForwardedChange(header(1, 3), change(Kind.UPDATE, 2))))
                .containsExactly("append 12+1");
    }

    @Test
    void a_transfer_sends_one_request_and_ends_after_an_election_timeout_however_often_it_is_repeated() {
        leader.tick(3);
        assertThat(transferTo(2)).containsExactly("TimeoutNow");
        leader.tick(9);

        assertThat(transferTo(2)).isEmpty();
        assertThat(leader.receive(appendAccepted(2, 2, 11))).isEmpty();
        assertThat(leader.propose(1)).containsExactly("1 dropped: TRANSFERRING");
        assertThat(proposeChange(Kind.UPDATE, 2)).containsExactly("change dropped: TRANSFERRING");
        leader.tick(1);

        assertThat(leader.propose(1)).containsExactly("append 11+1");
    }

    @Test
    void a_transfer_to_another_member_replaces_the_first() {
        transferTo(3);

        assertThat(transferTo(2)).containsExactly("TimeoutNow");
    }

    @ParameterizedTest
    @CsvSource({"REMOVE, append 12+1", "UPDATE, 1 dropped: TRANSFERRING"})
    void a_transfer_ends_when_its_target_is_removed(Kind kind, String expected) {
        proposeChange(kind, 3);
        transferTo(3);

        leader.receive(appendAccepted(2, 2, 12));

        assertThat(leader.propose(1)).containsExactly(expected);
    }

    @Test
    void a_new_member_gets_a_request_at_once() {
        proposeChange(Kind.ADD_LEARNER, 4);

        assertThat(leader.receive(appendAccepted(2, 2, 12))).contains("append 12+0 to 4");
    }

    @Test
    void the_removal_of_a_silent_voter_commits_entries_and_confirms_reads_that_waited_for_it() {
        SteppedCore pair = SteppedCore.newLeader(TestNode.LIMITS, new Membership(List.of(1L, 2L), List.of()));
        pair.receive(appendAccepted(2, 2, 11));
        pair.step(new Input.ChangeProposed(change(Kind.REMOVE, 2)));
        pair.propose(1);
        pair.step(new Input.ReadRequested(7));

        assertThat(pair.receive(appendAccepted(2, 2, 12))).contains("serve 7 at 11");
        assertThat(pair.status().positions().commitIndex()).isEqualTo(13);
    }

    @ParameterizedTest
    @CsvSource({"2, 3, TimeoutNow", "3, 2, TimeoutNow to 3"})
    void a_removed_leader_hands_over_to_the_voter_with_the_longest_log(long ahead, long behind, String expected) {
        leader.showsThird = true;
        proposeChange(Kind.REMOVE, 1);
        leader.propose(1);
        leader.receive(appendAccepted(2, behind, 12));
        leader.receive(appendAcceptedInRound(2, ahead, 13, 1));

        assertThat(leader.receive(appendAcceptedInRound(2, behind, 12, 1))).containsExactly(expected, "LEARNER");
    }

    @Test
    void a_removed_leader_needs_one_more_round_also_if_its_own_disk_commits_the_removal() {
        leader.isDiskPaused = true;
        proposeChange(Kind.REMOVE, 1);
        leader.receive(appendAccepted(2, 2, 12));
        leader.resumeDisk();

        assertThat(leader.receive(appendAcceptedInRound(2, 2, 12, 1))).isEmpty();
        assertThat(leader.receive(appendAcceptedInRound(2, 3, 12, 1))).endsWith("LEARNER");
    }

    @Test
    void a_request_for_a_read_index_needs_no_round_if_its_sender_and_the_leader_are_a_majority() {
        assertThat(leader.receive(new Message.ReadIndexRequest(header(2, 2), 5)))
                .containsExactly("index 11 for 5");
    }

    @Test
    void a_request_for_a_read_index_waits_for_the_first_commit_of_the_term() {
        SteppedCore elected = SteppedCore.newLeader(TestNode.LIMITS, new Membership(List.of(1L, 2L, 3L), List.of()));

        assertThat(elected.receive(new Message.ReadIndexRequest(header(2, 2), 5)))
                .isEmpty();
    }

    @Test
    void a_request_of_a_learner_for_a_read_index_confirms_nothing() {
        SteppedCore withLearner =
                SteppedCore.newLeader(TestNode.LIMITS, new Membership(List.of(1L, 2L, 3L), List.of(4L)));
        withLearner.receive(appendAccepted(2, 2, 11));
        withLearner.receive(appendAccepted(2, 3, 11));

        assertThat(withLearner.receive(new Message.ReadIndexRequest(header(2, 4), 5)))
                .noneMatch(sent -> sent.startsWith("index"));
        assertThat(withLearner.receive(appendAcceptedInRound(2, 2, 11, 1))).containsExactly("index 11 for 5 to 4");
    }

    /** The leader does not know member 9 yet, so its requests need a round. */
    @Test
    void a_repeated_request_of_a_follower_is_answered_once_and_every_own_read_each_time() {
        leader.step(new Input.ReadRequested(1));
        for (int i = 0; i < 2; i++) {
            leader.step(new Input.ReadRequested(5));
            leader.receive(new Message.ReadIndexRequest(header(2, 9), 5));
            leader.receive(new Message.ReadIndexRequest(header(2, 9), 6));
        }

        assertThat(leader.receive(appendAcceptedInRound(2, 2, 11, 1))).containsExactly("serve 1 at 11", "append 11+0");
        assertThat(leader.receive(appendAcceptedInRound(2, 2, 11, 2)))
                .containsExactly("serve 5 at 11", "index 11 for 5 to 9", "index 11 for 6 to 9", "serve 5 at 11");
    }

    @Test
    void a_leader_that_steps_down_fails_each_of_its_own_reads_and_no_others() {
        LongStream.range(0, 40).forEach(readId -> leader.step(new Input.ReadRequested(readId)));
        leader.receive(new Message.ReadIndexRequest(header(2, 9), 99));

        assertThat(leader.receive(voteRejected(3, 2)))
                .hasSize(41)
                .startsWith("fail 0: LEADER_CHANGED")
                .endsWith("fail 39: LEADER_CHANGED", "FOLLOWER");
    }
}
