package dev.binnacle.replication.consensus.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.raft.ServerIds;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.BareReplica;
import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.replication.fake.FakeCore;
import dev.binnacle.replication.fake.FakeProcess;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.statemachine.storage.AppliedState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ticks, progress, and the outputs of the core that go to other agents. */
class ConsensusAgentTest {
    private static final Message.Header FROM_LEADER = new Message.Header(1, 2, 1);
    private static final SnapshotMeta META = new SnapshotMeta(30, 1, Membership.EMPTY);

    private final AgentWithFakeCore member = new AgentWithFakeCore();
    private final BareReplica node = member.node;
    private final FakeCore core = member.core;
    private final ConsensusState state = node.context.state();

    private int ticksAfter(long durationMs) {
        node.clock.advanceMs(durationMs);
        return core.inputsOf(Input.Tick.class).size();
    }

    private static Input append(List<Entry> entries) {
        return new Input.Received(new Message.AppendRequest(FROM_LEADER, 3, 1, entries, 3, 0));
    }

    private void setStatus(long commitIndex, Map<Long, Long> matchIndexes) {
        setStatus(commitIndex, commitIndex, matchIndexes);
    }

    private void setStatus(long lastIndex, long commitIndex, Map<Long, Long> matchIndexes) {
        matchIndexes.keySet().forEach(id -> node.transport.setConnectedForMs(id, 1));
        var positions = new RaftStatus.Positions(1, lastIndex, commitIndex, 0);
        core.status = new RaftStatus(RoleName.LEADER, HardState.INITIAL, 1, positions, Membership.EMPTY, matchIndexes);
    }

    @Test
    void the_core_gets_two_ticks_in_a_heartbeat_interval_also_if_one_is_a_little_late() {
        assertThat(ticksAfter(49)).isZero();
        assertThat(ticksAfter(1)).isOne();

        node.clock.skipMs(60);
        assertThat(ticksAfter(39)).isEqualTo(2);
        assertThat(ticksAfter(1)).isEqualTo(3);
    }

    @Test
    void the_ticks_of_a_pause_are_not_repeated() {
        node.clock.skipMs(10_000);

        assertThat(ticksAfter(24)).isOne();
        assertThat(ticksAfter(1)).isEqualTo(2);
    }

    @Test
    void the_agent_counts_ticks_progress_and_items_as_work() {
        node.environment.thread("consensus").stall();
        member.emit(new Output.Persist(1, new HardState(1, 0, 0), List.of()));
        assertThat(member.agent.doWork()).as("an item, and what was applied").isEqualTo(2);
        node.clock.advanceMs(50);
        assertThat(member.agent.doWork()).as("a tick, and what is durable").isEqualTo(2);
        assertThat(member.agent.doWork()).isZero();
    }

    private void propose(int count) {
        for (int i = 0; i < count; i++) {
            member.client.proposeOnce(new byte[] {2, 1});
        }
        node.clock.settle();
    }

    @Test
    void after_a_burst_a_proposer_that_the_agent_has_interrupted_adds_to_the_same_batch() {
        member.elect(1);
        node.clock.whenGivingWay(() -> member.client.proposeOnce(new byte[] {2, 2}));

        propose(3);
        propose(1);

        assertThat(core.inputsOf(Input.Proposed.class))
                .extracting(batch -> batch.payloads().size())
                .containsExactly(3, 2);
    }

    @Test
    void the_agent_gives_way_only_for_the_first_four_lone_proposals_after_a_burst() {
        List<Integer> turns = new ArrayList<>();
        member.elect(1);
        node.clock.whenGivingWay(
                () -> turns.add(core.inputsOf(Input.Proposed.class).size()));

        for (int count : new int[] {1, 1, 2, 1, 1, 1, 1, 1, 1}) {
            propose(count);
            node.clock.advanceMs(50);
        }

        assertThat(turns).containsExactly(3, 4, 5, 6);
    }

    @Test
    void the_core_learns_once_what_is_durable_and_what_is_applied() {
        List<Entry> entries = List.of(AgentWithFakeCore.fourthEntry(1));
        node.clock.advanceMs(50);

        member.emit(new Output.Persist(1, null, entries), new Output.Apply(entries));
        node.clock.advanceMs(200);

        assertThat(core.inputsOf(Input.Persisted.class)).containsExactly(new Input.Persisted(1));
        assertThat(core.inputsOf(Input.Applied.class)).containsExactly(new Input.Applied(3), new Input.Applied(4));
        assertThat(node.machine.publishedCount).isOne();
    }

    @Test
    void the_status_is_published_after_a_tick_after_an_election_and_on_request() {
        List<Long> seen = new ArrayList<>();
        Runnable look = () -> seen.add(state.raftStatus().positions().commitIndex());

        setStatus(1, Map.of());
        member.emit();
        look.run();
        node.clock.advanceMs(50);
        look.run();
        setStatus(2, Map.of());
        member.elect(1);
        look.run();
        setStatus(3, Map.of());
        member.client.withCurrentStatus(look);
        node.clock.settle();

        assertThat(seen).containsExactly(0L, 1L, 2L, 3L);
    }

