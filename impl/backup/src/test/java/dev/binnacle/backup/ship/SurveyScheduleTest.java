package dev.binnacle.backup.ship;

import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SurveyScheduleTest {
    private final TestMember member = new TestMember();
    private final SurveySchedule schedule = new SurveySchedule(member.context());

    private void assertDueAfter(long pauseMs, boolean isWriter, boolean isHealthy, long index) {
        member.skip(pauseMs - 1);
        assertThat(schedule.isDue(isWriter, isHealthy, pointAt(index))).isFalse();
        member.skip(1);
        assertThat(schedule.isDue(isWriter, isHealthy, pointAt(index))).isTrue();
    }

    @Test
    void the_first_survey_and_a_requested_one_are_due_at_once() {
        assertThat(schedule.isDue(false, true, pointAt(5))).isTrue();
        schedule.onSurvey(pointAt(5));
        assertThat(schedule.isDue(false, true, pointAt(5))).isFalse();

        schedule.requestNow();

        assertThat(schedule.isDue(false, true, pointAt(5))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "false, true, 6, 10000",
        "false, false, 5, 10000",
        "true, true, 6, 60000",
        "true, true, 5, 300000",
        "true, false, 6, 3600000"
    })
    void a_billed_target_is_surveyed_less_often_and_least_by_a_follower(
            boolean isBilled, boolean isWriter, long index, long pauseMs) {
        member.target.setBilled(isBilled);
        schedule.onSurvey(pointAt(5));

        assertDueAfter(pauseMs, isWriter, true, index);
    }

    @ParameterizedTest
    @CsvSource({"true, 0, 1000", "true, 95019, 5000", "false, 36000000, 10000", "true, 36000000, 60000"})
    void the_longer_a_backup_is_unhealthy_the_rarer_are_the_surveys(boolean isBilled, long unhealthyMs, long pauseMs) {
        member.target.setBilled(isBilled);
        member.skip(TestMember.HOUR_MS);
        assertThat(schedule.isDue(true, true, pointAt(5))).isTrue();
        member.skip(unhealthyMs);
        schedule.onSurvey(pointAt(5));

        assertDueAfter(pauseMs, true, false, 5);
    }

    @Test
    void a_survey_that_is_wanted_soon_comes_ten_seconds_after_the_last() {
        member.target.setBilled(true);
        schedule.onSurvey(pointAt(5));

        schedule.requestSoon();

        assertDueAfter(10_000, false, true, 5);
    }

    @ParameterizedTest
    @CsvSource({"false, 2000", "true, 10000"})
    void a_failure_brings_the_next_survey_forward_unless_it_is_a_refusal(boolean isRefused, long pauseMs) {
        schedule.onSurvey(pointAt(5));

        schedule.onFailure(isRefused);

        assertDueAfter(pauseMs, true, true, 5);
    }
}
