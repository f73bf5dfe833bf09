package dev.binnacle.wal.chronicle;

import static dev.binnacle.wal.chronicle.LogFixture.indices;
import static dev.binnacle.wal.chronicle.LogFixture.recordPosition;
import static dev.binnacle.wal.chronicle.LogFixture.recordPositions;
import static dev.binnacle.wal.chronicle.LogFixture.singleSegmentConfig;
import static dev.binnacle.wal.chronicle.LogFixture.smallSegmentConfig;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.seeds.Seeds;
import dev.binnacle.wal.chronicle.LogFixture.RecordPosition;
import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.RecordKind;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Recovery drops a torn tail, and refuses to open a log that lost durable data. */
@Tag("full")
class LogDamageTest {
    private static final long LAST = 5;

    /** With small segments, the first segment contains only its SEGMENT_START record. */
    private static final long SEGMENT_OF_ENTRY_1 = 2;

    @TempDir
    Path temp;

    private int copies;

    /** Writes entries 1 to {@code last} into one segment. */
    private WalConfig oneSegment(LogImplementation implementation, long last) {
        WalConfig config = singleSegmentConfig(temp.resolve("log"));
        LogFixture.write(implementation, config, last);
        return config;
    }

    /** Writes entries 1 to {@link #LAST}, each into its own segment. */
    private WalConfig manySegments(LogImplementation implementation) {
        WalConfig config = smallSegmentConfig(temp.resolve("log"));
        LogFixture.write(implementation, config, LAST);
        return config;
    }

    private WalConfig copy(WalConfig original) throws IOException {
        Path to = temp.resolve("copy" + copies++);
        LogFixture.copy(original.directory(), to);
        return new WalConfig(to, original.identity(), original.segmentBytes(), original.blockBytes());
    }

    private static void assertRefused(LogImplementation implementation, WalConfig config, String... words) {
        assertThatThrownBy(() -> indices(implementation, config))
                .isInstanceOf(LogDamagedException.class)
                .hasMessageContainingAll(words)
                .hasMessageContaining("it gets its data from the other members")
                .message()
                .doesNotContain("\n");
    }

