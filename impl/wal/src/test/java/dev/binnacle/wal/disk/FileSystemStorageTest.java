package dev.binnacle.wal.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.wal.format.WalStorage.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class FileSystemStorageTest {
    private static final int PAGE_BYTES = 4096;

    @TempDir
    Path temp;

    private final FileSystemStorage storage = new FileSystemStorage();

    @AfterEach
    void checkThatNothingIsOpen() throws IOException {
        assertThat(ProcessResources.openFiles(temp)).isEmpty();
    }

    @Test
    void a_path_below_a_plain_file_is_not_taken_for_a_missing_log() throws IOException {
        Path below = Files.createFile(temp.resolve("file")).resolve("wal");

        assertThatThrownBy(() -> storage.exists(below)).hasMessage(below + ": Not a directory");
    }

    @Test
    void files_are_created_renamed_listed_and_deleted() throws IOException {
        Path directory = temp.resolve("a/b");
        storage.createDirectory(directory);
        storage.open(directory.resolve("old")).close();

        storage.rename(directory.resolve("old"), directory.resolve("new"));
        storage.forceDirectoryEntry(directory.resolve("new"));
        assertThat(storage.list(directory)).containsExactly(directory.resolve("new"));
        assertThat(storage.exists(directory.resolve("new"))).isTrue();
        storage.delete(directory.resolve("new"));

        assertThat(storage.exists(directory.resolve("new"))).isFalse();
    }

    @Test
    void a_file_has_one_mapping_that_grows_with_it_and_ends_when_it_is_closed() throws IOException {
        Path path = temp.resolve("f");
        try (StorageFile file = storage.open(path)) {
            file.write(ByteBuffer.allocate(PAGE_BYTES), 0);
            file.forceRange(10, PAGE_BYTES);
            file.write(ByteBuffer.allocate(PAGE_BYTES), PAGE_BYTES);
            file.forceRange(PAGE_BYTES, 2 * PAGE_BYTES);

            assertThat(ProcessResources.mappingCount(path)).isOne();
        }

        assertThat(ProcessResources.mappingCount(path)).isZero();
    }

    @Test
    void what_was_just_written_is_cached_and_holes_and_bytes_beyond_the_end_are_not() throws IOException {
        try (StorageFile file = storage.open(temp.resolve("f"))) {
            file.write(ByteBuffer.allocate(PAGE_BYTES), 16 << 20);

            assertThat(file.isCached(16 << 20, (16 << 20) + PAGE_BYTES)).isTrue();
            assertThat(file.isCached(16 << 20, (16 << 20) + PAGE_BYTES + 1)).isFalse();
            assertThat(file.isCached(0, PAGE_BYTES)).isFalse();
        }
    }

    @Test
    void an_uncached_file_bypasses_the_page_cache_where_dd_can() throws Exception {
        Path path = Files.write(temp.resolve("f"), new byte[PAGE_BYTES]);
        Process dd = new ProcessBuilder("dd", "if=" + path, "of=/dev/null", "iflag=direct", "bs=4096", "status=none")
                .start();
        boolean isPossible = dd.waitFor() == 0 && fileSystemOf(path).isPresent();

        try (StorageFile file = storage.openUncached(path)) {
            assertThat(file instanceof UncachedFile).isEqualTo(isPossible);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 100", "4095, 100", "69950, 50", "69999, 1", "70000, -1", "90000, -1"})
    void an_uncached_read_has_the_bytes_at_any_position(int position, int expectedCount) throws IOException {
        byte[] bytes = new byte[70_000];
        new Random(1).nextBytes(bytes);
        ByteBuffer target = ByteBuffer.allocate(100);

        try (StorageFile file = storage.openUncached(Files.write(temp.resolve("f"), bytes))) {
            assertThat(file.read(target, position)).isEqualTo(expectedCount);
        }

        assertThat(target.flip())
                .isEqualTo(
                        expectedCount < 0 ? ByteBuffer.allocate(0) : ByteBuffer.wrap(bytes, position, expectedCount));
    }

    @Test
    void a_private_file_keeps_the_access_of_its_group() throws IOException {
        Path file = Files.createFile(temp.resolve("f"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

        storage.makePrivate(file);
        storage.makePrivate(temp.resolve("missing"));

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-r-----");
    }

    @Test
    void zeros_reserve_space_only_on_file_systems_that_are_known_to_write_in_place() throws IOException {
        boolean isKnown = fileSystemOf(temp).orElse("").matches("ext[234]|xfs|tmpfs");

        assertThat(storage.reservesSpace(temp)).isEqualTo(isKnown);
        assertThat(storage.reservesSpace(Path.of("/proc"))).isFalse();
        assertThat(storage.reservesSpace(temp.resolve("missing"))).isFalse();
    }

    /** Returns nothing if the mount is not visible, as in a changed root directory. */
    private static Optional<String> fileSystemOf(Path path) {
        try {
            return Optional.of(Files.getFileStore(path).type());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
