package dev.binnacle.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.raft.SnapshotMeta;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Raft §7 (log compaction), paragraph by paragraph, with chunks and crashes. */
class SnapshotPaperTest {
    /**
     * §7: entries covered by a snapshot are dropped; index and term of the last one are kept for the consistency check.
     */
    @Test
    void a_compacted_log_still_checks_the_entry_before_its_first() {
        TestNode leader = soleLeaderWith("a", "b", "c");

        leader.takeSnapshot(0);
        leader.propose("d");

        assertThat(leader.status().positions().firstIndex()).isEqualTo(5);
        assertThat(leader.lastIndex()).isEqualTo(5);
        assertThat(leader.applied).containsExactly("a", "b", "c", "d");
    }

    @Test
    void a_member_restarts_from_snapshot_and_log() {
        TestNode leader = soleLeaderWith("a", "b", "c");
        leader.takeSnapshot(1);
        leader.propose("d");

        leader.restart();
        leader.tick(1);
        leader.propose("e");

        assertThat(leader.applied).containsExactly("a", "b", "c", "d", "e");
    }

    /** §7: a follower that needs compacted entries gets the snapshot in chunks, then the entries after it. */
    @Test
    void a_follower_far_behind_gets_a_snapshot_and_then_entries() {
        TestCluster cluster = clusterWithSlowFollower();

        cluster.heal();
        cluster.tick(4 * TestNode.HEARTBEAT_TICKS);

        assertThat(cluster.member(3).applied)
                .isEqualTo(cluster.member(1).applied)
                .hasSize(21);
        assertThat(cluster.delivered(Message.SnapshotChunk.class)).hasSizeGreaterThan(3);
    }

    /** The follower would answer that it has all of it, and ask for it again. */
    @Test
    void a_leader_that_has_applied_nothing_sends_no_snapshot() {
        TestNode leader = TestNode.of(1, 1L, 2L, 3L);
        while (leader.role() != RoleName.LEADER) {
            leader.tick(1);
            leader.receive(Messages.preVoteGranted(leader.term() + 1, 2));
            leader.receive(Messages.voteGranted(leader.term(), 2));
        }

        List<Message> sent =
                leader.receive(new Message.AppendReply(Messages.header(leader.term(), 2), false, 0, 0, 0, 0));

        assertThat(leader.outputs(Output.ReadSnapshotChunk.class)).isNotEmpty();
        assertThat(sent).noneMatch(Message.SnapshotChunk.class::isInstance);
    }

    @Test
    void a_snapshot_transfer_resumes_after_a_lost_connection() {
        TestCluster cluster = clusterWithSlowFollower();
        cluster.drop(message -> message instanceof Message.SnapshotChunk chunk && chunk.offset() >= 12);
        cluster.tick(4 * TestNode.HEARTBEAT_TICKS);
        cluster.clearDelivered();

        cluster.heal();
        cluster.tick(2 * TestNode.ELECTION_TICKS);

        assertThat(cluster.member(3).applied).isEqualTo(cluster.member(1).applied);
        assertThat(cluster.delivered(Message.SnapshotChunk.class)).isNotEmpty().allMatch(chunk -> chunk.offset() >= 12);
    }

    /** §7: if the snapshot is a prefix of the log, the entries after it are kept. */
    @Test
    void a_snapshot_of_a_prefix_of_the_log_changes_nothing() {
        TestNode follower = TestNode.restarted(1, new HardState(1, 0, 0), Messages.log(1, 1, 1), 1L, 2L, 3L);
        var meta = new SnapshotMeta(2, 1, new Membership(List.of(1L, 2L, 3L), List.of()));

        List<Message> replies =
                follower.receive(new Message.SnapshotChunk(Messages.header(1, 2), meta, 0, new byte[] {'x'}, true));

        assertThat(replies).containsExactly(new Message.AppendReply(new Message.Header(1, 1, 2), true, 2, 0, 0, 0));
        assertThat(follower.lastIndex()).isEqualTo(3);
        assertThat(follower.commitIndex()).isEqualTo(2);
    }

    /** §7: a log that conflicts with the snapshot is discarded; the membership is taken from the snapshot. */
    @Test
    void a_snapshot_replaces_a_log_that_conflicts() {
        TestNode follower = TestNode.restarted(1, new HardState(1, 0, 0), Messages.log(1, 1, 1), 1L, 2L, 3L);
        var membership = new Membership(List.of(1L, 2L, 4L), List.of());

        List<Message> replies = follower.receive(new Message.SnapshotChunk(
                Messages.header(2, 2), new SnapshotMeta(2, 2, membership), 0, new byte[] {'x'}, true));

        assertThat(follower.applied).containsExactly("x");
        assertThat(follower.status().positions()).isEqualTo(new RaftStatus.Positions(3, 2, 2, 2));
        assertThat(follower.status().membership()).isEqualTo(membership);
        assertThat(replies).contains(new Message.SnapshotReply(new Message.Header(2, 1, 2), 2, 1, true));
    }

    /** Figure 2, persistent state: after a crash the member would otherwise have the snapshot of a later term. */
    @Test
    void a_snapshot_is_restored_when_the_term_of_its_leader_is_durable() {
        TestNode follower = TestNode.restarted(1, new HardState(1, 0, 0), Messages.log(1), 1L, 2L, 3L);
        var meta = new SnapshotMeta(2, 2, new Membership(List.of(1L, 2L, 3L), List.of()));
        follower.pauseDisk();

        follower.receive(new Message.SnapshotChunk(Messages.header(2, 2), meta, 0, new byte[] {'x'}, true));
        assertThat(follower.outputs(Output.RestoreSnapshot.class)).isEmpty();

        follower.resumeDisk();
        assertThat(follower.applied).containsExactly("x");
    }

