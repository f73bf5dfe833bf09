package dev.binnacle.backup.format;

import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.location.RecordingTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@link TimelineFolder} finds from the names of files. */
class FolderListingTest {
    private final RecordingTarget target = new RecordingTarget();
    private final TestTimeline timeline;
    private final TimelineFolder folder;

    FolderListingTest() throws IOException {
        timeline = TestTimeline.create(target, 1);
        folder = timeline.folder();
    }

    private BackupFile.Changes changes(long fromIndex, long index, boolean isMerged) throws IOException {
        return timeline.note(new BackupFile.Changes(pointAt(index), 0, fromIndex, 1, 0, isMerged));
    }

    @Test
    void a_listing_begins_at_an_index_skips_foreign_names_and_ends_when_the_visitor_wants() throws IOException {
        List<BackupFile.Changes> files = timeline.addThrough(6);
        folder.writeEmpty(files.get(1).name() + ".copy");
        List<BackupFile.Changes> visited = new ArrayList<>();

        folder.forEach(FileKind.CHANGES, 3, file -> visited.add(file) && visited.size() < 2);

        assertThat(visited).isEqualTo(files.subList(1, 3));
        assertThat(folder.last(FileKind.CHANGES, 3)).contains(files.get(4));
        assertThat(folder.last(FileKind.CHANGES, 7)).isEmpty();
        visited.clear();
        folder.forEachInAnyOrder(FileKind.CHANGES, visited::add);
        assertThat(visited).containsExactlyInAnyOrderElementsOf(files);
    }

    @Test
    void the_listing_for_a_restore_has_five_kinds() throws IOException {
        timeline.splitFiles();
        List<BackupFile> files = List.of(
                timeline.base(pointAt(9)),
                changes(9, 10, false),
                timeline.note(new BackupFile.Hash(pointAt(9), 9)),
                timeline.note(new BackupFile.KeptFrom(pointAt(9))),
                changes(1, 9, true));
        List<BackupFile> visited = new ArrayList<>();

        folder.forEachFile(visited::add);

        assertThat(visited).isEqualTo(files);
    }

    @Test
    void the_newest_changes_are_the_last_file_or_else_the_last_merged_one_or_else_the_base() throws IOException {
        assertThat(folder.newestChanges()).isEmpty();
        assertThat(target.takeRequests("^list .*/changes/")).hasSize(2);
        timeline.base(pointAt(5));
        changes(1, 3, true);
        assertThat(folder.newestChanges()).contains(BackupFile.Changes.startAt(pointAt(5), 0));

        BackupFile.Changes merged = changes(3, 6, true);
        assertThat(folder.newestChanges()).contains(merged);
        BackupFile.Changes beforeBase = changes(3, 4, false);
        assertThat(folder.newestChanges()).contains(beforeBase);

        BackupFile.Changes last = changes(6, 7, false);
        target.forgetRequests();
        assertThat(folder.newestChanges()).contains(last);
        assertThat(target.takeListedCount())
                .as("the base and the files after it")
                .isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"0,", "1, 5", "4, 5", "5, 9", "6, 7", "9,"})
    void the_merged_file_after_an_index_is_found_also_behind_one_that_it_covers(long index, @Nullable Long endIndex)
            throws IOException {
        changes(1, 5, true);
        changes(6, 7, true);
        changes(5, 9, true);

        assertThat(folder.mergedAfter(index))
                .map(file -> file.point().index())
                .isEqualTo(Optional.ofNullable(endIndex));
    }

    @ParameterizedTest
    @CsvSource({"10, 1", "5, 10"})
    void the_search_for_a_merged_file_ends_with_the_first_that_fits_or_after_ten(long index, int listedCount)
            throws IOException {
        for (long fromIndex = 10; fromIndex < 25; fromIndex++) {
            changes(fromIndex, fromIndex + 1, true);
        }

        assertThat(folder.mergedAfter(index).isPresent()).isEqualTo(listedCount == 1);

        assertThat(target.takeListedCount()).isEqualTo(listedCount);
    }

    @Test
    void writers_have_hexadecimal_names() throws IOException {
        timeline.writtenBy(26, -1);
        folder.writeEmpty("writers/other");

        assertThat(folder.writers()).containsExactlyInAnyOrder(26L, -1L);
        assertThat(target.namesWith("/writers/1a")).hasSize(1);
    }

    @Test
    void parts_are_visited_until_the_visitor_has_enough() throws IOException {
        timeline.splitFiles();
        timeline.base(pointAt(6));
        folder.writeEmpty("parts/0");
        List<String> names = new ArrayList<>();

        folder.forEachPart((parts, name) -> names.add(name.replace(parts.name(), "")) && names.size() < 2);

        assertThat(names).containsExactly("0", "1");
    }

    @Test
    void deleting_the_notes_leaves_nothing_of_a_timeline_without_other_files() throws IOException {
        timeline.writtenBy(1, 2).note(new BackupFile.KeptFrom(pointAt(1)));
        folder.writeHeartbeat(new Heartbeat(pointAt(1), 1));

        folder.deleteNotes();

        assertThat(target.namesWith("")).isEmpty();
    }
}
