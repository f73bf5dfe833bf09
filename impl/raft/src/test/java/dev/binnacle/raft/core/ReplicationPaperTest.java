package dev.binnacle.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.raft.RoleName;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Raft §5.3, §5.4.2, §8 (extended version) and thesis §10.2.1, paragraph by paragraph. */
class ReplicationPaperTest {
    /** §5.3, first paragraph: the leader appends, replicates, and applies when the entry is committed. */
    @Test
    void a_command_is_applied_when_a_majority_has_it() {
        TestNode leader = leaderOf(1L, 2L, 3L);
        leader.propose("x");
        assertThat(leader.applied).isEmpty();

        leader.receive(Messages.appendAccepted(1, 2, 2));

        assertThat(leader.commitIndex()).isEqualTo(2);
        assertThat(leader.applied).containsExactly("x");
    }

    @Test
    void a_minority_commits_no_entry() {
        TestNode leader = leaderOf(1L, 2L, 3L, 4L, 5L);
        leader.propose("x");

        leader.receive(Messages.appendAccepted(1, 2, 2));
        leader.receive(Messages.appendAccepted(1, 2, 2));

        assertThat(leader.commitIndex()).isEqualTo(1);
    }

    /** §5.3, third paragraph: later requests have the commit index, so that followers apply the entries in order. */
    @Test
    void followers_apply_up_to_the_commit_index_of_the_leader() {
        TestNode follower = TestNode.of(1, 1L, 2L, 3L);
        follower.receive(Messages.appendRequest(1, 2, 0, 0, 0, Messages.entry(1, 1), Messages.entry(1, 2)));
        assertThat(follower.applied).isEmpty();

        follower.receive(Messages.appendRequest(1, 2, 1, 2, 2));

        assertThat(follower.applied).containsExactly("1:1", "1:2");
    }

    /**
     * Figure 2, AppendEntries 5: the commit index becomes the smaller of the leader's and the last entry known to
     * match.
     */
    @Test
    void a_follower_commits_no_further_than_the_request_has_shown() {
        TestNode follower = TestNode.restarted(1, new HardState(1, 0, 0), Messages.log(1, 1, 1), 1L, 2L, 3L);

        follower.receive(Messages.appendRequest(2, 2, 1, 1, 3));

        assertThat(follower.commitIndex()).isEqualTo(1);
    }

    /** §5.3, consistency check: a request whose previous entry is missing is rejected. */
    @Test
    void a_request_whose_previous_entry_does_not_match_is_rejected() {
        TestNode follower = TestNode.restarted(1, new HardState(2, 0, 0), Messages.log(1, 2), 1L, 2L, 3L);

        assertThat(isAccepted(follower.receive(Messages.appendRequest(3, 2, 3, 3, 0))))
                .as("missing")
                .isFalse();
        assertThat(isAccepted(follower.receive(Messages.appendRequest(3, 2, 1, 2, 0))))
                .as("other term")
                .isFalse();
        assertThat(isAccepted(follower.receive(Messages.appendRequest(3, 2, 2, 2, 0))))
                .as("fits")
                .isTrue();
        assertThat(isAccepted(follower.receive(Messages.appendRequest(3, 2, 0, 0, 0))))
                .as("begins")
                .isTrue();
    }

    /**
     * Figure 2, persistent state: the term is durable before anything that was learned in it. Otherwise the state
     * machine could keep entries after a crash whose commitment the member, back in its old term, must not know.
     */
    @Test
    void entries_are_applied_when_the_term_in_which_they_were_committed_is_durable() {
        TestNode follower = TestNode.restarted(1, new HardState(1, 0, 0), Messages.log(1), 1L, 2L, 3L, 4L, 5L);
        follower.pauseDisk();

        follower.receive(Messages.appendRequest(3, 2, 1, 1, 2, Messages.entry(3, 2)));
        assertThat(follower.commitIndex()).isEqualTo(2);
        assertThat(follower.applied).isEmpty();

        follower.resumeDisk();
        assertThat(follower.applied).containsExactly("1:1", "3:2");
    }

    /** The leader of term 2 has not heard of term 3, whose leader committed another first entry. */
    @Test
    void after_a_crash_the_leader_of_a_term_in_between_can_replace_entries() {
        TestNode follower = TestNode.restarted(1, new HardState(1, 0, 0), Messages.log(1), 1L, 2L, 3L, 4L, 5L);
        follower.pauseDisk();
        follower.receive(Messages.appendRequest(3, 2, 1, 1, 2, Messages.entry(3, 2)));
        follower.restart();

        follower.receive(Messages.appendRequest(2, 3, 0, 0, 0, Messages.entry(2, 1)));
        follower.resumeDisk();

        assertThat(follower.log()).containsExactly("2:1");
    }

