package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.applyEntry;
import static dev.binnacle.backend.BackendFixtures.bytes;
import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static dev.binnacle.backend.BackendFixtures.contentsAfter;
import static dev.binnacle.backend.BackendFixtures.contentsOf;
import static dev.binnacle.backend.BackendFixtures.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.file.FreeSpace;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import dev.binnacle.statemachine.storage.ReopeningNeededException;
import dev.binnacle.statemachine.storage.SnapshotException;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;

/** Whatever reads, copies or replaces the database returns what it has taken: references, snapshots and files. */
class BackendResourcesTest {
    @TempDir(factory = InMemoryTempDir.class)
    Path directory = Path.of("set by JUnit");

    private Database database;
    private RocksBackend backend;

    @BeforeEach
    void open() {
        database = new Database(directory, commitOnFlush(), DurableFiles.DISK);
        backend = RocksBackend.open(commitOnFlush(), database);
        for (int index = 1; index <= 5; index++) {
            applyEntry(backend, index);
        }
        backend.flush();
    }

    @AfterEach
    void close() {
        backend.close();
    }

    private void assertNothingIsHeld() throws RocksDBException {
        assertThat(backend.openReadCount()).isZero();
        assertThat(database.files().db().getLongProperty("rocksdb.num-snapshots"))
                .isZero();
    }

    private byte[] snapshot() throws IOException {
        try (CopyStream copy = backend.openSnapshot(bytes("members")).join()) {
            return copy.readAllBytes();
        }
    }

