package dev.binnacle.store.mvcc;

import static dev.binnacle.store.TestCommands.bytes;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.store.CompactedException;
import dev.binnacle.store.KeyValueSlice;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.StoredKeys;
import dev.binnacle.store.ValueFormatter;
import dev.binnacle.store.storage.ForwardingBackend;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.PinnedRecords;
import dev.binnacle.store.storage.RecordHead;
import dev.binnacle.store.storage.StorageBackend;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordListTest implements ForwardingBackend {
    private final MemoryBackend memory = new MemoryBackend();
    private int pinCount;

    @Override
    public StorageBackend delegate() {
        return memory;
    }

    @Override
    public PinnedRecords pinRecords() {
        PinnedRecords pinned = memory.pinRecords();
        pinCount++;
        return new PinnedRecords() {
            @Override
            public @Nullable KeyValueSlice[] read(long[] mains, int[] subs, ByteBuffer buffer) {
                return pinned.read(mains, subs, buffer);
            }

            @Override
            public void close() {
                pinCount--;
            }
        };
    }

    /** Row n is at the revision (n + 10, n). The key {@code -} stands for an absent row. */
    private RecordList listOf(boolean isKeysOnly, String... keys) {
        RecordList list = new RecordList(this, isKeysOnly);
        for (int row = 0; row < keys.length; row++) {
            if (keys[row].equals("-")) {
                list.addAbsent();
            } else {
                var record = new MvccKeyValue(bytes(keys[row]), 2, row + 10L, 3, bytes("v" + row), 7);
                memory.append(record.modRevision(), row, record);
                list.addRecord(row, RecordHead.of(record));
            }
        }
        return list;
    }

    private static List<String> read(StoredKeys.Reader reader, int from, int to) {
        return Arrays.stream(reader.read(from, to, ByteBuffer.allocate(1_000)))
                .map(RecordListTest::describe)
                .toList();
    }

    private static String describe(@Nullable KeyValueSlice record) {
        return record == null ? "-" : new String(record.key(), ISO_8859_1) + "=" + ISO_8859_1.decode(record.value());
    }

    @ParameterizedTest
    @CsvSource({"0, 6, - a=v1 - - b=v4 c=v5", "1, 2, a=v1", "2, 4, - -", "3, 5, - b=v4"})
    void a_reader_gives_null_for_absent_rows_and_the_others_at_their_places(int from, int to, String expected) {
        try (StoredKeys.Reader reader =
                listOf(false, "-", "a", "-", "-", "b", "c").open()) {
            assertThat(String.join(" ", read(reader, from, to))).isEqualTo(expected);
        }
    }

    @Test
    void a_reader_keeps_its_records_from_a_compaction_until_it_is_closed() {
        try (StoredKeys.Reader reader = listOf(false, "a").open()) {
            memory.remove(10, 0);

            assertThat(read(reader, 0, 1)).containsExactly("a=v0");
            assertThat(pinCount).isOne();
        }
        assertThat(pinCount).isZero();
    }

    @Test
    void a_record_that_was_removed_before_the_read_counts_as_compacted() {
        RecordList list = listOf(false, "a", "b");
        memory.remove(11, 1);

        assertThatThrownBy(() -> list.read(0, 2)).isInstanceOf(CompactedException.class);
        try (StoredKeys.Reader reader = list.open()) {
            assertThatThrownBy(() -> read(reader, 0, 2)).isInstanceOf(CompactedException.class);
        }
    }

    @Test
    void a_list_of_keys_has_all_but_the_values_and_needs_no_record() {
        RecordList list = listOf(true, "a", "b");
        memory.remove(11, 1);

        assertThat(ValueFormatter.of(list.read(1, 2)))
                .isEqualTo(ValueFormatter.of(List.of(new MvccKeyValue(bytes("b"), 2, 11, 3, bytes(""), 7))));
        try (StoredKeys.Reader reader = list.open()) {
            assertThat(read(reader, 0, 2)).containsExactly("a=", "b=");
            assertThat(pinCount).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"false, c=v2 a=v0, 160", "true, c= a=, 216"})
    void a_selection_has_the_first_rows_of_an_order_and_takes_memory_only_for_them(
            boolean isKeysOnly, String expected, long heapBytes) {
        RecordList selected = listOf(isKeysOnly, "a", "b", "c").select(new int[] {2, 0, 1}, 2);

        try (StoredKeys.Reader reader = selected.open()) {
            assertThat(String.join(" ", read(reader, 0, selected.size()))).isEqualTo(expected);
        }
        assertThat(selected.heapBytes()).isEqualTo(heapBytes);
    }

    @Test
    void the_mark_of_a_tombstone_is_no_part_of_its_size() {
        RecordList list = listOf(false, "a", "-");

        list.addRecord(0, new RecordHead(bytes("a"), 0, 20, 0, 0, 0));

        assertThat(IntStream.range(0, 3).mapToObj(list::isTombstone)).containsExactly(false, false, true);
        assertThat(IntStream.range(0, 3).map(list::messageSizeBytes)).containsExactly(15, 0, 5);
        assertThat(list.messageSizeBytes()).isEqualTo(20);
    }
}
