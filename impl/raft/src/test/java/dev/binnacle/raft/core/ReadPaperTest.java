package dev.binnacle.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.raft.ServerIds;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Thesis §6.4: linearizable reads without log entries, step by step. */
class ReadPaperTest {
    /** Step 1: a new leader first commits an entry of its term. Earlier reads wait for it. */
    @Test
    void reads_wait_for_the_first_commit_of_the_term() {
        TestCluster cluster = TestCluster.of(3);
        cluster.drop(message -> message instanceof Message.AppendReply);
        cluster.elect(1);
        cluster.member(1).step(new Input.ReadRequested(7));
        cluster.deliverAll();
        assertThat(served(cluster.member(1))).isEmpty();

        cluster.heal();
        cluster.tick(TestNode.HEARTBEAT_TICKS);

        assertThat(served(cluster.member(1))).containsExactly(new Output.ServeRead(7, 1));
    }

    /**
     * Steps 2 and 3: the leader notes its commit index, then a majority confirms its leadership by replying to a new
     * request.
     */
    @Test
    void a_read_waits_for_a_majority() {
        TestCluster cluster = clusterWithOneCommand();
        TestNode leader = cluster.member(1);
        leader.outbox.clear();

        leader.step(new Input.ReadRequested(7));
        assertThat(served(leader)).isEmpty();
        cluster.deliverAll();

        assertThat(served(leader)).containsExactly(new Output.ServeRead(7, 2));
    }

    @Test
    void a_reply_to_an_earlier_request_confirms_no_read() {
        TestCluster cluster = clusterWithOneCommand();
        TestNode leader = cluster.member(1);
        leader.step(new Input.ReadRequested(7));
        cluster.deliverAll();
        leader.step(new Input.ReadRequested(8));

        leader.receive(Messages.appendAcceptedInRound(1, 2, 2, 1));
        assertThat(served(leader)).hasSize(1);
        leader.receive(Messages.appendAcceptedInRound(1, 2, 2, 2));

        assertThat(served(leader)).hasSize(2);
    }

    /** §6.4: one round of heartbeats serves all waiting reads. */
    @Test
    void reads_share_rounds() {
        TestCluster cluster = clusterWithOneCommand();
        cluster.clearDelivered();

        for (int read = 0; read < 100; read++) {
            cluster.member(1).step(new Input.ReadRequested(read));
        }
        cluster.deliverAll();

        assertThat(served(cluster.member(1))).hasSize(100);
        assertThat(cluster.delivered(Message.AppendRequest.class))
                .as("two rounds to two followers")
                .hasSize(4);
    }

    /** §6.4, last paragraphs: a follower requests the read index from the leader and serves the read itself. */
    @Test
    void reads_of_a_follower_share_read_index_requests() {
        TestCluster cluster = clusterWithOneCommand();
        cluster.clearDelivered();

        for (int read = 0; read < 100; read++) {
            cluster.member(2).step(new Input.ReadRequested(read));
        }
        cluster.deliverAll();

        assertThat(served(cluster.member(2))).hasSize(100).allMatch(read -> read.index() == 2);
        assertThat(cluster.delivered(Message.ReadIndexRequest.class)).hasSize(2);
    }

