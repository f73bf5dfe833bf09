package dev.binnacle.backend.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.statemachine.file.DirectoryLock;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryLockTest {
    @TempDir
    Path directory = Path.of("set by JUnit");

    @Test
    void a_reader_and_a_writer_exclude_each_other() throws IOException {
        Closeable writer = DirectoryLock.tryExclusive(directory).orElseThrow();
        assertThat(DirectoryLock.tryShared(directory)).isEmpty();
        writer.close();

        Closeable reader = DirectoryLock.tryShared(directory).orElseThrow();
        assertThat(DirectoryLock.tryExclusive(directory)).isEmpty();
        reader.close();
    }

    @Test
    void a_reader_creates_no_file() throws IOException {
        DirectoryLock.tryShared(directory).orElseThrow().close();

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void a_lock_that_fails_with_an_exception_can_be_taken_later() throws IOException {
        try (FileChannel other =
                FileChannel.open(Files.createFile(directory.resolve("LOCK")), StandardOpenOption.WRITE)) {
            other.lock();

            assertThatThrownBy(() -> DirectoryLock.tryExclusive(directory))
                    .isInstanceOf(OverlappingFileLockException.class);
        }
        DirectoryLock.tryExclusive(directory).orElseThrow().close();
    }

    @Test
    void closing_a_lock_again_does_not_release_that_of_the_next_owner() throws IOException {
        Closeable first = DirectoryLock.tryExclusive(directory).orElseThrow();
        first.close();
        Closeable second = DirectoryLock.tryExclusive(directory).orElseThrow();

        first.close();

        assertThat(DirectoryLock.tryExclusive(directory)).isEmpty();
        second.close();
    }
}
