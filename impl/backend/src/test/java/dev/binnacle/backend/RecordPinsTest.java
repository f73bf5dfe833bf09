package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static dev.binnacle.backend.BackendFixtures.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backend.file.Revision;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.store.KeyValueSlice;
import dev.binnacle.store.storage.PinnedRecords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordPinsTest {
    @TempDir
    Path directory = Path.of("set by JUnit");

    /** The record of revision 1 is in the files, and that of revision 2 only in the write buffer. */
    private RocksBackend open(String name) {
        RocksBackend backend = RocksBackend.open(directory.resolve(name), commitOnFlush());
        backend.append(1, 0, record(1, 0, 10));
        backend.markApplied(1, 1);
        backend.flush();
        backend.append(2, 0, record(2, 0, 20));
        backend.markApplied(2, 1);
        return backend;
    }

    private static List<Integer> valueSizes(PinnedRecords pinned) {
        List<Integer> together = valueSizes(pinned, ByteBuffer.allocate(0));
        assertThat(valueSizes(pinned, ByteBuffer.allocateDirect(1 << 16)))
                .as("read into a buffer")
                .isEqualTo(together);
        return together;
    }

    private static List<Integer> valueSizes(PinnedRecords pinned, ByteBuffer buffer) {
        return Arrays.stream(pinned.read(new long[] {1, 2}, new int[] {0, 0}, buffer))
                .map(record -> record == null ? -1 : record.value().remaining())
                .toList();
    }

    @Test
    void the_first_large_record_of_a_response_stays_in_the_cache_and_the_later_ones_do_not() {
        try (RocksBackend backend = open("a")) {
            for (int main = 3; main <= 5; main++) {
                backend.append(main, 0, record(main, 0, 100_000));
                backend.markApplied(main, 1);
            }
            backend.flush();
            long bytesBefore = backend.nativeMemoryBytes();

            try (PinnedRecords pinned = backend.pinRecords()) {
                for (int main = 3; main <= 5; main++) {
                    pinned.read(new long[] {main}, new int[] {0}, ByteBuffer.allocateDirect(200_000));
                }
            }

            assertThat(backend.nativeMemoryBytes() - bytesBefore).isBetween(100_000L, 150_000L);
        }
    }

    @Test
    void large_records_are_read_into_the_buffer_as_far_as_they_fit() {
        try (RocksBackend backend = open("a")) {
            backend.append(3, 0, record(3, 0, 5_000));
            backend.append(3, 1, record(3, 1, 5_000));
            backend.markApplied(3, 1);
            backend.flush();
            try (PinnedRecords pinned = backend.pinRecords()) {
                var slices = pinned.read(new long[] {3, 3}, new int[] {0, 1}, ByteBuffer.allocateDirect(8_000));

                assertThat(slices).extracting(slice -> slice.value().isDirect()).containsExactly(true, false);
                assertThat(slices)
                        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("value")
                        .containsExactly(KeyValueSlice.of(record(3, 0, 5_000)), KeyValueSlice.of(record(3, 1, 5_000)));
                assertThat(slices)
                        .extracting(KeyValueSlice::value)
                        .containsExactly(
                                ByteBuffer.wrap(record(3, 0, 5_000).value()),
                                ByteBuffer.wrap(record(3, 1, 5_000).value()));
            }
        }
    }

    @Test
    void pinned_records_outlive_their_removal_and_a_rewrite_of_the_files() {
        try (RocksBackend backend = open("a");
                PinnedRecords pinned = backend.pinRecords()) {
            backend.remove(1, 0);
            backend.remove(2, 0);
            backend.markApplied(3, 1);
            backend.defragment().join();

            assertThat(valueSizes(pinned)).containsExactly(10, 20);
            try (PinnedRecords later = backend.pinRecords()) {
                assertThat(valueSizes(later)).containsExactly(-1, -1);
            }
        }
    }

    @Test
    void closed_pins_hold_nothing() {
        try (RocksBackend backend = open("a")) {
            List<PinnedRecords> saved = List.of(backend.pinRecords(), backend.pinRecords());
            backend.remove(1, 0);
            PinnedRecords unsaved = backend.pinRecords();

            saved.forEach(PinnedRecords::close);
            unsaved.close();
            unsaved.close();
            backend.remove(2, 0);

            assertThat(backend.openReadCount()).isZero();
        }
    }

    @Test
    void an_open_pin_does_not_keep_the_backend_from_closing() {
        RocksBackend backend = open("a");
        PinnedRecords pinned = backend.pinRecords();
        backend.remove(2, 0);
        backend.markApplied(3, 1);

        backend.close();

        assertThatThrownBy(() -> valueSizes(pinned)).hasMessage("the backend is closed");
    }

    @Test
    void pinned_records_outlive_the_installation_of_a_snapshot() throws IOException {
        RocksBackend old = open("follower");
        try (RocksBackend leader = open("leader");
                PinnedRecords pinned = old.pinRecords();
                RocksBackend installed = old.replaceWith(BackendFixtures.send(leader, old.snapshotReceiver()))) {
            old.close();

            assertThat(installed.appliedIndex()).isEqualTo(2);
            assertThat(valueSizes(pinned)).containsExactly(10, 20);
        }
    }

    @ParameterizedTest
    @CsvSource({"435, -1", "436, 11"})
    void all_pins_together_save_only_a_limited_size_of_uncommitted_records(long savedBytesMax, int secondSize) {
        Database database = new Database(directory, commitOnFlush(), DurableFiles.DISK);
        try (RocksBackend empty = RocksBackend.open(commitOnFlush(), database)) {
            WriteBuffer buffer = new WriteBuffer(StoredState.EMPTY);
            buffer.append(new Revision(1, 0), record(1, 0, 11)); // 218 bytes with its key and its objects
            buffer.append(new Revision(2, 0), record(2, 0, 11));
            RecordPins pins = new RecordPins(empty, buffer, database.files(), savedBytesMax);
            Supplier<PinnedRecords> savedPin = () -> {
                database.files().acquire();
                PinnedRecords pinned = pins.pin(2);
                pins.beforeRemoval();
                return pinned;
            };

            for (int round = 0; round < 2; round++) {
                try (PinnedRecords first = savedPin.get();
                        PinnedRecords second = savedPin.get()) {
                    assertThat(valueSizes(first)).containsExactly(11, secondSize);
                    assertThat(valueSizes(second)).containsExactly(-1, -1);
                }
            }
        }
    }
}
