package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.record;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.seeds.Seeds;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * One thread writes records and then publishes their revision, as the store does. Readers must find every published
 * record while it is buffered, being committed, or in a file that is being replaced.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("full")
class ConcurrencyTest {
    private static final int REVISIONS = 30_000;
    private static final int READS = 60_000;
    private static final int READERS = 3;
    private static final byte[] COUNTER = {1};

    @TempDir
    Path directory;

    private final AtomicLong published = new AtomicLong();

    @Test
    void readers_find_every_published_record() throws Exception {
        BackendConfig config = new BackendConfig(0, 50, 3_600_000, 1L << 20, 1 << 20, 60_000);
        ExecutorService threads = Executors.newFixedThreadPool(READERS);
        try (RocksBackend backend = RocksBackend.open(directory, config)) {
            List<Future<?>> readers = new ArrayList<>();
            for (int reader = 0; reader < READERS; reader++) {
                Random random = new Random(Seeds.of(reader));
                readers.add(threads.submit(() -> read(backend, random)));
            }
            write(backend);
            for (Future<?> reader : readers) {
                reader.get();
            }
            backend.flush();
            assertThat(BackendFixtures.records(backend, 0, REVISIONS)).hasSize(REVISIONS);
        } finally {
            threads.shutdown();
        }
    }

    private void write(RocksBackend backend) {
        for (long main = 1; main <= REVISIONS; main++) {
            backend.append(main, 0, record(main, 0, 20));
            backend.put(
                    Table.META,
                    COUNTER,
                    ByteBuffer.allocate(Long.BYTES).putLong(main).array());
            backend.markApplied(main, 1);
            published.set(main);
            if (main % (REVISIONS / 5) == 0) {
                backend.defragment().join();
            }
        }
    }

    private void read(RocksBackend backend, Random random) {
        for (int i = 0; i < READS; i++) {
            long newest = published.get();
            if (newest == 0) {
                continue;
            }
            // Prefers recent revisions, whose records are being committed.
            long main = random.nextBoolean() ? 1 + random.nextLong(newest) : Math.max(1, newest - random.nextInt(100));
            assertThat(BackendFixtures.describe(main, 0, backend.read(main, 0)))
                    .isEqualTo(BackendFixtures.describe(main, 0, record(main, 0, 20)));
            byte[] counter = backend.get(Table.META, COUNTER);
            assertThat(counter).isNotNull();
            assertThat(ByteBuffer.wrap(counter).getLong()).isGreaterThanOrEqualTo(newest);
            if (i % 100 == 0) {
                scan(backend, Math.max(1, newest - 300), newest);
            }
        }
    }

    private static void scan(RocksBackend backend, long from, long through) {
        AtomicLong expected = new AtomicLong(from);
        backend.scan(from, through, (main, sub, record) -> {
            assertThat(main).isEqualTo(expected.getAndIncrement());
            return true;
        });
        assertThat(expected.get()).isEqualTo(through + 1);
    }
}