    /** Figure 2, AppendEntries 3 and 4: only a conflict removes an entry, together with all entries after it. */
    @Test
    void conflicting_entries_are_replaced() {
        TestNode follower = TestNode.restarted(1, new HardState(2, 0, 0), Messages.log(1, 1, 2, 2), 1L, 2L, 3L);

        follower.receive(Messages.appendRequest(3, 2, 1, 1, 0, Messages.entry(1, 2), Messages.entry(3, 3)));

        assertThat(follower.log()).containsExactly("1:1", "1:2", "3:3");
    }

    @Test
    void a_delayed_shorter_request_removes_no_entries() {
        TestNode follower = TestNode.of(1, 1L, 2L, 3L);
        follower.receive(Messages.appendRequest(
                1, 2, 0, 0, 0, Messages.entry(1, 1), Messages.entry(1, 2), Messages.entry(1, 3)));

        List<Message> replies = follower.receive(Messages.appendRequest(1, 2, 0, 0, 0, Messages.entry(1, 1)));

        assertThat(follower.log()).containsExactly("1:1", "1:2", "1:3");
        assertThat(isAccepted(replies)).isTrue();
    }

    /** Figure 7: the follower's log ends up equal to the leader's, whatever it was. */
    @ParameterizedTest
    @MethodSource("figureSeven")
    void the_leader_makes_any_log_match_its_own(List<Entry> followerLog) {
        var leader =
                TestNode.restarted(1, new HardState(7, 0, 0), Messages.log(1, 1, 1, 4, 4, 5, 5, 6, 6, 6), 1L, 2L, 3L);
        var follower = TestNode.restarted(2, new HardState(7, 0, 0), followerLog, 1L, 2L, 3L);
        // The third member only votes, so that there is a majority for the leader.
        TestCluster cluster = TestCluster.of(List.of(leader, follower, TestNode.of(3, 1L, 2L, 3L)));

        cluster.elect(1);
        cluster.tick(2 * TestNode.HEARTBEAT_TICKS);

        assertThat(follower.log()).isEqualTo(leader.log()).hasSize(11);
    }

    static Stream<List<Entry>> figureSeven() {
        return Stream.of(
                Messages.log(1, 1, 1, 4, 4, 5, 5, 6, 6),
                Messages.log(1, 1, 1, 4),
                Messages.log(1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6),
                Messages.log(1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7),
                Messages.log(1, 1, 1, 4, 4, 4, 4),
                Messages.log(1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3));
    }

    /** §5.3, last paragraph: one rejection for each conflicting term, not one for each entry. */
    @Test
    void a_long_conflict_is_skipped_term_by_term() {
        TestNode follower = TestNode.restarted(
                1, new HardState(3, 0, 0), Messages.log(1, 2, 2, 2, 2, 2, 2, 3, 3, 3, 3), 1L, 2L, 3L);

        List<Message> replies = follower.receive(Messages.appendRequest(9, 2, 2, 9, 0));

        assertThat(replies).containsExactly(new Message.AppendReply(new Message.Header(9, 1, 2), false, 9, 7, 2, 0));
    }

    @Test
    void the_leader_skips_its_own_terms_that_cannot_match() {
        TestNode leader =
                TestNode.restarted(1, new HardState(8, 0, 0), Messages.log(1, 4, 4, 4, 4, 4, 4, 4, 4), 1L, 2L, 3L);
        elect(leader);

        List<Message> next =
                leader.receive(new Message.AppendReply(Messages.header(leader.term(), 2), false, 9, 7, 3, 0));

        assertThat(next).singleElement().isInstanceOfSatisfying(Message.AppendRequest.class, request -> {
            assertThat(request.previousIndex()).isEqualTo(1);
            assertThat(request.previousTerm()).isEqualTo(1);
        });
    }

    /** §5.3: the leader retries indefinitely. Its heartbeats also detect lost requests. */
    @Test
    void lost_entries_are_sent_again() {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect(1);
        cluster.drop(message -> message instanceof Message.AppendRequest request
                && !request.entries().isEmpty());
        cluster.member(1).propose("x");
        cluster.deliverAll();

        cluster.heal();
        cluster.tick(TestNode.HEARTBEAT_TICKS);

        assertThat(cluster.members())
                .allSatisfy(member -> assertThat(member.applied).containsExactly("x"));
    }