    @Test
    void the_core_knows_servers_and_everybody_else_their_members() {
        long server = ServerIds.of(2, 1);
        setStatus(0, Map.of(server, 7L));
        member.emit(new Output.MembershipChanged(new Membership(List.of(1L, 3L), List.of(server)), 3));
        member.elect(server);

        member.offer(new Input.TransferRequested(2));
        member.offer(new Input.PeerUnreachable(2));

        assertThat(core.inputs).endsWith(new Input.TransferRequested(server), new Input.PeerUnreachable(server));
        assertThat(state.membership()).isEqualTo(new Membership(List.of(1L, 3L), List.of(2L)));
        assertThat(state.raftStatus().leaderId()).isEqualTo(2);
        assertThat(state.raftStatus().matchIndexes()).isEqualTo(Map.of(2L, 7L));
    }

    @Test
    void a_follower_whose_store_is_far_behind_takes_heartbeats_but_no_entries() {
        List<Entry> large = List.of(AgentWithFakeCore.fourthEntry(FakeProcess.UNAPPLIED_BYTES_MAX));
        node.environment.thread("store").stall();
        member.emit(new Output.Apply(large));

        member.offer(append(large));
        member.offer(append(List.of()));
        assertThat(core.inputsOf(Input.Received.class)).containsExactly((Input.Received) append(List.of()));

        node.environment.thread("store").resume();
        node.clock.advanceMs(50);
        member.offer(append(large));
        assertThat(core.inputs).endsWith(append(large));
    }

    @Test
    void the_core_sees_the_index_of_a_snapshot_only_after_it_was_told_of_its_installation() {
        node.database.receiver.contents = new AppliedState(META.index(), META.term(), MemberTable.EMPTY);
        member.emit(new Output.StoreSnapshotChunk(META, 0, new byte[4], true));
        node.environment.thread("wal").stall();

        member.emit(new Output.RestoreSnapshot(META));
        node.clock.advanceMs(50);
        assertThat(core.inputs).contains(new Input.SnapshotChunkStored(META, 4)).doesNotContain(new Input.Applied(30));

        node.environment.thread("wal").resume();
        node.clock.settle();
        assertThat(core.inputs).endsWith(new Input.SnapshotRestored(META), new Input.Applied(30));
    }

    @Test
    void each_request_to_read_for_a_follower_gets_an_answer() {
        member.emit(new Output.ReadEntries(2, 1, 1, 100), new Output.ReadSnapshotChunk(3, 0, 0, 4));

        assertThat(core.inputs).endsWith(new Input.EntriesRead(2, 1, List.of()), new Input.SnapshotUnavailable(3));
    }

    @Test
    void a_log_that_has_lost_entries_stops_the_member() {
        assertThatThrownBy(() -> member.emit(new Output.LogLost(9, 5)))
                .cause()
                .isInstanceOf(DataLostException.class)
                .hasMessageContaining("acknowledged the log up to entry 9 but its log ends at entry 5");
    }

    @Test
    void a_commit_index_that_was_held_back_is_sent_after_two_milliseconds() {
        Message.Header header = new Message.Header(1, 1, 2);
        Message last = new Message.AppendRequest(header, 4, 1, List.of(), 4, 0);
        Message write = new Message.AppendRequest(header, 3, 1, List.of(AgentWithFakeCore.fourthEntry(1)), 3, 0);

        member.emit(new Output.Send(write), new Output.Send(write), new Output.Send(last));

        node.clock.advanceMs(1);
        assertThat(node.transport.messages).hasSize(2);
        node.clock.advanceMs(1);
        assertThat(node.transport.messages).hasSize(3).endsWith(last);
    }

    @Test
    void a_disk_hangs_when_it_has_confirmed_nothing_for_three_election_timeouts() {
        List<Boolean> hangs = new ArrayList<>();
        node.context.condition().onDiskHang(hangs::add);
        node.clock.advanceMs(5_000);
        node.environment.thread("wal").stall();
        member.emit(new Output.Persist(1, new HardState(1, 0, 0), List.of()));

        setStatus(4, Map.of());
        node.clock.advanceMs(2_999);
        assertThat(hangs).isEmpty();
        node.clock.advanceMs(1);
        assertThat(hangs).containsExactly(true);

        node.environment.thread("wal").resume();
        node.clock.advanceMs(5_000);
        assertThat(hangs).containsExactly(true, false);
    }

