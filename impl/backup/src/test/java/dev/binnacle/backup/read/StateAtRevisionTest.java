package dev.binnacle.backup.read;

import static dev.binnacle.backup.format.TestTimeline.KEY;
import static dev.binnacle.backup.format.TestTimeline.OTHER_KEY;
import static dev.binnacle.backup.format.TestTimeline.START_MS;
import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TestTimeline;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How {@link StateFinder} finds a revision or a point. */
class StateAtRevisionTest {
    private static final String AMBIGUOUS = "timelines 1 and 2 of memory:backup each have a revision 2; choose one";

    private final TestBackup backup = new TestBackup();

    private String at(long revision) {
        return backup.outcomeOf(new Moment.AtRevision(revision));
    }

    @Test
    void a_revision_that_no_run_has_is_refused_with_the_last_five_runs() throws IOException {
        TestTimeline timeline = backup.add(1, 0, 10);
        for (long index = 10; index <= 60; index += 10) {
            timeline.run(pointAt(index), pointAt(index + 1));
        }

        assertThat(at(21)).isEqualTo("1a:21");
        assertThat(at(4))
                .isEqualTo("memory:backup cannot restore revision 4; it has 20 to 21, 30 to 31, 40 to 41, 50 to 51,"
                        + " 60 to 61 ('binnacle backup list' shows all)");
    }

    @Test
    void a_revision_of_two_histories_is_refused_and_one_of_a_single_history_is_not() throws IOException {
        backup.add(1, 0, 10).add(pointAt(4));
        backup.add(2, 20, 30);

        assertThat(at(2)).startsWith(AMBIGUOUS);
        assertThat(at(4)).isEqualTo("1a:4");
    }

    @ParameterizedTest
    @CsvSource({
        "true, 0, 60010, 1a:2",
        "true, 60010, 0, 1a:2",
        "true, 0, 60011, " + AMBIGUOUS,
        "true, 60011, 0, " + AMBIGUOUS,
        "false, 0, 0, " + AMBIGUOUS
    })
    void timelines_of_one_cluster_are_one_history_if_only_the_key_was_changed_between_them(
            boolean hasOtherKey, long firstStartMs, long secondStartMs, String outcome) throws IOException {
        backup.addOfSameCluster("1a", KEY, firstStartMs, pointAt(3, firstStartMs + 10));
        backup.addOfSameCluster("2a", hasOtherKey ? OTHER_KEY : KEY, secondStartMs, pointAt(3, secondStartMs + 10));

        assertThat(at(2)).startsWith(outcome);
    }

    @Test
    void timelines_with_the_same_number_but_other_writers_are_two_histories() throws IOException {
        backup.add(1, 0, 10);
        backup.addOfSameCluster("1b", KEY, 0, pointAt(3, 10));

        assertThat(at(2)).startsWith("timelines 000001-0000000a and 000001-0000000b of memory:backup each have");
    }

    @ParameterizedTest
    @CsvSource({
        "9, 3, true, 4, 4, 1b:3",
        "4, 4, true, 5, 5, 1b:3",
        "5, 5, false, 4, 4, 1b:3",
        "3, 3, true, 4, 3, 1b:4",
        "5, 5, true, 4, 4, 1a:3"
    })
    void of_one_history_a_run_is_chosen_that_goes_beyond_the_revision_then_one_with_this_key_then_the_longest(
            long firstIndex, long firstRevision, boolean hasFirstKey, long index, long revision, String outcome)
            throws IOException {
        backup.addOfSameCluster("1a", hasFirstKey ? KEY : OTHER_KEY, 0, new Point(firstIndex, firstRevision, START_MS));
        backup.addOfSameCluster("1b", KEY, 0, new Point(index, revision, START_MS));

        assertThat(at(3)).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource({"2, 5, 5, 2a:5", "2, 7, 7, 2a:7", "2, 4, 5,", "2, 8, 7,", "2, 7, 8,", "1, 5, 5,", "3, 5, 5,"})
    void a_point_is_found_only_within_a_run_of_its_timeline(
            int number, long index, long revision, @Nullable String outcome) throws IOException {
        backup.add(1, 0, 10);
        backup.add(2, 0, 10).run(pointAt(5), pointAt(7));
        Moment.AtPoint point = new Moment.AtPoint("00000" + number + "-0000000a", index, revision);

        assertThat(backup.outcomeOf(point))
                .startsWith(outcome != null ? outcome : "memory:backup cannot restore the point " + point.token());
    }
}
