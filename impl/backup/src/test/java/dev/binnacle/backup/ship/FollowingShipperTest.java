package dev.binnacle.backup.ship;

import static dev.binnacle.backup.format.TestTimeline.START_MS;
import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TestTimeline;
import dev.binnacle.backup.location.RecordingTarget;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rounds of a member that does not lead. It takes over after 3.5 s, and leaves a gap after another 7 s. */
class FollowingShipperTest {
    private static final String FILE = "^put .*/changes/";
    private static final String CHECK = "^list .*/changes/";
    private static final String SURVEY = "^list timelines/";

    private final TestMember member = new TestMember();
    private final RecordingTarget target = member.target;
    private final Shipper shipper = member.shipper(TestMember.POLICY);
    private final TestTimeline timeline;
    private final BackupFile.Changes start;
    private final BackupFile.Base base;

    FollowingShipperTest() throws IOException {
        member.isLeader = false;
        target.setBilled(true);
        timeline = TestTimeline.create(target, 1).writtenBy(1);
        start = timeline.start(member.newest());
        base = timeline.base(member.newest());
    }

    /** The requests of a round after this pause, as far as this expression is found in them. */
    private List<String> roundAfter(long pauseMs, String request) {
        member.skip(pauseMs);
        target.forgetRequests();
        shipper.round();
        return target.takeRequests(request);
    }

    private void assertSendsAfter(long pauseMs, String request) {
        assertThat(roundAfter(pauseMs - 1, request)).isEmpty();
        assertThat(roundAfter(1, request)).isNotEmpty();
    }

    private void answerWith(String name, BackupFile.Changes head, BackupFile.Base newestBase) {
        member.answer = completedFuture(new LeaderReport(name, head, newestBase, START_MS - 60_000).encode());
    }

    /** It has written the change with index 2. */
    private void standIn() {
        shipper.round();
        member.apply();
        assertSendsAfter(3_500, FILE);
        timeline.after(member.newest());
    }

    @Test
    void an_idle_follower_finds_the_head_and_then_only_asks_the_leader_every_ten_seconds() {
        assertThat(roundAfter(0, "^put")).isEmpty();
        assertThat(shipper.status().revision()).isOne();
        assertThat(shipper.report()).isEmpty();
        assertThat(shipper.round()).hasMillis(1_000);
        int questionCount = member.questionCount;

        assertThat(roundAfter(9_999, "")).isEmpty();
        assertThat(member.questionCount).isEqualTo(questionCount);
        assertThat(roundAfter(1, "")).isEmpty();
        assertThat(member.questionCount).isEqualTo(questionCount + 1);
    }

    @Test
    void an_open_question_shortens_one_pause_and_is_given_up_after_ten_seconds() {
        member.answer = new CompletableFuture<>();
        assertThat(shipper.round()).hasMillis(200);
        member.apply();

        member.skip(9_999);
        assertThat(shipper.round()).hasMillis(1_000);
        member.apply();
        member.skip(1);
        shipper.round();
        assertThat(member.questionCount).isOne();

        shipper.round();
        assertThat(member.questionCount).isEqualTo(2);
    }

    @Test
    void a_follower_learns_the_head_the_base_and_the_verification_from_the_leader_without_a_request()
            throws IOException {
        shipper.round();
        member.apply();
        member.answer = new CompletableFuture<>();
        shipper.round();
        BackupFile.Changes head = timeline.start(member.newest());
        member.answer.complete(
                new LeaderReport(timeline.name(), head, timeline.base(member.newest()), START_MS - 60_000).encode());

        assertThat(roundAfter(5_000, "")).isEmpty();

        assertThat(shipper.status().revision()).isEqualTo(2);
        assertThat(shipper.status().verifiedAgeSeconds()).isEqualTo(65);
    }

