package dev.binnacle.backend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.store.MvccKeyValue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDBException;

class MergePacerTest {
    @TempDir(factory = InMemoryTempDir.class)
    Path directory = Path.of("set by JUnit");

    private RocksFiles files;
    private RocksBackend backend;
    private MergePacer pacer;
    private boolean rewritesAllFiles;
    private long nowNs;

    @BeforeEach
    void open() throws RocksDBException {
        Database database = new Database(directory, BackendFixtures.commitOnFlush(), DurableFiles.DISK);
        backend = RocksBackend.open(BackendFixtures.commitOnFlush(), database);
        files = database.files();
        pacer = new MergePacer(files, () -> rewritesAllFiles);
        files.db()
                .setOptions(
                        files.family(RocksFiles.Family.RECORDS),
                        MutableColumnFamilyOptions.builder()
                                .setDisableAutoCompactions(true)
                                .build());
    }

    @AfterEach
    void close() {
        backend.close();
    }

    private long mebibytesPerSecond(UpkeepPace pace) {
        pacer.follow(() -> pace);
        pacer.adjust(nowNs);
        return files.mergeLimiter().getBytesPerSecond() >> 20;
    }

    @Test
    void the_rate_follows_the_pace_unless_somebody_waits() {
        assertThat(List.of(UpkeepPace.values())).map(this::mebibytesPerSecond).containsExactly(1024L, 1024L, 1L, 1L);
        pacer.addWaiter();
        assertThat(mebibytesPerSecond(UpkeepPace.OUT_OF_TURN)).isEqualTo(1024);
        pacer.removeWaiter();
        assertThat(mebibytesPerSecond(UpkeepPace.OUT_OF_TURN)).isOne();
    }

    @Test
    void merges_that_have_missed_their_deadline_need_no_turn() {
        BackendFixtures.applyEntry(backend, 1);
        backend.flush();
        rewritesAllFiles = true;
        assertThat(mebibytesPerSecond(UpkeepPace.OUT_OF_TURN)).isOne();

        nowNs += TimeUnit.SECONDS.toNanos(21);

        assertThat(mebibytesPerSecond(UpkeepPace.OUT_OF_TURN)).isEqualTo(1024);
    }

    @Test
    void merges_that_fall_behind_reach_their_full_speed_before_rocksdb_delays_writes() {
        List<Long> rates = new ArrayList<>();
        for (int index = 1; index <= 17; index++) {
            BackendFixtures.applyEntry(backend, index);
            backend.flush();
            rates.add(mebibytesPerSecond(UpkeepPace.OUT_OF_TURN));
        }

        assertThat(rates).startsWith(1L, 1L, 1L, 1L, 1L).endsWith(256L, 512L, 1024L, 1024L);
    }

    @Test
    void the_values_pass_the_limiter_in_a_merge_but_not_in_a_flush_or_a_read() {
        byte[] value = new byte[4_000];
        Random random = new Random(1);
        for (int main = 1; main <= 250; main++) {
            random.nextBytes(value);
            backend.append(main, 0, new MvccKeyValue(new byte[] {1}, 1, main, main, value.clone(), 0));
        }
        backend.markApplied(1, 1);
        backend.flush();
        long flushBytes = files.mergeLimiter().getTotalBytesThrough();
        assertThat(flushBytes).isLessThan(30_000);

        assertThat(backend.read(7, 0)).isNotNull();
        assertThat(BackendFixtures.records(backend, 0, 250)).hasSize(250);
        assertThat(files.mergeLimiter().getTotalBytesThrough()).isEqualTo(flushBytes);

        backend.defragment().join();
        assertThat(files.mergeLimiter().getTotalBytesThrough()).isGreaterThan(1_000_000);
    }
}
