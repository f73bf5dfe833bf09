package dev.binnacle.backup.read;

import static dev.binnacle.backup.format.TestTimeline.KEY;
import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.TestTimeline;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.RecordingTarget;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CatalogTest {
    private final RecordingTarget target = new RecordingTarget();
    private final TestTimeline timeline;
    private int listingCount;

    CatalogTest() throws IOException {
        timeline = TestTimeline.create(target, 1).run(pointAt(1), pointAt(2), pointAt(3));
    }

    private Catalog read() throws IOException {
        return Catalog.read(target, BackupKey.NONE);
    }

    private void beforeThirdListing(RecordingTarget.Hook action) {
        target.onRequest(request -> {
            if (request.equals("list " + timeline.name() + "/") && ++listingCount == 3) {
                action.before(request);
            }
        });
    }

    @Test
    void a_target_without_a_description_or_a_run_has_no_backup() throws IOException {
        timeline.writtenBy(1);
        target.lose("timelines/");
        assertThat(read().timelines()).hasSize(1);

        target.lose("/bases/");
        target.lose("/changes/");

        assertThatIOException().isThrownBy(this::read).withMessageStartingWith("there is no backup at memory:backup");
    }

    @Test
    void a_complete_timeline_is_listed_twice() throws IOException {
        BackupFile.Hash hash = timeline.note(new BackupFile.Hash(pointAt(3), 1));
        target.forgetRequests();

        Catalog catalog = read();

        TimelineFolder folder = catalog.timelines().get(0);
        assertThat(target.takeRequests("^list")).hasSize(2);
        assertThat(catalog.url()).isEqualTo("memory:backup");
        assertThat(catalog.runsOf(folder)).map(Run::last).containsExactly(pointAt(3));
        assertThat(catalog.hashesOf(folder)).containsExactly(hash);
        assertThat(catalog.keptFromIndex(folder)).isEqualTo(-1);
        assertThat(catalog.missingEnd(folder)).isEmpty();
        assertThat(catalog.unreadable()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"4, 4, true", "5, 5, false"})
    void a_hash_shows_that_the_last_files_and_its_base_are_missing_unless_retention_took_them(
            long olderIndex, long keptFromIndex, boolean isMissing) throws IOException {
        timeline.note(new BackupFile.Hash(pointAt(2), 1));
        BackupFile.Hash hash = timeline.note(new BackupFile.Hash(pointAt(5), 5));
        timeline.note(new BackupFile.KeptFrom(pointAt(olderIndex - 1)));
        timeline.note(new BackupFile.KeptFrom(pointAt(keptFromIndex)));

        Catalog catalog = read();

        TimelineFolder folder = catalog.timelines().get(0);
        assertThat(catalog.keptFromIndex(folder)).isEqualTo(keptFromIndex);
        assertThat(catalog.hashesWithoutBase(folder)).isEqualTo(isMissing ? List.of(hash) : List.of());
        assertThat(catalog.missingEnd(folder))
                .isEqualTo(Optional.of("the files after " + folder.pathOf(FileKind.CHANGES.prefix(3))
                                + "_* are missing, through revision 5 (2027-01-15T08:00:05Z)")
                        .filter(text -> isMissing));
    }

    @ParameterizedTest
    @ValueSource(strings = {"the last file", "a base", "a file between others"})
    void a_file_that_is_written_during_the_listing_is_not_missing(String late) throws IOException {
        BackupFile.Changes fourth = timeline.add(pointAt(4));
        BackupFile.Changes fifth = timeline.add(pointAt(5));
        BackupFile.Base base = timeline.base(pointAt(2));
        BackupFile.Hash hash = timeline.note(new BackupFile.Hash(pointAt(5), 2));
        BackupFile file = late.equals("a base") ? base : late.equals("the last file") ? fifth : fourth;
        timeline.lose(file);
        beforeThirdListing(request -> {
            timeline.note(file);
            timeline.note(new BackupFile.Hash(pointAt(6), 6));
        });

        Catalog catalog = read();

        TimelineFolder folder = catalog.timelines().get(0);
        assertThat(catalog.runsOf(folder)).map(Run::last).containsExactly(pointAt(5));
        assertThat(catalog.hashesOf(folder)).containsExactly(hash);
        assertThat(catalog.hashesWithoutBase(folder)).isEmpty();
    }

    @Test
    void a_timeline_is_selected_by_its_number_unless_another_has_the_same() throws IOException {
        TestTimeline.create(target, 2).writtenBy(1);
        new TestTimeline(target, new Timeline("000002-0000000b", 7, false, 0, 0), KEY).writtenBy(1);
        Catalog catalog = read();
        List<TimelineFolder> all = catalog.timelines();

        assertThat(catalog.select("")).hasSize(3);
        assertThat(catalog.select("1")).containsExactly(all.get(0));
        assertThat(catalog.select("000001-0000000a")).containsExactly(all.get(0));
        assertThat(catalog.select("000002-0000000b")).containsExactly(all.get(2));
        assertThatIOException()
                .isThrownBy(() -> catalog.select("2"))
                .withMessage("memory:backup has no timeline '2', but 1 and 000002-0000000a and 000002-0000000b");
    }
}
