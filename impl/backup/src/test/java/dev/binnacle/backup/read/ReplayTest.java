package dev.binnacle.backup.read;

import static dev.binnacle.backup.format.TestTimeline.KEY;
import static dev.binnacle.backup.format.TestTimeline.OTHER_KEY;
import static dev.binnacle.backup.format.TestTimeline.START_MS;
import static dev.binnacle.backup.format.TestTimeline.leaseAt;
import static dev.binnacle.backup.format.TestTimeline.recordOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.EffectLog;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TestTimeline;
import dev.binnacle.backup.location.RecordingTarget;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The history has a base at index 1, and files that end at the indexes 4, 6 and 12 with the revisions 3, 4 and 7. */
class ReplayTest {
    private static final String FIRST_FILE = "p1 r2.0 p2 t3 p3 r3.0 r3.1 t4 p4";

    private final RecordingTarget target = new RecordingTarget();
    private final EffectLog log = new EffectLog();
    private final List<BackupFile.Changes> files = new ArrayList<>();
    private final TestTimeline timeline;
    private long announcedBytes;
    private long readBytes;

    ReplayTest() throws IOException {
        timeline = TestTimeline.create(target, 1, START_MS, KEY).run(point(1, 1));
        timeline.splitFiles();
        files.add(timeline.add(point(4, 3), file -> {
            file.onRecord(0, recordOf(2));
            file.onPoint(point(2, 2));
            file.onTableChange(leaseAt(3, 2));
            file.onPoint(point(3, 2));
            file.onRecord(0, recordOf(3));
            file.onRecord(1, recordOf(3));
            file.onTableChange(leaseAt(4, 3));
            file.onPoint(point(4, 3));
        }));
        files.add(timeline.add(point(6, 4), file -> {
            file.onTableChange(leaseAt(5, 3));
            file.onPoint(point(5, 3));
            file.onRecord(0, recordOf(4));
            file.onPoint(point(6, 4));
        }));
        files.add(timeline.add(point(12, 7), file -> {
            for (long revision = 5; revision <= 7; revision++) {
                file.onRecord(0, recordOf(revision));
            }
            file.onTableChange(leaseAt(9, 6));
            file.onPoint(point(12, 7));
        }));
    }

    private static Point point(long index, long revision) {
        return new Point(index, revision, START_MS + index);
    }

    private Run run(BackupKey key) throws IOException {
        Catalog catalog = Catalog.read(target, key);
        return catalog.runsOf(catalog.timelines().get(0)).get(0);
    }

    private Replay to(Moment moment) throws IOException {
        return Replay.to(run(KEY), moment, new ReadOptions(Runnable::run, (work, totalBytes) -> {
            announcedBytes = totalBytes;
            return sizeBytes -> readBytes += sizeBytes;
        }));
    }

    /** @param index 0 for the last state of the revision */
    private Replay to(long index, long revision) throws IOException {
        return to(index == 0 ? new Moment.AtRevision(revision) : new Moment.AtPoint(timeline.name(), index, revision));
    }

