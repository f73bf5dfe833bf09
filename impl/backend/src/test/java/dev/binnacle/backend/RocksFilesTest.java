package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.statemachine.storage.BackendException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDBException;

class RocksFilesTest {
    @TempDir
    Path directory;

    /** A start tries again after a {@link BackendException}, and a command prints it. Only writers know the other. */
    @ParameterizedTest
    @CsvSource({
        "WRITE, write to, No space left on device, dev.binnacle.backend.DiskFullException",
        "WRITE, open,     Disk quota exceeded,     dev.binnacle.backend.DiskFullException",
        "WRITE, read,     No space left on device, dev.binnacle.statemachine.storage.BackendException",
        "READ,  open,     No space left on device, dev.binnacle.statemachine.storage.BackendException",
        "READ,  open,     Disk quota exceeded,     dev.binnacle.statemachine.storage.BackendException"
    })
    void a_full_disk_is_an_ordinary_failure_for_whatever_only_reads(
            RocksFiles.Mode mode, String action, String error, Class<?> expected) {
        RocksBackend.open(directory, commitOnFlush()).close();
        RocksFiles files = new RocksFiles(directory.resolve("db-1"), commitOnFlush(), mode);
        try {
            assertThat(files.failed(action, new RocksDBException(error)))
                    .isExactlyInstanceOf(expected)
                    .hasMessageContaining(error);
        } finally {
            files.release();
        }
    }
}
