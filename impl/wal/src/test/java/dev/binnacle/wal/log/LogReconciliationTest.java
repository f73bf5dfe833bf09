package dev.binnacle.wal.log;

import static dev.binnacle.wal.log.SegmentWriter.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The log has a snapshot of entry 1, the entries 2 and 3 of terms 2 and 3, and a vote in term 4. */
class LogReconciliationTest {
    private static final WalConfig CONFIG = MemoryStorage.config(1 << 20);
    private static final Membership MEMBERS = new Membership(List.of(1L, 2L), List.of(3L));

    private final MemoryStorage storage = new MemoryStorage();

    @BeforeEach
    void write() {
        try (WriteAheadLog log = PlainFileLog.open(CONFIG, storage)) {
            log.append(new HardState(4, 7, 3), List.of(entry(1, 1), entry(2, 2), entry(3, 3)));
            log.recordSnapshot(SegmentWriter.snapshotAt(1), 0);
        }
    }

    private RecoveredLog reconcile(long appliedIndex, long appliedTerm) {
        try (WriteAheadLog log = PlainFileLog.open(CONFIG, storage)) {
            return LogReconciliation.reconcile(
                    log, log.recovered(), new LogReconciliation.AppliedState(appliedIndex, appliedTerm, () -> MEMBERS));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void a_log_that_has_the_applied_entry_stays_as_it_is(long appliedIndex) {
        assertThat(reconcile(appliedIndex, appliedIndex).entries())
                .extracting(Entry::index)
                .containsExactly(2L, 3L);
    }

    @ParameterizedTest
    @CsvSource({"4, 3, 4, 7, 4", "4, 4, 4, 7, 4", "4, 5, 5, 0, 4", "2, 3, 4, 7, 3"})
    void any_other_log_is_durably_reset_and_keeps_its_vote_within_its_term(
            long appliedIndex, long appliedTerm, long term, long votedFor, long commitIndex) {
        RecoveredLog expected = new RecoveredLog(
                new HardState(term, votedFor, commitIndex),
                new SnapshotMeta(appliedIndex, appliedTerm, MEMBERS),
                List.of(),
                MemoryStorage.IDENTITY);

        assertThat(reconcile(appliedIndex, appliedTerm)).isEqualTo(expected);

        try (WriteAheadLog log = PlainFileLog.open(CONFIG, storage)) {
            assertThat(log.recovered()).isEqualTo(expected);
        }
    }

    @Test
    void a_reset_that_a_crash_has_interrupted_is_completed() {
        try (WriteAheadLog log = PlainFileLog.open(CONFIG, storage)) {
            log.resetTo(new SnapshotMeta(4, 5, MEMBERS));
        }

        assertThat(reconcile(4, 5).hardState()).isEqualTo(new HardState(5, HardState.NONE, 4));
    }

    @Test
    void a_database_from_before_the_snapshot_is_refused() {
        assertThatThrownBy(() -> reconcile(0, 0))
                .hasMessage("the database ends at entry 0 but the log begins after entry 1:"
                        + " the database is older than the log");
    }
}
