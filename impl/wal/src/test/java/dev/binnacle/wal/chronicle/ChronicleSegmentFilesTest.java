package dev.binnacle.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.wal.chronicle.LogFixture.RecordPosition;
import dev.binnacle.wal.format.RecordCodec;
import dev.binnacle.wal.format.RecordKind;
import dev.binnacle.wal.format.WalStorage.StorageFile;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The system calls that accompany Chronicle's excerpts. */
class ChronicleSegmentFilesTest {
    private static final int FRAMING_BYTES = 32 << 10;

    @TempDir
    Path temp;

    private final List<String> calls = new ArrayList<>();
    private long allocatedBytes;

    private WriteAheadLog open(WalConfig config) {
        return ChronicleLog.open(config, new ObservedStorage());
    }

    private RecordPosition positionOf(RecordKind kind, long index) throws IOException {
        return LogFixture.recordPosition(temp.resolve(SegmentRollCycle.fileName(1)), kind, index);
    }

    private static long endOf(RecordPosition record) {
        return record.offset() + RecordCodec.recordBytes(record.bytes() - RecordCodec.HEADER_BYTES);
    }

    @Test
    void a_batch_is_one_write_and_its_force_covers_what_is_new() throws IOException {
        try (WriteAheadLog log = open(LogFixture.singleSegmentConfig(temp))) {
            log.append(null, LogFixture.entries(1, 1));
            log.force();
            calls.clear();

            log.append(null, LogFixture.entries(2, 5));
            log.append(null, LogFixture.entries(6, 9));
            log.force();

            assertThat(calls)
                    .containsExactly(
                            "write " + positionOf(RecordKind.ENTRY, 2).offset(),
                            "force " + endOf(positionOf(RecordKind.ENTRY, 1)) + ".."
                                    + endOf(positionOf(RecordKind.ENTRY, 9)),
                            "write " + positionOf(RecordKind.SYNC_MARK, 9).offset());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"copy.cq4", ".cq4", "20240101.cq4", "20240101F.cq4", "20240101-120000W.cq4"})
    void a_file_with_the_suffix_of_chronicle_does_not_disturb_an_open_log(String name) throws IOException {
        try (WriteAheadLog log = ChronicleLog.open(LogFixture.smallSegmentConfig(temp))) {
            Files.writeString(temp.resolve(name), "of the operator");
            for (long index = 1; index <= 4; index++) {
                log.append(null, LogFixture.entries(index, index));
                log.force();
                log.recordSnapshot(new SnapshotMeta(index, 3, Membership.EMPTY), index - 1);
            }

            assertThat(log.read(4, 4, 1 << 20)).extracting(Entry::index).containsExactly(4L);
            assertThat(temp.resolve(name)).hasContent("of the operator");
        }
    }

    @Test
    void the_file_is_allocated_beyond_each_excerpt_for_what_chronicle_may_add() throws IOException {
        try (WriteAheadLog log = open(LogFixture.singleSegmentConfig(temp))) {
            log.append(null, List.of(new Entry(1, 1, EntryKind.COMMAND, new byte[10_000])));
            log.force();

            assertThat(allocatedBytes - endOf(positionOf(RecordKind.ENTRY, 1)))
                    .isBetween(FRAMING_BYTES - 16L, FRAMING_BYTES + 2048L);
        }
    }

    private final class ObservedStorage extends DelegatingStorage {
        private final FaultyStorage files = new FaultyStorage().skipForces();

        @Override
        public StorageFile open(Path path) throws IOException {
            StorageFile file = files.open(path);
            return new StorageFile() {
                @Override
                public void write(ByteBuffer source, long position) throws IOException {
                    if (source.get(source.position()) != 0) { // a record, and not the zeros that allocate
                        calls.add("write " + position);
                    }
                    allocatedBytes = Math.max(allocatedBytes, position + source.remaining());
                    file.write(source, position);
                }

                @Override
                public int read(ByteBuffer target, long position) throws IOException {
                    return file.read(target, position);
                }

                @Override
                public void force() {
                    calls.add("force all");
                }

                @Override
                public void forceRange(long from, long to) {
                    calls.add("force " + from + ".." + to);
                }

                @Override
                public void close() throws IOException {
                    file.close();
                }
            };
        }

        @Override
        public StorageFile openReadOnly(Path file) throws IOException {
            return files.openReadOnly(file);
        }

        @Override
        public void forceDirectoryEntry(Path file) {}

        @Override
        public void delete(Path file) throws IOException {
            files.delete(file);
        }
    }
}
