package dev.binnacle.backup.ship;

import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.Point.Timing;
import dev.binnacle.backup.format.TestTimeline;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BaseWriterTest {
    private static final long HOUR_MS = TestMember.HOUR_MS;

    private final TestMember member = new TestMember();
    private final ShippingContext context = member.context(TestMember.policyOf(1_000, 100, 1 << 20));
    private final TestTimeline timeline;
    private final ChangeChain chain;
    private final BaseWriter bases;

    BaseWriterTest() throws IOException {
        timeline = TestTimeline.create(member.target, 1);
        chain = new ChangeChain(context, timeline.folder(), file -> {});
        bases = new BaseWriter(context, chain, member.executor);
    }

    private void writeFirstBase() throws IOException {
        assertThat(bases.startRun()).isTrue();
        assertThat(bases.advance(false, member.newest())).isTrue();
    }

    /** Whether it asks for the state when it may. */
    private boolean begins() throws IOException {
        int before = member.openedCount;
        assertThat(bases.advance(true, member.newest())).isFalse();
        return member.openedCount > before;
    }

    private void assertBeginsAfter(long pauseMs) throws IOException {
        member.skip(pauseMs - 1);
        assertThat(begins()).isFalse();
        member.skip(1);
        assertThat(begins()).isTrue();
    }

    /** Follows a file of this size. */
    private void grow(long sizeBytes) throws IOException {
        Point point = member.apply();
        chain.follow(new BackupFile.Changes(point, sizeBytes, point.index() - 1, 1, 0, false), point);
    }

    @Test
    void a_run_begins_when_its_state_is_open_and_has_a_base_when_that_is_written() throws IOException {
        CompletableFuture<BackupSource.Snapshot> opening = new CompletableFuture<>();
        member.snapshot = opening;
        member.executor.hold();
        assertThat(bases.isBusy()).isFalse();
        assertThat(bases.startRun()).isFalse();
        assertThat(bases.startRun()).isFalse();
        assertThat(bases.isBusy()).isTrue();

        opening.complete(member.snapshotAt(member.newest()));
        assertThat(bases.startRun()).isTrue();
        assertThat(chain.head()).isEqualTo(BackupFile.Changes.startAt(member.newest(), 0));
        assertThat(bases.advance(true, member.newest())).isFalse();
        assertThat(bases.usable()).isNull();

        member.executor.release();
        assertThat(bases.advance(true, member.newest())).isTrue();
        assertThat(bases.usable()).isEqualTo(new BackupFile.Base(member.newest(), 0, 0));
        assertThat(bases.isBusy()).isFalse();
        assertThat(member.openedCount).isOne();
    }

    @Test
    void a_run_after_a_gap_has_no_use_for_earlier_bases_and_ends_their_upload() throws IOException {
        writeFirstBase();
        member.executor.hold();
        member.apply();
        member.skip(HOUR_MS);
        assertThat(begins()).isTrue();
        member.jumpTo(5);

        assertThat(bases.startRun()).isTrue();

        assertThat(bases.usable()).isNull();
        member.executor.release();
        assertThat(timeline.indexesOf(FileKind.BASES)).containsExactly(1L, 5L);
    }

    @Test
    void a_state_that_is_not_after_the_head_begins_no_run() throws IOException {
        chain.startAt(member.newest());

        assertThat(bases.startRun()).isFalse();

        assertThat(member.closedCount).isOne();
        assertThat(bases.isBusy()).isFalse();
    }

    @Test
    void a_run_that_cannot_begin_closes_its_state_and_waits_a_second() throws IOException {
        member.target.refuse("^put");
        assertThatIOException().isThrownBy(bases::startRun).withMessageContaining("refused put");
        assertThat(member.closedCount).isOne();
        member.target.repair();

        member.skip(999);
        assertThat(bases.startRun()).isFalse();
        member.skip(1);
        assertThat(bases.startRun()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 4"})
    void a_changed_store_gets_a_base_after_the_interval_and_an_idle_one_later(boolean hasChanged, long hours)
            throws IOException {
        writeFirstBase();
        if (hasChanged) {
            member.apply();
        }
        member.target.forgetRequests();
        assertThat(begins()).isFalse();
        assertThat(member.target.takeRequests("")).isEmpty();

        assertBeginsAfter(hours * HOUR_MS);
    }

    @ParameterizedTest
    @CsvSource({"10, 25600", "30000, 30000"})
    void changes_that_outgrow_the_base_and_256_parts_get_a_new_base(long baseBytes, long changesBytes)
            throws IOException {
        grow(5_000);
        bases.adopt(timeline.note(new BackupFile.Base(member.newest(), baseBytes, 0)));

        grow(changesBytes - 1);
        assertThat(begins()).isFalse();
        grow(1);
        assertThat(begins()).isTrue();
    }

    @Test
    void a_base_that_is_to_be_replaced_is_due_at_once_but_begins_only_if_it_may() throws IOException {
        writeFirstBase();

        bases.replaceSoon();

        assertThat(bases.advance(false, member.newest())).isFalse();
        assertThat(bases.isBusy()).isFalse();
        assertThat(begins()).isTrue();
    }

    /** Makes a base due at a member that may lack changes, and lets the member try to write it. */
    private void tryBaseOfLateState() throws IOException {
        writeFirstBase();
        member.skip(HOUR_MS);
        member.isCurrent = false;
        member.snapshot = CompletableFuture.completedFuture(
                member.snapshotAt(member.apply().with(Timing.LATE)));
        assertThat(begins()).isTrue();
    }

    @Test
    void a_member_that_may_lack_changes_writes_the_next_base_only_when_it_is_current_again() throws IOException {
        tryBaseOfLateState();
        assertThat(member.closedCount).isEqualTo(2);
        assertThat(begins()).isFalse();
        assertThat(timeline.indexesOf(FileKind.BASES)).containsExactly(1L);

        member.isCurrent = true;
        member.snapshot = null;

        assertThat(begins()).isTrue();
        assertThat(timeline.indexesOf(FileKind.BASES)).containsExactly(1L, 2L);
    }

    @Test
    void a_backup_that_has_lost_its_base_gets_one_from_a_member_that_may_lack_changes() throws IOException {
        tryBaseOfLateState();
        timeline.folder().delete(List.of(requireNonNull(bases.usable()).name()));
        assertThat(bases.find()).isFalse();

        assertThat(begins()).isTrue();

        assertThat(timeline.indexesOf(FileKind.BASES)).containsExactly(2L);
    }

    @ParameterizedTest
    @ValueSource(longs = {-600_000, 600_000})
    void the_base_of_another_member_saves_the_own_one_and_ages_from_its_time(long aheadMs) throws IOException {
        writeFirstBase();
        member.skip(HOUR_MS);
        member.apply();
        member.apply();
        BackupFile.Base other = timeline.base(pointAt(2, HOUR_MS + aheadMs));

        assertThat(begins()).isFalse();

        assertThat(bases.usable()).isEqualTo(other);
        assertBeginsAfter(HOUR_MS - 600_000);
    }

    @ParameterizedTest
    @CsvSource({"4, 0, false", "6, -9, true", "5, -6, false", "5, -5, false", "5, 0, true", "5, 1, false"})
    void only_a_later_base_replaces_the_known_one_and_none_of_the_same_state_from_the_future(
            long index, long timeMs, boolean isAdopted) throws IOException {
        chain.startAt(member.newest());
        BackupFile.Base known = new BackupFile.Base(pointAt(5, -5), 1, 0);
        BackupFile.Base other = new BackupFile.Base(pointAt(index, timeMs), 2, 0);
        bases.adopt(known);

        bases.adopt(other);

        assertThat(bases.usable()).isEqualTo(isAdopted ? other : known);
    }

    @Test
    void the_loss_of_the_newest_base_is_noticed_once() throws IOException {
        assertThat(bases.find()).isTrue();
        timeline.base(pointAt(1, -5));
        BackupFile.Base newest = timeline.base(pointAt(2, 0));
        assertThat(bases.find()).isTrue();
        assertThat(bases.usable()).isNull();
        chain.startAt(member.newest());
        assertThat(bases.find()).isTrue();
        assertThat(bases.usable()).isEqualTo(newest);

        timeline.lose(newest);

        assertThat(bases.find()).isFalse();
        assertThat(bases.usable()).isNull();
        assertThat(bases.find()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"0, 1000", "2000, 8000", "200000, 600000"})
    void the_longer_an_attempt_took_to_fail_the_later_comes_the_one_after_the_next(long attemptMs, long pauseMs)
            throws IOException {
        chain.startAt(member.newest());
        member.target.refuse("^put");
        assertThat(begins()).isTrue();
        member.skip(attemptMs);
        assertThatIOException().isThrownBy(() -> bases.advance(true, member.newest()));
        member.target.forgetRequests();
        assertThat(begins()).isFalse();
        assertThat(member.target.takeRequests("")).isEmpty();

        assertBeginsAfter(1_000);
        assertThatIOException().isThrownBy(() -> bases.advance(true, member.newest()));

        assertBeginsAfter(pauseMs);
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 0"})
    void a_state_that_opens_late_is_uploaded_unless_it_was_cancelled(boolean isCancelled, int baseCount)
            throws IOException {
        CompletableFuture<BackupSource.Snapshot> opening = new CompletableFuture<>();
        member.snapshot = opening;
        assertThat(begins()).isTrue();
        if (isCancelled) {
            bases.cancel();
        }

        opening.complete(member.snapshotAt(member.newest()));
        bases.advance(false, member.newest());

        assertThat(member.closedCount).isOne();
        assertThat(timeline.indexesOf(FileKind.BASES)).hasSize(baseCount);
    }

    @Test
    void the_time_of_a_base_is_doubted_if_the_target_has_another() throws IOException {
        member.clockErrorMs = HOUR_MS;
        context.target().put("a", new byte[0]);

        writeFirstBase();

        assertThat(requireNonNull(bases.usable()).point().timing()).isEqualTo(Timing.DOUBTED);
    }
}
