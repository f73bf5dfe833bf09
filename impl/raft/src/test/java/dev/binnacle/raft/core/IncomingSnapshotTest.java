package dev.binnacle.raft.core;

import static dev.binnacle.raft.core.Messages.appendRequest;
import static dev.binnacle.raft.core.Messages.entry;
import static dev.binnacle.raft.core.Messages.header;
import static dev.binnacle.raft.core.Messages.voteRejected;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.SnapshotMeta;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Member 1 receives a snapshot of entry 20 from member 2, in chunks of four bytes. */
class IncomingSnapshotTest {
    private static final SnapshotMeta META = new SnapshotMeta(20, 1, SteppedCore.THREE);

    private final SteppedCore follower = SteppedCore.follower();

    @BeforeEach
    void follow() {
        follower.receive(appendRequest(1, 2, 1, 10, 10));
    }

    private List<String> chunk(long term, SnapshotMeta meta, long offset, boolean isLast) {
        return follower.receive(new Message.SnapshotChunk(header(term, 2), meta, offset, new byte[4], isLast));
    }

    private List<String> chunk(long offset, boolean isLast) {
        return chunk(1, META, offset, isLast);
    }

    private List<String> stored(long nextOffset) {
        return follower.step(new Input.SnapshotChunkStored(META, nextOffset));
    }

    private void startRestoring() {
        chunk(0, true);
        assertThat(stored(4)).containsExactly("stored 4", "restore 20");
    }

    @Test
    void chunks_are_stored_one_at_a_time_and_in_their_order() {
        assertThat(chunk(4, false)).containsExactly("stored 0");
        assertThat(chunk(0, false)).containsExactly("store chunk 20@0");
        assertThat(chunk(0, false)).isEmpty();
        assertThat(stored(4)).containsExactly("stored 4");
        assertThat(chunk(0, false)).containsExactly("stored 4");
        assertThat(chunk(4, true)).containsExactly("store chunk 20@4");
        assertThat(stored(8)).containsExactly("stored 8", "restore 20");
    }

    @Test
    void a_last_chunk_that_was_not_stored_completes_nothing() {
        chunk(0, true);

        assertThat(stored(0)).containsExactly("stored 0");
        assertThat(chunk(0, true)).containsExactly("store chunk 20@0");
    }

    @Test
    void after_a_failure_of_the_disk_the_next_chunk_is_answered_with_the_start() {
        chunk(0, false);
        stored(4);
        chunk(4, true);

        assertThat(follower.step(new Input.SnapshotStoreFailed(META))).isEmpty();
        assertThat(chunk(4, true)).containsExactly("stored 0");
    }

    @Test
    void the_results_for_abandoned_snapshots_are_skipped() {
        SnapshotMeta older = new SnapshotMeta(15, 1, SteppedCore.THREE);
        chunk(1, older, 0, true);
        chunk(1, META, 0, true);
        assertThat(chunk(2, META, 0, false)).startsWith("FOLLOWER of 2", "store chunk 20@0");

        assertThat(follower.step(new Input.SnapshotStoreFailed(older))).isEmpty();
        assertThat(stored(4)).isEmpty();
        assertThat(stored(4)).containsExactly("stored 4");
    }

    @Test
    void a_snapshot_of_a_former_leader_is_neither_answered_nor_restored() {
        chunk(0, true);
        follower.receive(appendRequest(2, 2, 1, 10, 10));

        assertThat(stored(4)).isEmpty();
    }

    @Test
    void while_it_restores_a_member_takes_no_entries_and_no_chunks_and_does_not_campaign() {
        startRestoring();

        assertThat(follower.receive(appendRequest(1, 2, 1, 10, 10, entry(1, 11))))
                .containsExactly("accept 10");
        assertThat(chunk(1, new SnapshotMeta(30, 1, SteppedCore.THREE), 0, true))
                .isEmpty();
        assertThat(follower.receive(new Message.TimeoutNow(header(1, 2)))).isEmpty();
        assertThat(follower.tick(10)).containsExactly("FOLLOWER");
    }

    @Test
    void the_restored_snapshot_is_the_position_of_the_member() {
        startRestoring();

        assertThat(follower.step(new Input.SnapshotRestored(META))).containsExactly("restored 20");

        assertThat(follower.status().positions()).isEqualTo(new RaftStatus.Positions(21, 20, 20, 20));
        assertThat(follower.receive(appendRequest(1, 2, 0, 0, 20))).containsExactly("accept 20");
        assertThat(chunk(0, true)).containsExactly("accept 20");
    }

    @Test
    void a_snapshot_whose_restore_has_failed_starts_again() {
        startRestoring();

        assertThat(follower.step(new Input.SnapshotRestoreFailed(META))).isEmpty();
        assertThat(chunk(0, true)).containsExactly("store chunk 20@0");
    }

    @Test
    void a_snapshot_of_an_entry_in_the_log_commits_that_entry() {
        follower.receive(appendRequest(1, 2, 1, 10, 10, entry(1, 11), entry(1, 12)));

        assertThat(chunk(1, new SnapshotMeta(11, 1, SteppedCore.THREE), 0, false))
                .containsExactly("accept 12");
        assertThat(follower.status().positions().commitIndex()).isEqualTo(11);
    }

    @Test
    void a_candidate_takes_a_chunk_from_the_leader_of_its_term() {
        follower.tick(10);

        assertThat(chunk(2, META, 0, false)).containsExactly("FOLLOWER of 2", "store chunk 20@0");
    }

    @Test
    void a_follower_without_a_leader_takes_the_sender_for_it() {
        follower.receive(voteRejected(2, 3));

        assertThat(chunk(2, META, 0, false)).containsExactly("FOLLOWER of 2", "store chunk 20@0");
        assertThat(chunk(1, META, 0, false)).as("a chunk of an older term").containsExactly("reject 0");
    }

    @Test
    void a_member_without_state_says_that_it_waits_for_its_disk_so_that_the_chunk_is_not_repeated() {
        var config = new RaftConfig(1, 7, new RaftConfig.Timing(2, 10, 1), TestNode.LIMITS, true, true);
        Consensus joiner =
                RaftCore.start(config, HardState.INITIAL, new SnapshotMeta(0, 0, Membership.EMPTY), List.of(), 0);
        Input heartbeat = new Input.Received(appendRequest(1, 2, 0, 0, 20));
        Input chunk = new Input.Received(new Message.SnapshotChunk(header(1, 2), META, 0, new byte[4], false));
        List<Boolean> waits = new ArrayList<>();

        for (Input input : List.of(heartbeat, chunk, heartbeat, new Input.SnapshotChunkStored(META, 4), heartbeat)) {
            joiner.step(input, output -> {
                if (output instanceof Output.Send send && send.message() instanceof Message.AppendReply reply) {
                    waits.add(reply.isWaitingForDisk());
                }
            });
        }

        assertThat(waits).containsExactly(false, true, false);
    }
}