    /** §5.3, Leader Append-Only; §8: a new leader begins its term with an empty entry. */
    @Test
    void a_new_leader_appends_an_empty_entry_to_its_log() {
        TestNode leader = TestNode.restarted(1, new HardState(4, 0, 0), Messages.log(1, 4), 1L, 2L, 3L);

        elect(leader);

        assertThat(leader.log()).containsExactly("1:1", "4:2", "5:3");
        assertThat(leader.outputs(Output.Persist.class))
                .flatExtracting(Output.Persist::entries)
                .extracting(Entry::kind)
                .containsExactly(EntryKind.NOOP);
    }

    /**
     * §5.4.2 and figure 8: replicating an entry of an older term does not commit it; committing an entry of the current
     * term does.
     */
    @Test
    void an_entry_of_an_older_term_is_committed_only_with_one_of_the_current_term() {
        TestNode leader = TestNode.restarted(1, new HardState(4, 0, 0), Messages.log(1, 2), 1L, 2L, 3L);
        elect(leader);

        leader.receive(Messages.appendAccepted(leader.term(), 2, 2));
        assertThat(leader.commitIndex()).isZero();
        leader.receive(Messages.appendAccepted(leader.term(), 2, 3));

        assertThat(leader.commitIndex()).isEqualTo(3);
        assertThat(leader.applied).containsExactly("1:1", "2:2");
    }

    /** Thesis §10.2.1: the leader writes to its disk in parallel and may commit before its own write completes. */
    @Test
    void the_leader_sends_while_it_writes() {
        TestNode leader = leaderOf(1L, 2L, 3L);
        leader.pauseDisk();

        assertThat(leader.propose("x")).isNotEmpty().allMatch(Message.AppendRequest.class::isInstance);

        leader.receive(Messages.appendAccepted(1, 2, 2));
        assertThat(leader.commitIndex()).as("its own copy does not count yet").isEqualTo(1);
        leader.receive(Messages.appendAccepted(1, 3, 2));
        assertThat(leader.commitIndex()).as("the others are a majority").isEqualTo(2);
        assertThat(leader.applied).as("applied only when durable here").isEmpty();
        leader.resumeDisk();
        assertThat(leader.applied).containsExactly("x");
    }

    @Test
    void the_leaders_own_copy_counts_when_it_is_durable() {
        TestNode leader = leaderOf(1L, 2L, 3L);
        leader.pauseDisk();
        leader.propose("x");
        leader.receive(Messages.appendAccepted(1, 2, 2));

        leader.resumeDisk();

        assertThat(leader.applied).containsExactly("x");
    }

    /** Figure 2: a follower acknowledges entries once they are durable. */
    @Test
    void a_follower_acknowledges_only_what_is_durable() {
        TestNode follower = TestNode.of(1, 1L, 2L, 3L);
        follower.receive(Messages.appendRequest(1, 2, 0, 0, 0));
        follower.pauseDisk();

        assertThat(follower.receive(Messages.appendRequest(1, 2, 0, 0, 0, Messages.entry(1, 1))))
                .isEmpty();
        assertThat(follower.receive(Messages.appendRequest(1, 2, 1, 1, 0)))
                .containsExactly(new Message.AppendReply(
                        accepted(1, 0).header(), true, 0, Message.AppendReply.WAITING_FOR_DISK, 0, 0));

        assertThat(follower.resumeDisk()).containsExactly(accepted(1, 1));
    }

    @Test
    void a_pending_acknowledgement_is_dropped_when_its_term_ends() {
        TestNode follower = TestNode.of(1, 1L, 2L, 3L);
        follower.receive(Messages.appendRequest(1, 2, 0, 0, 0));
        follower.pauseDisk();
        follower.receive(Messages.appendRequest(1, 2, 0, 0, 0, Messages.entry(1, 1), Messages.entry(1, 2)));
        follower.receive(Messages.appendRequest(2, 3, 0, 0, 0, Messages.entry(2, 1)));

        assertThat(follower.resumeDisk()).containsExactly(accepted(2, 1));
    }

    private static Message.AppendReply accepted(long term, long index) {
        return new Message.AppendReply(new Message.Header(term, 1, term == 1 ? 2 : 3), true, index, 0, 0, 0);
    }

