package dev.binnacle.raft.core;

import static dev.binnacle.raft.ConfigurationChange.Kind.ADD_LEARNER;
import static dev.binnacle.raft.ConfigurationChange.Kind.ADD_VOTER;
import static dev.binnacle.raft.ConfigurationChange.Kind.PROMOTE;
import static dev.binnacle.raft.ConfigurationChange.Kind.REMOVE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RoleName;
import dev.binnacle.raft.ServerIds;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Thesis chapter 4 with single-step changes that take effect when applied, and the additional rules that this requires.
 */
class MembershipPaperTest {
    /** §4.1: members are added or removed one at a time; the next change waits until the previous one is committed. */
    @Test
    void one_change_at_a_time() {
        TestCluster cluster = TestCluster.of(3);
        TestNode leader = cluster.elect(1);
        cluster.isolate(2, 3);

        leader.step(new Input.ChangeProposed(Messages.change(ADD_LEARNER, 4)));
        leader.step(new Input.ChangeProposed(Messages.change(ADD_LEARNER, 5)));

        assertThat(leader.outputs(Output.ChangeDropped.class))
                .containsExactly(
                        new Output.ChangeDropped(lastDropped(leader), Output.RejectionReason.CHANGE_IN_FLIGHT));
        assertThat(lastDropped(leader).memberId()).isEqualTo(5);
    }

    private static ConfigurationChange lastDropped(TestNode leader) {
        List<Output.ChangeDropped> dropped = leader.outputs(Output.ChangeDropped.class);
        return dropped.getLast().change();
    }

    /** An uncommitted change in the log of a new leader counts as the one in flight. */
    @Test
    void a_change_left_by_a_former_leader_is_in_flight() {
        var log = List.of(Messages.entry(1, 1), Messages.change(1, 2, ADD_LEARNER, 4));
        TestNode leader = TestNode.restarted(1, new HardState(1, 0, 0), log, 1L, 2L, 3L);
        elect(leader);

        leader.step(new Input.ChangeProposed(Messages.change(ADD_LEARNER, 5)));

        assertThat(leader.outputs(Output.ChangeDropped.class)).hasSize(1);
    }

    /** The rule published after the thesis: no change before an entry of the leader's own term is committed. */
    @Test
    void no_change_before_an_entry_of_the_term_is_committed() {
        TestNode leader = TestNode.of(1, 1L, 2L, 3L);
        elect(leader);
        leader.step(new Input.ChangeProposed(Messages.change(ADD_LEARNER, 4)));
        assertThat(leader.outputs(Output.ChangeDropped.class)).hasSize(1);

        leader.receive(Messages.appendAccepted(leader.term(), 2, 1));
        leader.step(new Input.ChangeProposed(Messages.change(ADD_LEARNER, 4)));

        assertThat(leader.outputs(Output.ChangeDropped.class)).hasSize(1);
        assertThat(leader.lastIndex()).isEqualTo(2);
    }

    /**
     * Otherwise a new voter could have the longest log, reject all other candidates, and not know that it may campaign.
     */
    @Test
    void entries_after_a_change_are_sent_with_its_commit_index() {
        TestNode leader = TestNode.of(1, 1L, 2L, 3L);
        elect(leader);
        leader.receive(Messages.appendAccepted(leader.term(), 2, 1));
        leader.step(new Input.ChangeProposed(Messages.change(ADD_LEARNER, 4)));

        assertThat(leader.propose("a")).isEmpty();

        assertThat(leader.receive(Messages.appendAccepted(leader.term(), 2, 2)))
                .filteredOn(Message.AppendRequest.class::isInstance)
                .map(Message.AppendRequest.class::cast)
                .filteredOn(request -> !request.entries().isEmpty())
                .isNotEmpty()
                .allMatch(request -> request.commitIndex() == 2);
    }

    @Test
    void an_invalid_change_is_rejected() {
        TestCluster cluster = TestCluster.of(3);
        TestNode leader = cluster.elect(1);

        leader.step(new Input.ChangeProposed(Messages.change(ADD_VOTER, 2)));
        leader.step(new Input.ChangeProposed(Messages.change(PROMOTE, 2)));
        leader.step(new Input.ChangeProposed(Messages.change(REMOVE, 9)));

        assertThat(leader.outputs(Output.ChangeDropped.class))
                .hasSize(3)
                .allMatch(dropped -> dropped.reason() == Output.RejectionReason.INVALID_CHANGE);
    }

    @Test
    void the_last_voter_cannot_be_removed() {
        TestNode sole = TestNode.of(1, 1L);
        sole.tick(1);

        sole.step(new Input.ChangeProposed(Messages.change(REMOVE, 1)));

        assertThat(sole.outputs(Output.ChangeDropped.class)).hasSize(1);
    }