    @Test
    void among_four_voters_the_read_of_a_follower_waits_for_a_third() {
        TestCluster cluster = TestCluster.of(4);
        cluster.elect(1);
        cluster.deliverAll();
        cluster.drop(message -> message.to() > 2);
        cluster.member(2).step(new Input.ReadRequested(7));
        cluster.deliverAll();
        assertThat(served(cluster.member(2))).isEmpty();

        cluster.heal();
        cluster.tick(TestNode.HEARTBEAT_TICKS);

        assertThat(served(cluster.member(2))).containsExactly(new Output.ServeRead(7, 1));
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "3, 1", "4, -1", "5, -1"})
    void a_follower_confirms_its_leader_only_if_the_two_are_a_majority_of_the_voters(int voterCount, long index) {
        TestCluster cluster = TestCluster.of(voterCount);
        cluster.elect(1);
        cluster.deliverAll();

        assertThat(cluster.member(1).readIndexFor(2, 1)).isEqualTo(index);
    }

    @Test
    void a_request_confirms_nothing_in_another_term_from_a_stranger_or_at_a_follower() {
        TestCluster cluster = clusterWithOneCommand();
        TestNode leader = cluster.member(1);

        assertThat(leader.readIndexFor(2, 1)).isEqualTo(2);
        assertThat(List.of(
                        leader.readIndexFor(2, 0),
                        leader.readIndexFor(2, 2),
                        leader.readIndexFor(1, 1),
                        leader.readIndexFor(9, 1),
                        leader.readIndexFor(ServerIds.of(2, 1), 1),
                        cluster.member(3).readIndexFor(2, 1)))
                .containsOnly(Consensus.NOT_CONFIRMED);
    }

    @Test
    void a_lost_read_index_request_is_sent_again() {
        TestCluster cluster = clusterWithOneCommand();
        cluster.drop(message -> message instanceof Message.ReadIndexRequest);
        cluster.member(2).step(new Input.ReadRequested(7));
        cluster.deliverAll();

        cluster.heal();
        cluster.tick(TestNode.HEARTBEAT_TICKS);

        assertThat(served(cluster.member(2))).containsExactly(new Output.ServeRead(7, 2));
    }

    /**
     * A reply that was in flight when the follower crashed may have an older index and must not match a new request.
     */
    @Test
    void a_reply_to_a_request_from_before_a_crash_is_ignored() {
        TestNode before = follower(1);
        TestNode after = follower(2);

        long oldRequestId = sendReadIndexRequest(before);
        sendReadIndexRequest(after);
        after.receive(new Message.ReadIndexReply(Messages.header(1, 2), oldRequestId, 0));

        assertThat(served(after)).isEmpty();
    }

    private static TestNode follower(long seed) {
        var config = new RaftConfig(1, seed, TestNode.TIMING, TestNode.LIMITS, true, true);
        TestNode member = TestNode.of(config, new Membership(List.of(1L, 2L, 3L), List.of()));
        member.receive(Messages.appendRequest(1, 2, 0, 0, 0));
        return member;
    }

    private static long sendReadIndexRequest(TestNode follower) {
        List<Message> requests = follower.step(new Input.ReadRequested(7));
        return ((Message.ReadIndexRequest) requests.get(0)).readId();
    }

    @Test
    void a_leader_that_steps_down_fails_its_reads() {
        TestCluster cluster = clusterWithOneCommand();
        cluster.isolate(1);
        cluster.member(1).step(new Input.ReadRequested(7));

        cluster.member(1).tick(2 * TestNode.ELECTION_TICKS);

        assertThat(cluster.member(1).outputs(Output.ReadFailed.class))
                .containsExactly(new Output.ReadFailed(7, Output.RejectionReason.LEADER_CHANGED));
    }

    @Test
    void a_follower_whose_leader_changes_fails_its_reads() {
        TestCluster cluster = clusterWithOneCommand();
        cluster.isolate(1);
        cluster.member(2).step(new Input.ReadRequested(7));

        cluster.tick(3 * TestNode.ELECTION_TICKS);

        assertThat(cluster.member(2).outputs(Output.ReadFailed.class))
                .containsExactly(new Output.ReadFailed(7, Output.RejectionReason.LEADER_CHANGED));
    }

    @Test
    void without_a_leader_a_read_fails_at_once() {
        TestNode member = TestNode.of(1, 1L, 2L, 3L);

        member.step(new Input.ReadRequested(7));

        assertThat(member.outputs(Output.ReadFailed.class))
                .containsExactly(new Output.ReadFailed(7, Output.RejectionReason.NO_LEADER));
    }

    /** Member 1 of three leads; one command is applied on all members. */
    private static TestCluster clusterWithOneCommand() {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect(1).propose("x");
        cluster.deliverAll();
        return cluster;
    }

    private static List<Output.ServeRead> served(TestNode member) {
        return member.outputs(Output.ServeRead.class);
    }
}
