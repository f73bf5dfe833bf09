package dev.binnacle.wal.chronicle;

import static dev.binnacle.wal.chronicle.LogFixture.entries;
import static dev.binnacle.wal.chronicle.LogFixture.recordPositions;
import static dev.binnacle.wal.chronicle.LogFixture.singleSegmentConfig;
import static dev.binnacle.wal.chronicle.LogFixture.smallSegmentConfig;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.wal.chronicle.LogFixture.RecordPosition;
import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.RecordKind;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Damage to the files of an open log is found by its next write or by its verification, and ends no process. */
@Tag("full")
class OpenLogDamageTest {
    private static final int STEPS_MAX = 1000;
    private static final int CHRONICLE_HEADER_BYTES = 512;

    @TempDir
    Path temp;

    /** Verifies one record at a time up to the end of the log, and returns the number of steps. */
    private static int verifyAll(WriteAheadLog log) throws IOException {
        for (int steps = 1; steps < STEPS_MAX; steps++) {
            if (log.verifyNext(1)) {
                return steps;
            }
        }
        throw new AssertionError("the verification never reaches the end");
    }

    private static void write(WriteAheadLog log, long first, long last) {
        log.append(null, entries(first, last));
        log.force();
    }

    @ParameterizedTest
    @EnumSource
    void a_step_of_the_verification_ends_at_its_limit(LogImplementation implementation) throws IOException {
        try (WriteAheadLog log = implementation.open(singleSegmentConfig(temp))) {
            write(log, 1, 20);

            assertThat(verifyAll(log)).isGreaterThan(20);
            assertThat(log.verifyNext(1 << 20)).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    void the_verification_finds_a_flipped_bit_in_any_record(LogImplementation implementation) throws IOException {
        WalConfig config = singleSegmentConfig(temp);
        LogFixture.write(implementation, config, 3);
        try (WriteAheadLog log = implementation.open(config)) {
            write(log, 4, 6);
            for (long segment = 1; segment <= 2; segment++) {
                Path file = implementation.file(config, segment);
                for (RecordPosition record : recordPositions(file)) {
                    if (record.kind() != RecordKind.SYNC_MARK) {
                        LogFixture.flipBit(file, record.offset() + record.bytes() - 1, 2);
                        assertThatThrownBy(() -> verifyAll(log))
                                .isInstanceOf(LogDamagedException.class)
                                .hasMessageContaining(file + " is damaged at record " + record.sequence());
                        LogFixture.flipBit(file, record.offset() + record.bytes() - 1, 2);
                        verifyAll(log);
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void the_verification_finds_a_deleted_file(LogImplementation implementation) throws IOException {
        WalConfig config = smallSegmentConfig(temp);
        try (WriteAheadLog log = implementation.open(config)) {
            write(log, 1, 2);
            Path active = implementation.file(config, 2);
            for (Path file : new Path[] {implementation.file(config, 1), active, temp.resolve("identity")}) {
                Files.move(file, temp.resolve("away"));
                assertThatThrownBy(() -> verifyAll(log)).isInstanceOf(LogDamagedException.class);
                Files.move(temp.resolve("away"), file);
                verifyAll(log);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_write_to_a_segment_that_was_cut_off_reports_damage(LogImplementation implementation) throws IOException {
        WalConfig config = singleSegmentConfig(temp);
        try (WriteAheadLog log = implementation.open(config)) {
            write(log, 1, 2);
            LogFixture.truncate(implementation.file(config, 1), 0);

            assertThatThrownBy(() -> write(log, 3, 4))
                    .isInstanceOf(LogDamagedException.class)
                    .hasMessageContaining("was cut off while the log was open");
        }
    }

    /** Chronicle keeps its own state in mapped memory too, and trusts it. */
    @Test
    void a_flipped_bit_in_the_header_of_chronicle_is_harmless_or_reported_as_damage() throws IOException {
        int reportedCount = 0;
        for (int offset = 0; offset < CHRONICLE_HEADER_BYTES; offset += 3) {
            WalConfig config = singleSegmentConfig(temp.resolve("log" + offset));
            try (WriteAheadLog log = LogImplementation.CHRONICLE.open(config)) {
                write(log, 1, 2);
                LogFixture.flipBit(LogImplementation.CHRONICLE.file(config, 1), offset, offset % 8);
                write(log, 3, 200);
            } catch (LogDamagedException e) {
                reportedCount++;
            }

            // The records are in their place before Chronicle is asked.
            assertThat(LogFixture.indices(LogImplementation.CHRONICLE, config)).hasSize(200);
        }
        assertThat(reportedCount).isPositive();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_flipped_bit_in_a_length_beside_the_last_excerpt_refuses_the_next_write(boolean isBefore) throws IOException {
        WalConfig config = singleSegmentConfig(temp);
        for (int bit = 0; bit < Integer.SIZE; bit++) {
            long index = bit + 1L;
            try (WriteAheadLog log = LogImplementation.CHRONICLE.open(config)) {
                write(log, index, index);
                Path file = LogImplementation.CHRONICLE.file(config, index);
                List<RecordPosition> marks = recordPositions(file).stream()
                        .filter(record -> record.kind() == RecordKind.SYNC_MARK)
                        .toList();
                long word = marks.get(isBefore ? 0 : 1).offset() - Integer.BYTES; // each begins an excerpt
                LogFixture.flipBit(file, word + bit / Byte.SIZE, bit % Byte.SIZE);

                assertThatThrownBy(() -> write(log, index + 1, index + 1)).isInstanceOf(LogDamagedException.class);
            }
        }
        assertThat(LogFixture.indices(LogImplementation.CHRONICLE, config)).hasSize(Integer.SIZE + 1);
    }
}
