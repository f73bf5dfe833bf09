package dev.binnacle.backup.format;

import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.binnacle.backup.location.RecordingTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EffectReaderTest {
    private final RecordingTarget target = new RecordingTarget();
    private final EffectLog log = new EffectLog();
    private final List<Integer> fetchedCounts = new ArrayList<>();
    private final TestTimeline timeline;
    private final EffectReader reader;
    private int fetchedCount;

    /** With each piece that is read, it notes how many have been fetched. */
    EffectReaderTest() throws IOException {
        timeline = TestTimeline.create(target, 1);
        Executor counting = task -> {
            fetchedCount++;
            task.run();
        };
        reader = new EffectReader(timeline.folder(), counting, sizeBytes -> fetchedCounts.add(fetchedCount));
    }

    @Test
    void files_are_in_order_by_their_beginning_and_then_the_start_of_a_run_and_the_longest_come_first() {
        List<BackupFile.Changes> files = List.of(
                new BackupFile.Changes(pointAt(9), 0, 1, 1, 0, false),
                BackupFile.Changes.startAt(pointAt(2), 0),
                new BackupFile.Changes(pointAt(5), 0, 2, 2, 0, false),
                new BackupFile.Changes(pointAt(4), 0, 2, 2, 0, false));

        assertThat(Stream.of(3, 2, 1, 0).map(files::get).sorted(EffectReader.ORDER))
                .isEqualTo(files);
    }

    @Test
    void files_through_the_given_index_are_neither_fetched_nor_decoded() throws IOException {
        List<BackupFile.Changes> files = timeline.addThrough(6);

        reader.readChanges(
                List.of(files.get(0), files.get(1), timeline.merge(files.subList(1, 4)), files.get(4)), 3, log);

        assertThat(log.text()).isEqualTo("[ r4.0 p4 ] [ r5.0 p5 ] [ r6.0 p6 ]");
        assertThat(fetchedCount).isEqualTo(2);
    }

    @Test
    void the_visitor_ends_the_reading() throws IOException {
        EffectLog first = new EffectLog(2);

        reader.readChanges(timeline.addThrough(4), 0, first);

        assertThat(first.text()).isEqualTo("[ r2.0 p2 ]");
    }

    @ParameterizedTest
    @CsvSource({"0, 16", "16777215, 3", "16777216, 2"})
    void sixteen_files_or_32_mebibytes_are_fetched_ahead(long sizeBytes, int aheadCount) throws IOException {
        List<BackupFile.Changes> files = new ArrayList<>();
        for (long index = 2; index < 20; index++) {
            BackupFile.Changes file = new BackupFile.Changes(pointAt(index), sizeBytes, index - 1, 1, 0, false);
            new EffectWriter(timeline.folder(), index, 1, new EffectCodec(), new Random(1)).finish(file);
            files.add(file);
        }

        reader.readChanges(files, 0, log);

        assertThat(fetchedCounts)
                .startsWith(aheadCount, aheadCount + 1, aheadCount + 2)
                .endsWith(18);
    }

    @Test
    void four_parts_are_fetched_ahead() throws IOException {
        timeline.splitFiles();

        reader.readBase(timeline.base(pointAt(8)), log);

        assertThat(log.text()).isEqualTo("r2.0 r3.0 r4.0 r5.0 r6.0 r7.0 r8.0");
        assertThat(fetchedCounts).containsExactly(4, 5, 6, 6, 6, 6, 6);
    }

    @Test
    void files_that_were_merged_since_the_listing_are_read_from_the_merged_ones() throws IOException {
        List<BackupFile.Changes> files = timeline.addThrough(5);
        timeline.merge(files.subList(0, 2));
        timeline.merge(files.subList(2, 3));

        reader.readChanges(files, 0, log);

        assertThat(log.points()).map(Point::index).containsExactly(2L, 3L, 4L, 5L);
    }

    @Test
    void a_missing_file_is_named() throws IOException {
        List<BackupFile.Changes> files = timeline.addThrough(3);
        timeline.lose(files.get(1));

        MissingFileException missing =
                catchThrowableOfType(MissingFileException.class, () -> reader.readChanges(files, 0, log));

        assertThat(missing).hasMessage(timeline.pathOf(files.get(1)) + " is missing");
        assertThat(missing.fileName()).isEqualTo(timeline.pathOf(files.get(1)));
    }

    @Test
    void a_merged_file_that_ends_before_its_point_is_damaged() throws IOException {
        byte[] only = target.get(timeline.pathOf(timeline.add(pointAt(2))));
        BackupFile.Changes merged = new BackupFile.Changes(pointAt(3), 0, 1, 1, 0, true);
        target.put(timeline.pathOf(merged), Envelope.merge(timeline.pathOf(merged), List.of(only)));

        assertThatIOException()
                .isThrownBy(() -> reader.readChanges(List.of(merged), 0, log))
                .withMessage(timeline.pathOf(merged) + " lacks its last changes");
    }

    @ParameterizedTest
    @CsvSource({"19, 0, false", "20, -1, false", "20, 0, true"})
    void a_file_needs_a_whole_header_with_an_index(int sizeBytes, long partsIndex, boolean isValid) throws IOException {
        BackupFile.Base base = new BackupFile.Base(pointAt(1), 0, 0);
        timeline.folder().write(base.name(), ByteBuffer.allocate(sizeBytes).putLong(0, partsIndex), new Random(1));

        if (isValid) {
            reader.readBase(base, log);
            assertThat(log.text()).isEmpty();
        } else {
            assertThatIOException()
                    .isThrownBy(() -> reader.readBase(base, log))
                    .withMessage(timeline.pathOf(base) + " has no valid header");
        }
    }
}
