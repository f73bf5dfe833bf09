package dev.binnacle.backup.ship;

import static dev.binnacle.backup.format.TestTimeline.START_MS;
import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.TestTimeline;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.RecordingTarget;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rounds of a leader. No time passes unless a test says so. */
class LeadingShipperTest {
    private static final String FILE = "^put .*/changes/";
    private static final String SURVEY = "^list timelines/";

    private final TestMember member = new TestMember();
    private final RecordingTarget target = member.target;
    private Shipper shipper = member.shipper(TestMember.POLICY);

    private long round() {
        return shipper.round().toMillis();
    }

    /** The requests of a round after this pause, as far as this expression is found in them. */
    private List<String> roundAfter(long pauseMs, String request) {
        member.skip(pauseMs);
        target.forgetRequests();
        shipper.round();
        return target.takeRequests(request);
    }

    /** Runs until the timeline has its first base and hash. */
    private TimelineFolder start(ShippingPolicy policy) throws IOException {
        shipper = member.shipper(policy);
        for (int i = 0; i < 4; i++) {
            shipper.round();
        }
        return TimelineFolder.open(target, Timeline.describedNames(target).get(0), BackupKey.NONE, damage -> {});
    }

    private TimelineFolder start() throws IOException {
        return start(TestMember.POLICY);
    }

    @Test
    void the_rounds_are_quick_until_the_first_base_is_written_and_then_the_leader_reports_it() {
        member.isReady = false;
        assertThat(round()).isEqualTo(200);
        assertThat(target.takeRequests("")).isEmpty();
        member.isReady = true;
        member.executor.hold();

        assertThat(List.of(round(), round(), round())).containsExactly(0L, 200L, 200L);
        assertThat(shipper.report()).isEmpty();
        assertThat(shipper.status().revision()).isZero();

        member.executor.release();
        assertThat(round()).isEqualTo(1_000);
        LeaderReport report = LeaderReport.decode(shipper.report()).orElseThrow();
        assertThat(report.head().point()).isEqualTo(report.base().point()).isEqualTo(member.newest());
        assertThat(report.verifiedMs()).isEqualTo(START_MS);
        assertThat(shipper.status().revision()).isOne();
        assertThat(shipper.status().gapCount()).isZero();
        assertThat(member.questionCount).isZero();
    }

    @ParameterizedTest
    @CsvSource({"100, 95, 100", "1000, 950, 1000", "2000, 1900, 1000"})
    void a_file_is_written_a_little_before_each_interval_ends_and_nothing_is_read(
            long intervalMs, long nextFileMs, long pauseMs) throws IOException {
        start(TestMember.policyOf(intervalMs, 1_000, 1 << 20));
        assertThat(roundAfter(0, "")).isEmpty();
        member.apply();
        assertThat(round()).isEqualTo(pauseMs);
        assertThat(shipper.status().revision()).isEqualTo(2);

        member.apply();

        assertThat(roundAfter(nextFileMs - 1, "")).isEmpty();
        assertThat(roundAfter(1, "")).singleElement().asString().containsPattern(FILE);
    }

    @Test
    void a_journal_that_is_half_full_is_shipped_before_its_time() throws IOException {
        start();
        member.apply();
        shipper.round();
        while (!member.journal().isHalfFull()) {
            member.apply();
        }

        assertThat(roundAfter(0, FILE)).hasSize(1);
    }

    @Test
    void a_backlog_is_shipped_without_pauses() throws IOException {
        start(TestMember.policyOf(1_000, 9, 1 << 20));
        member.applyThrough(6);

        assertThat(List.of(round(), round(), round())).containsExactly(0L, 0L, 1_000L);
        assertThat(shipper.status().revision()).isEqualTo(6);
    }

    @ParameterizedTest
    @CsvSource({"300, 700", "1500, 0"})
    void the_time_of_a_round_is_taken_from_the_pause(long writeMs, long pauseMs) throws IOException {
        start();
        member.apply();
        target.onRequest(request -> member.skip(writeMs));

        assertThat(round()).isEqualTo(pauseMs);
    }

    @Test
    void after_a_failure_the_leader_reports_nothing_and_reads_the_target_before_it_writes() throws IOException {
        start();
        member.apply();
        target.refuse(FILE);

        assertThat(round()).isEqualTo(1_000);
        assertThat(shipper.status().failureCount()).isOne();
        assertThat(shipper.report()).isEmpty();

        target.repair();
        assertThat(roundAfter(1_999, "/changes/|timelines/"))
                .map(request -> request.substring(0, 4))
                .containsExactly("list", "put ");
        assertThat(shipper.report()).isNotEmpty();
        assertThat(roundAfter(1, SURVEY)).hasSize(1);
    }

    @Test
    void a_target_that_has_lost_the_newest_changes_is_a_failure_and_gets_a_new_base() throws IOException {
        TimelineFolder folder = start();
        member.applyThrough(3);
        shipper.round();
        target.lose("0003_");

        assertThat(roundAfter(10_000, FILE)).isEmpty();
        assertThat(shipper.status().failureCount()).isOne();

        assertThat(roundAfter(0, SURVEY)).hasSize(1);
        assertThat(roundAfter(7_000, FILE)).hasSize(1);
        assertThat(folder.list(FileKind.BASES)).hasSize(2);
    }

    @Test
    void the_loss_of_the_newest_changes_ends_the_upload_of_a_base() throws IOException {
        member.executor.hold();
        start();
        member.applyThrough(3);
        assertThat(roundAfter(1_000, FILE)).hasSize(1);
        target.lose("0003_");

        roundAfter(10_000, FILE);

        member.executor.release();
        assertThat(shipper.status().failureCount()).isOne();
        assertThat(target.namesWith("/bases/")).isEmpty();
    }

