package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.bytes;
import static dev.binnacle.backend.BackendFixtures.commitImmediately;
import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static dev.binnacle.backend.BackendFixtures.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backend.file.KeyValueCodec;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.LogPosition;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.PinnedRecords;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RocksBackendTest {
    @TempDir
    Path directory;

    @Test
    void a_write_is_visible_before_during_and_after_its_commit() {
        CommitControl commits = CommitControl.holding();
        try (RocksBackend backend = commits.openBackend(directory, commitImmediately());
                commits) {
            backend.append(1, 0, record(1, 0, 10));
            backend.put(Table.LEASE, bytes("a"), bytes("1"));
            List<String> unmarked = BackendFixtures.records(backend, 0, 9);
            backend.markApplied(1, 1);
            commits.awaitCommit();

            assertThat(unmarked).hasSize(1).isEqualTo(BackendFixtures.records(backend, 0, 9));
            assertThat(backend.get(Table.LEASE, bytes("a"))).isEqualTo(bytes("1"));
            assertThat(backend.flushedIndex()).isZero();

            commits.allow();
            backend.flush();
            assertThat(backend.flushedIndex()).isEqualTo(1);
            assertThat(BackendFixtures.records(backend, 0, 9)).isEqualTo(unmarked);
        }
    }

    @Test
    void a_change_during_the_commit_of_an_older_one_is_kept() {
        CommitControl commits = CommitControl.holding();
        try (RocksBackend backend = commits.openBackend(directory, commitImmediately());
                commits) {
            backend.put(Table.META, bytes("k"), bytes("old"));
            backend.append(1, 0, record(1, 0, 10));
            backend.markApplied(1, 1);
            commits.awaitCommit();
            backend.put(Table.META, bytes("k"), bytes("new"));
            backend.remove(1, 0);
            var flushed = backend.flushAsync();
            commits.allow();

            assertThat(flushed.join()).isEqualTo(1);
            assertThat(backend.get(Table.META, bytes("k"))).isEqualTo(bytes("new"));
            assertThat(backend.read(1, 0)).isNull();
        }
    }

    @Test
    void the_last_revision_survives_the_removal_of_its_record() {
        try (RocksBackend backend = RocksBackend.open(directory, commitOnFlush())) {
            backend.append(5, 0, record(5, 0, 10));
            backend.remove(5, 0);
            backend.markApplied(1, 1);
        }
        try (RocksBackend reopened = RocksBackend.open(directory, commitOnFlush())) {
            assertThat(reopened.lastRevision()).isEqualTo(5);
            assertThat(reopened.read(5, 0)).isNull();
        }
    }

    @Test
    void the_largest_request_of_etcd_can_be_stored_and_removed() {
        int sizeBytes = 3 << 19;
        try (RocksBackend backend = RocksBackend.open(directory, commitOnFlush())) {
            backend.append(1, 0, record(1, 0, sizeBytes));
            backend.append(2, 0, record(2, 0, sizeBytes));
            backend.put(Table.AUTH_ROLES, bytes("big"), new byte[sizeBytes]);
            backend.markApplied(1, 1);
            backend.flush();

            assertThat(BackendFixtures.describe(2, 0, backend.read(2, 0)))
                    .isEqualTo(BackendFixtures.describe(2, 0, record(2, 0, sizeBytes)));
            assertThat(BackendFixtures.records(backend, 1, 2)).hasSize(2);

            backend.remove(2, 0);
            backend.markApplied(2, 1);
            backend.flush();
            assertThat(backend.read(2, 0)).isNull();
            assertThat(BackendFixtures.records(backend, 0, 9)).hasSize(1);
        }
    }

    @Test
    void invalid_writes_are_refused_and_change_nothing() {
        try (RocksBackend backend = RocksBackend.open(directory, commitOnFlush())) {
            backend.append(5, 1, record(5, 1, 10));
            backend.markApplied(3, 2);

            assertThatThrownBy(() -> backend.append(5, 1, record(5, 1, 10))).hasMessageContaining("must ascend");
            assertThatThrownBy(() -> backend.append(5, 0, record(5, 0, 10))).hasMessageContaining("must ascend");
            assertThatThrownBy(() -> backend.append(6, -1, record(6, 0, 10))).hasMessageContaining("negative");
            assertThatThrownBy(() -> backend.append(6, 0, record(7, 0, 10))).hasMessageContaining("mod revision");
            assertThatThrownBy(() -> backend.put(Table.META, new byte[0], bytes("x")))
                    .hasMessageContaining("at least one byte");
            assertThatThrownBy(() -> backend.markApplied(2, 2)).hasMessageContaining("entry 2 of term 2");
            assertThatThrownBy(() -> backend.markApplied(3, 1)).hasMessageContaining("after entry 3");
            assertThat(BackendFixtures.records(backend, 0, 9)).hasSize(1);
        }
    }

    @Test
    void a_second_backend_on_the_same_directory_is_refused() {
        try (RocksBackend first = RocksBackend.open(directory, commitOnFlush())) {
            assertThatThrownBy(() -> RocksBackend.open(directory, commitOnFlush()))
                    .isInstanceOf(BackendException.class)
                    .hasMessageContaining("is in use")
                    .hasMessageContaining(directory.toString());
            first.markApplied(1, 1);
        }
        RocksBackend.open(directory, commitOnFlush()).close();
    }

    @Test
    void a_closed_backend_refuses_reads_and_writes() {
        RocksBackend backend = RocksBackend.open(directory, commitOnFlush());
        backend.close();
        backend.close();

        assertThatThrownBy(() -> backend.read(1, 0)).hasMessage("the backend is closed");
        assertThatThrownBy(() -> backend.append(1, 0, record(1, 0, 10))).hasMessage("the backend is closed");
        assertThatThrownBy(() -> backend.remove(1, 0)).hasMessage("the backend is closed");
        assertThatThrownBy(() -> backend.put(Table.META, bytes("k"), bytes("v")))
                .hasMessage("the backend is closed");
        assertThatThrownBy(() -> backend.delete(Table.META, bytes("k"))).hasMessage("the backend is closed");
        assertThatThrownBy(() -> backend.markApplied(1, 1)).hasMessage("the backend is closed");
        assertThatThrownBy(backend::flush).hasMessageContaining("the backend is closed");
        assertThatThrownBy(() -> backend.replaceWith(() -> new LogPosition(0, 0)))
                .hasMessage("the backend is closed");
    }

    @Test
    void the_bytes_in_use_are_those_of_the_contents_before_compression() {
        try (RocksBackend backend = RocksBackend.open(directory, commitOnFlush())) {
            backend.append(1, 0, record(1, 0, 1 << 20));
            backend.append(2, 0, record(2, 0, 500));
            backend.remove(2, 0);
            backend.remove(2, 0);
            backend.put(Table.LEASE, bytes("a"), new byte[100]);
            backend.put(Table.LEASE, bytes("a"), new byte[200]);
            backend.markApplied(1, 1);
            assertThat(backend.size().usedBytes()).isGreaterThan(1 << 20);
            backend.flush();
            assertThat(backend.size().usedBytes()).isBetween((1L << 20) + 200, (1L << 20) + 300);
            assertThat(backend.size().fileBytes()).isLessThan(100_000);

            backend.remove(1, 0);
            backend.remove(2, 0);
            backend.delete(Table.LEASE, bytes("a"));
            backend.markApplied(2, 1);
            backend.flush();

            assertThat(backend.size().usedBytes()).isZero();
        }
    }

    @Test
    void a_large_entry_does_not_stay_on_the_heap_until_its_end() {
        BackendConfig config = new BackendConfig(0, 100, 3_600_000, 100_000, 1 << 20, 60_000);
        Database database = new Database(directory, config, DurableFiles.DISK);
        try (RocksBackend backend = RocksBackend.open(config, database)) {
            for (int sub = 0; sub < 1_000; sub++) {
                backend.append(1, sub, record(1, sub, 1_000));
            }

            assertThat(database.state().usedBytes()).isGreaterThan(850_000);
            assertThat(database.state().applied().index()).isZero();
        }
    }

    @Test
    void a_scan_of_stored_records_ends_when_its_visitor_says_so() {
        try (RocksBackend backend = RocksBackend.open(directory, commitOnFlush())) {
            BackendFixtures.applyEntry(backend, 3);
            backend.flush();
            List<Integer> visited = new ArrayList<>();

            backend.scan(0, 9, (main, sub, record) -> !visited.add(sub));
            backend.scanKeys(0, 9, (main, sub, head) -> !visited.add(sub));

            assertThat(visited).containsExactly(0, 0);
        }
    }

    @Test
    void a_replaced_backend_that_is_closed_answers_from_its_successor_although_a_copy_keeps_its_files()
            throws IOException {
        RocksBackend old = RocksBackend.open(directory, commitOnFlush());
        BackendFixtures.applyEntry(old, 1);
        CopyStream copy = old.openSnapshot(new byte[0]).join();
        try (RocksBackend successor = old.replaceWith(BackendFixtures.send(old, old.snapshotReceiver()))) {
            BackendFixtures.applyEntry(successor, 2);
            assertThat(old.get(Table.META, bytes("at"))).isEqualTo(bytes("1"));

            old.close();
            assertThat(old.get(Table.META, bytes("at"))).isEqualTo(bytes("2"));

            copy.close();
            assertThat(old.get(Table.META, bytes("at"))).isEqualTo(bytes("2"));
            assertThat(old.read(2, 0)).isNotNull();
            assertThat(old.readMany(new long[] {2}, new int[1])).doesNotContainNull();
            assertThat(BackendFixtures.records(old, 2, 2)).hasSize(3);
            try (PinnedRecords pinned = old.pinRecords()) {
                assertThat(pinned.read(new long[] {2}, new int[1])).doesNotContainNull();
            }
        }
    }

    @Test
    void no_thread_of_a_backend_keeps_the_process_alive() {
        List<Thread> threads = new ArrayList<>();
        Thread opener = new Thread(new ThreadGroup("of this test"), () -> {
            try (RocksBackend backend = RocksBackend.open(directory, commitOnFlush())) {
                backend.flush();
                Thread.getAllStackTraces().keySet().stream()
                        .filter(thread -> thread.getName().startsWith("backend-"))
                        .filter(thread ->
                                Thread.currentThread().getThreadGroup().equals(thread.getThreadGroup()))
                        .forEach(threads::add);
            }
        });
        opener.setDaemon(false); // a new thread inherits this
        opener.start();
        assertThatCode(opener::join).doesNotThrowAnyException();

        assertThat(threads).hasSize(2).allMatch(Thread::isDaemon);
    }

    @Test
    void a_record_that_no_snapshot_could_hold_is_refused() {
        byte[] value = new byte[KeyValueCodec.SIZE_BYTES_MAX - KeyValueCodec.KEY_OFFSET];
        try (RocksBackend backend = RocksBackend.open(directory, commitOnFlush())) {
            assertThatThrownBy(() -> backend.append(1, 0, new MvccKeyValue(new byte[1], 1, 1, 1, value, 0)))
                    .hasMessageContaining("must not exceed 131,070,000 bytes");
        }
    }
}
