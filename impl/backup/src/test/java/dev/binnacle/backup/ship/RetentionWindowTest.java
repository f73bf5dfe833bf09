package dev.binnacle.backup.ship;

import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.Point.Timing;
import dev.binnacle.backup.format.TestTimeline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which bases of its own timeline a retention of eight hours keeps. Their indexes count from 1. */
class RetentionWindowTest {
    private static final long HOUR_MS = TestMember.HOUR_MS;

    private final TestMember member = new TestMember();
    private final ShippingContext context = member.context();
    private final Retention retention = new Retention(context);
    private final TestTimeline timeline;
    private long baseCount;

    RetentionWindowTest() throws IOException {
        timeline = TestTimeline.create(member.target, 1);
    }

    private void basesAt(long... hours) throws IOException {
        for (long hour : hours) {
            baseAt(hour * HOUR_MS, Timing.EXACT);
        }
    }

    private void baseAt(long timeMs, Timing timing) throws IOException {
        timeline.base(pointAt(++baseCount, timeMs).with(timing));
    }

    private List<Long> keptAt(long timeMs) throws IOException {
        return keptAt(retention, timeMs);
    }

    private List<Long> keptAt(Retention by, long timeMs) throws IOException {
        member.elapsedMs = timeMs;
        by.apply(List.of(timeline.folder()), Set.of(timeline.name()), timeline.folder());
        return timeline.indexesOf(FileKind.BASES);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "30000, -30000", "3600000, 0", "-3600000, 3600000"})
    void a_base_goes_when_the_next_one_is_a_window_old_by_the_earlier_of_two_clocks_that_disagree(
            long clockErrorMs, long delayMs) throws IOException {
        basesAt(0, 2, 4, 6, 8);
        member.clockErrorMs = clockErrorMs;
        context.target().put("a", new byte[0]);

        assertThat(keptAt(10 * HOUR_MS + delayMs - 1)).containsExactly(1L, 2L, 3L, 4L, 5L);
        assertThat(keptAt(10 * HOUR_MS + delayMs)).containsExactly(2L, 3L, 4L, 5L);
    }

    @Test
    void a_backup_costs_two_listings_until_its_first_base_is_a_window_old() throws IOException {
        basesAt(0, 4);
        member.target.forgetRequests();

        assertThat(keptAt(8 * HOUR_MS - 1)).hasSize(2);
        assertThat(member.target.takeRequests("")).as("with that of the test").hasSize(3);

        assertThat(keptAt(new Retention(context), 8 * HOUR_MS)).hasSize(2);
        assertThat(timeline.indexesOf(FileKind.KEPT)).containsExactly(1L);
    }

    @ParameterizedTest
    @CsvSource({"18005000, 3", "18005001, 1"})
    void a_pause_that_no_running_cluster_makes_does_not_count_as_time(long pauseMs, long firstKept) throws IOException {
        basesAt(0, 1, 2);
        baseAt(2 * HOUR_MS + pauseMs, Timing.EXACT);

        assertThat(keptAt(6 * HOUR_MS + pauseMs)).startsWith(firstKept);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void files_of_changes_show_that_the_time_between_two_bases_has_passed(boolean areMerged) throws IOException {
        basesAt(0, 1, 20);
        assertThat(keptAt(20 * HOUR_MS)).startsWith(1L);

        for (long hour = 10; hour < 20; hour += 4) {
            timeline.note(new BackupFile.Changes(pointAt(hour, hour * HOUR_MS), 0, 1, 1, 0, areMerged));
        }

        assertThat(keptAt(20 * HOUR_MS)).startsWith(2L);
    }

    @Test
    void without_files_a_window_must_pass_on_the_monotonic_clock() throws IOException {
        basesAt(0, 1);

        assertThat(keptAt(100 * HOUR_MS)).containsExactly(1L, 2L);
        assertThat(keptAt(108 * HOUR_MS - 1)).containsExactly(1L, 2L);
        assertThat(keptAt(108 * HOUR_MS)).containsExactly(2L);
        basesAt(2);
        assertThat(keptAt(108 * HOUR_MS)).containsExactly(3L);
    }

    @ParameterizedTest
    @CsvSource({"0 1 2, 3", "0 1 1, 3", "0 1 0, 2", "0 11 2, 3", "0 10 2, 1"})
    void a_base_from_the_future_or_from_before_an_earlier_one_does_not_begin_the_window(String hours, long firstKept)
            throws IOException {
        basesAt(Stream.of(hours.split(" ", -1)).mapToLong(Long::parseLong).toArray());
        basesAt(4, 8);

        assertThat(keptAt(10 * HOUR_MS)).startsWith(firstKept);
    }

    @ParameterizedTest
    @CsvSource({"0, 2", "3600000, 3"})
    void a_doubted_base_begins_the_window_only_while_the_clocks_still_disagree(long clockErrorMs, long firstKept)
            throws IOException {
        basesAt(0, 1);
        baseAt(2 * HOUR_MS, Timing.DOUBTED);
        basesAt(4, 8);
        member.clockErrorMs = clockErrorMs;
        context.target().put("a", new byte[0]);

        assertThat(keptAt(10 * HOUR_MS)).startsWith(firstKept);
    }

    @Test
    void the_base_of_the_last_verified_point_stays() throws IOException {
        basesAt(0, 1, 2, 4, 8, 12);
        timeline.note(new BackupFile.Verification(pointAt(1), 0));
        timeline.note(new BackupFile.Verification(pointAt(2), 0));

        assertThat(keptAt(12 * HOUR_MS)).containsExactly(2L, 4L, 5L, 6L);
    }

    /** The bases are from January 15 (two), 18 (a Monday) and 19, and from February 1 (a Monday) and 2 (three). */
    @ParameterizedTest
    @CsvSource({"0, 0, 0, [8]", "2, 0, 0, '[5, 6, 8]'", "0, 2, 0, '[3, 5, 8]'", "0, 0, 2, '[1, 5, 8]'"})
    void the_first_bases_of_the_newest_days_weeks_and_months_stay(int daily, int weekly, int monthly, String kept)
            throws IOException {
        basesAt(0, 1, 72, 96, 408, 432, 433, 434);
        RetentionPolicy policy = new RetentionPolicy(Duration.ofHours(8), daily, weekly, monthly);
        Retention periodic = new Retention(member.context(TestMember.policyOf(policy)));
        assertThat(keptAt(periodic, 500 * HOUR_MS)).hasSize(8);

        assertThat(keptAt(periodic, 508 * HOUR_MS)).hasToString(kept);
    }
}
