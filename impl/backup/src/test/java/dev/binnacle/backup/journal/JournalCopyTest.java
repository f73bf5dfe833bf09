package dev.binnacle.backup.journal;

import static dev.binnacle.backup.format.TestTimeline.START_MS;
import static dev.binnacle.backup.format.TestTimeline.leaseAt;
import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.binnacle.backup.format.EffectLog;
import dev.binnacle.backup.format.EffectVisitor;
import dev.binnacle.backup.format.Point;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.MemoryBackend;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@link ChangeJournal#copy} passes changes on, from the database and from memory. */
class JournalCopyTest {
    private static final Point START = pointAt(1);

    /** Two such records are one piece of a read. */
    private static final byte[] LARGE = new byte[(1 << 19) - 151];

    private final MemoryBackend database = new MemoryBackend();
    private final ChangeJournal journal = new ChangeJournal(1 << 30);
    private final EffectLog log = new EffectLog();

    JournalCopyTest() {
        journal.reset(1, 1, database);
    }

    private void write(long revision, int recordCount, byte[] value) {
        for (int sub = 0; sub < recordCount; sub++) {
            database.append(revision, sub, new MvccKeyValue(new byte[1], 2, revision, 1, value, 0));
        }
        journal.add(pointAt(revision), revision);
    }

    private void writeThrough(long lastRevision, byte[] value) {
        for (long revision = 2; revision <= lastRevision; revision++) {
            write(revision, 1, value);
        }
    }

    private void compact(long revision, int sub) {
        journal.keep(sub, requireNonNull(database.read(revision, sub)));
        database.remove(revision, sub);
    }

    private Point copy(Point from, long throughIndex, BooleanSupplier isEnough) throws IOException {
        return journal.copy(from, throughIndex, (point, atMs) -> point, log, isEnough);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 9, false, 4, r2.0 t2 p2 r3.0 r3.1 t3 p3 r4.0 p4",
        "2, 3, false, 3, r3.0 r3.1 t3 p3",
        "1, 9, true, 2, r2.0 t2 p2",
        "4, 9, false, 4, ''"
    })
    void each_point_comes_after_its_effects_until_the_last_index_or_until_it_is_enough(
            long fromIndex, long throughIndex, boolean isEnough, long reachedIndex, String effects) throws IOException {
        write(2, 1, new byte[1]);
        write(3, 2, new byte[1]);
        write(4, 1, new byte[1]);
        journal.add(leaseAt(2, 2));
        journal.add(leaseAt(3, 3));
        compact(3, 0);

        assertThat(copy(pointAt(fromIndex), throughIndex, () -> isEnough)).isEqualTo(pointAt(reachedIndex));

        assertThat(log.text()).isEqualTo(effects);
    }

    @Test
    void a_point_is_passed_on_as_the_check_of_its_time_returns_it() throws IOException {
        writeThrough(2, new byte[1]);

        Point reached = journal.copy(START, 9, (point, atMs) -> pointAt(2, 9_000 * atMs), log, () -> false);

        assertThat(log.points()).containsExactly(pointAt(2, 18_000)).containsExactly(reached);
    }

    @Test
    void a_point_at_which_the_clock_steps_back_is_passed_on_alone() throws IOException {
        long[] timesMs = {10_000, 20_000, 5_000, 6_000, 7_000};
        for (int i = 0; i < timesMs.length; i++) {
            journal.add(new Point(i + 2L, 1, START_MS + timesMs[i]), 0);
        }

        Point before = copy(START, 9, () -> false);
        Point step = copy(before, 9, () -> false);
        Point after = copy(step, 9, () -> false);

        assertThat(List.of(before, step, after)).map(Point::index).containsExactly(3L, 4L, 6L);
    }

    @Test
    void revisions_that_are_larger_than_a_piece_are_passed_on_whole() throws IOException {
        write(2, 6, LARGE);
        write(3, 1, LARGE);
        write(4, 3, LARGE);
        compact(2, 3);
        compact(4, 0);

        assertThat(copy(START, 9, () -> false)).isEqualTo(pointAt(4));

        assertThat(log.text()).isEqualTo("r2.0 r2.1 r2.2 r2.3 r2.4 r2.5 p2 r3.0 p3 r4.0 r4.1 r4.2 p4");
    }

    @ParameterizedTest
    @CsvSource({"2, 1, false", "2, 2, true", "3, 0, true"})
    void only_a_mebibyte_of_records_is_read_ahead(long revision, int sub, boolean isReadLater) throws IOException {
        write(2, 3, LARGE);
        write(3, 1, LARGE);
        MvccKeyValue replaced = new MvccKeyValue(new byte[1], 2, revision, 1, new byte[0], 0);
        List<MvccKeyValue> records = new ArrayList<>();
        EffectVisitor compacting = new EffectVisitor() {
            @Override
            public void onRecord(int ofRevision, MvccKeyValue record) {
                records.add(record);
                journal.keep(sub, replaced);
                database.remove(revision, sub);
            }
        };

        journal.copy(START, 9, (point, atMs) -> point, compacting, () -> false);

        assertThat(records.size()).isEqualTo(4);
        assertThat(records.contains(replaced)).isEqualTo(isReadLater);
    }

    @ParameterizedTest
    @CsvSource({"3, 0", "4, 0"})
    void a_record_that_is_gone_fails_the_copy_and_all_later_ones_from_that_point(long revision, int sub) {
        write(2, 1, new byte[1]);
        write(3, 2, new byte[1]);
        write(4, 1, new byte[1]);
        database.remove(revision, sub);

        assertThatIOException()
                .isThrownBy(() -> copy(START, 9, () -> false))
                .withMessage("this member no longer has the changes after revision 1 (2027-01-15T08:00:01Z)");

        assertThat(journal.hasChangesAfter(START)).isFalse();
        assertThat(journal.hasChangesAfter(pointAt(2))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_reset_fails_a_running_copy_but_takes_nothing_from_the_new_history(boolean isEmptied) {
        writeThrough(5, LARGE);

        assertThatIOException()
                .isThrownBy(() -> copy(START, 9, () -> {
                    journal.reset(1, 1, isEmptied ? new MemoryBackend() : database);
                    return false;
                }));

        assertThat(journal.hasChangesAfter(START)).isTrue();
    }

    @Test
    void the_first_record_of_a_revision_is_found_in_the_database_or_in_memory() {
        writeThrough(3, new byte[1]);
        MvccKeyValue compacted = database.read(2, 0);
        compact(2, 0);

        assertThat(journal.firstRecordOf(2)).isSameAs(compacted);
        assertThat(journal.firstRecordOf(3)).isNotNull().isSameAs(database.read(3, 0));
        assertThat(journal.firstRecordOf(4)).isNull();
    }
}
