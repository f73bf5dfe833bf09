package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.bytes;
import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static dev.binnacle.backend.BackendFixtures.record;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.file.DurableFiles;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After a crash, the database must contain exactly the writes through some log entry. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CrashScenarios {
    private static final int WINDOW = 500;

    @TempDir
    Path directory;

    /**
     * Applies log entry {@code index}. Its contents depend only on the index, so the expected state can be computed.
     */
    private static void apply(StorageBackend backend, long index) {
        for (int sub = 0; sub <= index % 4; sub++) {
            backend.append(index, sub, record(index, sub, (int) (index % 7 * 700)));
        }
        if (index > WINDOW) {
            for (int sub = 0; sub < 4; sub++) {
                backend.remove(index - WINDOW, sub);
            }
        }
        backend.put(Table.META, bytes("at"), bytes(Long.toString(index)));
        backend.put(Table.LEASE, bytes("lease-" + index % 50), bytes("granted-" + index));
        backend.delete(Table.LEASE, bytes("lease-" + index * 3 % 50));
        backend.markApplied(index, 1 + index / 1000);
    }

    private static List<String> expectedAfter(long index) {
        ModelBackend model = new ModelBackend();
        for (long i = 1; i <= index; i++) {
            apply(model, i);
        }
        return BackendFixtures.contentsOf(model);
    }

    /** Writes until it is killed, and prints the index of the last durable log entry. */
    static final class Writer {
        private Writer() {}

        public static void main(String[] arguments) {
            BackendConfig config = new BackendConfig(1L << 30, 1, 200, 4L << 20, 8, 60_000);
            LmdbBackend backend = LmdbBackend.open(Path.of(arguments[0]), config);
            for (long index = backend.appliedIndex() + 1; true; index++) {
                apply(backend, index);
                if (index % 20 == 0) {
                    System.out.println(backend.flushedIndex());
                }
            }
        }
    }

    @Test
    void a_killed_writer_leaves_whole_entries_and_every_durable_one() throws IOException {
        killWriter(3);
    }

    @Test
    @Tag("slow")
    void a_writer_killed_many_times_leaves_whole_entries_and_every_durable_one() throws IOException {
        killWriter(30);
    }

    private void killWriter(int kills) throws IOException {
        long seed = 20_261_124;
        Random random = new Random(seed);
        for (int kill = 0; kill < kills; kill++) {
            long durable = runAndKill(random.nextInt(100));
            try (LmdbBackend backend = LmdbBackend.open(directory, commitOnFlush())) {
                long applied = backend.appliedIndex();
                assertThat(applied).as("kill %d of seed %d", kill, seed).isGreaterThanOrEqualTo(durable);
                assertThat(BackendFixtures.contentsOf(backend))
                        .as("kill %d of seed %d", kill, seed)
                        .isEqualTo(expectedAfter(applied));
            }
        }
    }

    private long runAndKill(int lines) throws IOException {
        try (ChildProcess child = ChildProcess.start(Writer.class, directory.toString())) {
            long durable = 0;
            for (int line = 0; line <= lines; line++) {
                String printed = child.readLine();
                assertThat(printed).as("the writer runs until it is killed").isNotNull();
                durable = Long.parseLong(printed);
            }
            return durable;
        }
    }

    /**
     * Copies the database directory before and after file operations. Each copy is the state that a crash at that
     * moment leaves.
     */
    private static final class CrashImages extends DurableFiles {
        private final Path source;
        private final Path target;
        private final List<Path> images = new ArrayList<>();

        CrashImages(Path source, Path target) {
            this.source = source;
            this.target = target;
        }

        @Override
        public void force(Path file) throws IOException {
            copy();
            super.force(file);
            copy();
        }

        @Override
        public void rename(Path from, Path to) throws IOException {
            super.rename(from, to);
            copy();
        }

        @Override
        public void forceDirectory(Path forced) throws IOException {
            super.forceDirectory(forced);
            copy();
        }

        private void copy() throws IOException {
            Path image = Files.createDirectories(target.resolve("image-" + images.size()));
            try (DirectoryStream<Path> files = Files.newDirectoryStream(source)) {
                for (Path file : files) {
                    Files.copy(file, image.resolve(file.getFileName()));
                }
            }
            images.add(image);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 600", "true, 100"})
    void a_crash_during_a_replacement_leaves_the_old_or_the_new_database(boolean isRestore, long newIndex)
            throws IOException {
        byte[] snapshot = writeWithSnapshotAt100();
        Path databaseDirectory = BackendFixtures.databaseDirectory(directory);
        CrashImages files = new CrashImages(databaseDirectory, directory);
        try (LmdbBackend backend =
                LmdbBackend.open(commitOnFlush(), new Database(databaseDirectory, commitOnFlush(), files))) {
            if (isRestore) {
                SnapshotReceiver receiver = backend.snapshotReceiver();
                receiver.storeChunk(0, snapshot);
                backend.replaceWith(receiver.finish()).close();
            } else {
                backend.defragment().join();
            }
        }

        List<Long> indexes = new ArrayList<>();
        for (Path image : files.images) {
            try (LmdbBackend backend = LmdbBackend.open(image, commitOnFlush())) {
                long index = backend.appliedIndex();
                indexes.add(index);
                assertThat(BackendFixtures.contentsOf(backend)).isEqualTo(expectedAfter(index));
                apply(backend, index + 1);
            }
            assertThat(image.toFile().list()).containsOnly("LOCK", "data.mdb", "data.mdb-lock");
        }
        // Copies after: opening, writing the new file, forcing it, renaming it, renaming its lock file, forcing the
        // directory.
        assertThat(indexes).containsExactly(600L, 600L, 600L, newIndex, newIndex, newIndex);
    }

    private byte[] writeWithSnapshotAt100() throws IOException {
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        try (LmdbBackend backend = LmdbBackend.open(BackendFixtures.databaseDirectory(directory), commitOnFlush())) {
            for (long index = 1; index <= 600; index++) {
                apply(backend, index);
                if (index == 100) {
                    try (CopyStream copy = backend.openSnapshot(new byte[0]).join()) {
                        copy.transferTo(snapshot);
                    }
                }
            }
        }
        return snapshot.toByteArray();
    }
}
