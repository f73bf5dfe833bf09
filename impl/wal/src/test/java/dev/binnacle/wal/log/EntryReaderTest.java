package dev.binnacle.wal.log;

import static dev.binnacle.wal.log.SegmentWriter.entries;
import static dev.binnacle.wal.log.SegmentWriter.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The log has the entries 1 to 3 in one segment and 4 to 6 in the next. Each has a size of 28. */
class EntryReaderTest {
    private final MemoryStorage storage = new MemoryStorage();
    private WriteAheadLog log = PlainFileLog.open(MemoryStorage.config(149), storage);

    @BeforeEach
    void append() {
        log.append(null, entries(1, 3));
        log.force();
        log.append(null, entries(4, 6));
        log.force();
    }

    @AfterEach
    void close() {
        log.close();
        assertThat(storage.openCount).isZero();
    }

    private String read(long fromIndex, long throughIndex, int sizeBytesMax) throws IOException {
        return log.read(fromIndex, throughIndex, sizeBytesMax).stream()
                .map(entry -> entry.term() + ":" + entry.index())
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "2, 2, 999, 1:2",
        "3, 4, 999, 1:3 1:4",
        "5, 9, 999, 1:5 1:6",
        "7, 9, 999, ''",
        "2, 6, 1, 1:2",
        "2, 6, 55, 1:2",
        "2, 6, 56, 1:2 1:3",
        "2, 6, 83, 1:2 1:3",
        "2, 6, 84, 1:2 1:3 1:4"
    })
    void a_read_has_the_entries_within_its_limits_and_at_least_one(
            long fromIndex, long throughIndex, int sizeBytesMax, String expected) throws IOException {
        assertThat(read(fromIndex, throughIndex, sizeBytesMax)).isEqualTo(expected);
    }

    @Test
    void a_read_that_has_reached_its_size_opens_no_further_segment() throws IOException {
        storage.fail("open 2.wal", new IOException("Input/output error"));

        assertThat(read(2, 6, 56)).isEqualTo("1:2 1:3");
    }

    @Test
    void replaced_entries_are_not_read_before_or_after_a_restart() throws IOException {
        log.append(null, List.of(entry(3, 2), entry(4, 2)));
        log.append(null, List.of(entry(4, 3)));
        log.force();
        assertThat(read(2, 4, 999)).isEqualTo("1:2 2:3 3:4");

        log.close();
        log = PlainFileLog.open(MemoryStorage.config(149), storage);

        assertThat(read(2, 4, 999)).isEqualTo("1:2 2:3 3:4");
    }

    @Test
    void a_read_ends_before_a_damaged_entry() throws IOException {
        storage.bytesOf(MemoryStorage.segment(1))[210] ^= 1;

        assertThat(read(1, 6, 999)).isEqualTo("1:1");
    }
}
