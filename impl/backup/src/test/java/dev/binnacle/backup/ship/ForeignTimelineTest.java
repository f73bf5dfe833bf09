package dev.binnacle.backup.ship;

import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.Heartbeat;
import dev.binnacle.backup.format.TestTimeline;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ForeignTimelineTest {
    private final TestMember member = new TestMember();
    private final TestTimeline timeline;
    private final ForeignTimeline foreign;

    ForeignTimelineTest() throws IOException {
        timeline = TestTimeline.create(member.target, 1);
        foreign = new ForeignTimeline(member.context(), timeline.folder());
    }

    private boolean isInUse() throws IOException {
        try {
            foreign.requireUnused();
            return false;
        } catch (RefusedTargetException e) {
            assertThat(e.reason()).isEqualTo(RefusedTargetException.Reason.FOREIGN);
            assertThat(e).hasMessageStartingWith("another cluster is writing to timeline 1 of memory:backup");
            return true;
        }
    }

    private void assertInUseFor(long durationMs) throws IOException {
        assertThat(isInUse()).isTrue();
        member.skip(durationMs - 1);
        assertThat(isInUse()).isTrue();
        member.skip(1);
        assertThat(isInUse()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"-5000, false", "-4999, true", "4999, true", "5000, false"})
    void a_timeline_with_a_file_of_the_last_seconds_is_in_use(long timeMs, boolean isInUse) throws IOException {
        timeline.start(pointAt(1, timeMs));

        assertThat(isInUse()).isEqualTo(isInUse);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_timeline_that_grows_is_in_use_for_a_minute_whatever_its_clock(boolean hadFiles) throws IOException {
        if (hadFiles) {
            timeline.start(pointAt(1, -900_000));
        }
        timeline.folder().writeHeartbeat(new Heartbeat(pointAt(1), 180_000));
        assertThat(isInUse()).isFalse();

        timeline.add(pointAt(2, -800_000));

        assertInUseFor(60_000);
    }

    @ParameterizedTest
    @CsvSource({"10000, 60000", "180000, 360000"})
    void a_new_heartbeat_counts_for_two_of_its_intervals(long intervalMs, long inUseMs) throws IOException {
        timeline.start(pointAt(1, -900_000));
        assertThat(isInUse()).isFalse();

        timeline.folder().writeHeartbeat(new Heartbeat(pointAt(1), intervalMs));

        assertInUseFor(inUseMs);
    }

    @Test
    void files_that_disappear_are_no_sign_of_life() throws IOException {
        timeline.start(pointAt(1, -900_000));
        timeline.folder().writeHeartbeat(new Heartbeat(pointAt(1), 10_000));
        timeline.add(pointAt(2, -800_000));
        assertThat(isInUse()).isFalse();

        member.target.lose("alive");
        member.target.lose("0002_");

        assertThat(isInUse()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"200000, 10000", "900000000, 3600000"})
    void the_longer_a_timeline_is_unchanged_the_rarer_it_is_read(long unchangedMs, long pauseMs) throws IOException {
        member.skip(unchangedMs);
        foreign.requireUnused();
        member.target.forgetRequests();

        member.skip(pauseMs - 1);
        foreign.requireUnused();
        assertThat(member.target.takeRequests("")).isEmpty();
        member.skip(1);
        foreign.requireUnused();
        assertThat(member.target.takeRequests("")).isNotEmpty();
    }

    @Test
    void the_writers_are_read_once() throws IOException {
        timeline.writtenBy(5);
        assertThat(foreign.writers()).containsExactly(5L);

        timeline.writtenBy(6);

        assertThat(foreign.writers()).containsExactly(5L);
    }
}