    private ReplayException failureOf(Replay replay) {
        return catchThrowableOfType(ReplayException.class, () -> replay.passOn(log));
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, 1, 1, 0, p1",
        "2, 2, 2, 2, 1, p1 r2.0 p2",
        "0, 2, 3, 3, 1, p1 r2.0 p2 t3 p3",
        "4, 3, 4, 4, 1, " + FIRST_FILE,
        "0, 3, 5, 5, 2, " + FIRST_FILE + " t5 p5",
        "0, 4, 6, 6, 3, " + FIRST_FILE + " t5 p5 r4.0 p6",
        "0, 5, 7, 12, 3, " + FIRST_FILE + " t5 p5 r4.0 p6 r5.0 p7",
        "0, 6, 9, 12, 3, " + FIRST_FILE + " t5 p5 r4.0 p6 r5.0 r6.0 t9 p8",
        "10, 6, 10, 12, 3, " + FIRST_FILE + " t5 p5 r4.0 p6 r5.0 r6.0 t9 p8"
    })
    void a_replay_ends_exactly_at_its_state_also_between_two_points(
            long index, long revision, long reachedIndex, long timeIndex, int fileCount, String effects)
            throws IOException {
        Replay replay = to(index, revision);

        assertThat(replay.passOn(log)).isEqualTo(new Point(reachedIndex, revision, START_MS + timeIndex));

        assertThat(log.text()).isEqualTo(effects);
        assertThat(replay.changes()).isEqualTo(files.subList(0, fileCount));
    }

    @Test
    void what_the_base_or_an_earlier_file_has_is_left_out() throws IOException {
        BackupFile.Base base = timeline.base(point(3, 2));
        timeline.after(point(6, 4)).lose(files.get(2));
        timeline.after(point(5, 3)).add(point(6, 4), point(7, 5));
        Replay replay = to(new Moment.Newest());

        assertThat(replay.passOn(log)).isEqualTo(point(7, 5));

        assertThat(log.text()).isEqualTo("r2.0 p3 r3.0 r3.1 t4 p4 t5 p5 r4.0 p6 r5.0 p7");
        assertThat(replay.base()).isEqualTo(base);
        assertThat(replay.run().last()).isEqualTo(point(7, 5));
        assertThat(readBytes).isEqualTo(announcedBytes).isEqualTo(replay.sizeBytes());
    }

    @Test
    void a_merged_file_is_decoded_only_as_far_as_it_is_needed() throws IOException {
        timeline.merge(files);

        to(4, 3).passOn(log);

        assertThat(readBytes).isEqualTo(files.get(0).sizeBytes());
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "1, 1", "2, 3", "3, 3", "4, 6", "7, 6"})
    void history_is_read_from_the_newest_base_that_is_not_after_its_revision(long revision, long baseIndex)
            throws IOException {
        timeline.base(point(3, 2));
        timeline.base(point(6, 4));
        timeline.base(point(12, 7));

        assertThat(to(0, 5).withHistoryFrom(revision).base().point().index()).isEqualTo(baseIndex);
    }

    @Test
    void a_state_whose_base_is_damaged_is_reached_from_the_base_before() throws IOException {
        BackupFile.Base base = timeline.base(point(6, 4));
        target.damage(base.name());
        Replay replay = to(new Moment.Newest());

        ReplayException failure = failureOf(replay);
        assertThat(failure).hasMessage(timeline.pathOf(base) + " is damaged or truncated: its checksum is wrong");
        assertThat(failure.file()).isEqualTo(base);

        Replay earlier = replay.fromEarlierBase().orElseThrow();
        assertThat(earlier.passOn(log)).isEqualTo(point(12, 7));
        assertThat(earlier.fromEarlierBase()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 7", "5, 3"})
    void a_damaged_file_is_named_with_the_last_state_before_it(long index, long revision) throws IOException {
        target.damage(files.get(1).name());

        ReplayException failure = failureOf(to(index, revision));

        assertThat(failure.file()).isEqualTo(files.get(1));
        assertThat(failure)
                .hasMessageEndingWith("; the last state before it is revision 3 (2027-01-15T08:00:00.004Z), which"
                        + " --point " + new Moment.AtPoint(timeline.name(), 4, 3).token()
                        + " selects (or --revision 3)");
    }

    @Test
    void a_revision_does_not_need_a_damaged_file_after_it() throws IOException {
        target.damage(files.get(1).name());

        assertThat(to(0, 3).passOn(log)).isEqualTo(point(4, 3));
    }

    @Test
    void a_file_that_fails_after_some_of_its_effects_fails_the_revision_before_it_too() throws IOException {
        timeline.lose(files.get(2));
        BackupFile.Changes file = timeline.after(point(6, 4)).add(point(9, 4), content -> {
            for (long index = 7; index <= 9; index++) {
                content.onTableChange(leaseAt(index, 4));
            }
        });
        target.damage(target.namesWith("parts/0000000000000000009_").get(1));

        assertThat(failureOf(to(0, 4)).file()).isEqualTo(file);
    }

    @ParameterizedTest
    @CsvSource({"9, goes from revision 7 to 9", "8, lacks revision 9"})
    void a_file_that_lacks_a_revision_is_damaged(long onlyRevision, String problem) throws IOException {
        BackupFile.Changes file = timeline.add(point(14, 9), content -> content.onRecord(0, recordOf(onlyRevision)));

        ReplayException failure = failureOf(to(new Moment.Newest()));

        assertThat(failure).hasMessageStartingWith(timeline.pathOf(file) + " " + problem);
        assertThat(failure.file()).isEqualTo(file);
    }

    @Test
    void a_replay_needs_the_key_and_takes_no_time() {
        assertThatIOException()
                .isThrownBy(() -> Replay.to(run(OTHER_KEY), new Moment.Newest(), ReadOptions.ON_THIS_THREAD))
                .withMessageContaining("is encrypted with another key");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> to(new Moment.AtTime(Instant.EPOCH)))
                .withMessageContaining("not a time");
    }
}