    /**
     * Apply-time configuration: the old configuration decides about the entry, the new one about entries after it is
     * applied.
     */
    @Test
    void a_change_takes_effect_when_it_is_applied() {
        TestCluster cluster = TestCluster.of(1);
        TestNode leader = cluster.elect(1);

        leader.step(new Input.ChangeProposed(Messages.change(ADD_VOTER, 2)));
        assertThat(leader.status().membership().voters()).containsExactly(1L, 2L);
        leader.propose("x");

        assertThat(leader.applied)
                .as("two voters now, and the other one does not reply")
                .isEmpty();
    }

    /** §4.2.1: a new member first catches up without a vote; its acknowledgements do not count. */
    @Test
    void a_learner_replicates_the_log_and_does_not_count_towards_the_quorum() {
        TestCluster cluster = TestCluster.of(1);
        TestNode leader = cluster.elect(1);
        cluster.add(TestNode.of(TestNode.config(2), Membership.EMPTY));
        leader.propose("x");

        leader.step(new Input.ChangeProposed(Messages.change(ADD_LEARNER, 2)));
        cluster.tick(2);
        assertThat(cluster.member(2).applied).containsExactly("x");
        cluster.isolate(2);
        leader.propose("y");

        assertThat(leader.applied).containsExactly("x", "y");
    }

    /** Not in the thesis: a member that has lost its data returns as another server. */
    @Test
    void a_replaced_server_no_longer_counts_and_its_successor_is_a_learner() {
        TestCluster cluster = TestCluster.of(3);
        TestNode leader = cluster.elect(1);

        leader.step(new Input.ChangeProposed(Messages.change(ConfigurationChange.Kind.REPLACE, 3)));
        cluster.deliverAll();
        cluster.isolate(2);
        leader.propose("x");
        cluster.deliverAll();

        assertThat(leader.status().membership())
                .isEqualTo(new Membership(List.of(1L, 2L), List.of(ServerIds.of(3, 1))));
        assertThat(leader.applied).isEmpty();
    }

    @Test
    void a_learner_never_campaigns() {
        TestCluster cluster = TestCluster.of(1);
        cluster.add(TestNode.of(TestNode.config(2), Membership.EMPTY));
        cluster.elect(1).step(new Input.ChangeProposed(Messages.change(ADD_LEARNER, 2)));
        cluster.tick(2);

        cluster.isolate(1);
        cluster.tick(10 * TestNode.ELECTION_TICKS);

        assertThat(cluster.member(2).role()).isEqualTo(RoleName.LEARNER);
    }

    /**
     * The candidate may already know the learner as a voter; without this vote the new configuration might have no
     * majority.
     */
    @Test
    void a_learner_replies_to_vote_requests() {
        var membership = new Membership(List.of(2L, 3L), List.of(1L));
        TestNode learner = TestNode.of(TestNode.config(1), membership);

        List<Message> replies = learner.receive(Messages.voteRequest(1, 2, 0, 0));

        assertThat(replies).containsExactly(new Message.VoteReply(new Message.Header(1, 1, 2), true, false, 0, 0));
    }

    /**
     * §4.2.2: a leader that removes itself does not count itself and steps down once the others know of its removal.
     */
    @Test
    void a_removed_leader_steps_down_when_the_others_know_of_its_removal() {
        TestCluster cluster = TestCluster.of(3);
        TestNode leader = cluster.elect(1);

        leader.step(new Input.ChangeProposed(Messages.change(REMOVE, 1)));
        cluster.deliverAll();

        assertThat(leader.role()).isEqualTo(RoleName.LEARNER);
        assertThat(cluster.leaders()).hasSize(1);
        assertThat(cluster.leaders().get(0).status().membership().voters()).containsExactly(2L, 3L);
    }

    @Test
    void a_removed_leader_does_not_count_its_own_copy_of_an_entry() {
        TestNode leader = TestNode.of(1, 1L, 2L, 3L);
        elect(leader);
        leader.receive(Messages.appendAccepted(1, 2, 1));
        leader.step(new Input.ChangeProposed(Messages.change(REMOVE, 1)));
        leader.propose("x");

        leader.receive(Messages.appendAccepted(1, 2, 2));
        leader.receive(Messages.appendAccepted(1, 2, 3));
        assertThat(leader.applied).isEmpty();
        leader.receive(Messages.appendAccepted(1, 3, 3));

        assertThat(leader.applied).containsExactly("x");
    }

