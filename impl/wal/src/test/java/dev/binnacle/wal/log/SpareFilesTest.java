package dev.binnacle.wal.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.wal.log.SpareFiles.SpareFile;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpareFilesTest {
    private final MemoryStorage storage = new MemoryStorage();
    private final SpareFiles spares = new SpareFiles(MemoryStorage.config(1000), storage);

    private void retire(long number, long reusableBytes) throws IOException {
        storage.files.put(MemoryStorage.segment(number), new byte[0]);
        spares.keepOrDelete(new ClosedSegment(number, 1, 1, reusableBytes), MemoryStorage.segment(number));
    }

    @ParameterizedTest
    @CsvSource({"0, []", "1, [spare-7]", "66536, [spare-7]", "66537, []"})
    void a_file_is_kept_if_it_has_blocks_and_exceeds_a_segment_by_at_most_one_block(long reusableBytes, String names)
            throws IOException {
        retire(7, reusableBytes);

        assertThat(storage.names()).hasToString(names);
    }

    @Test
    void three_files_are_kept_and_the_newest_that_exists_is_taken_first() throws IOException {
        for (long number = 1; number <= 4; number++) {
            retire(number, 10 * number);
        }
        assertThat(storage.names()).containsExactly("spare-1", "spare-2", "spare-3");
        storage.files.remove(Path.of("/wal/spare-3"));

        assertThat(spares.take()).isEqualTo(new SpareFile(Path.of("/wal/spare-2"), 20));
        spares.deleteAll();

        assertThat(spares.take()).isNull();
        assertThat(storage.names()).containsExactly("spare-2");
    }
}
