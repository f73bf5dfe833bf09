package dev.binnacle.simulation.machine;

import static dev.binnacle.backend.BackendFixtures.bytes;
import static dev.binnacle.backend.BackendFixtures.contentsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.BackendFixtures;
import dev.binnacle.backend.CommitControl;
import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backend.InMemoryTempDir;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.jspecify.annotations.Nullable;

/**
 * The database that we ship, with its write buffer and its commit thread, beside the one of the simulation. Both get
 * the same steps, and must show the same after each. So what a simulation shows also holds with RocksDB.
 */
class BackendComparisonProperties {
    private static final int STEP_COUNT = 60;
    private static final int HOUR_MS = 3_600_000;

    /** When the real backend commits and flushes by itself. */
    enum Timing {
        ONLY_ON_REQUEST(new BackendConfig(HOUR_MS, 1_000_000, HOUR_MS, 64 << 20, 1 << 20, HOUR_MS)),
        COMMITS_AT_ONCE(new BackendConfig(0, 3, HOUR_MS, 64 << 20, 1 << 20, HOUR_MS)),
        /** With a buffer so small that large entries are committed, and flushed, in parts. */
        FLUSHES_AT_ONCE(new BackendConfig(0, 3, 0, 100_000, 1 << 20, HOUR_MS));

        @SuppressWarnings("ImmutableEnumChecker") // a record of numbers
        private final BackendConfig config;

        Timing(BackendConfig config) {
            this.config = config;
        }
    }

    @Property(tries = 18)
    void both_backends_show_the_same_through_flushes_crashes_snapshots_and_failing_writes(
            @ForAll long seed, @ForAll Timing timing) throws IOException {
        Path directory = InMemoryTempDir.create();
        try (Pair pair = new Pair(directory, timing.config, new Random(seed))) {
            for (int step = 0; step < STEP_COUNT; step++) {
                pair.step();
                pair.compare();
            }
        } finally {
            DurableFiles.deleteTree(directory);
        }
    }

    private static final class Pair implements AutoCloseable {
        private static final int[] VALUE_SIZES = {0, 1, 30, 300, 1_950, 2_001, 4_000};

        private final Path directory;
        private final BackendConfig config;
        private final Random random;
        private final CommitControl disk = CommitControl.allowing();
        private final SimulatedDatabase simulatedDisk = new SimulatedDatabase();
        private final QuietSurroundings surroundings = new QuietSurroundings();
        private final List<String> steps = new ArrayList<>();
        private DurableBackend real;
        private DurableBackend simulated;
        private long revision = 1;

        Pair(Path directory, BackendConfig config, Random random) {
            this.directory = directory;
            this.config = config;
            this.random = random;
            real = disk.openBackend(directory, config);
            simulated = new SimulatedBackend(simulatedDisk, surroundings);
        }

        void step() throws IOException {
            switch (random.nextInt(24)) {
                case 0, 1 -> flush();
                case 2, 3 -> removeHistory();
                case 4 -> crash();
                case 5 -> crashWithinLargeEntry();
                case 6 -> restart();
                case 7 -> exchangeSnapshots();
                case 8 -> writeToFullDisk();
                case 9 -> writeToBrokenDisk();
                default -> applyEntry();
            }
        }

        private void onBoth(Consumer<DurableBackend> action) {
            action.accept(real);
            action.accept(simulated);
        }

        private void applyEntry() {
            steps.add("entry");
            append(random.nextInt(4));
            for (int count = random.nextInt(3); count > 0; count--) {
                Table table = Table.values()[random.nextInt(Table.values().length)];
                byte[] key = key();
                byte[] value = bytes("value " + random.nextInt());
                boolean deletes = random.nextInt(3) == 0;
                onBoth(backend -> {
                    if (deletes) {
                        backend.delete(table, key);
                    } else {
                        backend.put(table, key, value);
                    }
                });
            }
            removeSome(random.nextInt(3));
            long index = simulated.appliedIndex() + 1;
            onBoth(backend -> backend.markApplied(index, 1 + index / 9));
        }

        private void append(int count) {
            revision++;
            for (int each = 0; each < count; each++) {
                int sub = each;
                MvccKeyValue record =
                        BackendFixtures.record(revision, sub, VALUE_SIZES[random.nextInt(VALUE_SIZES.length)]);
                onBoth(backend -> backend.append(revision, sub, record));
            }
        }

        /** Few keys, so that writes meet. The database stores a hash of the long ones. */
        private byte[] key() {
            return bytes("k".repeat(random.nextInt(4) > 0 ? 1 : 480) + random.nextInt(2));
        }

        private void removeSome(int count) {
            for (int each = 0; each < count; each++) {
                long main = revision - random.nextInt(8);
                int sub = random.nextInt(2);
                onBoth(backend -> backend.remove(Math.max(1, main), sub));
            }
        }

