package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.bytes;
import static dev.binnacle.backend.BackendFixtures.commitImmediately;
import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static dev.binnacle.backend.BackendFixtures.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backend.file.DurableFiles;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LmdbBackendTest {
    @TempDir
    Path directory;

    @Test
    void an_empty_backend_has_applied_nothing() {
        try (LmdbBackend backend = LmdbBackend.open(directory, BackendConfig.forQuota(8L << 30))) {
            assertThat(backend.appliedIndex()).isZero();
            assertThat(backend.appliedTerm()).isZero();
            assertThat(backend.lastRevision()).isZero();
            assertThat(backend.flushedIndex()).isZero();
            assertThat(backend.size().fileBytes()).isBetween(1L, 1L << 20);
        }
    }

    @Test
    void a_write_is_visible_before_during_and_after_its_commit() {
        CommitControl commits = CommitControl.holding();
        try (LmdbBackend backend = commits.openBackend(directory, commitImmediately());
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
        try (LmdbBackend backend = commits.openBackend(directory, commitImmediately());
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

    /**
     * A read looks into the write buffer before its database transaction begins. In the other order it would miss a
     * write that is committed and leaves the buffer in between.
     */
    @Test
    void a_read_finds_writes_that_are_committed_while_it_runs() {
        AtomicReference<Runnable> onRead = new AtomicReference<>(() -> {});
        Database database = new Database(directory, commitOnFlush(), DurableFiles.DISK) {
            @Override
            LmdbReadTxn read() {
                LmdbReadTxn txn = super.read();
                onRead.getAndSet(() -> {}).run();
                return txn;
            }
        };
        try (LmdbBackend backend = LmdbBackend.open(commitOnFlush(), database)) {
            backend.append(1, 0, record(1, 0, 10));
            backend.put(Table.META, bytes("k"), bytes("v"));
            backend.markApplied(1, 1);
            onRead.set(backend::flush);
            assertThat(BackendFixtures.records(backend, 0, 9)).hasSize(1);

            backend.put(Table.META, bytes("k"), bytes("w"));
            backend.markApplied(2, 1);
            onRead.set(backend::flush);
            backend.forEach(Table.META, (key, value) -> assertThat(value).isEqualTo(bytes("w")));
            assertThat(backend.flushedIndex()).isEqualTo(2);
        }
    }

    @Test
    void only_whole_log_entries_reach_the_disk() throws IOException {
        try (LmdbBackend backend = LmdbBackend.open(BackendFixtures.databaseDirectory(directory), commitOnFlush())) {
            backend.append(1, 0, record(1, 0, 10));
            backend.markApplied(1, 1);
            backend.append(2, 0, record(2, 0, 10));
            backend.flush();

            try (LmdbBackend afterCrash = openCopy()) {
                assertThat(afterCrash.read(1, 0)).isNotNull();
                assertThat(afterCrash.read(2, 0)).isNull();
                assertThat(afterCrash.appliedIndex()).isEqualTo(1);
                assertThat(afterCrash.lastRevision()).isEqualTo(1);
            }
        }
    }

    private LmdbBackend openCopy() throws IOException {
        Path copy = Files.createDirectories(directory.resolve("copy"));
        Files.copy(BackendFixtures.databaseDirectory(directory).resolve("data.mdb"), copy.resolve("data.mdb"));
        return LmdbBackend.open(copy, commitOnFlush());
    }

    @Test
    void the_same_index_may_be_marked_applied_again() {
        try (LmdbBackend backend = LmdbBackend.open(directory, commitOnFlush())) {
            backend.markApplied(7, 2);
            backend.put(Table.CLUSTER, bytes("id"), bytes("1"));
            backend.markApplied(7, 2);
        }
        try (LmdbBackend reopened = LmdbBackend.open(directory, commitOnFlush())) {
            assertThat(reopened.get(Table.CLUSTER, bytes("id"))).isEqualTo(bytes("1"));
        }
    }

    @Test
    void the_last_revision_survives_the_removal_of_its_record() {
        try (LmdbBackend backend = LmdbBackend.open(directory, commitOnFlush())) {
            backend.append(5, 0, record(5, 0, 10));
            backend.remove(5, 0);
            backend.markApplied(1, 1);
        }
        try (LmdbBackend reopened = LmdbBackend.open(directory, commitOnFlush())) {
            assertThat(reopened.lastRevision()).isEqualTo(5);
            assertThat(reopened.read(5, 0)).isNull();
        }
    }

    @Test
    void the_largest_request_of_etcd_can_be_stored_and_removed() {
        int sizeBytes = 3 << 19;
        try (LmdbBackend backend = LmdbBackend.open(directory, commitOnFlush())) {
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
    void a_visitor_may_read_and_may_stop() {
        try (LmdbBackend backend = LmdbBackend.open(directory, commitImmediately())) {
            backend.append(1, 0, record(1, 0, 10));
            backend.append(2, 0, record(2, 0, 10));
            backend.markApplied(1, 1);
            backend.flush();
            backend.append(3, 0, record(3, 0, 10));
            var seen = new ArrayList<Long>();

            backend.scan(1, 9, (main, sub, record) -> {
                assertThat(backend.read(3, 0)).isNotNull();
                assertThat(backend.read(1, 0)).isNotNull();
                seen.add(main);
                return main < 2;
            });

            assertThat(seen).containsExactly(1L, 2L);
        }
    }

    @Test
    void invalid_writes_are_refused_and_change_nothing() {
        try (LmdbBackend backend = LmdbBackend.open(directory, commitOnFlush())) {
            backend.append(5, 1, record(5, 1, 10));
            backend.markApplied(3, 2);

            assertThatThrownBy(() -> backend.append(5, 1, record(5, 1, 10))).hasMessageContaining("must ascend");
            assertThatThrownBy(() -> backend.append(5, 0, record(5, 0, 10))).hasMessageContaining("must ascend");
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
        try (LmdbBackend first = LmdbBackend.open(directory, commitOnFlush())) {
            assertThatThrownBy(() -> LmdbBackend.open(directory, commitOnFlush()))
                    .isInstanceOf(BackendException.class)
                    .hasMessageContaining("is in use")
                    .hasMessageContaining(directory.toString());
            first.markApplied(1, 1);
        }
        LmdbBackend.open(directory, commitOnFlush()).close();
    }

    @Test
    void a_closed_backend_refuses_reads_and_writes() {
        LmdbBackend backend = LmdbBackend.open(directory, commitOnFlush());
        backend.close();
        backend.close();

        assertThatThrownBy(() -> backend.read(1, 0)).hasMessage("the backend is closed");
        assertThatThrownBy(() -> backend.markApplied(1, 1)).hasMessage("the backend is closed");
        assertThatThrownBy(backend::flush).hasMessageContaining("the backend is closed");
    }

    @Test
    void a_file_that_is_no_database_is_refused() throws IOException {
        Files.write(directory.resolve("data.mdb"), new byte[100_000]);

        assertThatThrownBy(() -> LmdbBackend.open(directory, commitOnFlush()))
                .isInstanceOf(BackendException.class)
                .hasMessageContaining("cannot open database " + directory.resolve("data.mdb"));
    }

    @Test
    void defragmentation_keeps_the_contents_and_frees_space() {
        try (LmdbBackend backend = LmdbBackend.open(directory, commitOnFlush())) {
            for (int main = 1; main <= 20_000; main++) {
                backend.append(main, 0, record(main, 0, 200));
            }
            backend.put(Table.AUTH, bytes("x"), bytes("y"));
            backend.markApplied(1, 1);
            backend.flush();
            for (int main = 1; main <= 20_000; main++) {
                if (main % 10 != 0) {
                    backend.remove(main, 0);
                }
            }
            backend.markApplied(2, 1);
            backend.flush();
            List<String> before = BackendFixtures.contentsOf(backend);
            long bytesBefore = backend.size().fileBytes();

            backend.defragment().join();

            assertThat(BackendFixtures.contentsOf(backend)).isEqualTo(before);
            assertThat(backend.size().fileBytes()).isLessThan(bytesBefore / 4);
            assertThat(backend.size().usedBytes())
                    .isLessThanOrEqualTo(backend.size().fileBytes());
            backend.append(20_001, 0, record(20_001, 0, 1));
            backend.markApplied(3, 1);
        }
        try (LmdbBackend reopened = LmdbBackend.open(directory, commitOnFlush())) {
            assertThat(reopened.appliedIndex()).isEqualTo(3);
            assertThat(BackendFixtures.records(reopened, 0, 99_999)).hasSize(2001);
        }
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("data.mdb", "data.mdb-lock", "LOCK");
    }

    @Test
    void a_defragmentation_that_fails_leaves_everything_as_it_was() {
        DurableFiles fullDisk = new DurableFiles() {
            @Override
            public void force(Path file) throws IOException {
                throw new IOException("no space left");
            }
        };
        Database database = new Database(directory, commitOnFlush(), fullDisk);
        try (LmdbBackend backend = LmdbBackend.open(commitOnFlush(), database)) {
            backend.append(1, 0, record(1, 0, 10));
            backend.markApplied(1, 1);
            List<String> before = BackendFixtures.contentsOf(backend);

            assertThatThrownBy(backend.defragment()::join)
                    .cause()
                    .isInstanceOf(UncheckedIOException.class)
                    .hasMessageContaining("no space left");

            assertThat(directory.toFile().list()).containsExactlyInAnyOrder("data.mdb", "data.mdb-lock", "LOCK");
            assertThat(BackendFixtures.contentsOf(backend)).isEqualTo(before);
            backend.markApplied(2, 1);
            backend.flush();
            assertThat(backend.flushedIndex()).isEqualTo(2);
        }
    }

    @Test
    void buffered_writes_count_towards_the_size() {
        try (LmdbBackend backend = LmdbBackend.open(directory, commitOnFlush())) {
            long empty = backend.size().fileBytes();
            backend.append(1, 0, record(1, 0, 1 << 20));
            backend.markApplied(1, 1);

            assertThat(backend.size().fileBytes()).isGreaterThan(empty + (1 << 20));
            backend.flush();
            assertThat(backend.size().fileBytes()).isBetween(empty + (1 << 20), empty + (2 << 20));
        }
    }
}
