package dev.binnacle.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The log has the entries 11 to 15 of 30 bytes each, after a snapshot of term 1. Entry 12 changes the membership. */
class RaftLogTest {
    private final RaftLog log = new RaftLog(10, 1, List.of(at(11, 1), at(12, 2), at(13, 2), at(14, 3), at(15, 3)), 13);

    private static Entry at(long index, long term) {
        return new Entry(index, term, index == 12 ? EntryKind.CONFIGURATION : EntryKind.COMMAND, new byte[6]);
    }

    @Test
    void the_base_has_a_term_and_is_no_entry() {
        assertThat(List.of(9L, 10L, 11L, 15L, 16L)).map(log::termAt).containsExactly(-1L, 1L, 1L, 3L, -1L);
        assertThat(List.of(10L, 11L, 15L, 16L)).map(log::contains).containsExactly(false, true, true, false);
        assertThat(List.of(10L, 11L, 15L, 16L)).map(log::isInMemory).containsExactly(false, true, true, false);
        assertThat(log.matches(0, 9)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"0, 15, 150", "11, 13, 60", "13, 13, 0", "14, 13, 0", "0, 9, 0"})
    void a_size_leaves_out_compacted_entries(long after, long through, long sizeBytes) {
        assertThat(log.sizeBytesBetween(after, through)).isEqualTo(sizeBytes);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "59, 1", "60, 2", "999, 3"})
    void a_slice_may_reach_its_size(int sizeBytesMax, int count) {
        assertThat(log.entriesUpToSize(12, 14, sizeBytesMax))
                .hasSize(count)
                .first()
                .extracting(Entry::index)
                .isEqualTo(12L);
    }

    @ParameterizedTest
    @CsvSource({"0, 15, 12", "11, 12, 12", "12, 15, 0", "0, 11, 0"})
    void a_change_is_sought_after_one_index_and_through_another(long after, long through, long index) {
        assertThat(log.lastChangeIn(after, through)).isEqualTo(index);
    }

    @ParameterizedTest
    @CsvSource({"150, 10", "120, 11", "119, 12", "0, 13"})
    void applied_entries_are_released_while_the_log_exceeds_its_size(long sizeBytesMax, long releasedIndex) {
        log.markApplyingThrough(13);

        log.releaseThrough(13, sizeBytesMax);

        assertThat(log.releasedIndex()).isEqualTo(releasedIndex);
    }

    @Test
    void replaced_entries_are_not_durable_and_not_served_again() {
        assertThat(log.entriesBetween(15, 15)).extracting(Entry::term).containsExactly(3L);

        log.truncateFrom(15);
        assertThat(log.hasEntriesToPersist()).isFalse();
        log.append(at(15, 4));

        assertThat(log.durableIndex()).isEqualTo(14);
        assertThat(log.takeEntriesToPersist()).extracting(Entry::term).containsExactly(4L);
    }

    @Test
    void sizes_and_terms_survive_compactions_and_growth() {
        for (long index = 16; index <= 400; index++) {
            log.append(at(index, index));
            log.markDurableThrough(log.takeEntriesToPersist().get(0).index());
            log.commitThrough(index);
            log.markApplyingThrough(index);
            log.releaseThrough(index, 90);
            log.compactThrough(Math.min(index - 5, 200));

            assertThat(log.sizeBytesBetween(0, index)).isEqualTo(30 * (index - log.baseIndex()));
            assertThat(log.releasedIndex()).isEqualTo(index - 3);
            assertThat(log.entriesBetween(index - 2, index))
                    .extracting(Entry::index)
                    .containsExactly(index - 2, index - 1, index);
        }

        assertThat(LongStream.rangeClosed(200, 400)).allMatch(index -> log.termAt(index) == index);
    }

    @Test
    void an_entry_that_was_read_before_a_snapshot_replaced_it_does_not_come_back() {
        assertThat(log.entriesBetween(15, 15)).extracting(Entry::term).containsExactly(3L);

        log.resetToSnapshot(14, 4);
        log.append(at(15, 4));

        assertThat(log.entriesBetween(15, 15)).extracting(Entry::term).containsExactly(4L);
    }
}
