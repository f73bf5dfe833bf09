package dev.binnacle.store.mvcc;

import static dev.binnacle.store.TestCommands.bytes;
import static dev.binnacle.store.TestCommands.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The estimate by which a member decides whether its heap has room for a write. */
class HeapEstimateTest {
    private static final int KEY_BYTES = 90;
    private static final int LEASE_BYTES = 450;

    private final MemoryBackend backend = new MemoryBackend();
    private final KeySpace store = KeySpace.open(backend, StoreConfig.DEFAULT);

    private long heapBytesAfter(Command command) {
        store.apply(store.appliedIndex() + 1, 1, command);
        assertThat(store.compactStep(100)).isFalse();
        return store.heapBytes();
    }

    private long heapBytesAfterRestart() {
        return KeySpace.open(backend, StoreConfig.DEFAULT).heapBytes();
    }

    @ParameterizedTest
    @CsvSource({"1, 90", "8, 90", "9, 98"})
    void a_key_counts_in_words_of_eight_bytes_and_its_value_not_at_all(int keyBytes, long expectedBytes) {
        assertThat(heapBytesAfter(put("k".repeat(keyBytes), "value"))).isEqualTo(expectedBytes);
        assertThat(heapBytesAfterRestart()).isEqualTo(expectedBytes);
    }

    @Test
    void older_changes_count_until_they_are_compacted() {
        List<Long> sizes = Stream.generate(() -> heapBytesAfter(put("k", "")) - KEY_BYTES)
                .limit(5)
                .toList();

        assertThat(sizes).containsExactly(0L, 48L, 80L, 80L, 144L);
        assertThat(heapBytesAfterRestart()).isEqualTo(KEY_BYTES + 144);
        assertThat(heapBytesAfter(new Command.Compact(4))).isEqualTo(KEY_BYTES + 80);
        assertThat(heapBytesAfter(new Command.Compact(6))).isEqualTo(KEY_BYTES);
    }

    @Test
    void a_lease_and_each_of_its_keys_count_until_it_is_revoked_and_compacted() {
        assertThat(heapBytesAfter(new Command.LeaseGrant(1, 10))).isEqualTo(LEASE_BYTES);
        assertThat(heapBytesAfter(new Command.LeaseGrant(2, 10))).isEqualTo(2 * LEASE_BYTES);
        assertThat(heapBytesAfter(new TxnOp.Put(bytes("k"), bytes(""), 1, false, false, false)))
                .isEqualTo(2 * LEASE_BYTES + KEY_BYTES + 24);

        heapBytesAfter(new Command.LeaseRevoke(1));
        heapBytesAfter(put("other", ""));

        assertThat(heapBytesAfter(new Command.Compact(4))).isEqualTo(LEASE_BYTES + KEY_BYTES);
    }

    @Test
    void a_record_without_a_key_takes_no_memory_and_is_no_key() {
        backend.append(9, 0, new MvccKeyValue(bytes(""), 9, 9, 1, bytes(""), 0));

        KeySpace restored = KeySpace.open(backend, StoreConfig.DEFAULT);

        assertThat(restored.heapBytes()).isZero();
        assertThat(restored.view().range(RangeQuery.single(bytes(""))))
                .isEqualTo(new StoreResponse(9, new Result.Range(List.of(), false, 0)));
    }
}
