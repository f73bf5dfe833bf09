package dev.binnacle.statemachine.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mount points need root, so the suite {@code mounts} has those. */
class MountsTest {
    @TempDir
    Path directory = Path.of("set by JUnit");

    private Path write(String name) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, name);
    }

    @Test
    void a_directory_is_copied_to_another_mount_and_then_deleted() throws IOException {
        Path memory = Path.of("/dev/shm");
        assumeTrue(Files.isWritable(memory) && !Files.getFileStore(memory).equals(Files.getFileStore(directory)));
        write("kv/db-1/CURRENT");
        Path other = Files.createTempDirectory(memory, "mounts");
        try {
            assertThat(Mounts.areSame(directory, other)).isFalse();

            Mounts.move(directory.resolve("kv"), other.resolve("kv"));

            assertThat(Mounts.filesIn(other)).containsExactly(other.resolve("kv/db-1/CURRENT"));
            assertThat(other.resolve("kv/db-1/CURRENT")).hasContent("kv/db-1/CURRENT");
            assertThat(directory).isEmptyDirectory();
        } finally {
            DirectoryTree.delete(other);
        }
    }

    @Test
    void an_interrupted_move_is_continued() throws IOException {
        Path moved = write("to/kv/first");
        write("from/kv/second");

        Mounts.move(directory.resolve("from"), directory.resolve("to"));

        assertThat(Mounts.filesIn(directory)).containsExactly(moved, directory.resolve("to/kv/second"));
        assertThat(directory.resolve("from")).doesNotExist();
    }

    @Test
    void empty_volumes_have_no_files() throws IOException {
        write("member/kv/lost+found/#12");
        Files.createDirectory(directory.resolve("member/wal"));

        assertThat(Mounts.filesIn(directory)).isEmpty();
        assertThat(Mounts.areSame(directory, directory.resolve("member/wal"))).isTrue();
    }
}