    /** Thesis §10.2.1, pipelining: the leader sends the next request without waiting for replies, up to the window. */
    @Test
    void requests_are_pipelined_up_to_the_window() {
        TestNode leader = leaderOf(1L, 2L);
        leader.outbox.clear();

        for (int i = 0; i < 10; i++) {
            leader.propose("x" + i);
        }
        assertThat(leader.outbox).hasSize(TestNode.LIMITS.inflightCountMax());
        List<Message> more = leader.receive(Messages.appendAccepted(1, 2, 3));

        assertThat(more)
                .as("waiting entries are sent together")
                .singleElement()
                .isInstanceOfSatisfying(
                        Message.AppendRequest.class,
                        request -> assertThat(request.entries()).hasSize(6));
    }

    @Test
    void a_request_respects_its_size_limit() {
        TestNode leader = TestNode.restarted(
                1, new HardState(1, 0, 0), Messages.log(1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1), 1L, 2L);
        elect(leader);

        List<Message> sent = leader.receive(new Message.AppendReply(Messages.header(2, 2), false, 13, 0, 0, 0));

        assertThat(sent).singleElement().isInstanceOfSatisfying(Message.AppendRequest.class, request -> {
            int sizeBytes =
                    request.entries().stream().mapToInt(Entry::sizeBytes).sum();
            assertThat(sizeBytes).isPositive().isLessThanOrEqualTo(TestNode.LIMITS.appendSizeBytesMax());
        });
    }

    /** Not in the paper: a leader that cannot commit must not use unlimited memory. */
    @Test
    void proposals_beyond_the_limit_are_rejected_until_some_are_applied() {
        TestNode leader = leaderOf(1L, 2L);
        String large = "x".repeat(1_900);
        leader.propose(large);
        leader.propose(large);
        leader.propose(large);
        assertThat(leader.outputs(Output.ProposalsDropped.class))
                .singleElement()
                .satisfies(dropped -> assertThat(dropped.reason()).isEqualTo(Output.RejectionReason.OVERLOADED));

        leader.receive(Messages.appendAccepted(1, 2, 3));
        leader.propose(large);

        assertThat(leader.outputs(Output.ProposalsDropped.class)).hasSize(1);
    }

    @Test
    void of_several_proposals_those_within_the_limit_are_accepted() {
        TestNode leader = leaderOf(1L, 2L);
        byte[] large = new byte[1_900];

        leader.step(new Input.Proposed(List.of(large, large, large)));

        assertThat(leader.lastIndex()).isEqualTo(3);
        assertThat(leader.outputs(Output.ProposalsDropped.class))
                .singleElement()
                .satisfies(dropped -> assertThat(dropped.payloads()).hasSize(1));
    }

    /** Not in the paper: a follower that does not reply must not fill the queues on its way. */
    @Test
    void the_window_is_limited_in_bytes() {
        TestNode leader = leaderOf(1L, 2L);
        leader.outbox.clear();

        leader.propose("x".repeat(600));
        leader.propose("x".repeat(600));
        leader.propose("x".repeat(600));
        assertThat(leader.outbox).hasSize(2);

        assertThat(leader.receive(Messages.appendAccepted(1, 2, 2))).hasSize(1);
    }

    /** Not in the paper: after a change of leader, many large proposals may wait on a follower. */
    @Test
    void a_follower_forwards_proposals_in_messages_of_limited_size() {
        TestNode follower = TestNode.of(1, 1L, 2L, 3L);
        follower.receive(Messages.appendRequest(1, 2, 0, 0, 0));
        List<byte[]> proposals =
                Stream.of(90, 90, 90, 500, 10, 10).map(byte[]::new).toList();

        List<Message> messages = follower.step(new Input.Proposed(proposals));

        assertThat(messages)
                .map(message -> ((Message.ForwardedProposals) message)
                        .payloads().stream().map(payload -> payload.length).toList())
                .containsExactly(List.of(90, 90), List.of(90), List.of(500), List.of(10, 10));
    }

    /** Not in the paper: after a leadership transfer, proposals may still be on their way to the former leader. */
    @Test
    void proposals_that_were_forwarded_in_an_earlier_term_go_to_the_new_leader() {
        TestNode follower = TestNode.of(1, 1L, 2L, 3L);
        follower.receive(Messages.appendRequest(2, 2, 0, 0, 0));

        List<Message> messages =
                follower.receive(new Message.ForwardedProposals(Messages.header(1, 3), List.of(new byte[1])));

        assertThat(messages)
                .singleElement()
                .isInstanceOfSatisfying(
                        Message.ForwardedProposals.class,
                        message -> assertThat(message.header()).isEqualTo(new Message.Header(2, 1, 2)));
    }

