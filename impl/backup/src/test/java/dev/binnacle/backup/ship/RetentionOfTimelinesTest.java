package dev.binnacle.backup.ship;

import static dev.binnacle.backup.format.TestTimeline.START_MS;
import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.Heartbeat;
import dev.binnacle.backup.format.Point.Timing;
import dev.binnacle.backup.format.TestTimeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What retention does with the timelines beside the current one. It is hour 16, and the window begins at hour 8. */
class RetentionOfTimelinesTest {
    private static final long HOUR_MS = TestMember.HOUR_MS;
    private static final long LIMIT_MS = 8 * HOUR_MS;
    private static final long NOW_MS = 16 * HOUR_MS;

    private final TestMember member = new TestMember();
    private final Retention retention = new Retention(member.context());
    private final List<TestTimeline> timelines = new ArrayList<>();

    enum Sign {
        DESCRIPTION,
        BASE,
        CHANGES,
        HEARTBEAT
    }

    RetentionOfTimelinesTest() {
        member.skip(NOW_MS);
    }

    private TestTimeline add(long createdAtMs, long... baseHours) throws IOException {
        TestTimeline timeline =
                TestTimeline.create(member.target, timelines.size() + 1, START_MS + createdAtMs, BackupKey.NONE);
        for (int i = 0; i < baseHours.length; i++) {
            timeline.base(pointAt(i + 1L, baseHours[i] * HOUR_MS));
        }
        timelines.add(timeline);
        return timeline;
    }

    private static void beat(TestTimeline timeline, long timeMs, Timing timing) throws IOException {
        timeline.folder().writeHeartbeat(new Heartbeat(pointAt(1, timeMs).with(timing), 10_000));
    }

    private void apply(TestTimeline current, TestTimeline... earlierOwn) throws IOException {
        retention.apply(
                timelines.stream().map(TestTimeline::folder).toList(),
                Stream.concat(Stream.of(current), Stream.of(earlierOwn))
                        .map(TestTimeline::name)
                        .collect(Collectors.toSet()),
                current.folder());
    }

    private boolean exists(TestTimeline timeline) throws IOException {
        return !member.target.namesWith(timeline.name()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "DESCRIPTION, 0", "DESCRIPTION, -1", "BASE, 0", "BASE, -1",
        "CHANGES, 0", "CHANGES, -1", "HEARTBEAT, 0", "HEARTBEAT, -1"
    })
    void a_timeline_is_deleted_when_nothing_of_it_is_within_the_window(Sign sign, long sinceLimitMs)
            throws IOException {
        long timeMs = LIMIT_MS + sinceLimitMs;
        TestTimeline other = add(sign == Sign.DESCRIPTION ? timeMs : 7 * HOUR_MS, 7);
        other.base(pointAt(2, sign == Sign.BASE ? timeMs : 7 * HOUR_MS));
        other.add(pointAt(3, sign == Sign.CHANGES ? timeMs : 7 * HOUR_MS));
        beat(other, sign == Sign.HEARTBEAT ? timeMs : 7 * HOUR_MS, Timing.EXACT);

        apply(add(0, 4, 8, 12, 16));

        assertThat(exists(other)).isEqualTo(sinceLimitMs == 0);
    }

    @ParameterizedTest
    @CsvSource({"false, '[1, 2, 3]'", "true, '[2, 3]'"})
    void a_timeline_that_goes_on_is_shortened_only_by_its_own_cluster(boolean isOwn, String kept) throws IOException {
        TestTimeline other = add(0, 0, 4, 9);
        TestTimeline current = add(9 * HOUR_MS, 12, 16);

        apply(current, isOwn ? other : current);

        assertThat(other.indexesOf(FileKind.BASES)).hasToString(kept);
    }

    @ParameterizedTest
    @CsvSource({"7, 1", "9, 0"})
    void a_heartbeat_is_read_only_if_the_timeline_has_no_base_within_the_window(long baseHour, int readCount)
            throws IOException {
        beat(add(0, baseHour), 9 * HOUR_MS, Timing.EXACT);
        TestTimeline current = add(0, 4, 8, 12, 16);
        member.target.forgetRequests();

        apply(current);

        assertThat(member.target.takeRequests("^get .*/alive")).hasSize(readCount);
    }