    @Test
    void a_removed_leader_keeps_leading_until_the_others_know_of_its_removal() {
        TestNode leader = TestNode.of(1, 1L, 2L);
        elect(leader);
        leader.receive(Messages.appendAccepted(1, 2, 1));
        leader.step(new Input.ChangeProposed(Messages.change(REMOVE, 1)));

        leader.receive(Messages.appendAccepted(1, 2, 2));
        assertThat(leader.status().membership().voters()).containsExactly(2L);
        assertThat(leader.role()).isEqualTo(RoleName.LEADER);
        leader.receive(Messages.appendAcceptedInRound(1, 2, 2, 1));

        assertThat(leader.role()).isEqualTo(RoleName.LEARNER);
    }

    /**
     * Apply-time configuration: the last voter does not know that the other one, with a longer log, has been removed.
     */
    @Test
    void the_last_voter_learns_from_a_vote_reply_that_it_is_alone() {
        assertLearnsThatItIsAlone(1);
        assertLearnsThatItIsAlone(2);
    }

    /** The removed voter stops once the other one has applied its removal, and cannot be asked after a crash. */
    @Test
    void one_of_two_voters_applies_a_removal_only_when_its_commit_index_is_durable() {
        var log = List.of(Messages.entry(1, 1), Messages.change(1, 2, REMOVE, 2));
        TestNode voter = TestNode.restarted(1, new HardState(1, 0, 0), log, 1L, 2L);
        voter.tick(2 * TestNode.ELECTION_TICKS);
        voter.pauseDisk();

        voter.receive(new Message.VoteReply(Messages.header(1, 2), false, true, 2, 1));
        assertThat(voter.status().membership().voters()).containsExactly(1L, 2L);

        voter.resumeDisk();
        assertThat(voter.status().membership().voters()).containsExactly(1L);
    }

    private static void assertLearnsThatItIsAlone(long term) {
        var log = List.of(Messages.entry(1, 1), Messages.change(1, 2, REMOVE, 2));
        TestNode voter = TestNode.restarted(1, new HardState(term, 0, 0), log, 1L, 2L);
        voter.tick(2 * TestNode.ELECTION_TICKS);
        assertThat(voter.role()).isEqualTo(RoleName.PRE_CANDIDATE);

        voter.receive(new Message.VoteReply(Messages.header(1, 2), false, true, 2, 1));
        voter.tick(2 * TestNode.ELECTION_TICKS);

        assertThat(voter.role()).isEqualTo(RoleName.LEADER);
        assertThat(voter.status().membership().voters()).containsExactly(1L);
    }

    /** §4.2.3: a removed member that does not know of its removal does not disrupt the others. */
    @Test
    void a_removed_member_does_not_disrupt_the_leader() {
        TestCluster cluster = TestCluster.of(3);
        TestNode leader = cluster.elect(1);
        cluster.isolate(3);
        leader.step(new Input.ChangeProposed(Messages.change(REMOVE, 3)));
        cluster.deliverAll();

        cluster.heal();
        cluster.tick(10 * TestNode.ELECTION_TICKS);

        assertThat(leader.role()).isEqualTo(RoleName.LEADER);
        assertThat(leader.term()).isEqualTo(1);
    }

    /** Apply-time configuration: no campaign while a committed change is not applied. */
    @Test
    void no_member_campaigns_with_a_configuration_known_to_be_outdated() {
        TestNode follower = TestNode.of(1, 1L, 2L, 3L);
        follower.receive(Messages.appendRequest(1, 2, 0, 0, 0));
        follower.pauseDisk();
        follower.receive(Messages.appendRequest(1, 2, 0, 0, 1, Messages.change(1, 1, ADD_VOTER, 4)));
        follower.tick(3 * TestNode.ELECTION_TICKS);
        assertThat(follower.role()).isEqualTo(RoleName.FOLLOWER);

        follower.resumeDisk();
        follower.tick(3 * TestNode.ELECTION_TICKS);

        assertThat(follower.role()).isEqualTo(RoleName.PRE_CANDIDATE);
        assertThat(follower.status().membership().voters()).containsExactly(1L, 2L, 3L, 4L);
    }

    /** Apply-time configuration and crashes: the leader that appended the second change had applied the first one. */
    @Test
    void a_second_change_in_the_log_proves_that_the_first_is_committed() {
        var log = List.of(Messages.change(1, 1, ADD_VOTER, 4), Messages.change(1, 2, ADD_VOTER, 5));
        TestNode member = TestNode.restarted(3, new HardState(1, 0, 0), log, 1L, 2L, 3L);

        member.tick(1);

        assertThat(member.commitIndex()).isEqualTo(1);
        assertThat(member.status().membership().voters()).containsExactly(1L, 2L, 3L, 4L);
    }

    private static void elect(TestNode member) {
        while (member.role() != RoleName.LEADER) {
            member.tick(1);
            member.receive(Messages.preVoteGranted(member.term() + 1, 2));
            member.receive(Messages.voteGranted(member.term(), 2));
        }
    }
}