        /** A step of a compaction repeats the last index. An index cannot tell whether a crash has kept it. */
        private void removeHistory() {
            steps.add("compaction");
            removeSome(6);
            onBoth(backend -> backend.markApplied(backend.appliedIndex(), backend.appliedTerm()));
            compare();
            flush();
        }

        private void flush() {
            steps.add("flush");
            assertThat(real.flushAsync().join()).isEqualTo(surroundings.await(simulated.flushAsync()));
        }

        /** The real backend decides how much a crash keeps. The simulation must be able to keep the same. */
        private void crash() {
            steps.add("crash");
            long promisedIndex = Math.max(real.flushedIndex(), simulated.flushedIndex());
            disk.failFromNowOn(new IllegalStateException("the power is off"));
            real.close();
            disk.succeedFromNowOn();
            real = disk.openBackend(directory, config);

            assertThat(real.appliedIndex())
                    .as("the index after %s", steps)
                    .isBetween(promisedIndex, simulated.appliedIndex());
            simulatedDisk.contents().crash(real.appliedIndex());
            simulated = new SimulatedBackend(simulatedDisk, surroundings);
        }

        private void crashWithinLargeEntry() {
            steps.add("half an entry");
            append(40);
            flush();
            crash();
        }

        private void restart() {
            steps.add("restart");
            onBoth(DurableBackend::close);
            real = disk.openBackend(directory, config);
            simulatedDisk.contents().crash(simulated.flushedIndex());
            simulated = new SimulatedBackend(simulatedDisk, surroundings);
        }

        /** Each installs the snapshot of the other. */
        private void exchangeSnapshots() throws IOException {
            steps.add("snapshot");
            try (CopyStream ofReal = real.openSnapshot(bytes("members")).join();
                    CopyStream ofSimulated = surroundings.await(simulated.openSnapshot(bytes("members")))) {
                real = install(ofSimulated, real);
                simulated = install(ofReal, simulated);
            }
            assertThat(real.flushedIndex()).isEqualTo(simulated.flushedIndex());
            compare();
            applyEntry();
            compare();
            restart(); // the test can make only a database fail that it has opened itself
        }

        private DurableBackend install(CopyStream snapshot, DurableBackend old) throws IOException {
            try (old;
                    SnapshotReceiver receiver = old.snapshotReceiver()) {
                for (long offset = 0; !snapshot.isAtEnd(); ) {
                    offset = receiver.storeChunk(offset, snapshot.readNBytes(1 + random.nextInt(5_000)));
                }
                return old.replaceWith(receiver.finish());
            }
        }

        /** For a member, this is a flush that comes late, as any flush of the simulation may. */
        private void writeToFullDisk() {
            steps.add("full disk");
            disk.fillDisk();
            applyEntry();
            assertThatThrownBy(real::flush).isInstanceOf(UncheckedIOException.class);
            applyEntry();
            compare();
            if (random.nextBoolean()) {
                crash();
            } else {
                disk.succeedFromNowOn();
                flush();
            }
        }

        /** For a member, this is a crash. */
        private void writeToBrokenDisk() {
            steps.add("broken disk");
            flush();
            disk.failFromNowOn(new BackendException("Input/output error", null));
            applyEntry();
            assertThatThrownBy(real::flush).isInstanceOf(BackendException.class);
            compare();
            crash();
        }

        void compare() {
            assertThat(contentsOf(real)).as("the contents after %s", steps).isEqualTo(contentsOf(simulated));
            long[] mains =
                    random.longs(6, Math.max(0, revision - 12), revision + 2).toArray();
            int[] subs = random.ints(mains.length, 0, 3).toArray();
            Table table = Table.values()[random.nextInt(Table.values().length)];
            byte[] key = key();
            assertThat(singleReadsOf(real, mains, subs))
                    .as("single reads after %s", steps)
                    .isEqualTo(singleReadsOf(simulated, mains, subs));
            assertThat(real.get(table, key)).as("an entry after %s", steps).isEqualTo(simulated.get(table, key));
        }

        private static List<String> singleReadsOf(DurableBackend backend, long[] mains, int[] subs) {
            List<String> reads = new ArrayList<>();
            @Nullable MvccKeyValue[] together = backend.readMany(mains, subs);
            for (int index = 0; index < mains.length; index++) {
                reads.add(describe(together[index]) + ", " + describe(backend.read(mains[index], subs[index])));
            }
            return reads;
        }

        private static String describe(@Nullable MvccKeyValue record) {
            return record == null ? "none" : Arrays.toString(record.key()) + Arrays.hashCode(record.value());
        }

        @Override
        public void close() {
            real.close();
        }
    }
}