    @Test
    void reads_hold_the_files_only_while_they_run() throws RocksDBException {
        backend.scan(1, 1, (main, sub, record) -> {
            assertThat(backend.openReadCount()).isPositive();
            return true;
        });
        assertThat(contentsOf(backend)).isEqualTo(contentsAfter(5));
        assertThat(backend.readMany(new long[] {1}, new int[1])).doesNotContainNull();
        assertThat(backend.get(Table.META, bytes("at"))).isEqualTo(bytes("5"));
        assertThat(backend.nativeMemoryBytes()).isBetween(1L, commitOnFlush().nativeSizeBytesMax());

        assertNothingIsHeld();
        backend.close();
        assertThat(database.files().closed()).isDone();
        assertThat(database.files().db().isClosed()).isTrue();
        assertThat(backend.nativeMemoryBytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_copy_that_is_rewound_and_closed_holds_nothing_and_makes_room_for_the_next(boolean isForEtcd)
            throws Exception {
        for (int count = 0; count <= OpenCopies.COUNT_MAX; count++) {
            try (CopyStream copy =
                    (isForEtcd ? backend.openEtcdDatabase() : backend.openSnapshot(new byte[0])).join()) {
                byte[] start = copy.readNBytes(10);
                copy.rewind();
                assertThat(copy.read(new byte[0], 0, 0)).isZero();
                assertThat(copy.readAllBytes()).startsWith(start);
                assertThat(copy.read(new byte[0], 0, 0)).isZero();
                assertThat(copy.read()).isEqualTo(-1);
            }
        }

        assertNothingIsHeld();
    }

    @Test
    void a_copy_that_cannot_begin_holds_nothing() throws RocksDBException {
        assertThatThrownBy(backend.openSnapshot(new byte[2 << 20])::join).hasMessageContaining("exceeds 1 MiB");
        assertNothingIsHeld();

        database.copies().close();
        assertThatThrownBy(backend.openSnapshot(new byte[0])::join).hasMessageContaining("the member stops");
        assertThatThrownBy(backend.openEtcdDatabase()::join).hasCauseInstanceOf(CancellationException.class);
        assertNothingIsHeld();
    }

    @Test
    void a_closed_copy_cannot_be_rewound_or_read() {
        CopyStream copy = backend.openSnapshot(new byte[0]).join();
        copy.close();

        assertThatThrownBy(copy::rewind).hasMessage("the copy is closed");
        assertThatThrownBy(copy::read).hasMessage("the copy is closed");
        assertThat(CompletableFuture.runAsync(copy::close, task -> new Thread(task).start()))
                .as("the failures have released its lock")
                .succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void each_read_of_a_copy_gives_it_the_whole_time_again() throws IOException {
        AtomicLong nowNs = new AtomicLong(1_000);
        OpenCopies copies = new OpenCopies(nowNs::get, 60);
        try (CopyStream copy = copies.open(
                database.openSnapshot(), 0, state -> target -> new SnapshotEncoder(state, new byte[0], target))) {
            for (int count = 0; count < 3; count++) {
                nowNs.addAndGet(59);
                copies.closeIdle();
                assertThat(copy.read()).isNotNegative();
            }
        }
    }

    @Test
    void the_measuring_of_a_copy_ends_when_the_member_stops() {
        try (ReadSnapshot state = new ReadSnapshot(database.files(), () -> true)) {
            assertThatThrownBy(() -> EtcdDatabaseEncoder.measure(state)).isInstanceOf(CancellationException.class);
        }
    }

    @Test
    void the_state_is_read_in_pieces_with_its_records_before_its_tables() throws Exception {
        backend.append(6, 0, record(6, 0, 300_000));
        backend.markApplied(6, 1);
        List<String> seen = new ArrayList<>();
        StateCopy.Visitor visitor = new StateCopy.Visitor() {
            @Override
            public void onRecord(int sub, MvccKeyValue record) {
                seen.add(record.modRevision() + "." + sub);
            }

            @Override
            public void onEntry(Table table, byte[] key, byte[] value) {
                seen.add(table + " " + BackendFixtures.text(key));
            }
        };

        try (StateCopy state = backend.openState().join()) {
            assertThat(state.readNext(visitor)).isTrue();
            assertThat(state.readNext(visitor)).isFalse();
        }

        assertThat(seen)
                .startsWith("1.0", "1.1", "2.0")
                .containsSequence("6.0", "META at")
                .endsWith("LEASE lease-5");
        assertNothingIsHeld();
    }

    @Test
    void a_replaced_database_is_deleted_after_its_last_read_and_its_observer_goes_on() throws IOException {
        List<Long> flushDurations = new CopyOnWriteArrayList<>();
        backend.observeCommits(flushDurations::add);
        RocksBackend old = backend;
        CopyStream copy = old.openSnapshot(new byte[0]).join();
        backend = old.replaceWith(BackendFixtures.send(old, old.snapshotReceiver()));
        assertThatThrownBy(() -> old.markApplied(6, 1)).hasMessage("the backend is closed");
        assertThatThrownBy(database::replaceWithReceived).hasMessage("the database was already replaced");

        old.close();
        assertThat(directory.resolve("db-1")).exists();
        copy.close();
        assertThat(directory.resolve("db-1")).doesNotExist();

        applyEntry(backend, 6);
        backend.flush();
        assertThat(flushDurations).hasSize(1);
        assertThat(flushDurations.get(0)).isNotNegative();
    }

    @Test
    void a_receiver_forgets_and_deletes_a_snapshot_that_ends_early_or_is_discarded() throws IOException {
        byte[] whole = snapshot();
        try (SnapshotReceiver receiver = backend.snapshotReceiver()) {
            assertThatThrownBy(receiver::finish).isInstanceOf(SnapshotException.class);
            receiver.storeChunk(0, Arrays.copyOf(whole, 100));
            assertThat(directory.resolve("unfinished")).exists();

            receiver.discard();

            assertThat(directory.resolve("unfinished")).doesNotExist();
            assertThat(receiver.header()).isNull();
            assertThat(receiver.storeChunk(100, new byte[1])).isZero();
            assertThatThrownBy(() -> receiver.requireSpace(Long.MAX_VALUE / 2))
                    .hasMessageStartingWith("a snapshot from the leader needs");
        }
    }

    @Test
    void a_transfer_stops_16_mebibytes_before_it_has_filled_the_disk() {
        var files = new DatabaseDirectory(directory, DurableFiles.DISK);
        SnapshotReceiver receiver = new FileSnapshotReceiver(files, commitOnFlush(), () -> new FreeSpace(20_000_000));

        assertThatThrownBy(() -> receiver.storeChunk(0, new byte[1_000_000]))
                .hasMessageStartingWith("a snapshot from the leader needs 21 MB");
    }

    @Test
    void a_large_snapshot_is_built_in_several_commits_with_the_size_of_its_original() throws IOException {
        for (int index = 6; index < 12; index++) {
            backend.append(index, 0, record(index, 0, 400_000));
            backend.markApplied(index, 1);
        }
        backend.flush();
        List<String> contents = contentsOf(backend);
        long usedBytes = backend.size().usedBytes();

        try (RocksBackend old = backend) {
            backend = old.replaceWith(BackendFixtures.send(old, old.snapshotReceiver()));
        }

        assertThat(contentsOf(backend)).isEqualTo(contents);
        assertThat(backend.size().usedBytes()).isEqualTo(usedBytes);
        assertThat(backend.lastRevision()).isEqualTo(11);
    }

    @Test
    void a_commit_ends_at_the_first_entry_that_reaches_its_limit_and_the_next_must_continue_there() {
        var twoWrites = new BackendConfig(0, 2, 0, 1 << 20, 1 << 20, 1);
        Database small = new Database(directory.resolve("small"), twoWrites, DurableFiles.DISK);
        try {
            WriteBuffer buffer = new WriteBuffer(small.state());
            EntryBoundary start = buffer.lastBoundary();
            for (int index = 1; index <= 3; index++) {
                buffer.append(new Revision(index, 0), record(index, 0, 1));
                buffer.endEntry(index, 1);
            }

            assertThat(small.commit(start, buffer.lastBoundary()).applied()).isEqualTo(new AppliedPosition(2, 1, 2));
            assertThat(small.isFlushed()).isFalse();
            assertThat(small.hasRoomToFlush()).isTrue();
            assertThatThrownBy(() -> small.commit(start, buffer.lastBoundary()))
                    .hasMessageContaining("continues where the database ends");
        } finally {
            small.close();
        }
    }

    @Test
    void a_database_has_no_room_to_flush_while_its_probe_cannot_be_written() throws IOException {
        Path obstacle = Files.createDirectory(directory.resolve("space-probe"));
        assertThat(database.hasRoomToFlush()).isFalse();

        Files.delete(obstacle);
        assertThat(database.hasRoomToFlush()).isTrue();
    }

    @Test
    void the_check_of_the_files_pauses_only_after_a_whole_pass() {
        FileCheck check = new FileCheck(database.files(), FileInspection.Source.DISK);

        assertThat(List.of(check.checkNext(), check.checkNext(), check.checkNext(), check.checkNext()))
                .as("one file for each column family, and one of the empty database")
                .containsExactly(0L, 0L, 0L, FileCheck.PAUSE_MS_MIN);
    }

    @Test
    void a_closed_backend_cannot_be_defragmented_or_flushed() {
        backend.close();

        assertThatThrownBy(database.housekeeping().defragment()::join).hasRootCauseMessage("the backend is closed");
        assertThatThrownBy(backend::flush)
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("the backend is closed");
        assertThatThrownBy(() -> backend.remove(1, 0)).hasMessage("the backend is closed");
        assertThatThrownBy(() -> backend.delete(Table.META, bytes("at"))).hasMessage("the backend is closed");
        assertThatThrownBy(() -> backend.append(9, 0, record(9, 0, 1))).hasMessage("the backend is closed");
        assertThatThrownBy(() -> backend.put(Table.META, bytes("at"), bytes("1")))
                .hasMessage("the backend is closed");
    }

    @Test
    void a_stop_keeps_the_writes_and_the_interrupt_of_its_caller() {
        applyEntry(backend, 6);

        Thread.currentThread().interrupt();
        backend.close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(backend.flushedIndex()).isEqualTo(6);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stored_bytes_with_a_wrong_checksum_fail_the_read_and_the_backend(boolean isRecord) throws RocksDBException {
        RocksFiles files = database.files();
        RocksFiles.Family family = isRecord ? RocksFiles.Family.RECORDS : RocksFiles.Family.TABLES;
        byte[] key = isRecord ? new Revision(1, 0).encode() : RocksFiles.keyOf(Table.META, bytes("at"));
        byte[] stored = files.db().get(files.family(family), key);
        stored[stored.length - 1] ^= 1;
        files.db().put(files.family(family), key, stored);

        assertThatThrownBy(() -> contentsOf(backend)).isInstanceOf(DatabaseDamagedException.class);
        assertThatThrownBy(() -> List.of(
                        backend.readMany(new long[] {1}, new int[1]),
                        String.valueOf(backend.get(Table.META, bytes("at")) == null)))
                .isInstanceOf(DatabaseDamagedException.class);
        assertThatThrownBy(() -> applyEntry(backend, 6))
                .isInstanceOf(DatabaseDamagedException.class)
                .hasMessageContaining("does not match");
    }

    @Test
    void a_database_without_its_state_is_damaged_and_one_of_a_later_format_is_not() {
        assertThatThrownBy(() -> database.files().state(new byte[] {9})).isExactlyInstanceOf(BackendException.class);
        assertThatThrownBy(() -> database.files().state(null)).isInstanceOf(DatabaseDamagedException.class);
    }

    @Test
    void rocksdb_flushes_all_families_at_once_and_its_options_are_released() {
        RocksOptions options = new RocksOptions(commitOnFlush(), false);

        assertThat(options.database.atomicFlush()).isTrue();
        assertThat(options.families.stream()
                        .mapToLong(family -> family.getOptions().writeBufferSize())
                        .sum())
                .as("a second set of them fills while the first is flushed")
                .isLessThanOrEqualTo(
                        (commitOnFlush().nativeSizeBytesMax() - commitOnFlush().cacheSizeBytes()) / 2);
        options.close();
        assertThat(options.database.isOwningHandle()).isFalse();
    }

    @Test
    void at_most_twelve_copies_for_etcd_are_prepared_at_once() {
        CommitControl disk = CommitControl.holding();
        try (RocksBackend held = disk.openBackend(directory.resolve("held"), commitOnFlush());
                disk) {
            applyEntry(held, 1);
            List<CompletableFuture<CopyStream>> copies = new ArrayList<>();
            for (int count = 0; count < 12; count++) {
                copies.add(held.openEtcdDatabase());
            }

            assertThat(held.openEtcdDatabase()).isCompletedExceptionally();

            disk.allow();
            assertThat(copies)
                    .allSatisfy(copy -> assertThat(copy.join().sizeBytes()).isPositive());
        }
    }

    @Test
    void after_an_exceeded_quota_a_database_with_room_asks_to_be_opened_again() {
        CommitControl disk = CommitControl.allowing();
        try (RocksBackend limited = disk.openBackend(directory.resolve("limited"), commitOnFlush())) {
            disk.failFromNowOn(new DiskFullException("Disk quota exceeded", true, null));
            applyEntry(limited, 1);

            assertThatThrownBy(limited::flush).isInstanceOf(UncheckedIOException.class);

            assertThat(limited.failure().toCompletableFuture().join()).isInstanceOf(ReopeningNeededException.class);
            assertThatThrownBy(() -> applyEntry(limited, 2)).isInstanceOf(ReopeningNeededException.class);
        }
    }

    @Test
    void a_record_may_begin_at_revision_zero_and_an_entry_may_repeat_its_index_and_term() {
        try (RocksBackend empty = RocksBackend.open(directory.resolve("empty"), commitOnFlush())) {
            empty.append(0, 0, record(0, 0, 1));
            empty.markApplied(0, 0);

            assertThat(BackendFixtures.records(empty, -1, 0)).hasSize(1);
            assertThatThrownBy(() -> empty.append(0, 0, record(0, 0, 1))).hasMessageContaining("must ascend");
        }
    }

    @Test
    void a_defragmentation_leaves_one_file_for_each_column_family_and_reports_their_size() {
        backend.remove(1, 0);
        backend.markApplied(5, 1);

        backend.defragment().join();

        assertThat(database.files().db().getLiveFilesMetaData()).hasSize(RocksFiles.Family.values().length);
        assertThat(backend.size().fileBytes()).isEqualTo(database.files().fileBytes());
    }
}
