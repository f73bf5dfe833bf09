package dev.binnacle.backup.format;

import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static dev.binnacle.backup.format.TestTimeline.recordOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.binnacle.backup.location.RecordingTarget;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EffectWriterTest {
    private static final BackupFile.Base FILE = new BackupFile.Base(pointAt(9), 0, 0);

    private final RecordingTarget target = new RecordingTarget();
    private final TimelineFolder folder;

    EffectWriterTest() throws IOException {
        folder = TestTimeline.create(target, 1).folder();
    }

    private EffectWriter writerWithRecords(int partBytes, int recordCount) throws IOException {
        EffectCodec used = new EffectCodec();
        used.onPoint(pointAt(1));
        EffectWriter writer = new EffectWriter(folder, 9, partBytes, used, new Random(1));
        for (int sub = 0; sub < recordCount; sub++) {
            writer.onRecord(sub, recordOf(2));
        }
        return writer;
    }

    @ParameterizedTest
    @CsvSource({"47, 4", "48, 2", "188, 1", "189, 0"})
    void effects_become_a_part_when_they_have_its_size_and_another_follows(int partBytes, int partCount)
            throws IOException {
        EffectWriter writer = writerWithRecords(partBytes, 4);
        writer.onTableChange(new TableChange(9, 2, Table.AUTH, new byte[0], null));
        writer.onPoint(pointAt(9));
        assertThat(writer.sizeBytes()).isEqualTo(4 * 47 + 33 + 25);

        byte[] bytes = writer.finish(FILE);

        assertThat(target.get(folder.pathOf(FILE.name()))).isEqualTo(bytes);
        assertThat(target.namesWith("/parts/0000000000000000009_")).hasSize(partCount);
        EffectLog log = new EffectLog();
        new EffectReader(folder, Runnable::run, sizeBytes -> {}).readBase(FILE, log);
        assertThat(log.text()).isEqualTo("r2.0 r2.1 r2.2 r2.3 t9 p9");
    }

    @Test
    void discarding_deletes_the_parts_or_adds_its_failure_to_the_cause() throws IOException {
        EffectWriter writer = writerWithRecords(1, 3);
        IOException cause = new IOException();
        target.refuse("^delete");
        writer.discard(cause);
        assertThat(cause.getSuppressed()).hasSize(1);

        target.repair();
        writer.discard(cause);

        assertThat(target.namesWith("/parts/")).isEmpty();
    }

    @Test
    void the_parts_stay_if_the_file_may_have_arrived() throws IOException {
        EffectWriter writer = writerWithRecords(1, 3);
        target.refuse("^put");

        writer.discard(catchThrowableOfType(IOException.class, () -> writer.finish(FILE)));

        assertThat(target.namesWith("/parts/")).hasSize(2);
    }
}
