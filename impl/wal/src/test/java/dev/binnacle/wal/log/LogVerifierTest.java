package dev.binnacle.wal.log;

import static dev.binnacle.wal.log.SegmentWriter.entries;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The log has one entry in each of three segments, so each has two records. */
class LogVerifierTest {
    private static final int ALL = 1 << 20;
    private static final Path IDENTITY_FILE = MemoryStorage.DIRECTORY.resolve("identity");

    private final MemoryStorage storage = new MemoryStorage();
    private WriteAheadLog log = PlainFileLog.open(MemoryStorage.config(149), storage);

    @BeforeEach
    void append() {
        for (long index = 1; index <= 3; index++) {
            log.append(null, entries(index, index));
            log.force();
        }
    }

    @AfterEach
    void close() {
        log.close();
        assertThat(storage.openCount).isZero();
    }

    private int stepsOfPass(int sizeBytesMax) throws IOException {
        for (int count = 1; count < 20; count++) {
            if (log.verifyNext(sizeBytesMax)) {
                return count;
            }
        }
        throw new AssertionError("the pass does not end");
    }

    @ParameterizedTest
    @CsvSource({"0, 6", "100, 6", "101, 3"})
    void a_step_ends_with_the_record_that_reaches_its_size_or_with_its_segment(int sizeBytesMax, int stepCount)
            throws IOException {
        assertThat(stepsOfPass(sizeBytesMax)).isEqualTo(stepCount);
        assertThat(stepsOfPass(sizeBytesMax)).as("the next pass").isEqualTo(stepCount);
    }

    @Test
    void records_that_are_not_durable_are_not_checked() throws IOException {
        log.append(null, entries(4, 4));

        assertThat(stepsOfPass(ALL)).isEqualTo(3);
    }

    @Test
    void the_segments_of_an_earlier_start_are_checked() throws IOException {
        log.close();
        log = PlainFileLog.open(MemoryStorage.config(149), storage);

        assertThat(stepsOfPass(ALL)).isEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource({"10, 3", "110, 4"})
    void a_changed_record_is_named_again_and_again(int offset, int sequence) throws IOException {
        storage.bytesOf(MemoryStorage.segment(2))[offset] ^= 1;
        assertThat(log.verifyNext(ALL)).isFalse();

        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> log.verifyNext(ALL))
                    .hasMessageStartingWith("/wal/0000000002.wal is damaged at record " + sequence + ":");
        }
    }

    @Test
    void a_missing_segment_is_damage() {
        storage.files.remove(MemoryStorage.segment(1));

        assertThatThrownBy(() -> log.verifyNext(ALL)).hasMessageContaining("1.wal is missing, although");
    }

    @Test
    void each_pass_begins_with_the_identity_even_if_no_other_file_shows_that_there_was_one() throws IOException {
        assertThat(log.verifyNext(ALL)).isFalse();
        storage.files.keySet().removeIf(file -> !file.toString().endsWith(".wal"));

        assertThat(stepsOfPass(ALL)).isEqualTo(2);
        assertThatThrownBy(() -> log.verifyNext(ALL))
                .hasMessageStartingWith("/wal was in use but has no identity file");
    }

    @Test
    void a_changed_identity_is_damage() {
        storage.bytesOf(IDENTITY_FILE)[45] ^= 1;

        assertThatThrownBy(() -> log.verifyNext(ALL)).hasMessageStartingWith("/wal/identity is damaged");
    }

    @Test
    void a_segment_that_the_log_deletes_during_its_check_is_no_damage() throws IOException {
        storage.beforeCall = call -> {
            if (call.equals("open 1.wal")) {
                log.recordSnapshot(SegmentWriter.snapshotAt(1), 1);
            }
        };

        assertThat(log.verifyNext(ALL)).isFalse();
        assertThat(stepsOfPass(ALL)).isEqualTo(2);
    }
}
