package dev.binnacle.wal.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.HardState;
import dev.binnacle.wal.format.LogDamagedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which chains of valid records are a log, and what a start does to their files. */
class LogRecoveryTest {
    private final MemoryStorage storage = new MemoryStorage();
    private final SegmentWriter writer = new SegmentWriter(storage);

    @BeforeEach
    void writeIdentity() throws IOException {
        storage.directories.add(MemoryStorage.DIRECTORY);
        new IdentityFile(MemoryStorage.IDENTITY, "plain").write(MemoryStorage.DIRECTORY, storage);
        storage.changes.clear();
    }

    @AfterEach
    void checkThatNothingIsOpen() {
        assertThat(storage.openCount).isZero();
    }

    private List<Long> recoveredIndexes() {
        try (WriteAheadLog log = PlainFileLog.open(MemoryStorage.config(1 << 20), storage)) {
            return log.recovered().entries().stream().map(Entry::index).toList();
        }
    }

    private void assertDamaged(long segment, String problem) {
        assertThat(catchThrowableOfType(LogDamagedException.class, this::recoveredIndexes))
                .extracting(LogDamagedException::finding)
                .isEqualTo(MemoryStorage.segment(segment) + " " + problem);
    }

    private void assertDamagedAfter(long segment, long index, long sequence) {
        assertDamaged(
                segment,
                "is damaged after entry " + index + " (record " + sequence
                        + "): durable records are missing or were changed");
    }

    private void assertContradiction(long sequence, long index) {
        assertDamaged(
                1, "holds record " + sequence + " (index " + index + "), which contradicts the records before it");
    }

    private void confirm(long segment, long sequence, long sizeBytes) {
        storage.files.put(new ConfirmedEnd(segment, sequence, sizeBytes).file(MemoryStorage.DIRECTORY), new byte[0]);
    }

    @Test
    void an_entry_may_replace_any_entry_after_the_snapshot() {
        writer.segment(1).append(1, 2, 3, 4).snapshot(1).append(4, 3, 2, 3, 3);

        assertThat(recoveredIndexes()).containsExactly(2L, 3L);
    }

