package dev.binnacle.backup.ship;

import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.TestTimeline;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HousekeepingTest {
    private static final String RETENTION = "^list .*/bases/";
    private static final String THINNING = "^list .*/hashes/";
    private static final String MERGE = "^list .*/changes/";

    private final TestMember member = new TestMember();
    private final TimelineChooser chooser = new TimelineChooser(member.context());
    private final ShippingStatus status = new ShippingStatus(member.context());
    private final TestTimeline timeline;
    private final ChangeMerger merger;

    HousekeepingTest() throws IOException {
        timeline = TestTimeline.create(member.target, 1).writtenBy(1);
        merger = new ChangeMerger(chooser.find().orElseThrow(), TestMember.POLICY);
    }

    private Housekeeping start(Duration window) {
        ShippingContext context = member.context(TestMember.policyOf(RetentionPolicy.of(window)));
        return new Housekeeping(context, chooser.all().get(0), merger, status, member.executor);
    }

    private Housekeeping start() {
        return start(Duration.ofHours(8));
    }

    /** Finishes all jobs that are due, and returns whether one has sent this request. */
    private boolean runs(Housekeeping housekeeping, String request) {
        member.target.forgetRequests();
        for (int i = 0; i < 4; i++) {
            assertThat(housekeeping.advance(true, chooser)).isZero();
        }
        return !member.target.takeRequests(request).isEmpty();
    }

    private void assertRunsAfter(Housekeeping housekeeping, String request, long pauseMs) {
        member.skip(pauseMs - 1);
        assertThat(runs(housekeeping, request)).isFalse();
        member.skip(1);
        assertThat(runs(housekeeping, request)).isTrue();
    }

    private static void countHashes(Housekeeping housekeeping, int count) {
        for (int i = 0; i < count; i++) {
            housekeeping.onHash();
        }
    }

    @Test
    void only_a_writer_begins_jobs_and_one_at_a_time() {
        Housekeeping housekeeping = start();
        member.executor.hold();
        member.skip(TestMember.HOUR_MS);

        housekeeping.advance(false, chooser);
        assertThat(member.executor.waitingCount()).isZero();

        housekeeping.advance(true, chooser);
        assertThat(member.executor.waitingCount()).isOne();
        housekeeping.advance(true, chooser);
        assertThat(member.executor.waitingCount()).isOne();
    }

    @Test
    void a_merge_reports_the_files_that_it_has_missed() throws IOException {
        timeline.lose(timeline.addThrough(6).get(2));
        Housekeeping housekeeping = start();

        assertThat(housekeeping.advance(true, chooser)).isZero();
        assertThat(housekeeping.advance(true, chooser)).isEqualTo(4);
        assertThat(runs(housekeeping, MERGE)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"PT1M, 15000, 15000", "PT4H, 30000, 3600000", "P14D, 30000, 7200000"})
    void retention_runs_soon_after_the_start_and_then_four_times_in_its_window(
            Duration window, long firstMs, long intervalMs) {
        Housekeeping housekeeping = start(window);

        assertRunsAfter(housekeeping, RETENTION, firstMs);
        assertRunsAfter(housekeeping, RETENTION, intervalMs);
    }

    @Test
    void every_thirty_hashes_are_thinned_to_the_five_newest_and_the_last_of_each_base() throws IOException {
        for (long index = 1; index <= 12; index++) {
            timeline.note(new BackupFile.Hash(pointAt(index), index < 4 ? 1 : 4));
        }
        Housekeeping housekeeping = start();
        countHashes(housekeeping, 29);
        assertThat(runs(housekeeping, THINNING)).isFalse();
        housekeeping.onHash();
        assertThat(runs(housekeeping, THINNING)).isTrue();
        assertThat(timeline.indexesOf(FileKind.HASHES)).containsExactly(3L, 8L, 9L, 10L, 11L, 12L);

        countHashes(housekeeping, 29);
        assertThat(runs(housekeeping, THINNING)).isFalse();
        housekeeping.onHash();
        assertThat(runs(housekeeping, THINNING)).isTrue();
        assertThat(member.target.takeListedCount()).isEqualTo(5);
    }

    @Test
    void a_job_that_fails_is_repeated_ever_more_rarely_and_reported_until_it_works() {
        Housekeeping housekeeping = start();
        member.target.refuse(MERGE);
        assertThat(runs(housekeeping, MERGE)).isTrue();

        for (long pauseMs : new long[] {2_000, 2_000, 4_000, 8_000, 16_000}) {
            assertRunsAfter(housekeeping, MERGE, pauseMs);
        }
        assertThat(status.retentionFailingSeconds()).isEqualTo(32);
        assertThat(status.failureCount()).isEqualTo(6);

        member.target.repair();
        assertRunsAfter(housekeeping, MERGE, 32_000);
        assertThat(status.retentionFailingSeconds()).isZero();
    }

    @Test
    void a_retention_that_works_also_ends_the_failure_of_thinning() {
        Housekeeping housekeeping = start();
        countHashes(housekeeping, 30);
        member.target.refuse(THINNING);
        assertThat(runs(housekeeping, THINNING)).isTrue();
        assertThat(status.retentionFailingSeconds()).isPositive();
        member.target.repair();
        member.skip(30_000);

        assertThat(runs(housekeeping, RETENTION)).isTrue();

        assertThat(status.retentionFailingSeconds()).isZero();
    }

    @Test
    void a_member_that_ceases_to_write_forgets_its_failures() {
        Housekeeping housekeeping = start();
        member.target.refuse(RETENTION);
        assertRunsAfter(housekeeping, RETENTION, 30_000);
        member.skip(100_000);
        assertThat(runs(housekeeping, RETENTION)).isTrue();

        housekeeping.advance(false, chooser);
        assertThat(status.retentionFailingSeconds()).isZero();

        merger.clear();
        member.target.refuse(MERGE);
        assertThat(runs(housekeeping, MERGE)).isTrue();
        member.target.repair();
        assertRunsAfter(housekeeping, MERGE, 2_000);
        assertThat(status.retentionFailingSeconds()).isZero();
    }
}
