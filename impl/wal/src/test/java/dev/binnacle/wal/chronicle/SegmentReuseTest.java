package dev.binnacle.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.seeds.Seeds;
import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.RecordCodec;
import dev.binnacle.wal.format.RecordHeader;
import dev.binnacle.wal.format.RecordKind;
import dev.binnacle.wal.format.WalException;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The files of deleted segments become new segments. */
class SegmentReuseTest {
    /** Several times what Chronicle's files get in zeros at their start. */
    private static final int SEGMENT_BYTES = 128 << 10;

    private static final int PAYLOAD_BYTES = 9_000;

    /** After these entries, several segments have been deleted, and the newest one is a reused file. */
    private static final int WARM_UP_COUNT = 80;

    @TempDir
    Path temp;

    /** The entries after the last snapshot that were forced. */
    private final List<Entry> forced = new ArrayList<>();

    private final Random random = new Random(Seeds.of(1));
    private long lastIndex;

    private static WalConfig config(Path directory) {
        return new WalConfig(directory, LogFixture.IDENTITY, SEGMENT_BYTES, WalConfig.BLOCK_BYTES_MIN);
    }

    private byte[] randomPayload() {
        byte[] payload = new byte[PAYLOAD_BYTES - random.nextInt(PAYLOAD_BYTES / 10)];
        random.nextBytes(payload);
        return payload;
    }

    private void write(WriteAheadLog log, byte[] payload) {
        if (lastIndex % 10 == 9) {
            log.recordSnapshot(snapshot(lastIndex - 1), lastIndex - 2);
            forced.removeIf(entry -> entry.index() < lastIndex);
        }
        Entry entry = new Entry(++lastIndex, 1, EntryKind.COMMAND, payload);
        log.append(null, List.of(entry));
        log.force();
        forced.add(entry);
    }

    private void writeMany(WriteAheadLog log, int count) {
        for (int i = 0; i < count; i++) {
            write(log, randomPayload());
        }
    }

    private static SnapshotMeta snapshot(long index) {
        return new SnapshotMeta(index, 1, new Membership(List.of(1L), List.of()));
    }

    private List<Path> spareFiles() throws IOException {
        try (Stream<Path> files = Files.list(temp)) {
            return files.filter(file -> String.valueOf(file.getFileName()).startsWith("spare-"))
                    .toList();
        }
    }

    private void writeUntilAFileIsSpare(WriteAheadLog log) throws IOException {
        while (spareFiles().isEmpty()) {
            writeMany(log, 1);
            assertThat(lastIndex).isLessThan(WARM_UP_COUNT);
        }
    }

    private static List<String> describe(List<Entry> entries) {
        return entries.stream()
                .map(entry -> entry.index() + ":" + Arrays.hashCode(entry.payload()))
                .toList();
    }

    private void assertHasForcedEntries(LogImplementation implementation, Path directory) {
        try (WriteAheadLog log = implementation.open(config(directory))) {
            assertThat(describe(log.recovered().entries())).isEqualTo(describe(forced));
        }
    }

    @ParameterizedTest
    @EnumSource
    void the_file_of_a_deleted_segment_becomes_a_new_segment(LogImplementation implementation) throws IOException {
        try (WriteAheadLog log = implementation.open(config(temp))) {
            writeUntilAFileIsSpare(log);
            Path spare = spareFiles().get(0);
            Path link = Files.createLink(temp.resolve("link"), spare);
            byte[] before = Files.readAllBytes(link);

            writeMany(log, 20);

            assertThat(spare).doesNotExist();
            assertThat(Files.readAllBytes(link)).isNotEqualTo(before);
        }
        assertHasForcedEntries(implementation, temp);
    }

    @ParameterizedTest
    @EnumSource
    void a_reused_file_needs_few_zeros(LogImplementation implementation) {
        FaultyStorage storage = new FaultyStorage().skipForces();
        int count = 100;
        long recordBytes = (long) count * PAYLOAD_BYTES;
        try (WriteAheadLog log = implementation.open(config(temp), storage)) {
            writeMany(log, WARM_UP_COUNT);

            storage.fillUpAfter(recordBytes + recordBytes / 2); // counts the bytes of all system calls
            writeMany(log, count);
        }
        assertHasForcedEntries(implementation, temp);
    }