    @Test
    void nothing_is_deleted_until_the_current_timeline_has_a_base() throws IOException {
        TestTimeline old = add(0, 0);
        add(0, 4, 8, 12, 16);

        apply(add(NOW_MS));

        assertThat(exists(old)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        // A time up to an hour ahead is a recent one, and a later one is wrong.
        "61200000, EXACT, 4, true",
        "61200001, EXACT, 4, false",
        "61200001, EXACT, 8, true",
        // A time up to an hour before the description is an old one, and an earlier one is wrong.
        "-3600000, EXACT, 8, false",
        "-3600001, EXACT, 8, true",
        "-3600001, EXACT, 4, false",
        "0, DOUBTED, 8, true",
        "57600000, DOUBTED, 4, false"
    })
    void a_timeline_with_a_wrong_time_goes_once_its_successor_is_older_than_the_window(
            long timeMs, Timing timing, long successorHour, boolean stays) throws IOException {
        TestTimeline other = add(0, 0);
        beat(other, timeMs, timing);

        apply(add(0, successorHour, 8, 12, 16));

        assertThat(exists(other)).isEqualTo(stays);
    }

    @ParameterizedTest
    @CsvSource({"5, false", "6, true"})
    void a_timeline_of_another_cluster_is_a_successor_only_if_it_has_a_common_writer(long writerId, boolean stays)
            throws IOException {
        TestTimeline other = add(0, 0).writtenBy(5);
        other.base(pointAt(2, 12 * HOUR_MS).with(Timing.DOUBTED));
        add(0, 4, 16).writtenBy(writerId);

        apply(add(0, 8, 12, 16));

        assertThat(exists(other)).isEqualTo(stays);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, false"})
    void times_before_the_start_of_an_earlier_timeline_are_wrong_unless_that_is_in_the_future(
            long aheadMs, boolean stays) throws IOException {
        TestTimeline current = add(NOW_MS + aheadMs, 8, 12, 16);
        TestTimeline drill = add(0, 0);

        apply(current);

        assertThat(exists(drill)).isEqualTo(stays);
    }

    @Test
    void a_timeline_with_a_wrong_time_and_no_successor_goes_when_it_was_unchanged_for_a_window() throws IOException {
        TestTimeline current = add(0, 8, 12, 16);
        TestTimeline drill = add(0, 0);
        beat(drill, 1, Timing.DOUBTED);
        apply(current);
        member.skip(HOUR_MS);
        beat(drill, 2, Timing.DOUBTED);
        apply(current);

        member.skip(8 * HOUR_MS - 1);
        apply(current);
        assertThat(exists(drill)).isTrue();
        member.skip(1);
        apply(current);
        assertThat(exists(drill)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_ended_timeline_keeps_the_last_verified_point_until_the_current_one_is_verified(boolean isCurrentVerified)
            throws IOException {
        TestTimeline oldest = add(0, 0);
        oldest.note(new BackupFile.Verification(pointAt(1, 0), 0));
        TestTimeline old = add(0, 1, 2);
        old.note(new BackupFile.Verification(pointAt(1, HOUR_MS), 0));
        TestTimeline current = add(0, 8, 12, 16);
        if (isCurrentVerified) {
            current.note(new BackupFile.Verification(pointAt(1, 0), 0));
        }

        apply(current);

        assertThat(exists(oldest)).isFalse();
        assertThat(old.indexesOf(FileKind.BASES)).hasSize(isCurrentVerified ? 0 : 1);
    }

    @Test
    void the_bases_of_a_timeline_that_is_gone_show_no_time_any_more() throws IOException {
        TestTimeline gone = add(0, 4, 8, 12);
        TestTimeline current = add(0, 0, 16);
        apply(current);
        timelines.remove(gone);
        current.base(pointAt(0, -HOUR_MS));

        apply(current);

        assertThat(current.indexesOf(FileKind.BASES)).containsExactly(0L, 1L, 2L);
    }
}
