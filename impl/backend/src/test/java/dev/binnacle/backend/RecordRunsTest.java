package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static dev.binnacle.backend.BackendFixtures.record;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.RecordRuns.Wanted;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.store.KeyValueSlice;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.PinnedRecords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which records one cursor reads, and that nobody can tell from the results. */
class RecordRunsTest {
    private final Database database;
    private final RocksBackend backend;

    RecordRunsTest(@TempDir Path directory) {
        database = new Database(directory, commitOnFlush(), DurableFiles.DISK);
        backend = RocksBackend.open(commitOnFlush(), database);
    }

    private void write(int revisionCount, int subCount, int valueSizeBytes) {
        for (int main = 1; main <= revisionCount; main++) {
            for (int sub = 0; sub < subCount; sub++) {
                backend.append(main, sub, record(main, sub, valueSizeBytes));
            }
        }
        backend.markApplied(1, 1);
        backend.flush();
    }

    /** Asks for the first records of revisions with this distance, the last one first. */
    private int countReadByCursor(int wantedCount, int distance) {
        List<Wanted> wanted = new ArrayList<>();
        for (int i = 0; i < wantedCount; i++) {
            wanted.add(0, new Wanted(new Revision(1 + (long) i * distance, 0), i));
        }
        int[] count = {0};
        RecordRuns.read(database.files(), wanted, (cursor, index) -> {
            count[0]++;
            assertThat(cursor.record().modRevision()).isEqualTo(1 + (long) index * distance);
            return cursor.record().value().length;
        });
        return count[0];
    }

    @ParameterizedTest
    @CsvSource({"23, 1, 10, 0", "24, 1, 10, 24", "30, 3, 10, 30", "30, 4, 10, 0", "30, 1, 5000, 30", "30, 2, 5000, 1"})
    void a_cursor_reads_only_many_records_that_are_close(int wantedCount, int distance, int sizeBytes, int readCount) {
        try (backend) {
            write(120, 1, sizeBytes);

            assertThat(countReadByCursor(wantedCount, distance)).isEqualTo(readCount);
        }
    }

    @ParameterizedTest
    @CsvSource({"10, 30", "100000, 1"})
    void a_cursor_gives_up_if_large_records_lie_between_small_ones(int otherSizeBytes, int readCount) {
        try (backend) {
            for (int main = 1; main <= 90; main++) {
                backend.append(main, 0, record(main, 0, main % 3 == 1 ? 10 : otherSizeBytes));
            }
            backend.markApplied(1, 1);
            backend.flush();

            assertThat(countReadByCursor(30, 3)).isEqualTo(readCount);
        }
    }

    @Test
    void a_cursor_gives_up_if_the_revisions_have_many_other_records() {
        try (backend) {
            write(30, 100, 10);

            assertThat(countReadByCursor(30, 1)).isEqualTo(1);
        }
    }

    @Test
    void a_cursor_gives_up_where_many_records_were_removed() throws IOException {
        try (backend) {
            write(30, 100, 10);
            for (int sub = 1; sub < 100; sub++) {
                backend.remove(1, sub);
            }
            backend.markApplied(2, 1);
            backend.openSnapshot(new byte[0]).join().close(); // commits without a flush

            assertThat(countReadByCursor(30, 1)).isEqualTo(1);
            assertThat(backend.readMany(LongStream.rangeClosed(1, 30).toArray(), new int[30]))
                    .doesNotContainNull();
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 10", "2, 300", "3, 3000", "4, 3000"})
    void repeated_missing_and_uncommitted_records_are_read_together_as_they_are_singly(long seed, int sizeBytes) {
        Random random = new Random(seed);
        try (backend) {
            write(200, 2, sizeBytes);
            List<Revision> wanted = new ArrayList<>();
            for (int main = 1; main <= 210; main++) {
                if (random.nextInt(20) == 0) {
                    backend.remove(main, 0);
                }
                for (int count = 1 + random.nextInt(6); count > 0; count--) {
                    wanted.add(new Revision(main, random.nextInt(3)));
                }
                if (main == 100) {
                    backend.markApplied(2, 1);
                    backend.flush();
                }
            }
            backend.append(205, 0, record(205, 0, sizeBytes));
            backend.markApplied(3, 1);
            Collections.shuffle(wanted, random);

            assertReadTogetherAsSingly(wanted);
        }
    }

    private void assertReadTogetherAsSingly(List<Revision> wanted) {
        long[] mains = wanted.stream().mapToLong(Revision::main).toArray();
        int[] subs = wanted.stream().mapToInt(Revision::sub).toArray();
        List<String> singly = wanted.stream()
                .map(at -> describe(backend.read(at.main(), at.sub())))
                .toList();

        assertThat(Arrays.stream(backend.readMany(mains, subs)).map(RecordRunsTest::describe))
                .isEqualTo(singly);
        try (PinnedRecords pinned = backend.pinRecords()) {
            @Nullable KeyValueSlice[] slices = pinned.read(mains, subs, ByteBuffer.allocateDirect(mains.length << 11));
            for (int i = 0; i < slices.length; i++) {
                if (!singly.get(i).isEmpty()) { // a pin may find a record whose removal is not committed
                    assertThat(describe(Objects.requireNonNull(slices[i]))).isEqualTo(singly.get(i));
                }
            }
        }
    }

    private static String describe(@Nullable MvccKeyValue record) {
        return record == null ? "" : describe(KeyValueSlice.of(record));
    }

    private static String describe(KeyValueSlice record) {
        return BackendFixtures.text(record.key())
                + List.of(record.createRevision(), record.modRevision(), record.version(), record.lease())
                + record.value().hashCode();
    }
}
