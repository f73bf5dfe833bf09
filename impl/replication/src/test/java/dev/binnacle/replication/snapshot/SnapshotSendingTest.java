package dev.binnacle.replication.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.BareReplica;
import dev.binnacle.replication.fake.FakeCopy;
import dev.binnacle.replication.fake.FakeProcess;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.fake.Settings;
import dev.binnacle.replication.lineage.Lineage;
import dev.binnacle.replication.storage.MembershipCodec;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The leader's side of the {@link SnapshotWorker}. Its database has three entries, and its copy has ten bytes. */
class SnapshotSendingTest {
    private static final long FOLLOWER = 2;
    private static final Input UNAVAILABLE = new Input.SnapshotUnavailable(FOLLOWER);
    private static final Membership VOTERS = new Membership(List.of(1L, 2L, 3L), List.of());

    private final BareReplica node = new BareReplica(new Settings().compacting(10, 1));
    private final SnapshotWorker worker =
            new SnapshotWorker(node.context, node.context.newWorker("snapshot"), node.log.recovered(), () -> true);

    @BeforeEach
    void start() {
        node.start();
        node.addMembers(Members.voters(1, 2, 3));
    }

    private Input read(long snapshotIndex, long offset) {
        worker.readChunk(new Output.ReadSnapshotChunk(FOLLOWER, snapshotIndex, offset, 4));
        node.clock.settle();
        return node.inbox.inputs.removeLast();
    }

    private String chunk(long snapshotIndex, long offset) {
        Input.SnapshotChunkRead chunk = (Input.SnapshotChunkRead) read(snapshotIndex, offset);
        return chunk.offset() + ":" + new String(chunk.bytes(), UTF_8) + (chunk.isLast() ? " last" : "");
    }

    private FakeCopy open() {
        assertThat(read(0, 0)).isEqualTo(UNAVAILABLE);
        return node.database.copies.getLast();
    }

    /** Running, complete and failed. */
    private List<Double> transfers() {
        return Stream.of("inflights_total", "success", "failures")
                .map(name -> node.metric("etcd_network_snapshot_send_" + name))
                .toList();
    }

    @Test
    void the_first_request_opens_a_snapshot_and_the_next_ones_read_it_in_one_pass() {
        FakeCopy copy = open();

        assertThat(List.of(chunk(0, 0), chunk(3, 4), chunk(3, 8))).containsExactly("0:0123", "4:4567", "8:89 last");
        assertThat(copy.rewindCount).isZero();
    }

    @Test
    void a_snapshot_states_its_position_its_members_and_the_space_that_it_needs() {
        node.database.statedSizeBytes = 700;
        FakeCopy copy = open();

        assertThat(((Input.SnapshotChunkRead) read(0, 0)).meta()).isEqualTo(new SnapshotMeta(3, 1, VOTERS));
        assertThat(copy.header).startsWith(MembershipCodec.encode(VOTERS, 700));
        assertThat(Lineage.decode(copy.header, MembershipCodec.endOffset(copy.header)))
                .isPresent();
    }

    @Test
    void a_chunk_that_was_lost_is_sent_again_from_memory() {
        FakeCopy copy = open();
        chunk(3, 4);

        assertThat(chunk(3, 4)).isEqualTo("4:4567");
        assertThat(copy.rewindCount).isZero();
    }

    @Test
    void a_follower_can_go_on_at_any_offset() {
        open();

        assertThat(List.of(chunk(3, 1), chunk(3, 7), chunk(3, 2))).containsExactly("1:1234", "7:789 last", "2:2345");
    }

    @Test
    void the_request_for_another_snapshot_gets_the_start_of_this_one() {
        open();

        assertThat(chunk(2, 4)).isEqualTo("0:0123");
    }

