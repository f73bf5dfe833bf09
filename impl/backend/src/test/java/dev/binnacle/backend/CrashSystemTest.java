package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.seeds.Seeds;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** After a crash, the database must contain exactly the writes through some log entry. */
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CrashSystemTest {

    @TempDir
    Path directory;

    /** Writes, flushes and merges files until it is killed, and prints the index of the last durable log entry. */
    static final class Writer {
        private Writer() {}

        public static void main(String[] arguments) {
            BackendConfig config = new BackendConfig(1, 200, 20, 4L << 20, 1 << 20, 60_000);
            RocksBackend backend = RocksBackend.open(Path.of(arguments[0]), config);
            for (long index = backend.appliedIndex() + 1; true; index++) {
                BackendFixtures.applyEntry(backend, index);
                if (index % 700 == 0) {
                    var _ = backend.defragment();
                }
                if (index % 20 == 0) {
                    System.out.println(backend.flushedIndex());
                }
            }
        }
    }

    @Test
    @Tag("full")
    void a_killed_writer_leaves_whole_entries_and_every_durable_one() throws IOException {
        killWriter(3);
    }

    @Test
    @Tag("processes")
    void a_writer_killed_many_times_leaves_whole_entries_and_every_durable_one() throws IOException {
        killWriter(25);
    }

    @Test
    @Tag("exhaustive")
    void a_writer_killed_a_hundred_times_leaves_whole_entries_and_every_durable_one() throws IOException {
        killWriter(100);
    }

    private void killWriter(int kills) throws IOException {
        long seed = Seeds.of(20_261_124);
        Random random = new Random(seed);
        for (int kill = 0; kill < kills; kill++) {
            long durable = runAndKill(random.nextInt(60));
            try (RocksBackend backend = RocksBackend.open(directory, commitOnFlush())) {
                long applied = backend.appliedIndex();
                assertThat(applied).as("kill %d of seed %d", kill, seed).isGreaterThanOrEqualTo(durable);
                assertThat(BackendFixtures.contentsOf(backend))
                        .as("kill %d of seed %d", kill, seed)
                        .isEqualTo(BackendFixtures.contentsAfter(applied));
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

    @Test
    void a_crash_during_a_replacement_leaves_the_old_or_the_new_database() throws IOException {
        Path databaseDirectory = BackendFixtures.databaseDirectory(directory);
        writeAndCopy(databaseDirectory, 100);
        byte[] snapshot = writeAndCopy(directory.resolve("leader"), 600);
        CrashImages files = new CrashImages(databaseDirectory, directory);
        try (RocksBackend backend =
                RocksBackend.open(commitOnFlush(), new Database(databaseDirectory, commitOnFlush(), files))) {

            SnapshotReceiver receiver = backend.snapshotReceiver();
            receiver.storeChunk(0, snapshot);
            backend.replaceWith(receiver.finish()).close();
        }

        List<Long> indexes = new ArrayList<>();
        for (Path image : files.images()) {
            try (RocksBackend backend = RocksBackend.open(image, commitOnFlush())) {
                long index = backend.appliedIndex();
                indexes.add(index);
                assertThat(BackendFixtures.contentsOf(backend)).isEqualTo(BackendFixtures.contentsAfter(index));
                BackendFixtures.applyEntry(backend, index + 1);
            }
            assertThat(image.toFile().list()).hasSize(3);
        }
        // The copies are from before the rename, after it, and after its sync.
        assertThat(indexes).containsExactly(100L, 600L, 600L);
    }

    private static byte[] writeAndCopy(Path database, long lastIndex) throws IOException {
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        try (RocksBackend backend = RocksBackend.open(database, commitOnFlush())) {
            for (long index = 1; index <= lastIndex; index++) {
                BackendFixtures.applyEntry(backend, index);
            }
            try (CopyStream copy = backend.openSnapshot(new byte[0]).join()) {
                copy.transferTo(snapshot);
            }
        }
        return snapshot.toByteArray();
    }
}