    @ParameterizedTest
    @EnumSource
    void reused_files_are_read_and_verified_like_new_ones(LogImplementation implementation) throws IOException {
        try (WriteAheadLog log = implementation.open(config(temp))) {
            for (int i = 0; i < WARM_UP_COUNT; i++) {
                writeMany(log, 1);

                assertThat(describe(log.read(forced.get(0).index(), lastIndex, Integer.MAX_VALUE)))
                        .isEqualTo(describe(forced));
                log.verifyNext(Integer.MAX_VALUE);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_power_loss_in_any_call_loses_no_forced_entry_and_brings_no_old_one_back(LogImplementation implementation)
            throws IOException {
        for (int operations = 0; operations < 120; operations += implementation == LogImplementation.PLAIN ? 2 : 11) {
            forced.clear();
            lastIndex = 0;
            PowerLossStorage storage = new PowerLossStorage(temp.resolve("before" + operations));
            try (WriteAheadLog log = implementation.open(config(storage.directory()), storage)) {
                writeMany(log, 24);
                storage.losePowerAfter(operations);
                assertThatThrownBy(() -> writeMany(log, 1_000)).isInstanceOf(WalException.class);
                storage.writePossibleCrashState(temp.resolve("after" + operations), random);
            }

            try (WriteAheadLog log = implementation.open(config(temp.resolve("after" + operations)))) {
                long snapshotIndex = log.recovered().snapshot().index();
                List<Entry> expected = forced.stream()
                        .filter(entry -> entry.index() > snapshotIndex)
                        .toList();
                assertThat(describe(log.recovered().entries()))
                        .as("power loss after %d operations", operations)
                        .hasSizeBetween(expected.size(), expected.size() + 1)
                        .startsWith(describe(expected).toArray(String[]::new));
            }
        }
    }

    /** Records of version 1 with sequences far ahead, which would prove that durable records are lost. */
    private static byte[] payloadOfRecords() {
        RecordHeader header = new RecordHeader();
        header.sequence = 1_000_000;
        header.syncedThrough = header.sequence;
        new RecordCodec(LogFixture.IDENTITY).encodeHeader(header, new UnsafeBuffer(new byte[0]));
        ByteBuffer payload = ByteBuffer.allocate(PAYLOAD_BYTES);
        while (payload.remaining() >= header.bytes.length) {
            payload.put(header.bytes);
        }
        return payload.array();
    }

    @ParameterizedTest
    @EnumSource
    void a_half_overwritten_value_that_looks_like_records_is_not_taken_for_them(LogImplementation implementation) {
        try (WriteAheadLog log = implementation.open(config(temp))) {
            for (int i = 0; i < WARM_UP_COUNT; i++) {
                write(log, payloadOfRecords());
            }
            write(log, new byte[100]);
        }

        assertHasForcedEntries(implementation, temp);
    }

    @ParameterizedTest
    @EnumSource
    void a_changed_record_in_a_reused_file_is_damage(LogImplementation implementation) throws IOException {
        try (WriteAheadLog log = implementation.open(config(temp))) {
            writeMany(log, WARM_UP_COUNT);
        }
        long newest = 10;
        while (!Files.exists(implementation.file(config(temp), newest))) {
            newest--;
        }
        Path file = implementation.file(config(temp), newest);
        long offset =
                LogFixture.recordPosition(file, RecordKind.ENTRY, lastIndex).offset();

        LogFixture.flipBit(file, offset + 100, 0);

        assertThatThrownBy(() -> implementation.open(config(temp))).isInstanceOf(LogDamagedException.class);
    }

    @ParameterizedTest
    @EnumSource
    void a_spare_file_may_be_deleted_or_cut_off(LogImplementation implementation) throws IOException {
        try (WriteAheadLog log = implementation.open(config(temp))) {
            writeUntilAFileIsSpare(log);
            Files.delete(spareFiles().get(0));
            writeUntilAFileIsSpare(log);
            LogFixture.truncate(spareFiles().get(0), 100);

            writeMany(log, 20);
        }

        assertHasForcedEntries(implementation, temp);
    }

    @ParameterizedTest
    @EnumSource
    void a_compaction_that_keeps_no_entry_frees_the_spare_files(LogImplementation implementation) throws IOException {
        try (WriteAheadLog log = implementation.open(config(temp))) {
            writeUntilAFileIsSpare(log);

            log.recordSnapshot(snapshot(lastIndex), lastIndex);

            assertThat(spareFiles()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_start_deletes_the_spare_files(LogImplementation implementation) throws IOException {
        try (WriteAheadLog log = implementation.open(config(temp))) {
            writeUntilAFileIsSpare(log);
        }

        assertHasForcedEntries(implementation, temp);

        assertThat(spareFiles()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void a_file_system_that_copies_on_write_gets_no_spare_files(LogImplementation implementation) throws IOException {
        try (WriteAheadLog log = implementation.open(
                config(temp), new FaultyStorage().skipForces().copyOnWrite())) {
            for (int i = 0; i < WARM_UP_COUNT; i++) {
                writeMany(log, 1);

                assertThat(spareFiles()).isEmpty();
            }
        }
    }
}