    @ParameterizedTest
    @CsvSource({"1, 500", "2, 3500", "9, 3500"})
    void only_a_leader_that_makes_progress_keeps_the_follower_from_taking_over(long headIndex, long pauseMs) {
        shipper.round();
        member.apply();
        member.apply();
        answerWith(timeline.name(), new BackupFile.Changes(pointAt(headIndex), 0, 1, 1, 0, false), base);
        assertThat(roundAfter(3_000, "")).isEmpty();
        member.answer = failedFuture(new IOException("no leader"));

        assertSendsAfter(pauseMs, CHECK);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "3, 9"})
    void a_report_that_is_behind_the_head_or_of_another_history_is_ignored(long index, long revision) {
        standIn();
        member.apply();
        answerWith(timeline.name(), new BackupFile.Changes(new Point(index, revision, 0), 0, 1, 1, 0, false), base);

        assertThat(roundAfter(1_000, FILE)).hasSize(1);
        assertThat(shipper.status().verifiedAgeSeconds()).isLessThan(60);
    }

    @Test
    void a_report_of_another_timeline_brings_the_next_survey_forward() {
        answerWith("000002-0000000a", start, base);
        shipper.round();
        member.apply();
        shipper.round();
        timeline.after(member.newest());
        answerWith(timeline.name(), new BackupFile.Changes(member.newest(), 0, 1, 1, 0, false), base);

        assertSendsAfter(10_000, SURVEY);
    }

    @Test
    void a_member_that_stands_in_looks_before_each_file_and_stops_when_another_has_written() throws IOException {
        standIn();
        assertThat(shipper.report()).isEmpty();
        shipper.round();
        assertThat(roundAfter(0, CHECK)).isEmpty();
        member.apply();
        assertThat(roundAfter(949, CHECK + "|" + FILE)).isEmpty();
        assertThat(roundAfter(1, CHECK + "|" + FILE)).hasSize(2);

        timeline.after(member.newest()).add(member.apply());
        member.apply();

        assertThat(roundAfter(1_000, FILE)).isEmpty();
        assertSendsAfter(3_500, FILE);
    }

    @Test
    void a_member_that_stands_in_stops_when_the_leader_reports_its_head() {
        standIn();
        answerWith(timeline.name(), new BackupFile.Changes(member.newest(), 0, 1, 1, 0, false), base);
        member.apply();

        assertSendsAfter(3_500, FILE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_new_leader_surveys_the_target_and_writes_at_once(boolean hasStoodIn) {
        if (hasStoodIn) {
            standIn();
        }
        shipper.round();
        member.skip(1_000);
        member.apply();

        member.isLeader = true;

        assertThat(roundAfter(0, SURVEY + "|" + FILE)).hasSize(2);
        assertThat(shipper.report()).isNotEmpty();
    }

    @Test
    void a_former_leader_stops_writing_and_describes_the_timeline_again_when_it_stands_in() {
        member.isLeader = true;
        shipper.round();
        shipper.round();
        member.isLeader = false;
        member.apply();

        assertThat(roundAfter(0, "")).isEmpty();
        assertThat(shipper.report()).isEmpty();
        assertSendsAfter(3_500, "^put timelines/");
    }

    @Test
    void a_survey_of_a_follower_neither_looks_for_the_head_nor_reports_a_lost_base() throws IOException {
        shipper.round();
        timeline.lose(base);

        assertThat(roundAfter(TestMember.HOUR_MS, SURVEY + "|" + CHECK)).containsExactly("list timelines/");
        assertThat(shipper.status().gapCount()).isZero();
    }

    @Test
    void a_survey_does_not_delay_the_taking_over() {
        target.setBilled(false);
        shipper.round();
        assertThat(roundAfter(8_000, "")).isEmpty();
        member.apply();
        target.onRequest(request -> member.skip(request.equals("list timelines/") ? 500 : 0));

        assertThat(roundAfter(2_000, SURVEY)).hasSize(1);

        assertSendsAfter(1_000, FILE);
    }

    @Test
    void the_time_in_which_the_target_fails_is_no_reason_to_take_over() {
        shipper.round();
        member.apply();
        target.refuse(CHECK);
        assertThat(roundAfter(3_500, CHECK)).hasSize(1);

        target.repair();

        assertSendsAfter(3_500, FILE);
    }

    @Test
    void a_follower_that_lacks_the_next_changes_leaves_a_gap_later_than_a_leader() {
        shipper.round();
        member.jumpTo(5);
        assertThat(shipper.round()).hasMillis(1_000);

        assertSendsAfter(10_500, FILE);

        assertThat(shipper.status().gapCount()).isOne();
    }

    @Test
    void a_follower_writes_the_first_run_of_a_timeline_if_no_other_does() throws IOException {
        target.lose("/changes/");
        target.lose("/bases/");
        assertThat(roundAfter(0, CHECK)).isNotEmpty();

        assertSendsAfter(3_500, FILE);
    }

    @Test
    void a_follower_begins_a_timeline_late_and_counts_neither_its_start_nor_a_slow_listing() throws IOException {
        target.lose("");
        member.isReady = false;
        assertThat(roundAfter(60_000, "")).isEmpty();
        member.isReady = true;
        target.onRequest(request -> member.skip(request.equals("list timelines/") ? 400 : 0));
        assertThat(shipper.round()).hasMillis(600);
        target.repair();

        assertSendsAfter(10_500, "^put timelines/");
    }

    @ParameterizedTest
    @CsvSource({"true, 'timelines/|/changes/', 2", "false, '', 0"})
    void the_last_round_of_a_follower_writes_what_the_target_lacks_but_no_heartbeat(
            boolean hasChanges, String written, int count) throws IOException {
        shipper.round();
        Point newest = member.apply();
        if (!hasChanges) {
            timeline.add(newest);
        }
        target.forgetRequests();

        shipper.lastRound();

        assertThat(target.takeRequests("^put .*(" + written + ")")).hasSize(count);
        assertThat(shipper.status().revision()).isEqualTo(2);
        assertThat(timeline.folder().readHeartbeat()).isEmpty();
    }
}
