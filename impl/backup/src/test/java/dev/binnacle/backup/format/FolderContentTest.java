package dev.binnacle.backup.format;

import static dev.binnacle.backup.format.TestTimeline.KEY;
import static dev.binnacle.backup.format.TestTimeline.OTHER_KEY;
import static dev.binnacle.backup.format.TestTimeline.START_MS;
import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.binnacle.backup.format.Point.Timing;
import dev.binnacle.backup.location.RecordingTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What {@link TimelineFolder} writes and reads, and with which key. */
class FolderContentTest {
    private final RecordingTarget target = new RecordingTarget();
    private final List<DamagedBackupException> damages = new ArrayList<>();
    private final TestTimeline timeline;
    private final TimelineFolder folder;

    FolderContentTest() throws IOException {
        timeline = TestTimeline.create(target, 1, START_MS, KEY);
        folder = timeline.folder();
    }

    private TimelineFolder open(TestTimeline opened, BackupKey key) throws IOException {
        return TimelineFolder.open(target, opened.name(), key, damages::add);
    }

    @Test
    void an_encrypted_timeline_is_listed_without_its_key_but_not_read() throws IOException {
        BackupFile.Base base = timeline.base(pointAt(2));
        BackupFile.Changes changes = timeline.add(pointAt(2));
        timeline.lose(base);
        TimelineFolder other = open(timeline, OTHER_KEY);

        assertThat(other.timeline()).isEqualTo(folder.timeline());
        assertThat(other.hasKey()).isFalse();
        assertThat(other.readSealed(changes)).hasSize(1);
        for (BackupFile file : List.of(base, changes)) {
            assertThatIOException()
                    .isThrownBy(() -> other.partsOf(file))
                    .withMessage("timeline 1 of memory:backup is encrypted with another key; give its key with"
                            + " --backup-key-file");
        }
    }

    @ParameterizedTest
    @CsvSource({"true, true, true", "true, false, false", "false, false, true"})
    void without_a_description_the_first_intact_base_tells_the_key(boolean isEncrypted, boolean isKey, boolean hasKey)
            throws IOException {
        TestTimeline lost = TestTimeline.create(target, 2, START_MS, isEncrypted ? KEY : BackupKey.NONE);
        target.damage(lost.base(pointAt(1)).name());
        lost.base(pointAt(2));
        target.lose("timelines/");

        TimelineFolder opened = open(lost, isKey ? KEY : OTHER_KEY);

        assertThat(opened.timeline().isDescribed()).isFalse();
        assertThat(opened.hasKey()).isEqualTo(hasKey);
        assertThat(opened.key().encrypts()).isEqualTo(isEncrypted);
        assertThat(damages).isEmpty();
    }

    @Test
    void a_damaged_description_is_reported_and_a_timeline_without_bases_takes_the_given_key() throws IOException {
        target.damage("timelines/");

        assertThat(open(timeline, KEY).timeline()).isEqualTo(new Timeline(timeline.name(), 0, false, 0, KEY.id()));

        assertThat(damages).map(DamagedBackupException::fileName).containsExactly("timelines/" + timeline.name());
    }

    @ParameterizedTest
    @EnumSource(names = {"EXACT", "DOUBTED"})
    void a_heartbeat_is_read_without_the_key(Timing timing) throws IOException {
        Heartbeat heartbeat = new Heartbeat(new Point(5, 3, 99, timing), 7);

        folder.writeHeartbeat(heartbeat);

        assertThat(open(timeline, BackupKey.NONE).readHeartbeat()).contains(heartbeat);
    }

    @Test
    void a_missing_or_short_heartbeat_is_none() throws IOException {
        assertThat(folder.readHeartbeat()).isEmpty();

        folder.writeEmpty("alive");

        assertThat(folder.readHeartbeat()).isEmpty();
    }

    @Test
    void a_hash_is_read_as_it_was_written_and_a_short_one_is_damaged() throws IOException {
        StateHash hash = new StateHash(pointAt(5), 3, 4, 6);
        BackupFile.Hash file = new BackupFile.Hash(pointAt(5), 2);
        folder.writeHash(hash, 2, new Random(1));
        assertThat(folder.readHash(file)).isEqualTo(hash);

        folder.write(file.name(), ByteBuffer.allocate(19), new Random(1));

        assertThatIOException()
                .isThrownBy(() -> folder.readHash(file))
                .withMessage(timeline.pathOf(file) + " contains no hash");
    }

    @Test
    void a_merged_file_spans_its_files_and_has_their_parts() throws IOException {
        timeline.splitFiles();
        timeline.start(pointAt(2));
        List<BackupFile.Changes> files =
                List.of(timeline.add(pointAt(4)), timeline.add(pointAt(5)), timeline.add(pointAt(7)));

        BackupFile.Changes merged = timeline.merge(files);

        assertThat(merged).isEqualTo(new BackupFile.Changes(pointAt(7), 5 * 47 + 3 * 25, 2, 2, 0, true));
        assertThat(folder.readSealed(merged)).map(SealedChanges::file).isEqualTo(files);
        assertThat(folder.partsOf(merged)).map(PartFolder::index).containsExactly(4L, 7L);
        assertThat(folder.partsOf(timeline.base(pointAt(3))))
                .map(PartFolder::index)
                .containsExactly(3L);
    }

    @ParameterizedTest
    @CsvSource({"19, 0", "20, 1"})
    void the_parts_of_a_file_are_known_if_it_has_a_whole_header(int sizeBytes, int folderCount) throws IOException {
        BackupFile.Base base = new BackupFile.Base(pointAt(1), 0, 0);
        folder.write(base.name(), ByteBuffer.allocate(20).putInt(16, 1).limit(sizeBytes), new Random(1));

        assertThat(folder.partsOf(base)).hasSize(folderCount);
    }

    @Test
    void a_merged_file_with_a_file_of_another_timeline_is_damaged() throws IOException {
        TestTimeline other = TestTimeline.create(target, 2);
        BackupFile.Changes merged = folder.writeMerged(other.folder().readSealed(other.add(pointAt(2))));

        assertThatIOException()
                .isThrownBy(() -> folder.readSealed(merged))
                .withMessage(timeline.pathOf(merged) + " contains a foreign file");
    }
}