    @Test
    void a_transfer_counts_as_complete_once_and_never_as_failed_after_that() {
        FakeCopy copy = open();
        chunk(3, 4);
        assertThat(transfers()).containsExactly(1.0, 0.0, 0.0);

        node.clock.advanceMs(2_000);
        chunk(3, 8);
        chunk(3, 4);
        chunk(3, 8);
        node.clock.advanceMs(20_000);

        assertThat(copy.isClosed).isTrue();
        assertThat(transfers()).containsExactly(0.0, 1.0, 0.0);
        assertThat(node.metric("etcd_network_snapshot_send_total_duration_seconds"))
                .isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"4, 0, 0, true", "5, 3, 4, true", "5, 3, 0, false", "5, 2, 4, false"})
    void only_a_running_transfer_uses_a_snapshot_that_the_log_does_not_continue(
            long firstIndexOfLog, long snapshotIndex, long offset, boolean isUsed) {
        FakeCopy copy = open();
        node.setProgress(firstIndexOfLog, 9, Map.of());

        assertThat(read(snapshotIndex, offset) instanceof Input.SnapshotChunkRead)
                .isEqualTo(isUsed);
        assertThat(copy.isClosed).isEqualTo(!isUsed);
        assertThat(node.database.copies).hasSize(isUsed ? 1 : 2);
    }

    @Test
    void one_snapshot_at_a_time_is_opened_for_a_follower() {
        node.database.hold();
        open();
        open();
        node.database.work();

        assertThat(chunk(0, 0)).isEqualTo("0:0123");
        assertThat(node.database.copies).hasSize(1);
    }

    @Test
    void after_a_failure_to_open_a_snapshot_the_next_request_opens_another() {
        node.database.refuse();
        open();
        node.database.work();
        open();

        assertThat(chunk(0, 0)).isEqualTo("0:0123");
    }

    @Test
    void a_snapshot_that_cannot_be_read_is_closed_and_counts_as_failed() {
        FakeCopy copy = open();
        copy.isUnreadable = true;

        assertThat(read(3, 4)).isEqualTo(UNAVAILABLE);
        assertThat(copy.isClosed).isTrue();
        assertThat(transfers()).containsExactly(0.0, 0.0, 1.0);
    }

    @Test
    void the_copy_of_a_database_without_entries_is_no_snapshot() {
        BareReplica empty = new BareReplica();
        var sender = new SnapshotWorker(
                empty.context, empty.context.newWorker("snapshot"), empty.log.recovered(), () -> true);
        empty.start();

        sender.readChunk(new Output.ReadSnapshotChunk(FOLLOWER, 0, 0, 4));
        empty.clock.settle();

        assertThat(empty.database.copies).singleElement().matches(copy -> copy.isClosed);
    }

    @Test
    void a_snapshot_that_opens_long_after_the_last_request_is_closed_too() {
        node.database.hold();
        FakeCopy copy = open();
        node.clock.advanceMs(10_000);
        node.database.work();

        node.clock.advanceMs(10_000);

        assertThat(copy.isClosed).isTrue();
    }

    @Test
    void a_snapshot_is_closed_after_ten_seconds_without_a_request() {
        FakeCopy copy = open();

        node.clock.advanceMs(9_999);
        assertThat(copy.isClosed).isFalse();
        node.clock.advanceMs(1);
        assertThat(copy.isClosed).isTrue();
        assertThat(transfers()).containsExactly(0.0, 0.0, 1.0);
    }

    @Test
    void a_snapshot_that_its_follower_still_needs_stays_open_for_a_minute() {
        FakeCopy copy = open();
        RaftStatus status = node.context.state().raftStatus();
        node.context
                .state()
                .setRaftStatus(new RaftStatus(
                        status.role(),
                        status.hardState(),
                        status.leaderId(),
                        status.positions(),
                        status.membership(),
                        Map.of(FOLLOWER, 0L)));

        node.clock.advanceMs(59_999);
        assertThat(copy.isClosed).isFalse();
        node.clock.advanceMs(1);
        assertThat(copy.isClosed).isTrue();
    }

    @Test
    void each_request_keeps_a_snapshot_open() {
        FakeCopy copy = open();
        node.clock.advanceMs(1);
        chunk(3, 4);

        node.clock.advanceMs(9_999);
        assertThat(copy.isClosed).isFalse();
        node.clock.advanceMs(10_000);
        assertThat(copy.isClosed).isTrue();
    }

    @Test
    void the_log_keeps_the_entries_after_a_snapshot_while_its_transfer_goes_on() {
        open();
        node.applyEmptyEntries(7);
        node.applyEmptyEntries(10);
        node.clock.advanceMs(9_000);
        chunk(3, 4);
        node.clock.advanceMs(59_999);
        node.applyEmptyEntries(10);
        node.clock.advanceMs(1);
        node.applyEmptyEntries(10);

        assertThat(node.log.calls)
                .containsExactly(
                        "snapshot 10, delete through 3",
                        "snapshot 20, delete through 3",
                        "snapshot 30, delete through 3",
                        "snapshot 40, delete through 39");
    }

    @Test
    void a_slow_follower_gets_entries_from_the_disk_or_none_if_that_fails() {
        List<Entry> entries = List.of(new Entry(1, 1, EntryKind.NOOP, new byte[0]));
        node.log.append(null, entries);

        worker.readEntries(new Output.ReadEntries(FOLLOWER, 1, 1, 100));
        node.clock.settle();
        node.log.isUnreadable = true;
        worker.readEntries(new Output.ReadEntries(FOLLOWER, 1, 1, 100));
        node.clock.settle();

        assertThat(node.inbox.inputs)
                .map(input -> ((Input.EntriesRead) input).entries().size())
                .containsExactly(1, 0);
    }

    @Test
    void results_wait_in_their_order_while_the_queue_of_the_core_is_full() {
        node.environment.thread("consensus").stall();
        node.fillInbox();
        worker.readEntries(new Output.ReadEntries(2, 1, 1, 100));
        worker.readEntries(new Output.ReadEntries(3, 1, 1, 100));
        node.clock.advanceMs(5);

        node.environment.thread("consensus").resume();
        node.clock.advanceMs(1);

        assertThat(node.inbox.inputs)
                .hasSize(FakeProcess.QUEUED_COUNT_MAX + 2)
                .endsWith(new Input.EntriesRead(2, 1, List.of()), new Input.EntriesRead(3, 1, List.of()));
    }

    @Test
    void a_closed_worker_uses_no_file_and_no_thread() {
        FakeCopy copy = open();

        CompletionStage<Void> closed = worker.close();
        node.clock.settle();

        assertThat(closed.toCompletableFuture()).isCompleted();
        assertThat(copy.isClosed).isTrue();
        assertThat(node.database.receiver.isClosed).isTrue();
        assertThat(node.environment.runningWorkers()).doesNotContain("snapshot");
    }
}
