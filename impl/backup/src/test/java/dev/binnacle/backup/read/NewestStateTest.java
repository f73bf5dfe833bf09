package dev.binnacle.backup.read;

import static dev.binnacle.backup.format.TestTimeline.KEY;
import static dev.binnacle.backup.format.TestTimeline.OTHER_KEY;
import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.Point.Timing;
import dev.binnacle.backup.format.TestTimeline;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@link StateFinder} chooses the newest state. */
class NewestStateTest {
    private static final String OF_BOTH = "timelines 1 and 2 of memory:backup ";
    private static final String TOGETHER = OF_BOTH + "were written at the same time, as by a cluster and a drill";
    private static final String UNORDERED = OF_BOTH + "cannot be put in order, because a clock was wrong";
    private static final String CHOOSE = "; choose one with --timeline";

    private final TestBackup backup = new TestBackup();

    private String newest() {
        return backup.outcomeOf(new Moment.Newest());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0 | 10 | 20 | 30 | 2a:3",
                "0 | 10 | 10 | 30 | 2a:3",
                "10 | 10 | 0 | 10 | 2a:3",
                "0 | 11 | 10 | 30 | " + TOGETHER + CHOOSE,
                "0 | 3600019 | 10 | 20 | " + TOGETHER + CHOOSE,
                "0 | 3600020 | 10 | 20 | 1a:3 another cluster wrote timeline 2 until 08:00:00.020Z;"
                        + " timeline 1 has gone on since",
                "20 | 30 | 0 | 10 | " + UNORDERED + CHOOSE
            })
    void the_timeline_that_was_written_last_is_chosen_unless_that_is_unclear(
            long firstStartMs, long firstEndMs, long secondStartMs, long secondEndMs, String outcome)
            throws IOException {
        backup.add(1, firstStartMs, firstEndMs);
        backup.add(2, secondStartMs, secondEndMs);

        assertThat(newest()).isEqualTo(outcome);
    }

    @Test
    void a_refusal_names_only_the_two_timelines_that_conflict() throws IOException {
        backup.add(1, 100, 200);
        backup.add(2, 150, 300);
        backup.add(3, 0, 10);

        assertThat(newest()).isEqualTo(TOGETHER + CHOOSE);
    }

    @Test
    void a_timeline_whose_start_is_deleted_is_still_newer_than_a_drill_from_that_time() throws IOException {
        backup.empty("1a", KEY, 1, 0).run(pointAt(1, 100), pointAt(3, 200));
        backup.add(2, 0, 10);

        assertThat(newest()).isEqualTo("1a:3");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "DOUBTED | EXACT | " + UNORDERED + CHOOSE,
                "EXACT | DOUBTED | " + UNORDERED + CHOOSE,
                "DOUBTED | DOUBTED | 2a:3"
            })
    void a_doubted_clock_is_not_compared_with_a_trusted_one(Timing first, Timing second, String outcome)
            throws IOException {
        backup.empty("1a", KEY, 1, 0).run(pointAt(1, 0), pointAt(3, 10).with(first));
        backup.empty("2a", KEY, 2, 20)
                .run(pointAt(1, 20).with(second), pointAt(3, 30).with(second));

        assertThat(newest()).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource({"3, EXACT, 1a:3", "2, EXACT, 2a:3", "3, DOUBTED, 2a:3"})
    void a_trusted_heartbeat_of_the_last_state_prolongs_a_timeline(long index, Timing timing, String outcome)
            throws IOException {
        TestBackup.beat(backup.add(1, 0, 10), pointAt(index, 9_000_000).with(timing));
        backup.add(2, 100_000, 200_000);

        assertThat(newest()).startsWith(outcome);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "79999 | 2a:3 timeline 2 was begun just after the last file of timeline 1; if it is that of a drill,"
                        + " choose the other with --timeline",
                "80000 | 2a:3"
            })
    void a_timeline_that_ends_before_the_next_heartbeat_of_another_is_overdue_may_be_a_drill(long endMs, String outcome)
            throws IOException {
        TestBackup.beat(backup.add(1, 0, 10), pointAt(3, 10_000));
        backup.add(2, 20_000, endMs);

        assertThat(newest()).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource({
        "4, true, 1a:4",
        "3, true, 1b:3",
        "2, true, 1b:3",
        "3, false, 1a:3",
        "2, false, timeline 1 of memory:backup is encrypted with another key"
    })
    void of_timelines_with_the_same_history_the_longer_one_is_chosen_and_else_one_with_this_key(
            long firstIndex, boolean hasKeyOfLatest, String outcome) throws IOException {
        backup.addOfSameCluster("1a", KEY, 0, pointAt(firstIndex, 10));
        backup.addOfSameCluster("1b", hasKeyOfLatest ? KEY : OTHER_KEY, 0, pointAt(3, 20));

        assertThat(newest()).startsWith(outcome);
    }

    @Test
    void later_changes_that_have_no_base_yet_are_a_warning() throws IOException {
        backup.empty("1a", KEY, 1, 0).start(pointAt(1, 0));
        TestTimeline timeline = backup.add(2, 0, 10);
        backup.empty("3a", KEY, 1, 0).start(pointAt(1, 0));
        backup.empty("4a", KEY, 1, 0);
        timeline.start(pointAt(9));

        assertThat(newest())
                .isEqualTo("2a:3 timeline 3 was begun later, but has no base; the backup goes on to revision 9"
                        + " (08:00:09Z), but has no base for that yet");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void missing_files_after_the_last_state_are_refused_with_that_state(boolean hasLaterFile) throws IOException {
        TestTimeline timeline = backup.add(1, 0, 1_000);
        timeline.run(pointAt(5), pointAt(6));
        if (hasLaterFile) {
            timeline.after(pointAt(8)).add(pointAt(9));
        } else {
            timeline.note(new BackupFile.Hash(pointAt(9), 5));
        }

        assertThat(newest())
                .contains(" are missing")
                .endsWith("; the last state before is revision 6 (08:00:06Z) (or --revision 6)");
    }

    @Test
    void without_a_base_nothing_can_be_restored() throws IOException {
        backup.empty("1a", KEY, 1, 0).start(pointAt(1));

        assertThat(newest()).startsWith("memory:backup has no base yet, so nothing can be restored");
        assertThat(StateFinder.newestTimeline(backup.catalog(), TestBackup.NOW_MS))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"9, EXACT, 1", "10, EXACT, 2", "99, DOUBTED, 1"})
    void the_newest_timeline_ends_last_by_a_trusted_clock(long endMs, Timing timing, int number) throws IOException {
        backup.add(1, 0, 10);
        backup.empty("2a", KEY, 2, 0).run(pointAt(1, endMs).with(timing));
        backup.empty("3a", KEY, 3, 0).start(pointAt(1, 500));

        assertThat(StateFinder.newestTimeline(backup.catalog(), TestBackup.NOW_MS))
                .map(folder -> folder.timeline().number())
                .contains(number);
    }
}
