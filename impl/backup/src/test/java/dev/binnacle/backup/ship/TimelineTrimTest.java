package dev.binnacle.backup.ship;

import static dev.binnacle.backup.format.TestTimeline.KEY;
import static dev.binnacle.backup.format.TestTimeline.OTHER_KEY;
import static dev.binnacle.backup.format.TestTimeline.START_MS;
import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.PartFolder;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TestTimeline;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.RecordingTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The timeline has bases at 3, 7 and 11, and files of changes to each odd index through 13. All have one part. */
class TimelineTrimTest {
    private static final String FROM_LAST_BASE = "bases [11] changes [11, 13] hashes [11, 13] parts [11, 11, 13]";

    private final RecordingTarget target = new RecordingTarget();
    private final List<BackupFile.Changes> files = new ArrayList<>();
    private final TestTimeline timeline;
    private final TimelineTrim trim;

    TimelineTrimTest() throws IOException {
        timeline = TestTimeline.create(target, 1, START_MS, KEY).writtenBy(1);
        timeline.splitFiles();
        timeline.start(pointAt(3));
        for (long index = 3; index < 13; index += 2) {
            files.add(timeline.add(pointAt(index + 2)));
        }
        for (long index = 3; index <= 11; index += 4) {
            timeline.base(pointAt(index));
            for (long hashed = index; hashed <= Math.min(13, index + 4); hashed += 2) {
                timeline.note(new BackupFile.Hash(pointAt(hashed), index));
            }
        }
        trim = new TimelineTrim(timeline.folder());
    }

    private List<BackupFile.Base> bases() throws IOException {
        return timeline.folder().list(FileKind.BASES);
    }

    private Set<BackupFile.Base> baseAt(long index) throws IOException {
        return bases().stream().filter(base -> base.point().index() == index).collect(Collectors.toSet());
    }

    /** @param keptIndex of a further base; 0 for none, as for the verified index */
    private void keepFromLastBase(TimelineTrim by, long keptIndex, long verifiedIndex) throws IOException {
        by.keepFrom(bases(), bases().size() - 1, baseAt(keptIndex), verified(verifiedIndex));
    }

    private static Optional<Point> verified(long index) {
        return index == 0 ? Optional.empty() : Optional.of(pointAt(index));
    }

    private TimelineTrim trim(boolean hasKey) {
        return new TimelineTrim(new TimelineFolder(target, timeline.folder().timeline(), hasKey ? KEY : OTHER_KEY));
    }