    @Test
    void an_entry_may_replace_entries_of_deleted_segments() {
        writer.state.lastIndex = 4;
        writer.state.lastTerm = 1;
        writer.state.snapshot = SegmentWriter.snapshotAt(2);
        writer.segment(3).append(5, 6, 3);

        assertThat(recoveredIndexes()).containsExactly(3L);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 4})
    void an_entry_within_the_snapshot_or_after_a_gap_is_damage(long index) {
        writer.segment(1).append(1, 2).snapshot(1).append(index);

        assertContradiction(5, index);
    }

    @Test
    void a_snapshot_may_repeat_the_previous_one_or_cover_the_last_entry() {
        writer.segment(1)
                .snapshot(0)
                .append(1, 2)
                .snapshot(1)
                .snapshot(1)
                .snapshot(2)
                .append(3);

        assertThat(recoveredIndexes()).containsExactly(3L);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 3})
    void a_snapshot_before_the_previous_one_or_after_the_last_entry_is_damage(long index) {
        writer.segment(1).append(1, 2).snapshot(1).snapshot(index);

        assertContradiction(5, index);
    }

    @Test
    void a_second_start_within_a_segment_is_damage() {
        writer.segment(1).append(1).start(false);

        assertContradiction(3, 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"index", "term", "vote", "snapshot"})
    void a_segment_must_repeat_the_state_before_it(String falsified) {
        writer.segment(1).append(1, 2).sync();
        switch (falsified) {
            case "index" -> writer.state.lastIndex = 1;
            case "term" -> writer.state.lastTerm = 2;
            case "vote" -> writer.state.hardState = new HardState(1, 7, 0);
            default -> writer.state.snapshot = SegmentWriter.snapshotAt(1);
        }
        writer.segment(2);

        assertDamaged(2, "contradicts the segments before it");
    }

    @Test
    void the_oldest_segment_must_have_the_first_entry_after_the_snapshot() {
        writer.state.lastIndex = 3;
        writer.state.lastTerm = 1;
        writer.segment(5).append(4).snapshot(2);
        assertDamaged(5, "is the oldest segment, but entry 3 is neither in the snapshot nor in any segment");

        writer.snapshot(3);

        assertThat(recoveredIndexes()).containsExactly(4L);
    }

    @Test
    void the_log_ends_at_a_gap_unless_a_later_record_proves_that_it_was_durable() {
        writer.segment(1).append(1).sync().lose().append(2, 3);
        Map<Path, byte[]> torn = Map.copyOf(storage.files);
        assertThat(recoveredIndexes()).containsExactly(1L);
        storage.files.clear();
        storage.files.putAll(torn);

        writer.sync();

        assertDamagedAfter(1, 1, 2);
    }

    @Test
    void a_later_segment_proves_that_the_last_record_before_it_was_durable() {
        writer.segment(1).append(1).lose().segment(2);

        assertDamagedAfter(1, 1, 2);
    }

    @Test
    void records_beyond_the_start_of_the_next_segment_are_a_torn_tail_of_an_earlier_start() {
        writer.segment(1).append(1, 2);
        writer.state.lastSequence = 2;
        writer.state.lastIndex = 1;
        writer.segment(2);

        assertThat(recoveredIndexes()).containsExactly(1L);
    }

    @Test
    void only_the_last_segments_may_lack_their_first_record() {
        writer.file(1).zeros(200);
        assertDamaged(1, "does not begin with a valid record");

        writer.segment(2);

        assertDamaged(1, "does not begin with a valid record, although later segments exist");
    }

    @Test
    void unfinished_segments_are_deleted_durably() {
        writer.segment(1).append(1).sync().file(2).lose().append(2).file(3);

        assertThat(recoveredIndexes()).containsExactly(1L);
        assertThat(storage.changes)
                .containsSequence("delete 2.wal", "force entry 2.wal", "delete 3.wal", "force entry 3.wal");
    }

    @Test
    void a_segment_whose_lost_first_record_was_durable_is_damage() {
        writer.segment(1).append(1).sync().file(2).lose().sync();

        assertDamagedAfter(2, 1, 2);
    }

    @Test
    void segments_before_the_last_reset_are_deleted_after_the_log_is_durable() {
        writer.segment(1).append(1).file(2).start(true).append(2);
        writer.state.snapshot = SegmentWriter.snapshotAt(9);
        writer.state.lastIndex = 9;
        writer.file(3).start(true).append(10).segment(4).append(11);

        assertThat(recoveredIndexes()).containsExactly(10L, 11L);
        assertThat(storage.changes)
                .containsSequence(
                        "force 4.wal", "force entry 4.wal", "delete 1.wal", "force entry 1.wal", "delete 2.wal");
        assertThat(storage.names()).contains("3.wal");
    }

    @Test
    void the_last_batch_is_written_again_if_no_mark_proves_it() {
        writer.segment(1).sync().append(1).sync().append(2, 3);

        assertThat(recoveredIndexes()).hasSize(3);
        assertThat(storage.changes).startsWith("write 1.wal 248+104", "force 1.wal", "force entry 1.wal");
    }

    @Test
    void a_first_record_without_a_mark_is_written_again_in_the_parts_that_are_read() {
        writer.segment(1);
        storage.readBytesMax = 60;

        assertThat(recoveredIndexes()).isEmpty();
        assertThat(storage.changes).startsWith("write 1.wal 0+60", "write 1.wal 60+40", "force 1.wal");
    }

    @Test
    void a_proven_batch_and_older_segments_are_not_written_again() {
        writer.segment(1).append(1).segment(2).sync().append(2).sync();

        assertThat(recoveredIndexes()).hasSize(2);
        assertThat(storage.changes).startsWith("force 2.wal", "force entry 2.wal");
    }

    @Test
    void the_log_must_reach_its_confirmed_record() {
        writer.segment(1).append(1);
        confirm(1, 3, 152);
        assertDamagedAfter(1, 1, 2);

        writer.append(2);

        assertThat(recoveredIndexes()).hasSize(2);
    }

    @Test
    void the_log_must_reach_its_confirmed_segment() {
        writer.segment(1).append(1);
        confirm(2, 3, 100);
        assertDamaged(2, "is missing, although the disk had confirmed it");

        writer.file(2);

        assertDamaged(2, "does not begin with a valid record, although the disk had confirmed it");
    }

    @Test
    void a_file_below_its_confirmed_length_needs_256_zeros_after_its_last_record() {
        writer.segment(1).append(1).zeros(255);
        confirm(1, 1, 2048);
        assertDamagedAfter(1, 1, 2);

        writer.zeros(1);

        assertThat(recoveredIndexes()).hasSize(1);
    }

    @Test
    void a_file_of_its_confirmed_length_is_complete() {
        writer.segment(1).append(1);
        confirm(1, 1, 153);
        assertDamagedAfter(1, 1, 2);

        writer.zeros(1);

        assertThat(recoveredIndexes()).hasSize(1);
    }

    @Test
    void the_confirmed_length_says_nothing_about_a_later_segment() {
        writer.segment(1).append(1).segment(2);
        confirm(1, 1, 2048);

        assertThat(recoveredIndexes()).hasSize(1);
    }

    @Test
    void each_recovered_segment_is_deleted_when_its_own_entries_are_covered() {
        writer.segment(1).append(1, 2, 3).segment(2).append(2).segment(3).append(3, 4);

        try (WriteAheadLog log = PlainFileLog.open(MemoryStorage.config(1 << 20), storage)) {
            log.recordSnapshot(SegmentWriter.snapshotAt(3), 2);
            assertThat(log.segmentCount()).isEqualTo(4);
            log.recordSnapshot(SegmentWriter.snapshotAt(3), 3);
            assertThat(log.segmentCount()).isEqualTo(2);
        }
    }

    @Test
    void the_segments_of_an_earlier_copy_before_a_gap_are_set_aside_and_its_confirmed_end_last() {
        writer.segment(1).append(1).segment(2).append(2).segment(3).snapshot(2).append(3);
        storage.files.remove(MemoryStorage.segment(2));
        confirm(3, 7, 100);
        assertDamaged(2, "is missing, although later segments exist");
        assertThat(storage.changes).isEmpty();

        confirm(1, 2, 100);
        storage.files.put(MemoryStorage.DIRECTORY.resolve("confirmed-1-2-100.stale"), new byte[0]);

        assertThat(recoveredIndexes()).containsExactly(3L);
        assertThat(storage.changes)
                .startsWith(
                        "rename 1.wal 1.wal.stale",
                        "force entry 1.wal.stale",
                        "rename confirmed-1-2-100 confirmed-1-2-100-2.stale");
    }

    @Test
    void copies_that_have_each_confirmed_records_of_their_own_are_refused() {
        writer.segment(1).append(1).segment(2).append(2);
        confirm(2, 4, 100);
        confirm(1, 3, 100);

        assertThatThrownBy(this::recoveredIndexes).hasMessageContainingAll("several copies", "confirmed-1-3-100");
        assertThat(storage.changes).isEmpty();
    }
}
