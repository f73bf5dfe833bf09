package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.bytes;
import static dev.binnacle.backend.BackendFixtures.record;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import dev.binnacle.store.storage.PinnedRecords;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The hand-off from the store thread to the commit thread, with readers beside it. Only Fray runs these tests; see
 * {@code docs/internals/threads.md}.
 */
final class CommitRaces {
    /** More than all steps of a schedule take. */
    private static final int PATIENCE_SECONDS = 3;

    private static final int HOUR_MS = 3_600_000;
    private static final int ENTRY_COUNT = 4;
    private static final int ROUND_COUNT = 8;
    private static final byte[] LAST_INDEX = bytes("last index");
    private static final BackendConfig COMMITS_AT_ONCE = new BackendConfig(0, 1, HOUR_MS, 1 << 20, 1 << 20, 60_000);
    private static final Map<Path, byte[]> EMPTY_DATABASE = new TreeMap<>();

    void a_reader_finds_each_write_on_its_way_from_the_buffer_to_the_database(Path folder) {
        try (RocksBackend backend = RocksBackend.open(withEmptyDatabase(folder), COMMITS_AT_ONCE)) {
            AtomicLong applied = new AtomicLong(apply(backend, 1, 10));
            var reader = onNewThread(() -> {
                for (int round = 0; round < ENTRY_COUNT; round++) {
                    long index = applied.get();
                    List<Long> scanned = new ArrayList<>();
                    backend.scan(1, index, (main, sub, record) -> scanned.add(main));

                    assertThat(scanned)
                            .as("the scan")
                            .isEqualTo(LongStream.rangeClosed(1, index).boxed().toList());
                    assertThat(backend.read(applied.get(), 0)).as("the record").isNotNull();
                    assertThat(backend.get(Table.META, LAST_INDEX))
                            .as("the entry of a table")
                            .matches(last -> last != null && last[0] >= index);
                }
            });

            for (int index = 2; index <= ENTRY_COUNT; index++) {
                applied.set(apply(backend, index, 10));
            }

            reader.join();
        }
    }

    void each_write_becomes_durable_without_a_request_and_without_a_later_write(Path folder) {
        try (RocksBackend backend =
                RocksBackend.open(withEmptyDatabase(folder), new BackendConfig(0, 1, 0, 1 << 20, 1 << 20, 60_000))) {
            for (int index = 1; index <= 2 * ENTRY_COUNT; index += 2) {
                apply(backend, index, 10);
                apply(backend, index + 1, 10);

                letAllThreadsRest();

                assertThat(backend.flushedIndex()).as("the durable index").isEqualTo(index + 1);
            }
        }
    }

