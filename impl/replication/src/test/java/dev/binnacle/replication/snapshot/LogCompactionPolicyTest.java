package dev.binnacle.replication.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.BareReplica;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.feature.ReplicaContext;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.statemachine.storage.AppliedState;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** When the {@link LogCompactor} compacts, and how much. */
class LogCompactionPolicyTest {
    private static final long MIB = 1 << 20;

    private final BareReplica node = new BareReplica();
    private long retainedAfterIndex = Long.MAX_VALUE;
    private boolean hasAmpleDiskSpace = true;

    private void start(long intervalCount, long catchUpCount) {
        var policy = new LogCompactor.CompactionPolicy(
                intervalCount,
                100 * MIB,
                catchUpCount,
                () -> retainedAfterIndex,
                () -> hasAmpleDiskSpace,
                term -> CompletableFuture.completedFuture(true));
        ReplicaContext<?> context = node.context;
        context.applier()
                .addObserver(new LogCompactor(
                        node.clock, context.applier(), context.wal(), context.inbox(), node.log.recovered(), policy));
        node.log.calls.clear();
        node.start();
    }

    /** The compactions that so many more entries cause. */
    private List<String> after(int entryCount) {
        node.applyEmptyEntries(entryCount);
        List<String> calls = List.copyOf(node.log.calls);
        node.log.calls.clear();
        return calls;
    }

    @Test
    void the_log_is_compacted_after_each_interval_and_keeps_entries_for_slow_followers() {
        start(10, 3);

        assertThat(after(9)).isEmpty();
        assertThat(after(1)).containsExactly("snapshot 10, delete through 7");
        assertThat(after(9)).isEmpty();
        assertThat(after(1)).containsExactly("snapshot 20, delete through 17");
    }

    @Test
    void the_core_learns_of_a_compaction_only_when_the_database_is_durable() {
        start(2, 1);
        node.database.hold();
        node.addMembers(Members.voters(1, 2));
        assertThat(after(10)).isEmpty();
        assertThat(node.database.flushCount).isOne();

        node.database.work();
        node.clock.settle();

        SnapshotMeta meta = new SnapshotMeta(2, 1, new Membership(List.of(1L, 2L), List.of()));
        assertThat(node.inbox.inputs).containsExactly(new Input.SnapshotTaken(meta, 1));
    }

    @Test
    void a_failed_flush_compacts_nothing_and_does_not_prevent_the_next_compaction() {
        start(10, 0);
        node.database.refuse();
        assertThat(after(10)).isEmpty();

        node.database.work();

        assertThat(after(10)).containsExactly("snapshot 20, delete through 20");
    }

    @Test
    void with_the_default_interval_compactions_are_five_seconds_apart() {
        start(10_000, 0);
        assertThat(after(10_000)).hasSize(1);

        node.clock.advanceMs(4_999);
        assertThat(after(10_000)).isEmpty();

        node.clock.advanceMs(1);
        assertThat(after(1)).containsExactly("snapshot 20001, delete through 20001");
    }

    @Test
    void large_entries_are_compacted_by_their_size() {
        start(1_000, 0);

        node.log.writtenBytes = 100 * MIB - 1;
        assertThat(after(1)).isEmpty();
        node.log.writtenBytes = 100 * MIB;
        assertThat(after(1)).containsExactly("snapshot 2, delete through 2");
        node.log.writtenBytes = 200 * MIB - 1;
        assertThat(after(1)).isEmpty();
    }

    @Test
    void the_entries_from_before_the_start_count_for_the_size() {
        node.log.append(null, List.of(new Entry(1, 1, EntryKind.COMMAND, new byte[1_000 - Entry.OVERHEAD_BYTES])));
        start(1_000, 0);

        node.log.writtenBytes = 100 * MIB - 1_001;
        assertThat(after(1)).isEmpty();
        node.log.writtenBytes = 100 * MIB - 1_000;
        assertThat(after(1)).hasSize(1);
    }

    @Test
    void slow_followers_find_the_entries_of_sixteen_intervals_at_most() {
        start(10, 5_000);
        for (int interval = 1; interval <= 16; interval++) {
            assertThat(after(10)).containsExactly("snapshot " + 10 * interval + ", delete through 0");
        }

        assertThat(after(10)).containsExactly("snapshot 170, delete through 10");
    }

    @Test
    void the_entries_that_a_transfer_needs_are_kept() {
        start(10, 0);
        retainedAfterIndex = 4;

        assertThat(after(10)).containsExactly("snapshot 10, delete through 4");
    }

    @Test
    void on_a_nearly_full_disk_the_log_is_emptied_at_once_and_after_every_four_mebibytes() {
        start(1_000, 5_000);
        node.log.writtenBytes = MIB;
        hasAmpleDiskSpace = false;

        assertThat(after(1)).containsExactly("snapshot 1, delete through 1");
        node.log.writtenBytes = 5 * MIB - 1;
        assertThat(after(1)).isEmpty();
        node.log.writtenBytes = 5 * MIB;
        assertThat(after(1)).containsExactly("snapshot 3, delete through 3");
    }

    @Test
    void a_snapshot_from_the_leader_counts_as_a_compaction() {
        start(10, 5_000);
        after(10);
        AppliedState snapshot = new AppliedState(100, 1, MemberTable.EMPTY);
        node.log.writtenBytes = 100 * MIB;

        node.install(snapshot);

        assertThat(after(9)).isEmpty();
        assertThat(after(1)).containsExactly("snapshot 110, delete through 100");
    }

    @Test
    void a_log_that_a_snapshot_has_just_emptied_is_not_compacted_for_room() {
        start(10, 0);
        hasAmpleDiskSpace = false;
        AppliedState snapshot = new AppliedState(100, 1, MemberTable.EMPTY);

        node.install(snapshot);

        assertThat(node.log.calls).isEmpty();
    }
}
