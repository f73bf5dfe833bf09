package dev.binnacle.replication.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.BareReplica;
import dev.binnacle.replication.fake.FakeReceiver;
import dev.binnacle.replication.fake.LogLines;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.statemachine.storage.AppliedState;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The follower's side of the {@link SnapshotWorker}. Each chunk has four bytes. */
class SnapshotReceivingTest {
    private static final SnapshotMeta META = new SnapshotMeta(30, 2, Membership.EMPTY);

    @RegisterExtension
    final LogLines log = new LogLines(SnapshotWorker.class);

    private final BareReplica node = new BareReplica();
    private final FakeReceiver receiver = node.database.receiver;
    private final SnapshotWorker worker =
            new SnapshotWorker(node.context, node.context.newWorker("snapshot"), node.log.recovered(), () -> true);

    @BeforeEach
    void start() {
        node.start();
        node.follow(2);
        receiver.contents = new AppliedState(META.index(), META.term(), MemberTable.EMPTY);
    }

    private Input store(long offset, boolean isLast) {
        return store(META, offset, isLast);
    }

    private Input store(SnapshotMeta meta, long offset, boolean isLast) {
        worker.storeChunk(new Output.StoreSnapshotChunk(meta, offset, new byte[4], isLast));
        return result();
    }

    private Input install() {
        worker.install(META);
        return result();
    }

    private Input result() {
        node.clock.settle();
        assertThat(node.inbox.inputs).hasSize(1);
        return node.inbox.inputs.remove(0);
    }

    /** Running, complete and failed. */
    private List<Double> transfers() {
        return Stream.of("inflights_total", "success", "failures")
                .map(name -> node.metric("etcd_network_snapshot_receive_" + name))
                .toList();
    }

    @Test
    void a_complete_snapshot_replaces_the_database_and_the_log() {
        assertThat(store(0, false)).isEqualTo(new Input.SnapshotChunkStored(META, 4));
        assertThat(store(4, true)).isEqualTo(new Input.SnapshotChunkStored(META, 8));

        assertThat(install()).isEqualTo(new Input.SnapshotRestored(META));
        assertThat(node.applied().index()).isEqualTo(30);
        assertThat(node.database.isClosed).isTrue();
        assertThat(node.log.calls).containsExactly("reset to 30");
    }

    @Test
    void a_transfer_that_begins_again_is_counted_once() {
        store(4, false);
        assertThat(transfers()).containsExactly(0.0, 0.0, 0.0);
        store(0, false);
        store(0, false);
        assertThat(transfers()).containsExactly(1.0, 0.0, 0.0);

        store(4, true);

        assertThat(transfers()).containsExactly(0.0, 1.0, 0.0);
    }

    @Test
    void a_last_chunk_after_a_gap_completes_nothing() {
        store(0, false);

        assertThat(store(8, true)).isEqualTo(new Input.SnapshotChunkStored(META, 4));
        assertThat(install()).isEqualTo(new Input.SnapshotRestoreFailed(META));
    }

    @Test
    void a_snapshot_without_room_on_the_disk_is_refused_at_its_first_chunk() {
        receiver.statedSizeBytes = 1_001;
        receiver.freeBytes = 1_000;

        assertThat(store(0, false)).isEqualTo(new Input.SnapshotStoreFailed(META));
        assertThat(receiver.receivedBytes).isZero();
        assertThat(transfers()).containsExactly(0.0, 0.0, 1.0);
    }

    @Test
    void the_space_that_a_snapshot_has_taken_is_not_required_again() {
        receiver.statedSizeBytes = 1_000;
        store(0, false);
        receiver.freeBytes = 999;

        assertThat(store(4, false)).isEqualTo(new Input.SnapshotChunkStored(META, 8));
    }

    @ParameterizedTest
    @CsvSource({"31, 2", "30, 3"})
    void a_snapshot_of_another_entry_than_the_leader_has_named_is_deleted(long index, long term) {
        SnapshotMeta named = new SnapshotMeta(index, term, Membership.EMPTY);

        assertThat(store(named, 0, true)).isEqualTo(new Input.SnapshotStoreFailed(named));
        assertThat(receiver.discardCount).isOne();
        assertThat(install()).isEqualTo(new Input.SnapshotRestoreFailed(META));
    }

    @Test
    void failures_to_store_are_logged_once_in_ten_seconds() {
        receiver.freeBytes = -1;
        store(0, false);
        assertThat(log.take()).singleElement().asString().startsWith("WARN").endsWith("No space left on device");

        node.clock.advanceMs(9_999);
        store(0, false);
        assertThat(log.take()).isEmpty();

        node.clock.advanceMs(1);
        store(0, false);
        assertThat(log.take()).hasSize(1);
    }

    @Test
    void what_was_received_is_deleted_after_a_minute_without_a_chunk() {
        store(0, false);

        node.clock.advanceMs(59_999);
        assertThat(receiver.receivedBytes).isEqualTo(4);
        node.clock.advanceMs(1);
        assertThat(receiver.receivedBytes).isZero();
        assertThat(transfers()).containsExactly(0.0, 0.0, 1.0);
    }

    @Test
    void a_complete_snapshot_that_was_deleted_is_not_installed() {
        store(0, true);
        node.clock.advanceMs(60_000);

        assertThat(install()).isEqualTo(new Input.SnapshotRestoreFailed(META));
        assertThat(transfers()).containsExactly(0.0, 1.0, 0.0);
    }

    @Test
    void a_snapshot_that_waits_for_a_stalled_store_is_not_deleted() {
        store(0, true);
        node.environment.thread("store").stall();

        worker.install(META);
        node.clock.advanceMs(120_000);
        node.environment.thread("store").resume();

        assertThat(result()).isEqualTo(new Input.SnapshotRestored(META));
        assertThat(receiver.discardCount).isZero();
    }
}
