package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.bytes;
import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static dev.binnacle.backend.BackendFixtures.contentsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The database file and the snapshot of a release with LMDB, both with {@link BackendFixtures#writeSample}. */
class FormatOneTest {
    @TempDir
    Path directory;

    private Path database;
    private Path dataFile;
    private List<String> expected;

    @BeforeEach
    void unpack() throws IOException {
        database = Files.createDirectory(directory.resolve("kv"));
        dataFile = Files.write(database.resolve("data.mdb"), BackendFixtures.recorded("format-1.mdb"));
        ModelBackend model = new ModelBackend();
        BackendFixtures.writeSample(model);
        expected = contentsOf(model);
    }

    private void assertOpensWithTheSample(Path path) {
        try (RocksBackend backend = RocksBackend.open(path, commitOnFlush())) {
            assertThat(contentsOf(backend)).isEqualTo(expected);
        }
        assertThat(path.toFile().list()).hasSize(3).contains("LOCK", "data.mdb");
        assertThat(path.resolve("data.mdb"))
                .as("earlier releases cannot open it")
                .isDirectory();
    }

    @AfterEach
    void all_files_are_closed() throws IOException {
        assertThat(OpenFiles.below(directory)).isEmpty();
    }

    @Test
    void the_file_is_converted_at_the_first_start() {
        assertOpensWithTheSample(database);
        assertOpensWithTheSample(database);
    }

    @Test
    void a_crash_at_any_step_of_the_conversion_loses_nothing() {
        CrashImages crashes = new CrashImages(database, directory);

        RocksBackend.open(commitOnFlush(), new Database(database, commitOnFlush(), crashes))
                .close();

        assertThat(crashes.images()).hasSizeGreaterThan(3).allSatisfy(this::assertOpensWithTheSample);
    }

    @Test
    void an_older_file_beside_the_converted_database_does_not_replace_it() throws IOException {
        try (RocksBackend backend = RocksBackend.open(database, commitOnFlush())) {
            backend.markApplied(44, 7);
        }
        Files.delete(dataFile.resolve("README"));
        Files.delete(dataFile);
        Files.write(dataFile, BackendFixtures.recorded("format-1.mdb"));

        try (RocksBackend backend = RocksBackend.open(database, commitOnFlush())) {
            assertThat(backend.appliedIndex()).isEqualTo(44);
        }
    }

    @Test
    void a_truncated_or_empty_file_is_reported_as_damaged_and_kept() throws IOException {
        byte[] whole = Files.readAllBytes(dataFile);
        for (int sizeBytes : new int[] {whole.length / 2, 100, 0}) {
            Files.write(dataFile, Arrays.copyOf(whole, sizeBytes));

            assertThatThrownBy(() -> RocksBackend.open(database, commitOnFlush()))
                    .isInstanceOf(DatabaseDamagedException.class)
                    .hasMessageContaining(dataFile + " is damaged (it is truncated");
            assertThat(dataFile).hasSize(sizeBytes);
            assertThat(database.toFile().list()).containsExactlyInAnyOrder("LOCK", "data.mdb");
        }
    }

    @Test
    void its_snapshot_is_installed() throws IOException {
        try (RocksBackend follower = RocksBackend.open(directory.resolve("follower"), commitOnFlush())) {
            SnapshotReceiver receiver = follower.snapshotReceiver();
            receiver.storeChunk(0, BackendFixtures.recorded("format-1.snapshot"));

            try (RocksBackend installed = follower.replaceWith(receiver.finish())) {
                assertThat(contentsOf(installed)).isEqualTo(expected);
            }
        }
    }

    @Test
    void it_would_receive_the_very_bytes_that_it_sends() throws IOException {
        try (RocksBackend leader = RocksBackend.open(directory.resolve("leader"), commitOnFlush())) {
            BackendFixtures.writeSample(leader);

            try (CopyStream copy = leader.openSnapshot(bytes("members")).join()) {
                assertThat(copy.readAllBytes()).isEqualTo(BackendFixtures.recorded("format-1.snapshot"));
            }
        }
    }
}