    /** After a compaction, one confirmation needs two syncs, and a healthy sync may take two election timeouts. */
    @ParameterizedTest
    @CsvSource({"500, 4000", "2000, 5000", "2900, 5000"})
    void a_slow_disk_gets_the_time_of_two_of_its_syncs_more_before_it_hangs(long syncMs, long hangMs) {
        node.log.onWrite = () -> node.clock.skipMs(syncMs);
        for (int term = 1; term <= 3; term++) {
            member.emit(new Output.Persist(term, new HardState(term, 0, 0), List.of()));
        }
        node.environment.thread("wal").stall();
        member.emit(new Output.Persist(4, new HardState(4, 0, 0), List.of()));

        node.clock.advanceMs(hangMs - 100);
        assertThat(node.context.condition().isDiskHanging()).isFalse();
        node.clock.advanceMs(200);
        assertThat(node.context.condition().isDiskHanging()).isTrue();
    }

    /** With commit index 4, the other disks have confirmed one more entry before they stopped. */
    @ParameterizedTest
    @ValueSource(longs = {3, 4})
    void a_hanging_disk_sends_no_client_away_while_the_others_do_not_commit_either(long commitIndex) {
        List<Boolean> hangs = new ArrayList<>();
        node.context.condition().onDiskHang(hangs::add);
        node.environment.thread("wal").stall();
        member.emit(new Output.Persist(1, new HardState(1, 0, 0), List.of()));
        var positions = new RaftStatus.Positions(1, 5, commitIndex, 3);
        core.status = new RaftStatus(RoleName.FOLLOWER, HardState.INITIAL, 2, positions, Membership.EMPTY, Map.of());

        node.clock.advanceMs(7_000);
        setStatus(5, Map.of());
        node.clock.advanceMs(1_900);

        assertThat(node.context.condition().isDiskHanging()).isTrue();
        assertThat(hangs).isEmpty();
        node.clock.advanceMs(100);
        assertThat(hangs).containsExactly(true);
    }

    private List<Long> transfersAfter(long durationMs) {
        node.clock.advanceMs(durationMs);
        return core.inputsOf(Input.TransferRequested.class).stream()
                .map(Input.TransferRequested::transfereeId)
                .toList();
    }

    @Test
    void a_leader_whose_store_is_stuck_tries_the_next_best_voter_every_five_election_timeouts() {
        setStatus(3, Map.of(2L, 2L, 3L, 3L, 4L, 4L));
        member.elect(1);
        assertThat(transfersAfter(6_000)).isEmpty();

        node.environment.thread("store").stall();
        member.emit(new Output.Apply(List.of(AgentWithFakeCore.fourthEntry(1))));

        assertThat(transfersAfter(4_999)).isEmpty();
        assertThat(transfersAfter(1)).containsExactly(3L);
        assertThat(transfersAfter(5_000)).containsExactly(3L, 2L);
        assertThat(transfersAfter(5_000)).containsExactly(3L, 2L, 3L);
    }

    @Test
    void a_leader_whose_log_lacks_a_committed_entry_for_an_election_timeout_hands_over() {
        setStatus(4, Map.of(2L, 4L, 3L, 3L));
        member.elect(1);

        assertThat(transfersAfter(1_049)).isEmpty();
        assertThat(transfersAfter(1)).containsExactly(2L);

        member.elect(2);
        assertThat(transfersAfter(5_000)).containsExactly(2L);
    }

    @Test
    void a_leader_hands_over_in_time_although_the_duration_of_commits_changes() {
        Map<Long, Long> matchIndexes = Map.of(2L, 6L, 3L, 3L);
        setStatus(4, matchIndexes);
        member.elect(1);
        assertThat(transfersAfter(950)).isEmpty();

        setStatus(5, 4, matchIndexes);
        assertThat(transfersAfter(50)).isEmpty();
        setStatus(5, matchIndexes); // this commit has taken one tick
        assertThat(transfersAfter(50)).isEmpty();
        setStatus(6, matchIndexes); // and this one none

        assertThat(transfersAfter(50)).containsExactly(2L);
    }

    /** A simulated run in which all disks took 1.6 s for a sync had these times, and its leader handed over. */
    @Test
    void a_leader_whose_disk_is_as_slow_as_the_others_stays_although_two_commits_follow_each_other_closely() {
        Map<Long, Long> matchIndexes = Map.of(2L, 5L, 3L, 5L);
        setStatus(3, matchIndexes);
        member.elect(1);
        setStatus(4, 3, matchIndexes);
        node.clock.advanceMs(650);
        setStatus(5, 3, matchIndexes);
        node.clock.advanceMs(950);
        setStatus(5, 4, matchIndexes);
        node.clock.advanceMs(400);

        setStatus(5, matchIndexes); // this commit has taken 1,350 ms

        assertThat(transfersAfter(1_900)).isEmpty();
        assertThat(transfersAfter(100))
                .as("a timeout and a commit after the commit of entry 4")
                .containsExactly(2L);
    }

    @Test
    void a_single_member_with_a_slow_disk_stays_the_leader() {
        setStatus(4, Map.of());
        member.elect(1);

        assertThat(transfersAfter(2_000)).isEmpty();
    }
}