    @Test
    void a_target_that_has_lost_the_timeline_is_refused_until_it_is_back() throws IOException {
        start();
        Map<String, byte[]> files = new HashMap<>();
        for (String name : target.namesWith("")) {
            files.put(name, target.get(name));
        }
        target.lose("");

        assertThat(roundAfter(10_000, "^put")).isEmpty();
        assertThat(round()).isEqualTo(1_000);
        assertThat(target.takeRequests("")).isEmpty();
        assertThat(shipper.status().isTimelineLost()).isTrue();
        assertThat(shipper.report()).isEmpty();

        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            target.put(file.getKey(), file.getValue());
        }
        member.apply();
        assertThat(roundAfter(1_000, FILE)).hasSize(1);
        assertThat(shipper.status().refusal()).isEmpty();
    }

    @Test
    void a_survey_learns_of_verifications_and_replaces_a_lost_description_and_a_lost_base() throws IOException {
        TimelineFolder folder = start();
        folder.writeEmpty(new BackupFile.Verification(member.newest(), START_MS + 7_000).name());
        assertThat(roundAfter(10_000, "^put timelines/")).isEmpty();
        assertThat(shipper.status().verifiedAgeSeconds()).isEqualTo(3);

        target.lose("timelines/");
        assertThat(roundAfter(10_000, "^put timelines/")).hasSize(1);
        assertThat(shipper.status().gapCount()).isZero();

        target.lose("/bases/");
        assertThat(roundAfter(10_000, "^put .*/bases/")).hasSize(1);
        assertThat(shipper.status().gapCount()).isOne();
    }

    @Test
    void a_leader_that_is_behind_the_target_waits_until_it_has_caught_up() throws IOException {
        TestTimeline.create(target, 1).writtenBy(1).run(pointAt(1), pointAt(2));
        target.forgetRequests();

        assertThat(List.of(round(), round())).containsExactly(1_000L, 1_000L);
        assertThat(target.takeRequests("^put")).isEmpty();

        member.applyThrough(3);
        assertThat(roundAfter(0, FILE)).hasSize(1);
    }

    @Test
    void a_timeline_with_changes_that_the_cluster_never_made_is_left_for_a_new_one() throws IOException {
        TestTimeline.create(target, 1).writtenBy(1).run(pointAt(1), pointAt(2));
        member.read.complete(1L);
        target.forgetRequests();

        assertThat(List.of(round(), round(), round())).containsExactly(1_000L, 1_000L, 0L);

        assertThat(target.takeRequests("^put")).isNotEmpty().allMatch(request -> request.contains("000002-"));
    }

    @Test
    void a_store_with_another_history_gets_a_new_timeline() throws IOException {
        start();

        shipper.leaveTimeline();
        shipper.leaveTimeline();

        assertThat(roundAfter(0, "^put timelines/000002-")).hasSize(1);
    }

    @Test
    void a_later_timeline_of_the_own_cluster_takes_the_place_of_the_current_one() throws IOException {
        start();
        TestTimeline later = TestTimeline.create(target, 2).writtenBy(1).run(member.newest());
        member.apply();

        assertThat(roundAfter(10_000, FILE)).singleElement().asString().contains(later.name());
    }

    @ParameterizedTest
    @CsvSource({"1000, 7000", "2000, 11000"})
    void a_leader_that_lacks_the_next_changes_waits_for_the_others_and_then_reports_a_gap(long intervalMs, long gapMs)
            throws IOException {
        start(TestMember.policyOf(intervalMs, 1_000, 1 << 20));
        member.jumpTo(5);

        member.skip(gapMs - 1);
        assertThat(round()).isEqualTo(1_000);
        assertThat(shipper.report()).isEmpty();
        assertThat(shipper.status().gapCount()).isZero();

        member.skip(1);
        assertThat(round()).isEqualTo(200);
        assertThat(shipper.status().gapCount()).isOne();
        shipper.round();
        assertThat(shipper.status().revision()).isEqualTo(5);
    }

    @Test
    void retention_and_merging_run_beside_the_rounds() throws IOException {
        start();
        member.executor.hold();

        member.skip(30_000);
        shipper.round();

        assertThat(member.executor.waitingCount()).isOne();
    }

    @Test
    void the_last_round_ships_everything_and_says_so_but_begins_no_other_work() throws IOException {
        TimelineFolder folder = start(TestMember.policyOf(1_000, 9, 1 << 20));
        member.applyThrough(6);
        member.skip(TestMember.HOUR_MS);
        member.executor.hold();

        shipper.lastRound();

        assertThat(shipper.status().revision()).isEqualTo(6);
        assertThat(shipper.status().failureCount()).isZero();
        assertThat(folder.readHeartbeat().orElseThrow().point().index()).isEqualTo(6);
        assertThat(member.executor.waitingCount()).isZero();
    }

    @Test
    void the_last_round_begins_no_timeline_and_no_run_but_takes_a_finished_base() {
        shipper.lastRound();
        assertThat(target.takeRequests("^put")).isEmpty();
        shipper.round();
        target.forgetRequests();
        shipper.lastRound();
        assertThat(target.takeRequests("^put")).isEmpty();

        shipper.round();
        shipper.lastRound();

        assertThat(shipper.status().revision()).isOne();
        assertThat(shipper.status().failureCount()).isZero();
    }

    @Test
    void closing_ends_the_upload_of_a_base() throws IOException {
        member.executor.hold();
        shipper.round();
        shipper.round();

        shipper.close();

        member.executor.release();
        assertThat(member.closedCount).isOne();
        assertThat(target.namesWith("/bases/")).isEmpty();
    }
}
