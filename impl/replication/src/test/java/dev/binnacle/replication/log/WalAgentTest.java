package dev.binnacle.replication.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.fake.FakeLog;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.replication.runtime.WakeupSignal;
import dev.binnacle.wal.format.WalIdentity;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When the log waits for the disk. It was recovered in term 2, with a vote for member 3 and commit index 5. */
class WalAgentTest {
    private final FakeLog log = new FakeLog(new WalIdentity(1, 1));
    private final WakeupSignal consensusSignal = new WakeupSignal();
    private WalAgent wal = agent(true);
    private long persistId;

    private WalAgent agent(boolean isSynced) {
        var metrics = new WalMetrics(new PrometheusRegistry(), new ManualClock());
        var inbox = new WalInbox(2 << 10, new WakeupSignal());
        return new WalAgent(log, new HardState(2, 3, 5), inbox, consensusSignal, metrics, isSynced);
    }

    private static Entry entry(long index, EntryKind kind) {
        return new Entry(index, 2, kind, new byte[1]);
    }

    private void persist(@Nullable HardState hardState, Entry... entries) {
        wal.persist(new Output.Persist(++persistId, hardState, List.of(entries)));
    }

    private boolean syncs(@Nullable HardState hardState, Entry... entries) {
        log.calls.clear();
        persist(hardState, entries);
        wal.doWork();
        return log.calls.contains("force");
    }

    @Test
    void all_waiting_writes_share_one_sync_and_then_wake_the_consensus_agent() {
        persist(null, entry(1, EntryKind.COMMAND));
        persist(null, entry(2, EntryKind.COMMAND));
        persist(new HardState(2, 3, 2));
        consensusSignal.prepareToPark();
        assertThat(wal.persistedId()).isZero();

        assertThat(wal.doWork()).isEqualTo(3);

        assertThat(log.calls).containsExactly("append", "append", "append", "force");
        assertThat(wal.persistedId()).isEqualTo(3);
        assertThat(consensusSignal.isParked()).isFalse();
    }

    @Test
    void a_new_term_or_vote_is_synced_once() {
        assertThat(syncs(new HardState(2, 3, 5))).isFalse();
        assertThat(syncs(new HardState(3, 3, 5))).isTrue();
        assertThat(syncs(new HardState(3, 4, 5))).isTrue();
        assertThat(syncs(new HardState(3, 4, 5))).isFalse();
    }

    /** The recovered log may end with a change of the members. */
    @Test
    void of_new_commit_indexes_only_the_first_after_the_start_is_synced() {
        assertThat(syncs(new HardState(2, 3, 6))).isTrue();
        assertThat(syncs(new HardState(2, 3, 7))).isFalse();
    }

    @Test
    void the_commit_of_a_change_of_the_members_is_synced() {
        syncs(null, entry(6, EntryKind.COMMAND), entry(7, EntryKind.CONFIGURATION), entry(8, EntryKind.COMMAND));

        assertThat(syncs(new HardState(2, 3, 6))).isFalse();
        assertThat(syncs(new HardState(2, 3, 7))).isTrue();
        assertThat(syncs(new HardState(2, 3, 8))).isFalse();
    }

    @Test
    void without_syncs_entries_still_reach_the_operating_system() {
        wal = agent(false);

        persist(null, entry(1, EntryKind.COMMAND));
        wal.doWork();
        persist(new HardState(2, 3, 1));
        wal.doWork();

        assertThat(log.calls).containsExactly("append", "flush", "append", "flush");
    }

    @Test
    void a_commit_index_that_needs_no_sync_still_reaches_the_operating_system() {
        syncs(new HardState(2, 3, 6));

        syncs(new HardState(2, 3, 7));

        assertThat(log.calls).containsExactly("append", "flush");
    }

    @Test
    void a_compaction_does_not_wake_the_consensus_agent() {
        consensusSignal.prepareToPark();

        wal.recordSnapshot(new SnapshotMeta(5, 2, Membership.EMPTY), 3);
        wal.doWork();

        assertThat(log.calls).containsExactly("snapshot 5, delete through 3");
        assertThat(consensusSignal.isParked()).isTrue();
    }

    @Test
    void the_last_writes_are_made_durable_before_the_log_is_closed() {
        persist(null, entry(1, EntryKind.COMMAND));

        wal.onClose();

        assertThat(log.calls).containsExactly("append", "force");
        assertThat(log.isClosed).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void after_any_call_of_the_log_has_failed_closing_writes_and_confirms_nothing(int failingCall) {
        log.onWrite = () -> {
            if (log.calls.size() == failingCall) {
                throw new OutOfMemoryError("planted");
            }
        };
        persist(null, entry(1, EntryKind.COMMAND));
        wal.resetTo(new SnapshotMeta(5, 2, Membership.EMPTY), () -> {});
        persist(null, entry(6, EntryKind.COMMAND));
        assertThatThrownBy(wal::doWork).hasMessage("planted");
        persist(new HardState(2, 3, 6));

        wal.onClose();

        assertThat(wal.persistedId()).isZero();
        assertThat(log.calls).hasSize(failingCall);
        assertThat(log.isClosed).isTrue();
    }
}
