package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.bytes;
import static dev.binnacle.backend.BackendFixtures.commitImmediately;
import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static dev.binnacle.backend.BackendFixtures.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backend.file.Revision;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GroupCommitTest {
    private static final int BUFFER_SIZE_BYTES = 10_000;

    @TempDir
    Path directory;

    @Test
    void a_full_group_becomes_durable_before_the_commit_interval_ends() {
        BackendConfig config = new BackendConfig(3_600_000, 100, 0, 64L << 20, 1 << 20, 60_000);

        assertThat(indexOfFirstFlush(config, 100)).isEqualTo(100);
    }

    @Test
    void a_quarter_of_the_write_buffer_is_a_full_group_and_less_waits_for_more() {
        long entryBytes =
                new BufferedWrite.RecordWrite(Revision.NONE, record(1, 0, BUFFER_SIZE_BYTES / 10)).sizeBytes();
        BackendConfig config = new BackendConfig(3_600_000, 1_000_000, 0, 4 * 3 * entryBytes, 1 << 20, 60_000);
        try (RocksBackend backend = RocksBackend.open(directory, config)) {
            CompletableFuture<Long> flushed = new CompletableFuture<>();
            backend.observeCommits(durationNs -> flushed.complete(backend.flushedIndex()));
            fill(backend, 2);
            assertThat(flushed).failsWithin(Duration.ofMillis(200)).withThrowableOfType(TimeoutException.class);

            backend.append(3, 0, record(3, 0, BUFFER_SIZE_BYTES / 10));
            backend.markApplied(3, 1);

            assertThat(flushed.join()).isEqualTo(3);
        }
    }

    @Test
    void an_entry_of_more_than_a_quarter_of_the_write_buffer_reaches_the_database_before_its_end() {
        BackendConfig config = new BackendConfig(0, 100, 0, BUFFER_SIZE_BYTES, 1 << 20, 60_000);
        try (RocksBackend backend = RocksBackend.open(directory, config)) {
            CompletableFuture<Long> flushed = new CompletableFuture<>();
            backend.observeCommits(durationNs -> flushed.complete(backend.flushedIndex()));

            backend.append(1, 0, record(1, 0, BUFFER_SIZE_BYTES / 4));

            assertThat(flushed.join()).isZero();
        }
    }

    @Test
    void a_single_write_becomes_durable_after_the_intervals() {
        BackendConfig config = new BackendConfig(1, 1_000_000, 20, 64L << 20, 1 << 20, 60_000);

        assertThat(indexOfFirstFlush(config, 1)).isEqualTo(1);
    }

    private long indexOfFirstFlush(BackendConfig config, int entryCount) {
        try (RocksBackend backend = RocksBackend.open(directory, config)) {
            CompletableFuture<Long> flushed = new CompletableFuture<>();
            backend.observeCommits(durationNs -> flushed.complete(backend.flushedIndex()));
            fill(backend, entryCount);
            return flushed.join();
        }
    }

    @Test
    void the_writer_waits_while_the_write_buffer_is_full() {
        CommitControl commits = CommitControl.holding();
        BackendConfig config = new BackendConfig(0, 100, 3_600_000, BUFFER_SIZE_BYTES, 1 << 20, 60_000);
        try (RocksBackend backend = commits.openBackend(directory, config);
                commits) {
            CompletableFuture<Void> writing = new CompletableFuture<>();
            Thread writer = new Thread(() -> {
                fill(backend, 100);
                writing.complete(null);
            });
            writer.start();
            commits.awaitCommit();
            while (writer.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }

            assertThat(writing).isNotDone();
            assertThat(backend.appliedIndex()).isLessThan(100);
            commits.allow();
            writing.join();
            assertThat(backend.appliedIndex()).isEqualTo(100);
        }
    }

    private static void fill(RocksBackend backend, int count) {
        for (int main = 1; main <= count; main++) {
            backend.append(main, 0, record(main, 0, BUFFER_SIZE_BYTES / 10));
            backend.markApplied(main, 1);
        }
    }

    @Test
    void a_stalled_disk_fails_the_backend() {
        CommitControl commits = CommitControl.holding();
        BackendConfig config = new BackendConfig(0, 100, 3_600_000, BUFFER_SIZE_BYTES, 1 << 20, 1);
        try (RocksBackend backend = commits.openBackend(directory, config);
                commits) {
            assertThatThrownBy(() -> fill(backend, 100))
                    .isInstanceOf(BackendException.class)
                    .hasMessageContaining("no progress for 1 ms");
            assertThat(backend.failure().toCompletableFuture()).isCompleted();
            assertThat(backend.flushedIndex()).isZero();
            commits.allow();
        }
    }

    @Test
    void after_a_failed_commit_every_write_fails_and_the_flushed_index_stays() {
        CommitControl commits = CommitControl.allowing();
        try (RocksBackend backend = commits.openBackend(directory, commitImmediately());
                commits) {
            backend.append(1, 0, record(1, 0, 10));
            backend.markApplied(1, 1);
            backend.flush();
            commits.failFromNowOn(new IllegalStateException("input/output error"));
            backend.append(2, 0, record(2, 0, 10));
            backend.markApplied(2, 1);

            BackendException failure = backend.failure().toCompletableFuture().join();

            assertThat(failure).hasMessageContaining("input/output error");
            assertThatThrownBy(backend::flush).isInstanceOf(BackendException.class);
            assertThatThrownBy(() -> backend.append(3, 0, record(3, 0, 10))).isInstanceOf(BackendException.class);
            assertThatThrownBy(() -> backend.markApplied(3, 1)).isInstanceOf(BackendException.class);
            assertThatThrownBy(backend.defragment()::join).hasCauseInstanceOf(BackendException.class);
            assertThat(backend.flushedIndex()).isEqualTo(1);
            assertThat(BackendFixtures.records(backend, 0, 9)).hasSize(2);
        }
        try (RocksBackend reopened = RocksBackend.open(directory, commitOnFlush())) {
            assertThat(BackendFixtures.records(reopened, 0, 9)).hasSize(1);
            assertThat(reopened.appliedIndex()).isEqualTo(1);
        }
    }

    @Test
    void a_full_disk_fails_requests_and_the_writes_are_committed_when_it_has_space() {
        CommitControl commits = CommitControl.allowing();
        try (RocksBackend backend = commits.openBackend(directory, commitOnFlush());
                commits) {
            commits.failFromNowOn(new DiskFullException("no space", false, new IOException()));
            backend.append(1, 0, record(1, 0, 10));
            backend.markApplied(1, 1);
            assertThatThrownBy(backend::flush)
                    .isInstanceOf(UncheckedIOException.class)
                    .hasMessageContaining("no space");
            assertThatThrownBy(backend.defragment()::join).hasCauseInstanceOf(UncheckedIOException.class);
            assertThat(backend.failure().toCompletableFuture()).isNotDone();
            assertThat(BackendFixtures.records(backend, 0, 9)).hasSize(1);

            commits.succeedFromNowOn();
            backend.flush();

            assertThat(backend.flushedIndex()).isEqualTo(1);
        }
    }

    @Test
    void the_commit_thread_sleeps_between_its_attempts_on_a_full_disk() {
        CommitControl commits = CommitControl.holding();
        try (RocksBackend backend = commits.openBackend(directory, BackendFixtures.commitImmediately());
                commits) {
            commits.fillDisk();
            fill(backend, 1);
            commits.awaitCommit();
            CompletableFuture<Thread> failedOn =
                    backend.flushAsync().handle((index, failure) -> Thread.currentThread());
            commits.allow();

            // If the thread never sleeps, this loop ends only with the timeout of the test.
            Thread committer = failedOn.join();
            while (committer.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }

            assertThat(backend.flushedIndex()).isZero();
            commits.succeedFromNowOn();
        }
    }

    @Test
    void a_request_does_not_fail_because_the_disk_was_full_before_it() {
        CommitControl commits = CommitControl.holding();
        try (RocksBackend backend = commits.openBackend(directory, commitOnFlush());
                commits) {
            commits.failFromNowOn(new DiskFullException("no space", false, new IOException()));
            backend.append(1, 0, record(1, 0, 10));
            backend.markApplied(1, 1);
            CompletableFuture<Long> first = backend.flushAsync();
            // This runs on the commit thread, while that fails the waiting requests.
            CompletableFuture<Long> second = first.exceptionallyCompose(failure -> {
                commits.succeedFromNowOn();
                return backend.flushAsync();
            });

            commits.allow();

            assertThat(second.join()).isEqualTo(1);
            assertThat(first).isCompletedExceptionally();
        }
    }

    @Test
    void a_backend_can_be_closed_while_its_disk_is_full() {
        CommitControl commits = CommitControl.allowing();
        RocksBackend backend = commits.openBackend(directory, commitOnFlush());
        commits.failFromNowOn(new DiskFullException("no space", false, new IOException()));
        backend.append(1, 0, record(1, 0, 10));
        backend.markApplied(1, 1);

        backend.close();

        try (RocksBackend reopened = RocksBackend.open(directory, commitOnFlush())) {
            assertThat(reopened.appliedIndex()).isZero();
        }
    }

    @Test
    void the_failure_future_also_covers_the_replacement_backend() throws IOException {
        try (RocksBackend first = RocksBackend.open(directory, commitOnFlush())) {
            ReceivedSnapshot snapshot = BackendFixtures.send(first, first.snapshotReceiver());
            try (RocksBackend second = first.replaceWith(snapshot)) {
                assertThat(second.failure()).isSameAs(first.failure());
            }
        }
    }

    @Test
    void a_snapshot_contains_the_entries_applied_before_its_request() throws IOException {
        CommitControl commits = CommitControl.holding();
        try (RocksBackend backend =
                        commits.openBackend(BackendFixtures.databaseDirectory(directory), commitImmediately());
                commits) {
            backend.markApplied(1, 1);
            commits.awaitCommit();
            backend.append(1, 0, record(1, 0, 10));
            backend.markApplied(2, 1);
            List<String> before = BackendFixtures.contentsOf(backend);
            CompletableFuture<CopyStream> opened = backend.openSnapshot(bytes("members"));
            backend.append(2, 0, record(2, 0, 10));
            backend.put(Table.META, bytes("later"), bytes("x"));
            backend.markApplied(3, 1);
            commits.allow();

            SnapshotReceiver receiver = backend.snapshotReceiver();
            try (CopyStream copy = opened.join()) {
                receiver.storeChunk(0, copy.readAllBytes());
            }
            ReceivedSnapshot snapshot = receiver.finish();
            RocksBackend restored = backend.replaceWith(snapshot);
            assertThat(snapshot.applied().index()).isEqualTo(2);
            assertThat(BackendFixtures.contentsOf(restored)).isEqualTo(before);
            restored.close();
        }
    }

    @Test
    void an_exceeded_quota_is_probed_for_room_but_not_at_each_attempt() {
        AtomicInteger probes = new AtomicInteger();
        Database database = new Database(directory, commitOnFlush(), DurableFiles.DISK) {
            @Override
            EntryBoundary commit(EntryBoundary from, EntryBoundary target) {
                throw new DiskFullException("Disk quota exceeded", true, null);
            }

            @Override
            boolean hasRoomToFlush() {
                probes.incrementAndGet();
                return false;
            }
        };
        try (RocksBackend backend = RocksBackend.open(commitOnFlush(), database)) {
            fill(backend, 1);
            // If each attempt has a probe, this loop ends only with the timeout of the test.
            for (int attempts = 0; attempts < probes.get() + 3; attempts++) {
                assertThatThrownBy(backend::flush).isInstanceOf(UncheckedIOException.class);
            }
        }

        assertThat(probes).hasPositiveValue();
    }

    @Test
    void a_flush_that_finds_the_disk_full_fails_its_request_and_a_later_one_succeeds() {
        CommitControl disk = CommitControl.allowing();
        try (RocksBackend backend = disk.openBackend(directory, commitOnFlush())) {
            fill(backend, 1);
            backend.openSnapshot(new byte[0]).join().close(); // commits, and does not flush
            disk.fillDisk();

            assertThatThrownBy(backend::flush).isInstanceOf(UncheckedIOException.class);

            disk.succeedFromNowOn();
            assertThat(backend.flushAsync().join()).isOne();
        }
    }

    @Test
    void the_commit_thread_reports_the_time_of_a_flush_and_then_sleeps() {
        try (RocksBackend backend = RocksBackend.open(directory, commitOnFlush())) {
            CompletableFuture<Thread> committer = new CompletableFuture<>();
            CompletableFuture<Long> durationNs = new CompletableFuture<>();
            backend.observeCommits(ns -> {
                committer.complete(Thread.currentThread());
                durationNs.complete(ns);
            });
            fill(backend, 1);
            backend.flush();

            assertThat(durationNs.join()).isBetween(0L, Duration.ofMinutes(1).toNanos());
            while (committer.join().getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait(); // until the timeout of this test, if that thread never sleeps
            }
        }
    }
}
