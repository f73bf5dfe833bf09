package dev.binnacle.wal.log;

import static dev.binnacle.wal.log.SegmentWriter.entries;
import static dev.binnacle.wal.log.SegmentWriter.snapshotAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.wal.format.RecordHeader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the log owes to {@link SegmentFiles} that limit the size of a record. */
class SegmentedLogProtocolTest {
    private static final WalConfig CONFIG = MemoryStorage.config(1 << 20);

    private final MemoryStorage storage = new MemoryStorage();
    private final List<String> calls = new ArrayList<>();
    private final WriteAheadLog log = new LogOpener(CONFIG, storage, new ObservedSegments(), "plain", () -> 1).open();

    @BeforeEach
    void forgetCreation() {
        calls.clear();
    }

    @Test
    void a_sync_mark_follows_each_force() {
        log.append(null, entries(1, 2));
        log.force();
        log.recordSnapshot(snapshotAt(1), 0);

        assertThat(String.join(" ", calls)).isEqualTo("ENTRY ENTRY force SYNC_MARK SNAPSHOT_MARK force SYNC_MARK");
    }

    @Test
    void a_reset_reports_the_deleted_segments() {
        log.resetTo(snapshotAt(9));

        assertThat(calls).containsExactly("start 2 for 0", "SEGMENT_START", "force", "SYNC_MARK", "deleted 1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_payload_that_the_segment_does_not_take_starts_another_after_one_force(boolean isForced) {
        log.append(null, entries(1, 1));
        if (isForced) {
            log.force();
        }

        log.append(null, List.of(new Entry(2, 1, EntryKind.COMMAND, new byte[101]), SegmentWriter.entry(3, 1)));

        assertThat(calls)
                .containsExactly("ENTRY", "force", "SYNC_MARK", "start 2 for 101", "SEGMENT_START", "ENTRY", "ENTRY");
    }

    private final class ObservedSegments implements SegmentFiles {
        private final SegmentFiles plain = new PlainSegmentFiles(CONFIG, storage);

        @Override
        public Path file(long number) {
            return plain.file(number);
        }

        @Override
        public long numberOf(Path file) {
            return plain.numberOf(file);
        }

        @Override
        public void sealExisting(List<Path> files) {}

        @Override
        public boolean accepts(int payloadBytes) {
            return payloadBytes <= 100;
        }

        @Override
        public void startSegment(long number, int payloadBytesMax, SpareFiles.@Nullable SpareFile spare)
                throws IOException {
            calls.add("start " + number + " for " + payloadBytesMax);
            plain.startSegment(number, payloadBytesMax, spare);
        }

        @Override
        public void write(RecordHeader header, DirectBuffer payload) throws IOException {
            calls.add(header.kind.name());
            plain.write(header, payload);
        }

        @Override
        public void flush() throws IOException {
            plain.flush();
        }

        @Override
        public void force() throws IOException {
            calls.add("force");
            plain.force();
        }

        @Override
        public PreallocatedFile activeFile() {
            return plain.activeFile();
        }

        @Override
        public long writtenBytes() {
            return plain.writtenBytes();
        }

        @Override
        public void onDeletedThrough(long number) {
            calls.add("deleted " + number);
        }

        @Override
        public void close() throws IOException {
            plain.close();
        }
    }
}
