package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.store.MvccKeyValue;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

@Tag("full")
class SpaceReclaimerTest {
    private static final int VALUE_BYTES = 4_000;

    @TempDir
    Path directory;

    private final Random random = new Random(1);
    private Database database;
    private RocksBackend backend;

    @BeforeEach
    void open() {
        database = new Database(directory, commitOnFlush(), DurableFiles.DISK);
        backend = RocksBackend.open(commitOnFlush(), database);
        database.housekeeping().close(); // its own reclaimer would merge files at a time that depends on the machine
    }

    @AfterEach
    void close() {
        backend.close();
    }

    private void appendRandom(long main) {
        appendRandom(main, VALUE_BYTES);
    }

    private void appendRandom(long main, int sizeBytes) {
        byte[] value = new byte[sizeBytes];
        random.nextBytes(value);
        backend.append(main, 0, new MvccKeyValue(new byte[] {1}, 1, main, main, value, 0));
        backend.markApplied(main, 1);
    }

    /** The reclaimer leaves level 0 to the threads of RocksDB, which can be many files behind. */
    private void awaitCompactions() throws RocksDBException {
        RocksDB db = database.files().db();
        boolean isPending = true;
        for (int round = 0; isPending; round++) {
            assertThat(round).isLessThan(1_000);
            db.pauseBackgroundWork(); // returns when the scheduled compactions have ended
            isPending = db.getAggregatedLongProperty("rocksdb.compaction-pending") > 0;
            db.continueBackgroundWork();
        }
    }

    private void reclaim() throws RocksDBException {
        awaitCompactions();
        try (SpaceReclaimer reclaimer =
                new SpaceReclaimer(database.files(), () -> backend.size().usedBytes())) {
            reclaimer.reclaimIfWorthIt(0);
        }
    }

    @Test
    void an_idle_store_returns_the_space_of_removed_records() throws RocksDBException {
        for (int main = 1; main <= 1_000; main++) {
            appendRandom(main);
        }
        backend.flush();
        assertThat(backend.size().fileBytes()).isGreaterThan(1_000L * VALUE_BYTES);
        for (int main = 1; main <= 1_000; main++) {
            if (main % 3 != 0) {
                backend.remove(main, 0);
            }
        }
        backend.markApplied(1_000, 1);
        backend.flush();

        reclaim();

        assertThat(database.files().fileBytes()).isLessThan(400L * VALUE_BYTES);
        assertThat(BackendFixtures.records(backend, 0, 1_000)).hasSize(333);
    }

    /** Returns the size of the files afterwards. */
    private long removeAndFlush(int count, IntPredicate isRemoved) throws RocksDBException {
        IntStream.rangeClosed(1, count).filter(isRemoved).forEach(main -> backend.remove(main, 0));
        backend.markApplied(count, 1);
        backend.flush();
        awaitCompactions();
        return database.files().fileBytes();
    }

    @Test
    void files_are_not_rewritten_for_less_than_a_third_of_garbage() throws RocksDBException {
        IntStream.rangeClosed(1, 1_500).forEach(this::appendRandom);
        backend.flush();
        long before = removeAndFlush(1_500, main -> main % 4 == 0);

        reclaim();

        assertThat(database.files().fileBytes()).isEqualTo(before);
    }

    @Test
    void garbage_is_measured_again_when_a_mebibyte_was_removed_and_half_of_the_records_is_enough()
            throws RocksDBException {
        IntStream.rangeClosed(1, 1_000).forEach(this::appendRandom);
        backend.flush();
        try (SpaceReclaimer reclaimer =
                new SpaceReclaimer(database.files(), () -> backend.size().usedBytes())) {
            reclaimer.reclaimIfWorthIt(0);
            long before = removeAndFlush(1_000, main -> main % 2 == 0);

            reclaimer.reclaimIfWorthIt((1 << 20) - 1);
            assertThat(database.files().fileBytes()).isEqualTo(before);

            reclaimer.reclaimIfWorthIt(1);
            assertThat(database.files().fileBytes()).isLessThan(600L * VALUE_BYTES);
        }
    }

    @Test
    void small_files_between_larger_ones_are_merged() throws RocksDBException {
        for (int main = 1; main <= 60; main++) {
            appendRandom(main, main % 20 == 0 ? 2_400_000 : VALUE_BYTES);
            backend.flush();
        }

        reclaim();

        assertThat(database.files().db().getLiveFilesMetaData()).hasSizeLessThan(25);
        assertThat(BackendFixtures.records(backend, 0, 1_000)).hasSize(60);
    }

    @Test
    void the_small_files_of_a_store_with_few_writes_are_merged() throws RocksDBException {
        for (int main = 1; main <= 60; main++) {
            appendRandom(main);
            backend.flush();
        }

        reclaim();

        assertThat(database.files().db().getLiveFilesMetaData()).hasSizeLessThan(20);
        assertThat(BackendFixtures.records(backend, 0, 1_000)).hasSize(60);
    }

    @Test
    void a_rewrite_needs_room_for_the_records_in_use_and_a_mebibyte() throws RocksDBException {
        IntStream.rangeClosed(1, 1_000).forEach(this::appendRandom);
        backend.flush();
        long before = removeAndFlush(1_000, main -> main % 2 == 0);
        long neededBytes = before / 2 + (1 << 20);
        AtomicLong freeBytes = new AtomicLong(neededBytes - 10_000);
        try (SpaceReclaimer reclaimer =
                new SpaceReclaimer(database.files(), () -> backend.size().usedBytes(), freeBytes::get)) {
            reclaimer.reclaimIfWorthIt(0);
            assertThatThrownBy(reclaimer::reclaimAll).isInstanceOf(DiskFullException.class);
            assertThat(database.files().fileBytes()).isEqualTo(before);

            freeBytes.set(neededBytes + 10_000);
            reclaimer.reclaimIfWorthIt(0);

            assertThat(database.files().fileBytes()).isLessThan(600L * VALUE_BYTES);
        }
    }

    @Test
    void nothing_is_rewritten_while_a_copy_needs_the_removed_records_or_after_a_stop() throws RocksDBException {
        IntStream.rangeClosed(1, 500).forEach(this::appendRandom);
        backend.flush();
        long before = removeAndFlush(500, main -> true);
        try (SpaceReclaimer reclaimer = new SpaceReclaimer(database.files(), () -> 0)) {
            try (ReadSnapshot copy = database.openSnapshot()) {
                reclaimer.reclaimIfWorthIt(0);
                assertThat(copy.appliedPosition().index()).isEqualTo(500);
                assertThat(database.files().fileBytes()).isEqualTo(before);
            }

            reclaimer.cancel();
            assertThatThrownBy(reclaimer::reclaimAll).isInstanceOf(BackendException.class);
        }
    }

    @Test
    void small_files_stay_while_they_are_few_or_the_disk_is_full() throws RocksDBException {
        for (int main = 1; main <= 45; main++) {
            appendRandom(main);
            backend.flush();
            if (main == 25 || main == 45) {
                awaitCompactions();
                int fileCount = database.files().db().getLiveFilesMetaData().size();
                long freeBytes = main == 25 ? Long.MAX_VALUE : 1 << 20;

                try (SpaceReclaimer reclaimer = new SpaceReclaimer(database.files(), () -> 1 << 20, () -> freeBytes)) {
                    reclaimer.reclaimIfWorthIt(0);
                }

                assertThat(database.files().db().getLiveFilesMetaData()).hasSize(fileCount);
            }
        }
    }
}