    @Test
    void proposals_that_were_forwarded_in_an_earlier_term_are_returned_during_the_election() {
        TestNode follower = TestNode.of(1, 1L, 2L, 3L);
        follower.receive(Messages.voteRequest(2, 2, 0, 0));

        follower.receive(new Message.ForwardedProposals(Messages.header(1, 3), List.of(new byte[1])));

        assertThat(follower.outputs(Output.ProposalsDropped.class))
                .map(Output.ProposalsDropped::reason)
                .containsExactly(Output.RejectionReason.NO_LEADER);
    }

    /** Not in the paper: of applied entries only the newest are in memory; a follower gets older ones from disk. */
    @Test
    void entries_that_are_only_on_disk_are_read_for_a_follower() {
        TestCluster cluster = clusterWithFollowerBehindMemory();

        cluster.heal();
        cluster.tick(4 * TestNode.HEARTBEAT_TICKS);

        assertThat(cluster.member(3).applied)
                .isEqualTo(cluster.member(1).applied)
                .hasSize(40);
        assertThat(cluster.member(1).outputs(Output.ReadEntries.class)).hasSizeGreaterThan(3);
        assertThat(cluster.delivered(Message.SnapshotChunk.class)).isEmpty();
    }

    @Test
    void a_follower_gets_a_snapshot_if_the_log_on_disk_cannot_be_read() {
        TestCluster cluster = clusterWithFollowerBehindMemory();
        cluster.member(1).failNext(TestNode.DiskRequest.READ_ENTRIES);

        cluster.heal();
        cluster.tick(4 * TestNode.HEARTBEAT_TICKS);

        assertThat(cluster.member(3).applied).isEqualTo(cluster.member(1).applied);
        assertThat(cluster.delivered(Message.SnapshotChunk.class)).isNotEmpty();
    }

    /** Member 1 leads and has 40 commands, a tenth of them in memory. Member 3 has none. */
    private static TestCluster clusterWithFollowerBehindMemory() {
        var config = TestNode.config(1);
        var limits = new RaftConfig.Limits(200, 4, 1_000, 4, 4_000, 400);
        var small = new RaftConfig(1, config.seed(), config.timing(), limits, true, true);
        var voters = new Membership(List.of(1L, 2L, 3L), List.of());
        TestCluster cluster = TestCluster.of(
                List.of(TestNode.of(small, voters), TestNode.of(2, 1L, 2L, 3L), TestNode.of(3, 1L, 2L, 3L)));
        cluster.isolate(3);
        cluster.elect(1);
        for (int i = 0; i < 40; i++) {
            cluster.member(1).propose(i + "x".repeat(70));
            cluster.deliverAll();
        }
        return cluster;
    }

    private static boolean isAccepted(List<Message> replies) {
        return replies.size() == 1 && replies.get(0) instanceof Message.AppendReply reply && reply.isAccepted();
    }

    /** A leader of term 1 whose empty entry is committed. */
    private static TestNode leaderOf(Long... voters) {
        TestNode leader = TestNode.of(1, voters);
        elect(leader);
        for (long voter : voters) {
            leader.receive(Messages.appendAccepted(leader.term(), voter, 1));
        }
        return leader;
    }

    private static void elect(TestNode member) {
        while (member.role() != RoleName.LEADER) {
            member.tick(1);
            for (long voter : member.status().membership().voters()) {
                member.receive(Messages.preVoteGranted(member.term() + 1, voter));
                member.receive(Messages.voteGranted(member.term(), voter));
            }
        }
    }

    /** Not in the paper. */
    @Test
    void entries_stay_in_memory_only_while_a_follower_of_this_member_needs_them() {
        for (long leader : List.of(1L, 2L)) {
            TestCluster cluster = TestCluster.of(3);
            cluster.elect(1);
            cluster.isolate(3);
            for (int i = 0; i < 4; i++) {
                cluster.member(1).propose("v".repeat(150));
                cluster.deliverAll();
            }
            cluster.member(1).step(new Input.TransferRequested(leader));
            cluster.deliverAll();

            cluster.heal();
            cluster.tick(4 * TestNode.HEARTBEAT_TICKS);

            assertThat(cluster.member(3).applied.size()).isEqualTo(4);
            assertThat(cluster.member(leader).outputs(Output.ReadEntries.class).isEmpty())
                    .as("leader %d", leader)
                    .isEqualTo(leader == 1);
        }
    }
}
