package dev.binnacle.backup.read;

import static dev.binnacle.backup.format.TestTimeline.KEY;
import static dev.binnacle.backup.format.TestTimeline.OTHER_KEY;
import static dev.binnacle.backup.format.TestTimeline.START_MS;
import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.Point.Timing;
import dev.binnacle.backup.format.TestTimeline;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How {@link StateFinder} finds the state at a time. */
class StateAtTimeTest {
    private static final String AMBIGUOUS = "timelines 1 and 2 of memory:backup were written at the same time";
    private static final String UNSURE = "; a later change may not have been shipped";

    private final TestBackup backup = new TestBackup();

    private String at(long timeMs) {
        return backup.outcomeOf(new Moment.AtTime(Instant.ofEpochMilli(START_MS + timeMs)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "999 | memory:backup begins later, with revision 1 (08:00:01Z)",
                "1000 | 1a:1",
                "1999 | 1a:1",
                "2000 | 2a:1",
                "3000 | 2a:3",
                "900000 | 2a:3 the backup is known to be complete only until 08:00:03Z" + UNSURE
            })
    void a_time_belongs_to_the_timeline_that_was_written_then(long timeMs, String outcome) throws IOException {
        backup.add(1, 1_000, 2_000);
        backup.add(2, 2_000, 3_000);

        assertThat(at(timeMs)).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource({"9999, 1a:1", "10000, " + AMBIGUOUS, "79999, " + AMBIGUOUS, "80000, 2a:1"})
    void a_time_at_which_two_clusters_may_have_run_is_refused(long timeMs, String outcome) throws IOException {
        backup.add(1, 0, 20_000);
        backup.add(2, 10_000, 200_000);

        assertThat(at(timeMs)).startsWith(outcome);
    }

    @ParameterizedTest
    @CsvSource({"20, 1a:2", "21, 1b:1", "50, 1b:3"})
    void of_timelines_with_the_same_history_one_is_chosen_that_reaches_the_time(long timeMs, String outcome)
            throws IOException {
        backup.addOfSameCluster("1a", KEY, 0, pointAt(2, 20));
        backup.addOfSameCluster("1b", KEY, 0, pointAt(3, 40));

        assertThat(at(timeMs)).startsWith(outcome);
    }

    @Test
    void if_one_of_them_cannot_tell_the_next_is_asked_and_the_refusal_is_of_one_with_this_key() throws IOException {
        backup.addOfSameCluster("1a", OTHER_KEY, 0, pointAt(2, 20));
        TestTimeline second = backup.addOfSameCluster("1b", KEY, 0, pointAt(2, 20));
        TestTimeline third = backup.addOfSameCluster("1c", KEY, 0, pointAt(2, 20));
        backup.target().damage(second.name() + "/changes/");
        assertThat(at(10)).isEqualTo("1c:1");

        backup.target().damage(third.name() + "/changes/");

        assertThat(at(10)).startsWith("cannot tell the state at 08:00:00.010Z: " + second.name());
    }

    @Test
    void a_missing_key_is_named_before_any_doubt() throws IOException {
        backup.empty("1a", OTHER_KEY, 1, 0).run(pointAt(1, 0).with(Timing.DOUBTED));

        assertThat(at(10)).startsWith("timeline 1 of memory:backup is encrypted with another key");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "DOUBTED | 2500 | ; by the clock of the members it is revision 2 (08:00:02Z by a doubted clock)",
                "DOUBTED | 1500 | ''",
                "LATE | 2500 | ''"
            })
    void a_time_in_doubt_is_refused_with_the_states_that_it_may_mean(Timing third, long timeMs, String believed)
            throws IOException {
        backup.empty("1a", KEY, 1, 0)
                .run(pointAt(1), pointAt(2).with(Timing.DOUBTED), pointAt(3).with(third), pointAt(4));

        assertThat(at(timeMs))
                .startsWith("cannot tell the state at 08:00:0")
                .contains(": a clock was wrong around that time")
                .endsWith("; the last state that is known to be earlier is revision 1 (08:00:01Z)" + believed);
    }

    @Test
    void a_timeline_with_only_doubted_times_offers_the_state_by_its_own_clock() throws IOException {
        backup.empty("1a", KEY, 1, 0).run(pointAt(1).with(Timing.DOUBTED));

        assertThat(at(2_000))
                .isEqualTo("cannot tell the state at 08:00:02Z: the clock of the members was wrong or doubted; by the"
                        + " clock of the members it is revision 1 (08:00:01Z by a doubted clock)");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "3000 | 1a:3",
                "3001 | the backup has a gap at that time, or keeps only single states of it; the last state before is"
                        + " revision 3 (08:00:03Z) (or --revision 3)",
                "9000 | the backup has no base for that time ('binnacle backup list' shows what it has)"
            })
    void a_time_in_a_gap_or_without_a_base_is_refused(long timeMs, String outcome) throws IOException {
        backup.add(1, 0, 3_000).start(pointAt(9));

        assertThat(at(timeMs)).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource({"3, 1a:3", "4, the backup has a gap at that time"})
    void a_time_after_a_single_state_that_retention_has_kept_is_refused(long keptFromIndex, String outcome)
            throws IOException {
        backup.add(1, 0, 3_000).note(new BackupFile.KeptFrom(pointAt(keptFromIndex)));

        assertThat(at(3_001)).startsWith(outcome);
    }

    @Test
    void a_time_in_missing_files_is_refused() throws IOException {
        backup.add(1, 0, 3_000).note(new BackupFile.Hash(pointAt(9), 1));

        assertThat(at(3_001)).contains("are missing, through revision 9");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "3 | 10000 | 1a:3",
                "3 | 80000 | 1a:3 the backup is known to be complete only until 08:00:10Z" + UNSURE,
                "3 | 80001 | timeline 1 ends at 08:00:10Z, and has nothing of what its cluster did later; its last"
                        + " state is revision 3 (08:00:03Z)"
            })
    void after_the_last_change_the_heartbeat_tells_how_long_the_state_has_lasted(
            long index, long timeMs, String outcome) throws IOException {
        TestBackup.beat(backup.add(1, 0, 3_000), pointAt(index, 10_000));

        assertThat(at(timeMs)).isEqualTo(outcome);
    }

    @Test
    void a_heartbeat_shows_that_the_last_files_are_missing() throws IOException {
        TestBackup.beat(backup.add(1, 0, 3_000), pointAt(4, 10_000));

        assertThat(at(3_001)).contains("are missing, through revision 4", "the last state before is revision 3");
    }

    @Test
    void a_heartbeat_shows_changes_that_were_written_after_the_listing() throws IOException {
        TestTimeline timeline = backup.add(1, 0, 3_000);
        backup.target().onRequest(request -> {
            if (request.startsWith("list")) {
                TestBackup.beat(timeline, pointAt(4, 10_000));
            }
        });

        assertThat(at(3_001)).startsWith("the cluster has made changes after revision 3");
    }
}