    private String left() throws IOException {
        return "bases " + timeline.indexesOf(FileKind.BASES) + " changes " + timeline.indexesOf(FileKind.CHANGES)
                + " hashes " + timeline.indexesOf(FileKind.HASHES) + " parts " + timeline.partIndexes();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0 | 0 | " + FROM_LAST_BASE,
                "0 | 11 | " + FROM_LAST_BASE,
                "0 | 13 | " + FROM_LAST_BASE,
                "3 | 0 | bases [3, 11] changes [11, 13] hashes [11, 13] parts [3, 11, 11, 13]",
                "0 | 3 | bases [3, 11] changes [11, 13] hashes [3, 11, 13] parts [3, 11, 11, 13]",
                "0 | 5 | bases [3, 11] changes [5, 11, 13] hashes [3, 5, 11, 13] parts [3, 5, 11, 11, 13]",
                "0 | 9 | bases [7, 11] changes [9, 11, 13] hashes [7, 9, 11, 13] parts [7, 7, 9, 11, 11, 13]"
            })
    void before_the_first_base_only_kept_bases_stay_and_what_the_verified_point_needs(
            long keptIndex, long verifiedIndex, String left) throws IOException {
        keepFromLastBase(trim, keptIndex, verifiedIndex);

        assertThat(left()).isEqualTo(left);
        assertThat(timeline.folder().list(FileKind.KEPT)).containsExactly(new BackupFile.KeptFrom(pointAt(11)));
    }

    @Test
    void a_verified_base_needs_no_file_of_changes_around_it() throws IOException {
        timeline.base(pointAt(4));

        keepFromLastBase(trim, 0, 4);

        assertThat(timeline.indexesOf(FileKind.CHANGES)).containsExactly(11L, 13L);
    }

    @Test
    void of_the_old_notes_of_verifications_only_that_of_the_verified_point_stays() throws IOException {
        for (long index : new long[] {3, 5, 11}) {
            timeline.note(new BackupFile.Verification(pointAt(index), 0));
        }

        keepFromLastBase(trim, 0, 5);

        assertThat(timeline.indexesOf(FileKind.VERIFICATIONS)).containsExactly(5L, 11L);
    }

    @Test
    void the_note_comes_first_and_no_file_goes_before_those_that_refer_to_it() throws IOException {
        target.forgetRequests();

        keepFromLastBase(trim, 0, 0);

        assertThat(target.takeRequests("^put|^delete"))
                .map(request ->
                        request.replaceAll(" [^/]+/([a-z]+)/\\S+", " $1").replaceAll("( \\w+)\\1+", "$1"))
                .containsExactly("put kept", "delete hashes", "delete bases", "delete changes", "delete parts");
    }

    @Test
    void an_interrupted_trim_is_finished_by_the_next_and_a_finished_one_sends_no_request() throws IOException {
        target.refuse("^delete .*/changes/");
        assertThatIOException().isThrownBy(() -> keepFromLastBase(trim, 0, 0));
        target.repair();

        keepFromLastBase(trim, 0, 0);
        assertThat(left()).isEqualTo(FROM_LAST_BASE);
        assertThat(timeline.indexesOf(FileKind.KEPT)).containsExactly(11L);

        target.forgetRequests();
        keepFromLastBase(trim, 0, 0);
        assertThat(target.takeRequests("")).allMatch(request -> request.endsWith("/bases/"));
    }

    @Test
    void a_full_target_gets_the_note_after_the_deletions() throws IOException {
        target.onRequest(request -> {
            if (request.startsWith("put") && target.namesWith("/bases/").size() > 1) {
                throw new IOException("full");
            }
        });

        keepFromLastBase(trim, 0, 0);

        assertThat(left()).isEqualTo(FROM_LAST_BASE);
        assertThat(timeline.indexesOf(FileKind.KEPT)).containsExactly(11L);
    }

    @ParameterizedTest
    @CsvSource({"7, 11000", "11, 11000", "13, 0"})
    void the_note_replaces_earlier_ones_but_never_moves_back(long notedIndex, long timeMs) throws IOException {
        timeline.note(new BackupFile.KeptFrom(pointAt(notedIndex, 0)));

        keepFromLastBase(trim, 0, 0);

        assertThat(timeline.folder().list(FileKind.KEPT))
                .containsExactly(new BackupFile.KeptFrom(pointAt(Math.max(11, notedIndex), timeMs)));
    }

    @ParameterizedTest
    @CsvSource({
        "true, 0, '[11, 11, 13]'",
        "false, 0, '[11, 11, 13]'",
        "true, 3, '[3, 11, 11, 13]'",
        "true, 7, '[7, 7, 9, 11, 11, 13]'",
        "false, 7, '[7, 7, 9, 11, 11, 13]'"
    })
    void a_merged_file_that_stays_keeps_its_old_parts_only_if_it_continues_a_kept_base(
            boolean hasKey, long keptIndex, String parts) throws IOException {
        timeline.merge(files.subList(2, 4));

        keepFromLastBase(trim(hasKey), keptIndex, 0);

        assertThat(timeline.partIndexes()).hasToString(parts);
    }

    @Test
    void without_the_key_all_parts_after_the_base_of_the_verified_point_stay() throws IOException {
        keepFromLastBase(trim(false), 0, 8);

        assertThat(timeline.partIndexes()).containsExactly(7L, 7L, 9L, 11L, 11L, 13L);
    }

    @Test
    void the_files_of_a_verified_point_are_read_once_and_go_when_a_later_one_is_verified() throws IOException {
        trim.keepFrom(bases(), 1, Set.of(), verified(5));
        assertThat(target.takeRequests("^get")).hasSize(1);
        keepFromLastBase(trim, 7, 5);
        assertThat(target.takeRequests("^get")).isEmpty();
        assertThat(timeline.partIndexes()).contains(5L);

        keepFromLastBase(trim, 0, 7);

        assertThat(timeline.partIndexes()).containsExactly(7L, 7L, 11L, 11L, 13L);
    }

    @Test
    void old_bases_are_deleted_without_being_read() throws IOException {
        keepFromLastBase(trim, 0, 0);

        assertThat(target.takeRequests("^get .*/bases/")).isEmpty();
    }

    @Test
    void a_damaged_file_of_the_verified_point_keeps_all_later_parts_but_those_of_old_bases() throws IOException {
        target.damage(files.get(0).name());

        keepFromLastBase(trim, 0, 5);

        assertThat(timeline.indexesOf(FileKind.CHANGES)).containsExactly(5L, 11L, 13L);
        assertThat(timeline.partIndexes()).containsExactly(3L, 5L, 7L, 9L, 11L, 11L, 13L);
    }

    @Test
    void a_file_of_the_verified_point_that_no_listing_has_keeps_its_parts() throws IOException {
        timeline.lose(files.get(0));

        keepFromLastBase(trim, 0, 5);

        assertThat(timeline.partIndexes()).contains(5L);
    }

    @Test
    void a_damaged_file_that_continues_a_kept_base_keeps_its_parts() throws IOException {
        target.damage(timeline.merge(files.subList(2, 4)).name());

        keepFromLastBase(trim, 7, 0);

        assertThat(timeline.partIndexes()).contains(9L);
    }

    @Test
    void nothing_is_deleted_while_a_needed_file_cannot_be_read() throws IOException {
        List<String> before = target.namesWith("");
        target.refuse("^get");

        assertThatIOException().isThrownBy(() -> keepFromLastBase(trim, 0, 5));

        assertThat(target.namesWith("")).isEqualTo(before);
    }

    @Test
    void an_old_base_of_an_idle_store_takes_only_its_own_parts_along() throws IOException {
        BackupFile.Base again = timeline.base(pointAt(11, 99_000));

        keepFromLastBase(trim, 0, 0);

        assertThat(left()).isEqualTo(FROM_LAST_BASE);
        PartFolder parts = timeline.folder().partsOf(again).get(0);
        assertThat(target.namesWith(Long.toHexString(parts.id()))).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {12, 20})
    void a_timeline_of_which_nothing_is_kept_is_deleted_once(long lastBaseIndex) throws IOException {
        timeline.base(pointAt(lastBaseIndex));

        trim.keepOnly(bases(), Set.of(), Optional.empty());

        assertThat(target.namesWith("")).isEmpty();
        target.forgetRequests();
        trim.keepOnly(List.of(), Set.of(), Optional.empty());
        assertThat(target.takeRequests("")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"3, 0, '[3] changes [] hashes [] parts [3]'", "0, 5, '[3] changes [5] hashes [3, 5] parts [3, 5]'"})
    void an_ended_timeline_stays_described_for_a_kept_base_or_a_verified_point(
            long keptIndex, long verifiedIndex, String left) throws IOException {
        trim.keepOnly(bases(), baseAt(keptIndex), verified(verifiedIndex));

        assertThat(left()).isEqualTo("bases " + left);
        assertThat(timeline.indexesOf(FileKind.KEPT)).containsExactly(14L);
        assertThat(Timeline.describedNames(target)).containsExactly(timeline.name());
    }
}
