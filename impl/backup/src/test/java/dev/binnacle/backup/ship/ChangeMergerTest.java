package dev.binnacle.backup.ship;

import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.SealedChanges;
import dev.binnacle.backup.format.TestTimeline;
import dev.binnacle.backup.location.BackupTarget;
import dev.binnacle.backup.location.RecordingTarget;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChangeMergerTest {
    private final RecordingTarget target = new RecordingTarget();
    private final TestTimeline timeline;

    ChangeMergerTest() throws IOException {
        timeline = TestTimeline.create(target, 1);
    }

    private ChangeMerger merger(int mergeCount, long mergeBytes) {
        Duration any = Duration.ofHours(1);
        return new ChangeMerger(
                timeline.folder(),
                new ShippingPolicy(any, any, RetentionPolicy.DEFAULT, 1, 2 * mergeBytes, mergeCount));
    }

    /** The last index of each merged file, and those of the files that are left. */
    private String files() throws IOException {
        return timeline.indexesOf(FileKind.MERGED) + " " + timeline.indexesOf(FileKind.CHANGES);
    }

    private static SealedChanges sized(BackupFile.Changes file, int sizeBytes) {
        return new SealedChanges(file, new byte[sizeBytes]);
    }

    @Test
    void files_are_merged_in_groups_while_more_than_a_group_waits() throws IOException {
        ChangeMerger merger = merger(3, 1 << 20);
        timeline.addThrough(9);
        assertThat(merger.merge()).isZero();
        assertThat(files()).as("the first file may be a step of the clock").isEqualTo("[2, 5, 8] [9]");

        timeline.addThrough(11);
        merger.merge();
        assertThat(files()).isEqualTo("[2, 5, 8] [9, 10, 11]");

        timeline.addThrough(12);
        merger.merge();
        assertThat(files()).isEqualTo("[2, 5, 8, 11] [12]");
    }

    @Test
    void a_merge_is_due_at_first_and_when_more_than_a_group_waits() throws IOException {
        ChangeMerger merger = merger(3, 1 << 20);
        assertThat(merger.isDue()).isTrue();
        timeline.addThrough(10);
        merger.merge();

        merger.add(sized(timeline.add(pointAt(11)), 1));
        assertThat(merger.isDue()).isFalse();
        merger.add(sized(timeline.add(pointAt(12)), 1));
        assertThat(merger.isDue()).isTrue();
    }

    @Test
    void a_merge_is_due_when_an_own_file_follows_those_of_a_former_leader() throws IOException {
        ChangeMerger merger = merger(3, 1 << 20);
        timeline.addThrough(9);
        merger.merge();
        timeline.addThrough(14);

        merger.add(sized(timeline.add(pointAt(15)), 1));

        assertThat(merger.isDue()).isTrue();
    }

    @Test
    void few_files_are_merged_if_they_are_large_but_never_the_newest() throws IOException {
        ChangeMerger merger = merger(200, 400);
        merger.merge();
        List<BackupFile.Changes> files = timeline.addThrough(9);
        for (int i : new int[] {0, 1, 2, 2}) {
            merger.add(sized(files.get(i), 100));
        }
        assertThat(merger.isDue()).isFalse();
        merger.add(sized(files.get(3), 100));
        assertThat(merger.isDue()).isTrue();
        merger.add(sized(files.get(4), 100));
        merger.merge();
        assertThat(files()).isEqualTo("[2, 6] [7, 8, 9]");

        merger.add(sized(files.get(5), 1));
        merger.add(sized(files.get(6), 1));
        merger.add(sized(files.get(7), 400));
        merger.merge();
        assertThat(files()).isEqualTo("[2, 6, 8] [9]");
    }

    @ParameterizedTest
    @CsvSource({"1, false, 0", "4999, false, 2", "5000, false, 3", "1, true, 4"})
    void own_files_are_not_read_as_far_as_the_memory_goes(int firstBytes, boolean isCleared, int readCount)
            throws IOException {
        ChangeMerger merger = merger(3, 4_000);
        for (BackupFile.Changes file : timeline.addThrough(6)) {
            merger.add(sized(file, file.fromIndex() == 1 ? firstBytes : 1));
        }
        if (isCleared) {
            merger.clear();
        }

        merger.merge();

        assertThat(target.takeRequests("^get .*/changes/")).hasSize(readCount);
        assertThat(files()).isEqualTo("[2, 5] [6]");
    }

    @ParameterizedTest
    @CsvSource({"5, '[2, 4, 5, 8, 11] [12]'", "9, '[2, 5, 8, 9] [10, 11, 12]'"})
    void a_file_at_which_the_clock_steps_back_stays_alone(long stepIndex, String files) throws IOException {
        ChangeMerger merger = merger(3, 1 << 20);

        for (long index = 2; index <= 12; index++) {
            timeline.add(pointAt(index, index < stepIndex ? index : index - 60_000));
            if (index == 9 || index == 12) {
                merger.merge();
            }
        }

        assertThat(files()).isEqualTo(files);
    }

    @ParameterizedTest
    @CsvSource({"2, 1, '[2, 7] [8, 9]'", "4, 1, '[2, 3, 8] [9]'", "3, 3, '[2, 3, 8] [9]'"})
    void files_that_overlap_are_merged_but_none_across_a_hole_or_of_two_runs(
            long fromIndex, long startIndex, String files) throws IOException {
        timeline.addThrough(3);
        timeline.note(new BackupFile.Changes(pointAt(6), 0, fromIndex, startIndex, 0, false));
        for (long index = 7; index <= 9; index++) {
            timeline.note(new BackupFile.Changes(pointAt(index), 0, index - 1, startIndex, 0, false));
        }

        merger(3, 1 << 20).merge();

        assertThat(files()).isEqualTo(files);
    }

    @Test
    void a_damaged_file_stays_and_is_not_read_again() throws IOException {
        ChangeMerger merger = merger(3, 1 << 20);
        target.damage(timeline.addThrough(9).get(2).name());
        merger.merge();
        assertThat(files()).isEqualTo("[2, 3, 7] [4, 8, 9]");

        timeline.addThrough(11);
        target.forgetRequests();
        assertThat(merger.merge()).isZero();

        assertThat(target.takeRequests("^get .*/changes/")).hasSize(3);
        assertThat(files()).isEqualTo("[2, 3, 7, 10] [4, 11]");
    }

    @Test
    void files_that_another_member_merges_meanwhile_are_left_to_it_and_forgotten() throws IOException {
        ChangeMerger merger = merger(200, 400);
        List<BackupFile.Changes> files = timeline.addThrough(5);
        merger.add(sized(files.get(0), 400));
        timeline.lose(files.get(0));
        target.onRequest(request -> {
            if (request.startsWith("get")) {
                target.lose(files.get(1).name());
            }
        });

        assertThat(merger.merge()).isZero();

        assertThat(files()).isEqualTo("[] [4, 5]");
        merger.add(sized(files.get(3), 1));
        assertThat(merger.isDue()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void a_lost_file_is_reported_once(int index) throws IOException {
        ChangeMerger merger = merger(200, 1 << 20);
        timeline.start(pointAt(1));
        timeline.lose(timeline.addThrough(6).get(index - 2));

        assertThat(merger.merge()).isEqualTo(index);
        assertThat(merger.merge()).isZero();
    }

    @Test
    void neither_a_merged_file_nor_a_reported_gap_counts_as_lost() throws IOException {
        timeline.merge(timeline.addThrough(6).subList(2, 3));
        timeline.start(pointAt(9));

        assertThat(merger(200, 1 << 20).merge()).isZero();
    }

    @Test
    void one_merge_lists_one_page_and_the_next_is_due_at_once() throws IOException {
        for (int index = 2; index < 10 + BackupTarget.PAGE_SIZE; index++) {
            target.put(
                    timeline.pathOf(new BackupFile.Changes(pointAt(index), 0, index - 1L, 1, 0, false)), new byte[0]);
        }
        ChangeMerger merger = merger(5_000, 1 << 20);

        merger.merge();

        assertThat(target.takeListedCount()).isEqualTo(BackupTarget.PAGE_SIZE);
        assertThat(merger.isDue()).isTrue();
    }
}