    @ParameterizedTest
    @EnumSource
    void a_tail_torn_at_any_byte_of_the_last_record_is_dropped(LogImplementation implementation) throws IOException {
        WalConfig original = oneSegment(implementation, LAST);
        LogFixture.forgetConfirmedEnd(original);
        Path file = implementation.file(original, 1);
        RecordPosition last = recordPosition(file, RecordKind.ENTRY, LAST);

        for (int kept = 0; kept <= last.bytes(); kept++) {
            for (int filler : new int[] {0, 0xff}) {
                WalConfig config = copy(original);
                LogFixture.overwrite(implementation.file(config, 1), last.offset() + kept, Long.MAX_VALUE, filler);

                long found = kept == last.bytes() ? LAST : LAST - 1;
                assertThat(indices(implementation, config)).hasSize((int) found).endsWith(found);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_file_that_ends_within_an_unconfirmed_record_loses_only_that_record(LogImplementation implementation)
            throws IOException {
        WalConfig original = oneSegment(implementation, LAST);
        LogFixture.forgetConfirmedEnd(original);
        Path file = implementation.file(original, 1);
        RecordPosition last = recordPosition(file, RecordKind.ENTRY, LAST);

        for (int kept = 0; kept <= last.bytes(); kept++) {
            WalConfig config = copy(original);
            LogFixture.truncate(implementation.file(config, 1), last.offset() + kept);

            assertThat(indices(implementation, config)).hasSize((int) (kept == last.bytes() ? LAST : LAST - 1));
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_log_with_a_torn_tail_takes_new_entries_and_keeps_them(LogImplementation implementation) throws IOException {
        WalConfig original = oneSegment(implementation, LAST);
        LogFixture.forgetConfirmedEnd(original);
        Path file = implementation.file(original, 1);
        LogFixture.overwrite(file, recordPosition(file, RecordKind.ENTRY, LAST).offset() + 10, Long.MAX_VALUE, 0);

        try (WriteAheadLog log = implementation.open(original)) {
            log.append(null, LogFixture.entries(LAST, LAST + 2));
            log.force();
        }

        assertThat(indices(implementation, original)).hasSize((int) LAST + 2).endsWith(LAST + 2);
    }

    @ParameterizedTest
    @EnumSource
    void a_flipped_bit_in_any_durable_record_is_refused_with_file_and_index(LogImplementation implementation)
            throws IOException {
        WalConfig original = oneSegment(implementation, LAST);
        Path file = implementation.file(original, 1);
        Random random = new Random(Seeds.of(7));

        for (RecordPosition position : recordPositions(file)) {
            if (position.kind() != RecordKind.SYNC_MARK) {
                WalConfig config = copy(original);
                long offset = position.offset() + random.nextInt(position.bytes());
                LogFixture.flipBit(implementation.file(config, 1), offset, random.nextInt(8));

                String where = position.kind() == RecordKind.ENTRY ? "after entry " + (position.index() - 1) + " " : "";
                assertRefused(implementation, config, String.valueOf(file.getFileName()), where);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_flipped_bit_in_a_sync_mark_loses_nothing(LogImplementation implementation) throws IOException {
        WalConfig original = oneSegment(implementation, LAST);
        Path file = implementation.file(original, 1);

        for (RecordPosition position : recordPositions(file)) {
            if (position.kind() == RecordKind.SYNC_MARK) {
                WalConfig config = copy(original);
                LogFixture.flipBit(implementation.file(config, 1), position.offset() + 20, 1);

                assertThat(indices(implementation, config)).hasSize((int) LAST);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_sector_of_zeros_in_the_middle_is_refused(LogImplementation implementation) throws IOException {
        WalConfig original = oneSegment(implementation, 60);

        for (long index = 10; index <= 40; index += 10) {
            WalConfig config = copy(original);
            Path file = implementation.file(config, 1);
            LogFixture.overwrite(
                    file, recordPosition(file, RecordKind.ENTRY, index).offset() & -512, 512, 0);

            assertRefused(implementation, config, String.valueOf(file.getFileName()));
        }
    }

    @ParameterizedTest
    @EnumSource
    void an_older_segment_that_lost_its_end_is_refused(LogImplementation implementation) throws IOException {
        WalConfig original = manySegments(implementation);

        WalConfig config = copy(original);
        Path file = implementation.file(config, SEGMENT_OF_ENTRY_1 + 1);
        LogFixture.truncate(file, recordPosition(file, RecordKind.ENTRY, 2).offset() + 7);

        assertRefused(implementation, config, String.valueOf(file.getFileName()), "after entry 1 ");
    }

    @ParameterizedTest
    @EnumSource
    void bytes_outside_of_records_are_ignored(LogImplementation implementation) throws IOException {
        WalConfig original = oneSegment(implementation, LAST);

        WalConfig config = copy(original);
        Path file = implementation.file(config, 1);
        LogFixture.overwrite(file, 0, recordPositions(file).get(0).offset(), 0);

        assertThat(indices(implementation, config)).hasSize((int) LAST);
        assertThat(indices(implementation, config))
                .as("entries after another start")
                .hasSize((int) LAST);
    }

    @ParameterizedTest
    @EnumSource
    void a_missing_segment_is_refused(LogImplementation implementation) throws IOException {
        WalConfig original = manySegments(implementation);

        WalConfig middle = copy(original);
        Files.delete(implementation.file(middle, 3));
        assertRefused(
                implementation,
                middle,
                String.valueOf(implementation.file(middle, 3).getFileName()),
                "is missing");

        WalConfig oldest = copy(original);
        Files.delete(implementation.file(oldest, 1));
        Files.delete(implementation.file(oldest, SEGMENT_OF_ENTRY_1));
        assertRefused(implementation, oldest, "entry 1 is neither in the snapshot nor in any segment");
    }

    @ParameterizedTest
    @EnumSource
    void an_identity_without_any_segment_is_refused(LogImplementation implementation) throws IOException {
        WalConfig original = oneSegment(implementation, LAST);
        Path file = implementation.file(original, 1);
        Files.delete(file);

        assertRefused(implementation, original, "has an identity but no segment");
    }

    @ParameterizedTest
    @EnumSource
    void a_segment_without_a_durable_first_record_is_deleted(LogImplementation implementation) throws IOException {
        WalConfig original = oneSegment(implementation, LAST);

        WalConfig config = copy(original);
        Files.write(implementation.file(config, 2), new byte[10_000]);

        assertThat(indices(implementation, config)).hasSize((int) LAST);
        assertThat(indices(implementation, config))
                .as("entries after another start")
                .hasSize((int) LAST);
    }

    @ParameterizedTest
    @EnumSource
    void a_last_segment_without_its_first_record_is_refused_if_it_has_others(LogImplementation implementation)
            throws IOException {
        WalConfig original = manySegments(implementation);

        WalConfig config = copy(original);
        Path file = implementation.file(config, SEGMENT_OF_ENTRY_1 + LAST - 1);
        LogFixture.flipBit(file, recordPositions(file).get(0).offset() + 9, 3);

        assertRefused(implementation, config, String.valueOf(file.getFileName()));
    }

    @ParameterizedTest
    @EnumSource
    void a_segment_discarded_by_chronicle_is_refused(LogImplementation implementation) throws IOException {
        WalConfig original = oneSegment(implementation, LAST);
        Files.createFile(original.directory().resolve("19700101-000001W.cq4-123.discard"));

        assertRefused(implementation, original, "19700101-000001W.cq4-123.discard", "discarded as unreadable");
    }

    /** Returns the files that a kill of the process leaves after entries 1 to {@link #LAST} were forced. */
    private WalConfig killed(LogImplementation implementation) throws IOException {
        WalConfig config = singleSegmentConfig(temp.resolve("log"));
        try (WriteAheadLog log = implementation.open(config)) {
            log.append(null, LogFixture.entries(1, LAST));
            log.force();
            return copy(config);
        }
    }

    @ParameterizedTest
    @EnumSource
    void the_newest_segment_cut_off_before_any_confirmed_record_is_refused(LogImplementation implementation)
            throws IOException {
        WalConfig original = killed(implementation);

        for (RecordPosition position : recordPositions(implementation.file(original, 1))) {
            for (long length : new long[] {position.offset(), position.offset() + 9}) {
                WalConfig config = copy(original);
                Path file = implementation.file(config, 1);
                LogFixture.truncate(file, length);

                assertRefused(implementation, config, String.valueOf(file.getFileName()));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_segment_that_lost_only_preallocated_zeros_is_complete(LogImplementation implementation) throws IOException {
        WalConfig config = killed(implementation);
        Path file = implementation.file(config, 1);
        LogFixture.truncate(
                file, recordPosition(file, RecordKind.SYNC_MARK, LAST).offset() + 400);

        assertThat(indices(implementation, config)).hasSize((int) LAST);
    }

    @ParameterizedTest
    @EnumSource
    void the_newest_segment_deleted_or_emptied_is_refused(LogImplementation implementation) throws IOException {
        WalConfig original = manySegments(implementation);
        long newest = SEGMENT_OF_ENTRY_1 + LAST - 1;

        WalConfig deleted = copy(original);
        Files.delete(implementation.file(deleted, newest));
        assertRefused(implementation, deleted, "is missing, although the disk had confirmed it");

        WalConfig emptied = copy(original);
        LogFixture.truncate(implementation.file(emptied, newest), 0);
        assertRefused(implementation, emptied, "does not begin with a valid record, although the disk had confirmed");
    }

    @ParameterizedTest
    @EnumSource
    void after_a_close_even_zeros_over_the_last_record_are_refused(LogImplementation implementation)
            throws IOException {
        WalConfig config = oneSegment(implementation, LAST);
        Path file = implementation.file(config, 1);
        LogFixture.overwrite(file, recordPosition(file, RecordKind.ENTRY, LAST).offset(), Long.MAX_VALUE, 0);

        assertRefused(implementation, config, "after entry " + (LAST - 1));
        assertRefused(implementation, config, "after entry " + (LAST - 1)); // the first refusal has repaired nothing
    }
}
