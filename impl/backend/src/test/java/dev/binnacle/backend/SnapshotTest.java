package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.bytes;
import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static dev.binnacle.backend.BackendFixtures.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import dev.binnacle.statemachine.storage.SnapshotException;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SnapshotTest {
    private static final int HEADER_SIZE_BYTES =
            4 * Long.BYTES + 2 * Integer.BYTES + "members".length() + Integer.BYTES;

    @TempDir
    Path directory;

    private RocksBackend backend;
    private RocksBackend follower;
    private SnapshotReceiver receiver;
    private List<String> contents;

    @BeforeEach
    void fill_a_database() {
        follower = RocksBackend.open(directory.resolve("follower"), commitOnFlush());
        receiver = follower.snapshotReceiver();
        backend = RocksBackend.open(BackendFixtures.databaseDirectory(directory), commitOnFlush());
        for (int main = 1; main <= 300; main++) {
            backend.append(main, 0, record(main, 0, main * 3));
        }
        backend.put(Table.META, bytes("a"), bytes("b"));
        backend.put(Table.LEASE, bytes("12345678"), bytes("ttl"));
        backend.markApplied(42, 7);
        contents = BackendFixtures.contentsOf(backend);
    }

    @AfterEach
    void close() {
        backend.close();
        follower.close();
    }

    private byte[] snapshot() throws IOException {
        try (CopyStream copy = backend.openSnapshot(bytes("members")).join()) {
            return copy.readAllBytes();
        }
    }

    @Test
    void a_snapshot_received_in_chunks_replaces_a_database() throws IOException {
        follower.append(1, 0, record(1, 0, 5));
        follower.markApplied(1, 1);
        List<String> othersContents = BackendFixtures.contentsOf(follower);

        ReceivedSnapshot received = BackendFixtures.send(backend, receiver);
        RocksBackend restored = follower.replaceWith(received);

        assertThat(received.applied().term()).isEqualTo(7);
        assertThat(BackendFixtures.contentsOf(restored)).isEqualTo(contents);
        assertThat(restored.flushedIndex()).isEqualTo(42);
        assertThat(restored.lastRevision()).isEqualTo(300);
        assertThat(BackendFixtures.contentsOf(follower)).isEqualTo(othersContents);
        assertThatThrownBy(() -> follower.markApplied(2, 2)).hasMessage("the backend is closed");
        restored.append(301, 0, record(301, 0, 1));
        restored.markApplied(43, 7);
        restored.close();
        follower.close();
        assertThat(directory.resolve("follower").toFile().list()).containsExactlyInAnyOrder("LOCK", "data.mdb", "db-2");
        try (RocksBackend reopened = RocksBackend.open(directory.resolve("follower"), commitOnFlush())) {
            assertThat(reopened.appliedIndex()).isEqualTo(43);
        }
    }

    @Test
    void every_truncated_or_changed_snapshot_is_refused_and_deleted() throws IOException {
        byte[] whole = snapshot();
        for (int at = 0; at < whole.length; at += at < 100 ? 13 : 19_999) {
            byte[] flipped = whole.clone();
            flipped[at] ^= 0x10;
            assertRefused(flipped);
            assertRefused(Arrays.copyOf(whole, at));
        }
        byte[] flippedHash = whole.clone();
        flippedHash[whole.length - 1] ^= 1;
        assertRefused(flippedHash);
        assertRefused(Arrays.copyOf(whole, whole.length - 1));
        assertRefused(Arrays.copyOf(whole, whole.length + 1));
    }

    @Test
    void a_missing_block_is_detected() throws IOException {
        byte[] whole = snapshot();
        int blockSizeBytes = 2 * Integer.BYTES + ByteBuffer.wrap(whole).getInt(HEADER_SIZE_BYTES);
        ByteBuffer withoutIt = ByteBuffer.allocate(whole.length - blockSizeBytes)
                .put(whole, 0, HEADER_SIZE_BYTES)
                .put(whole, HEADER_SIZE_BYTES + blockSizeBytes, whole.length - HEADER_SIZE_BYTES - blockSizeBytes);

        assertRefused(withoutIt.array());
    }

    private void assertRefused(byte[] snapshot) {
        assertThatThrownBy(() -> {
                    receiver.storeChunk(0, snapshot);
                    receiver.finish();
                })
                .isInstanceOf(IOException.class);
        assertThat(directory.resolve("follower").resolve("unfinished")).doesNotExist();
    }

    @Test
    void a_truncated_snapshot_names_the_problem() throws IOException {
        receiver.storeChunk(0, Arrays.copyOf(snapshot(), 10_000));

        assertThatThrownBy(receiver::finish)
                .isInstanceOf(SnapshotException.class)
                .hasMessage("the snapshot is truncated");
    }

    @Test
    void a_copy_stays_open_when_a_snapshot_replaces_the_database_and_ends_with_the_member() throws IOException {
        CopyStream copy = backend.openSnapshot(bytes("members")).join();
        RocksBackend replaced = backend.replaceWith(BackendFixtures.send(backend, backend.snapshotReceiver()));
        backend.close();
        assertThat(copy.readNBytes(1000)).hasSize(1000);

        replaced.close();

        assertThatThrownBy(copy::readAllBytes).hasMessage("the member stops");
    }

    @Test
    void a_rewound_copy_gives_the_same_bytes_also_singly_and_to_another_thread() throws Exception {
        try (CopyStream copy = backend.openSnapshot(bytes("members")).join()) {
            byte[] first = copy.readAllBytes();

            copy.rewind();

            assertThat(onAnotherThread(copy::read)).isEqualTo(Byte.toUnsignedInt(first[0]));
            assertThat(copy.readAllBytes()).isEqualTo(Arrays.copyOfRange(first, 1, first.length));
        }
    }

    @Test
    void a_copy_that_one_thread_has_closed_fails_for_another() throws IOException {
        CopyStream copy = backend.openSnapshot(bytes("members")).join();

        copy.close();

        assertThatThrownBy(() -> onAnotherThread(copy::read)).hasRootCauseMessage("the copy is closed");
    }

    private static int onAnotherThread(Callable<Integer> read) throws Exception {
        FutureTask<Integer> task = new FutureTask<>(read);
        new Thread(task).start();
        return task.get(30, TimeUnit.SECONDS);
    }

    @Test
    void a_copy_that_nobody_reads_is_closed_after_the_limit() throws IOException {
        AtomicLong nowNs = new AtomicLong();
        OpenCopies copies = new OpenCopies(nowNs::get, TimeUnit.SECONDS.toNanos(60));
        Database database = new Database(directory.resolve("other"), commitOnFlush(), DurableFiles.DISK);
        try {
            CopyStream copy = copies.open(
                    database.openSnapshot(),
                    0,
                    state -> target -> new SnapshotEncoder(state, bytes("members"), target));
            nowNs.set(TimeUnit.SECONDS.toNanos(59));
            copies.closeIdle();
            assertThat(copy.read()).isNotNegative();

            nowNs.addAndGet(TimeUnit.SECONDS.toNanos(60));
            copies.closeIdle();

            assertThatThrownBy(copy::read).hasMessageContaining("was not read for 60000 ms");
        } finally {
            database.close();
        }
    }

    @Test
    void the_number_of_open_copies_is_limited() throws IOException {
        for (int i = 0; i < OpenCopies.COUNT_MAX; i++) {
            assertThat(backend.openSnapshot(bytes("members")).join().read()).isNotNegative();
        }

        assertThatThrownBy(() -> backend.openSnapshot(bytes("members")).join())
                .hasMessageContaining("copies are already being read");
        assertThat(BackendFixtures.contentsOf(backend)).isEqualTo(contents);
    }
}
