package dev.binnacle.backend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A database directory of the first release with RocksDB, with {@link BackendFixtures#writeSample}. */
class FormatTwoTest {
    @TempDir
    Path directory;

    @Test
    void it_keeps_opening() throws IOException {
        Files.createDirectory(directory.resolve("db-1"));
        Files.createDirectory(directory.resolve("data.mdb"));
        try (var zip = new ZipInputStream(new ByteArrayInputStream(BackendFixtures.recorded("format-2.zip")))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Files.copy(zip, directory.resolve(entry.getName()));
            }
        }
        ModelBackend expected = new ModelBackend();
        BackendFixtures.writeSample(expected);

        try (RocksBackend backend = RocksBackend.open(directory, BackendFixtures.commitOnFlush())) {
            assertThat(BackendFixtures.contentsOf(backend)).isEqualTo(BackendFixtures.contentsOf(expected));
        }
    }
}
