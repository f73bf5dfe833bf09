package dev.binnacle.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.ApplyResult;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.TestCommands;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.storage.MemoryBackend;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The work and the memory of an operation follow what it changes, not the size of the store. */
class CostTest {
    private static final int KEY_COUNT = 10_000;

    private final MemoryBackend backend = new MemoryBackend();
    private final KeySpace store = KeySpace.open(backend, new StoreConfig(Long.MAX_VALUE, 0));
    private int inspectedCount;

    private ApplyResult apply(Command command) {
        return store.apply(store.appliedIndex() + 1, 1, command);
    }

    private void putKeys(int count) {
        IntStream.range(0, count).forEach(key -> apply(TestCommands.put("key" + key, "v")));
    }

    /** Returns the number of steps of 100 records. */
    private int compact() {
        apply(new Command.Compact(store.view().revision()));
        int stepCount = 1;
        while (store.compactStep(100)) {
            stepCount++;
        }
        return stepCount;
    }

    @Test
    void a_compaction_visits_only_the_records_since_the_previous_one() {
        putKeys(KEY_COUNT);
        compact();
        putKeys(150);

        assertThat(compact()).isEqualTo(2);
        assertThat(store.removedRecordCount()).isEqualTo(150);
    }

    @Test
    void a_huge_revision_is_compacted_in_steps_and_returns_its_memory() {
        putKeys(KEY_COUNT);
        long fullBytes = store.heapBytes();
        compact();

        apply(new TxnOp.DeleteRange(KeyRange.all(), false));
        assertThat(store.heapBytes()).isEqualTo(fullBytes);
        assertThat(KeySpace.open(backend, StoreConfig.DEFAULT).heapBytes()).isEqualTo(store.heapBytes());
        putKeys(1);

        assertThat(compact()).isGreaterThanOrEqualTo(KEY_COUNT / 100);
        assertThat(store.heapBytes()).isEqualTo(fullBytes / KEY_COUNT);
    }

    @Test
    void the_events_of_puts_that_keep_large_values_are_complete() {
        List<String> keys = List.of("a", "b", "c");
        keys.forEach(key -> apply(TestCommands.put(key, key.repeat(1 << 20))));
        List<TxnOp> puts = keys.stream()
                .<TxnOp>map(key -> new TxnOp.Put(TestCommands.bytes(key), new byte[0], 0, false, true, false))
                .toList();

        ApplyResult result = apply(new TxnOp.Txn(List.of(), puts, List.of()));

        assertThat(result.copiedBytes()).isEqualTo(3 << 20);
        assertThat(result.events())
                .extracting(event -> event.kv())
                .extracting(MvccKeyValue::value)
                .extracting(value -> (char) value[value.length - 1] + ":" + value.length)
                .containsExactly("a:1048576", "b:1048576", "c:1048576");
    }

    private final class CreatedAt implements KeyTree.Counted {
        private final long created;

        CreatedAt(long created) {
            this.created = created;
        }

        @Override
        public boolean isCounted() {
            return true;
        }

        @Override
        public long unchangedSince() {
            return created;
        }

        @Override
        public boolean wasCountedAt(long revision) {
            inspectedCount++;
            return revision >= created;
        }
    }

    @Test
    void a_count_at_an_earlier_revision_looks_only_near_the_keys_that_were_created_since() {
        KeyTree<CreatedAt> tree = new KeyTree<>();
        for (int revision = 1; revision <= KEY_COUNT; revision++) {
            tree.put(
                    ByteBuffer.allocate(Integer.BYTES)
                            .putInt(revision * 0x9E3779B1)
                            .array(),
                    new CreatedAt(revision));
        }

        assertThat(tree.count(new byte[0], null, KEY_COUNT - 5)).isEqualTo(KEY_COUNT - 5);
        assertThat(inspectedCount).isLessThan(200);
        for (int revision = 0; revision < KEY_COUNT; revision += 333) {
            assertThat(tree.count(new byte[0], null, revision)).isEqualTo(revision);
        }
    }
}