    @Test
    void a_snapshot_whose_restore_has_failed_is_accepted_again() {
        TestNode follower = TestNode.restarted(1, new HardState(2, 0, 0), Messages.log(1), 1L, 2L, 3L);
        var meta = new SnapshotMeta(2, 2, new Membership(List.of(1L, 2L, 3L), List.of()));
        var chunk = new Message.SnapshotChunk(Messages.header(2, 2), meta, 0, new byte[] {'x'}, true);
        follower.failNext(TestNode.DiskRequest.RESTORE);
        follower.receive(chunk);
        assertThat(follower.applied).isEmpty();

        follower.receive(chunk);

        assertThat(follower.applied).containsExactly("x");
    }

    /** §7: entries that arrive after the last chunk make the snapshot superfluous, and are not removed by it. */
    @Test
    void a_snapshot_does_not_replace_entries_that_arrive_before_it_is_restored() {
        TestNode follower = TestNode.restarted(1, new HardState(1, 0, 0), Messages.log(1), 1L, 2L, 3L);
        var meta = new SnapshotMeta(2, 2, new Membership(List.of(1L, 2L, 3L), List.of()));
        follower.pauseDisk();
        follower.receive(new Message.SnapshotChunk(Messages.header(2, 2), meta, 0, new byte[] {'x'}, true));

        follower.receive(Messages.appendRequest(
                2, 2, 1, 1, 0, Messages.entry(2, 2), Messages.entry(2, 3), Messages.entry(2, 4)));
        follower.resumeDisk();

        assertThat(follower.outputs(Output.RestoreSnapshot.class)).isEmpty();
        assertThat(follower.log()).containsExactly("1:1", "2:2", "2:3", "2:4");
    }

    @Test
    void a_snapshot_from_another_leader_restarts_the_transfer() {
        TestNode follower = TestNode.of(1, 1L, 2L, 3L);
        var meta = new SnapshotMeta(5, 1, new Membership(List.of(1L, 2L, 3L), List.of()));
        follower.receive(new Message.SnapshotChunk(Messages.header(1, 2), meta, 0, new byte[] {'x'}, false));

        List<Message> replies =
                follower.receive(new Message.SnapshotChunk(Messages.header(2, 3), meta, 1, new byte[] {'y'}, true));

        assertThat(replies).containsExactly(new Message.SnapshotReply(new Message.Header(2, 1, 3), 5, 0, false));
    }

    /** No log entry has the initial voters, so a joining member needs a snapshot even if the log is complete. */
    @Test
    void a_joining_member_begins_with_a_snapshot() {
        TestCluster cluster = TestCluster.of(1);
        TestNode leader = cluster.elect(1);
        cluster.add(TestNode.of(TestNode.config(2), Membership.EMPTY));
        leader.propose("a");

        leader.step(new Input.ChangeProposed(Messages.change(ConfigurationChange.Kind.ADD_LEARNER, 2)));
        cluster.tick(2);

        assertThat(cluster.member(2).applied).containsExactly("a");
        assertThat(cluster.member(2).status().membership()).isEqualTo(new Membership(List.of(1L), List.of(2L)));
        assertThat(cluster.delivered(Message.SnapshotChunk.class)).isNotEmpty();
    }

    /** If the log is compacted beyond a snapshot during its transfer, the next snapshot follows. */
    @Test
    void a_snapshot_overtaken_by_compaction_is_followed_by_the_next() {
        TestCluster cluster = clusterWithSlowFollower();
        cluster.heal();
        cluster.drop(message -> message instanceof Message.SnapshotReply reply && reply.isRestored());
        cluster.tick(2 * TestNode.HEARTBEAT_TICKS);
        cluster.isolate(3);
        for (int i = 0; i < 10; i++) {
            cluster.member(1).propose("z" + i);
            cluster.deliverAll();
        }
        cluster.member(1).takeSnapshot(0);

        cluster.heal();
        cluster.tick(4 * TestNode.ELECTION_TICKS);

        assertThat(cluster.member(3).applied)
                .isEqualTo(cluster.member(1).applied)
                .hasSize(31);
    }

    /** Not in the paper: an I/O error in a transfer delays it, but does not end it. */
    @ParameterizedTest
    @EnumSource(names = {"READ_CHUNK", "STORE_CHUNK", "RESTORE"})
    void a_snapshot_is_transferred_after_a_request_failed(TestNode.DiskRequest request) {
        TestCluster cluster = clusterWithSlowFollower();
        cluster.members().forEach(member -> member.failNext(request));

        cluster.tick(8 * TestNode.ELECTION_TICKS);

        assertThat(cluster.member(3).applied).isEqualTo(cluster.member(1).applied);
        assertThat(cluster.members()).anyMatch(member -> !member.hasPendingFailure());
    }

    private static TestNode soleLeaderWith(String... commands) {
        TestNode leader = TestNode.of(1, 1L);
        leader.tick(1);
        for (String command : commands) {
            leader.propose(command);
        }
        return leader;
    }

    /** Member 1 of three leads, has applied 21 commands and compacted its log; member 3 has only the first command. */
    private static TestCluster clusterWithSlowFollower() {
        TestCluster cluster = TestCluster.of(3);
        cluster.elect(1).propose("a");
        cluster.deliverAll();
        cluster.isolate(3);
        for (int i = 0; i < 20; i++) {
            cluster.member(1).propose("c" + i);
            cluster.deliverAll();
        }
        cluster.member(1).takeSnapshot(2);
        cluster.heal();
        return cluster;
    }
}
