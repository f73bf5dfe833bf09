package dev.binnacle.backup.journal;

import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static dev.binnacle.backup.format.TestTimeline.recordOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.EffectLog;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.Point.Timing;
import dev.binnacle.backup.format.TableChange;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the journal keeps and forgets. A record counts 152 bytes, and so does a change of a table here. */
class ChangeJournalTest {
    private static final int ITEM_BYTES = 152;

    private final ChangeJournal journal = new ChangeJournal(4 * ITEM_BYTES);

    private static TableChange changeAt(long index) {
        return new TableChange(index, 1, Table.LEASE, new byte[1], new byte[1]);
    }

    private void add(boolean isRecord, long from, long through) {
        for (long index = from; index <= through; index++) {
            if (isRecord) {
                journal.keep(0, recordOf(index));
            } else {
                journal.add(changeAt(index));
            }
        }
    }

    private static List<Point> pointsOf(ChangeJournal journal) throws IOException {
        EffectLog log = new EffectLog();
        journal.copy(new Point(0, 1, 0), Long.MAX_VALUE, (point, atMs) -> point, log, () -> false);
        return log.points();
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "true, 1", "false, 0", "false, 1"})
    void it_is_half_full_and_full_one_byte_after_these_limits(boolean isRecord, int lackingBytes) {
        ChangeJournal half = new ChangeJournal(2L * (ITEM_BYTES - lackingBytes));
        ChangeJournal full = new ChangeJournal((long) ITEM_BYTES - lackingBytes);

        for (ChangeJournal each : List.of(half, full)) {
            if (isRecord) {
                each.keep(0, recordOf(2));
                each.keep(0, recordOf(2));
            } else {
                each.add(changeAt(2));
            }
        }

        assertThat(half.isHalfFull()).isEqualTo(lackingBytes == 1);
        assertThat(full.isFull()).isEqualTo(lackingBytes == 1);
    }

    @ParameterizedTest
    @CsvSource({"true, 8", "false, 7"})
    void without_a_database_it_forgets_nothing_and_a_release_frees_exactly_what_is_shipped(
            boolean isRecord, long freeingIndex) {
        add(isRecord, 2, 11);
        assertThat(journal.hasChangesAfter(pointAt(1))).isTrue();

        journal.release(pointAt(freeingIndex - 1));
        assertThat(journal.isFull()).isTrue();
        journal.release(pointAt(freeingIndex));
        assertThat(journal.isFull()).isFalse();

        add(isRecord, 12, 12);
        assertThat(journal.isFull()).isTrue();
    }

    @Test
    void with_a_database_it_forgets_the_oldest_records_that_exceed_its_limit() {
        journal.reset(1, 1, new MemoryBackend());
        add(true, 2, 5);
        assertThat(journal.hasChangesAfter(pointAt(1))).isTrue();

        add(true, 6, 6);

        assertThat(journal.hasChangesAfter(pointAt(2))).isFalse();
        assertThat(journal.hasChangesAfter(pointAt(3))).isTrue();
        assertThat(List.of(journal.needs(2), journal.needs(3))).containsExactly(false, true);
        assertThat(journal.firstRecordOf(2)).isNull();
        assertThat(journal.firstRecordOf(3)).isNotNull();
    }

    @Test
    void with_a_database_it_forgets_all_changes_of_tables_when_they_exceed_its_limit() {
        journal.reset(1, 1, new MemoryBackend());
        add(false, 2, 5);
        assertThat(journal.hasChangesAfter(pointAt(1))).isTrue();

        add(false, 6, 6);

        assertThat(journal.hasChangesAfter(pointAt(5))).isFalse();
        assertThat(journal.hasChangesAfter(pointAt(6))).isTrue();
        assertThat(journal.isHalfFull()).isFalse();
    }

    @Test
    void a_reset_leaves_nothing() throws IOException {
        add(true, 2, 4);
        add(false, 2, 4);
        journal.add(pointAt(4), 0);

        journal.reset(0, 1, null);

        assertThat(journal.newest()).isNull();
        assertThat(journal.oldestAtMs()).isEmpty();
        assertThat(journal.firstRecordOf(2)).isNull();
        assertThat(journal.isHalfFull()).isFalse();
        journal.add(new Point(9, 1, 0), 0);
        EffectLog log = new EffectLog();
        journal.copy(new Point(0, 1, 0), 9, (point, atMs) -> point, log, () -> false);
        assertThat(log.text()).isEqualTo("p9");
    }

    @Test
    void the_oldest_point_is_the_first_that_is_not_released() {
        journal.add(pointAt(2), 20);
        journal.add(pointAt(3), 30);
        journal.add(pointAt(3, 9_000), 40);
        assertThat(journal.oldestIndex()).isEqualTo(2);

        journal.release(pointAt(2));
        assertThat(journal.oldestIndex()).isEqualTo(3);
        assertThat(journal.oldestAtMs()).hasValue(30);

        journal.release(pointAt(3));
        assertThat(journal.oldestIndex()).isEqualTo(Long.MAX_VALUE);
        assertThat(journal.oldestAtMs()).isEmpty();
        assertThat(journal.newest()).isEqualTo(pointAt(3));
    }

    @Test
    void of_the_points_within_ten_milliseconds_only_the_last_stays_unless_their_timing_differs() throws IOException {
        long[] timesMs = {100, 105, 109, 110, 111, 112};
        for (int i = 0; i < timesMs.length; i++) {
            journal.add(new Point(i + 1L, 1, timesMs[i], i < 5 ? Timing.EXACT : Timing.LATE), 0);
        }

        assertThat(pointsOf(journal)).map(Point::timeMs).containsExactly(109L, 111L, 112L);
    }

    @Test
    void many_points_make_it_half_full_and_then_every_second_one_gives_way_to_a_late_one() throws IOException {
        int countMax = 1 << 16;
        for (long index = 1; index <= countMax + 1; index++) {
            if (index == countMax / 2 + 1 || index == countMax / 2 + 2) {
                assertThat(journal.isHalfFull()).isEqualTo(index == countMax / 2 + 2);
            }
            journal.add(new Point(index, 1, 10 * index), 0);
        }

        List<Point> points = pointsOf(journal);

        assertThat(points.size()).isEqualTo(countMax / 2 + 1);
        assertThat(points.get(0)).isEqualTo(new Point(2, 1, 20, Timing.LATE));
        assertThat(points.get(countMax / 2 - 1)).isEqualTo(new Point(countMax, 1, 10L * countMax, Timing.LATE));
        assertThat(points.get(countMax / 2).timing()).isEqualTo(Timing.EXACT);
    }
}
