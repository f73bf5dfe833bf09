package dev.binnacle.backend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Applies random operations to the backend and to its model and compares their contents. */
class RocksBackendProperties {
    /** Sizes around the limits of the slices and keys of snapshots. */
    private static final int[] VALUE_SIZES = {0, 1, 30, 300, 1900, 1950, 2000, 2001, 4000, 20_000};

    private static final int[] KEY_SIZES = {1, 2, 8, 477, 478, 479, 480, 511, 512, 700};

    @Property(tries = 30)
    void the_backend_matches_its_model(
            @ForAll long seed, @ForAll boolean isEager, @ForAll @IntRange(min = 1, max = 150) int steps)
            throws IOException {
        Path directory = Files.createTempDirectory("backend");
        try (RandomRun run = new RandomRun(
                directory, seed, isEager ? BackendFixtures.commitImmediately() : BackendFixtures.commitOnFlush())) {
            for (int step = 0; step < steps; step++) {
                run.step();
            }
            run.compare();
        } finally {
            deleteTree(directory);
        }
    }

    private static void deleteTree(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** A sequence of random operations. */
    private static final class RandomRun implements AutoCloseable {
        private final Path directory;
        private final Random random;
        private final BackendConfig config;
        private RocksBackend real;
        private ModelBackend model = new ModelBackend();
        private ModelBackend modelAtLastEntry = new ModelBackend();
        private long main = 1;
        private int sub;

        RandomRun(Path directory, long seed, BackendConfig config) {
            this.directory = directory;
            this.config = config;
            random = new Random(seed);
            real = RocksBackend.open(BackendFixtures.databaseDirectory(directory), config);
        }

        void step() throws IOException {
            int choice = random.nextInt(100);
            if (choice < 40) {
                append();
            } else if (choice < 50) {
                long at = random.nextLong(main + 1);
                int randomSub = random.nextInt(3);
                applyToBoth(backend -> backend.remove(at, randomSub));
            } else if (choice < 70) {
                changeTable();
            } else if (choice < 85) {
                endEntry();
            } else if (choice < 88) {
                real.flush();
                assertThat(real.flushedIndex()).isEqualTo(modelAtLastEntry.appliedIndex());
            } else if (choice < 92) {
                compareReads();
            } else if (choice < 95) {
                reopen();
            } else if (choice < 97) {
                real.defragment().join();
            } else if (choice < 98) {
                restoreOwnSnapshot();
            } else {
                compare();
            }
        }

        private void append() {
            boolean isNewMain = random.nextInt(3) > 0;
            main = isNewMain ? main + 1 + random.nextInt(3) : main;
            sub = isNewMain ? random.nextInt(2) : sub + 1;
            int size = VALUE_SIZES[random.nextInt(VALUE_SIZES.length)];
            MvccKeyValue record = random.nextInt(5) == 0
                    ? BackendFixtures.tombstone(main, sub)
                    : BackendFixtures.record(main, sub, size);
            applyToBoth(backend -> backend.append(main, sub, record));
        }

        private void changeTable() {
            Table table = Table.REPLICATED.get(random.nextInt(Table.REPLICATED.size()));
            byte[] key = key();
            byte[] value = new byte[VALUE_SIZES[random.nextInt(VALUE_SIZES.length)]];
            random.nextBytes(value);
            if (random.nextInt(3) == 0) {
                applyToBoth(backend -> backend.delete(table, key));
            } else {
                applyToBoth(backend -> backend.put(table, key, value));
            }
        }

        /** Few different keys, so that operations often use the same one. Long keys differ only in their last byte. */
        private byte[] key() {
            byte[] key = new byte[KEY_SIZES[random.nextInt(KEY_SIZES.length)]];
            Arrays.fill(key, (byte) (random.nextInt(2) * 0x80));
            key[key.length - 1] = (byte) random.nextInt(3);
            return key;
        }

        private void endEntry() {
            applyToBoth(backend -> backend.markApplied(model.appliedIndex() + 1, 1 + main / 7));
            modelAtLastEntry = model.copy();
        }

        private void applyToBoth(Consumer<StorageBackend> action) {
            action.accept(real);
            action.accept(model);
        }

        /** Changes after the last applied log entry are lost. */
        private void reopen() {
            real.close();
            real = RocksBackend.open(BackendFixtures.databaseDirectory(directory), config);
            model = modelAtLastEntry.copy();
            compare();
            assertThat(real.flushedIndex()).isEqualTo(model.appliedIndex());
        }

        private void restoreOwnSnapshot() throws IOException {
            ReceivedSnapshot snapshot = BackendFixtures.send(real, real.snapshotReceiver());
            RocksBackend old = real;
            real = old.replaceWith(snapshot);
            assertThat(BackendFixtures.contentsOf(old)).isEqualTo(BackendFixtures.contentsOf(model));
            old.close();
            model = modelAtLastEntry.copy();
            compare();
        }

        private void compareReads() {
            for (int i = 0; i < 10; i++) {
                long at = random.nextLong(main + 2);
                int randomSub = random.nextInt(3);
                assertThat(BackendFixtures.describe(at, randomSub, real.read(at, randomSub)))
                        .isEqualTo(BackendFixtures.describe(at, randomSub, model.read(at, randomSub)));
                byte[] key = key();
                assertThat(BackendFixtures.text(real.get(Table.AUTH, key)))
                        .isEqualTo(BackendFixtures.text(model.get(Table.AUTH, key)));
            }
            long from = random.nextLong(main + 2);
            long through = random.nextLong(main + 2);
            assertThat(BackendFixtures.records(real, from, through))
                    .isEqualTo(BackendFixtures.records(model, from, through));
        }

        void compare() {
            assertThat(BackendFixtures.contentsOf(real)).isEqualTo(BackendFixtures.contentsOf(model));
        }

        @Override
        public void close() {
            real.close();
        }
    }
}
