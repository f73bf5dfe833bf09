package dev.binnacle.backup.ship;

import static dev.binnacle.backup.format.TestTimeline.START_MS;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.Point.Timing;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PointRecorderTest {
    private final TestMember member = new TestMember();
    private final PointRecorder recorder = new PointRecorder(member.journal(), member.clock);

    @Test
    void a_time_is_exact_for_two_seconds_after_a_confirmation() {
        assertThat(recorder.pointOf(5, 3)).isEqualTo(new Point(5, 3, START_MS, Timing.LATE));

        recorder.confirm(member.clock.nowMs());

        member.skip(1_999);
        assertThat(recorder.pointOf(5, 3)).isEqualTo(new Point(5, 3, START_MS + 1_999, Timing.EXACT));
        member.skip(1);
        assertThat(recorder.pointOf(5, 3).timing()).isEqualTo(Timing.LATE);
    }

    @Test
    void a_recorded_point_is_the_newest_of_the_journal() {
        Point point = recorder.record(5, 3);

        assertThat(point)
                .isEqualTo(recorder.pointOf(5, 3))
                .isEqualTo(member.journal().newest());
    }

    @Test
    void a_follower_has_one_read_at_a_time_which_confirms_the_time_of_its_start() {
        member.isLeader = false;
        recorder.check(member);
        member.skip(1_999);
        recorder.check(member);
        assertThat(member.readCount).isOne();

        member.read.complete(1L);

        assertThat(recorder.isCurrent()).isTrue();
        member.skip(1);
        assertThat(recorder.isCurrent()).isFalse();
        recorder.check(member);
        assertThat(member.readCount).isEqualTo(2);
    }

    @Test
    void a_read_that_fails_confirms_nothing_and_is_repeated() {
        member.read = failedFuture(new IOException("no leader"));

        recorder.check(member);
        recorder.check(member);

        assertThat(recorder.isCurrent()).isFalse();
        assertThat(member.readCount).isEqualTo(2);
    }

    @Test
    void a_leader_stays_current_with_one_read() {
        recorder.check(member);
        member.skip(5_000);
        member.read.complete(1L);

        for (int i = 0; i < 3; i++) {
            member.skip(1_999);
            assertThat(recorder.isCurrent()).isTrue();
            recorder.check(member);
        }

        assertThat(member.readCount).isOne();
    }

    @ParameterizedTest
    @CsvSource({"true, 2000", "false, 0"})
    void a_leader_that_was_paused_or_replaced_reads_again(boolean isLeader, long pauseMs) {
        member.read.complete(1L);
        recorder.check(member);
        member.isLeader = isLeader;
        member.skip(pauseMs);

        recorder.check(member);

        assertThat(member.readCount).isEqualTo(2);
    }
}