    void a_writer_that_has_filled_the_buffer_goes_on_as_soon_as_there_is_room(Path folder) {
        try (RocksBackend backend = RocksBackend.open(
                withEmptyDatabase(folder), new BackendConfig(0, 1, HOUR_MS, 1_000, 1 << 20, 60_000))) {
            long startNs = System.nanoTime();

            for (int index = 1; index <= ENTRY_COUNT; index++) {
                apply(backend, index, 2_000);
            }

            assertThat(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs))
                    .as("the seconds of waiting")
                    .isLessThan(PATIENCE_SECONDS);
        }
    }

    void a_full_disk_loses_no_write_and_holds_up_no_request_and_no_stop(Path folder) {
        CommitControl disk = CommitControl.allowing();
        RocksBackend backend = disk.openBackend(withEmptyDatabase(folder), COMMITS_AT_ONCE);
        disk.fillDisk();
        var operator = onNewThread(() -> {
            disk.awaitCommit();
            disk.succeedFromNowOn();
        });

        apply(backend, 1, 10);
        CompletableFuture<Long> flushed = backend.flushAsync();
        apply(backend, 2, 10);
        operator.join();
        var stopped = onNewThread(backend::close);
        letAllThreadsRest();

        assertThat(stopped).as("the stop").isCompleted();
        assertThat(flushed).isDone();
        long promised = flushed.isCompletedExceptionally() ? 0 : flushed.join();
        boolean hasReportedFailure = backend.failure().toCompletableFuture().isDone();
        try (RocksBackend reopened = RocksBackend.open(folder, COMMITS_AT_ONCE)) {
            assertThat(reopened.appliedIndex())
                    .as("the index after a stop")
                    .isBetween(hasReportedFailure ? promised : 2, 2L);
            assertThat(BackendFixtures.records(reopened, 1, 2)).hasSize((int) reopened.appliedIndex());
        }
    }

    void each_request_that_meets_a_stop_is_answered(Path folder) {
        inRounds(folder, (commits, failure) -> {
            List<CompletableFuture<Long>> requests = new ArrayList<>();
            var caller = onNewThread(() -> {
                for (int count = 0; count < 4; count++) {
                    requests.add(flush(commits));
                }
            });

            commits.stop(true);
            caller.join();

            assertThat(requests).as("the requests").allMatch(CompletableFuture::isDone, "answered");
        });
    }

    void each_request_is_answered_when_a_reader_finds_damage(Path folder) {
        inRounds(folder, (commits, failure) -> {
            CompletableFuture<Long> before = flush(commits);
            failure.complete(new DatabaseDamagedException("a block has a wrong checksum", null));
            List<CompletableFuture<Long>> requests = List.of(before, flush(commits), flush(commits));
            commits.stop(true);

            assertThat(requests).as("the requests").allMatch(CompletableFuture::isDone, "answered");
        });
    }

    /** Each round gets a commit thread and a failure of its own. That costs much less than to open a database. */
    private static void inRounds(Path folder, BiConsumer<GroupCommit, CompletableFuture<BackendException>> round) {
        var failure = new AtomicReference<>(new CompletableFuture<BackendException>());
        Database database = new Database(withEmptyDatabase(folder), COMMITS_AT_ONCE, DurableFiles.DISK) {
            @Override
            CompletableFuture<BackendException> failure() {
                return Objects.requireNonNull(failure.get());
            }
        };
        for (int count = 0; count < ROUND_COUNT; count++) {
            GroupCommit commits = new GroupCommit(new WriteBuffer(database.state()), database, COMMITS_AT_ONCE);
            commits.start();
            round.accept(commits, failure.getAndSet(new CompletableFuture<>()));
        }
        database.close();
    }

    private static CompletableFuture<Long> flush(GroupCommit commits) {
        return commits.request(true, () -> 0L);
    }

    void a_large_response_keeps_its_records_through_their_removal_and_then_releases_them(Path folder) {
        try (RocksBackend backend = RocksBackend.open(withEmptyDatabase(folder), COMMITS_AT_ONCE)) {
            for (int index = 1; index <= ENTRY_COUNT; index++) {
                long[] revision = {apply(backend, index, 10)};
                PinnedRecords pinned = backend.pinRecords();
                var client = onNewThread(() -> {
                    try (pinned) {
                        assertThat(pinned.read(revision, new int[1]))
                                .as("the pinned record")
                                .doesNotContainNull();
                    }
                });

                backend.remove(index, 0);
                backend.markApplied(index, 1);

                client.join();
                assertThat(backend.openReadCount())
                        .as("the references that are left")
                        .isZero();
            }
        }
    }

    /** Only the first schedule creates a database, which would take a third of the time of each. */
    private static Path withEmptyDatabase(Path folder) {
        try {
            if (EMPTY_DATABASE.isEmpty()) {
                RocksBackend.open(folder, COMMITS_AT_ONCE).close();
                try (Stream<Path> files = Files.walk(folder)) {
                    for (Path file : files.filter(Files::isRegularFile).toList()) {
                        EMPTY_DATABASE.put(folder.relativize(file), Files.readAllBytes(file));
                    }
                }
            }
            for (var file : EMPTY_DATABASE.entrySet()) {
                Path copy = folder.resolve(file.getKey());
                Files.createDirectories(copy.getParent());
                Files.write(copy, file.getValue());
            }
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long apply(RocksBackend backend, int index, int valueSizeBytes) {
        backend.put(Table.META, LAST_INDEX, new byte[] {(byte) index});
        backend.append(index, 0, record(index, 0, valueSizeBytes));
        backend.markApplied(index, 1);
        return index;
    }

    private static CompletableFuture<Void> onNewThread(Runnable task) {
        return CompletableFuture.runAsync(task, runnable -> new Thread(runnable).start());
    }

    private static void letAllThreadsRest() {
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (System.nanoTime() < endNs) {
            LockSupport.parkNanos(endNs - System.nanoTime());
        }
    }
}
