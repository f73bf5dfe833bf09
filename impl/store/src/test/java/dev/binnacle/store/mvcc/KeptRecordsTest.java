package dev.binnacle.store.mvcc;

import static dev.binnacle.store.TestCommands.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.TestCommands;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.storage.ForwardingBackend;
import dev.binnacle.store.storage.LentRecord;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The hash of a compacted store, which does not look up each key. */
class KeptRecordsTest implements ForwardingBackend {
    private final MemoryBackend memory = new MemoryBackend();
    private final KeySpace store = KeySpace.open(this, StoreConfig.DEFAULT);
    private boolean hasRemovedRecord;
    private int scanCount;

    @Override
    public StorageBackend delegate() {
        return memory;
    }

    /** The database of a snapshot from the leader may still have a record that this member has removed. */
    @Override
    public <V extends PartVisitor> void scanInParts(long throughMain, Supplier<V> visitors, Consumer<V> inOrder) {
        scanCount++;
        if (hasRemovedRecord) {
            V first = visitors.get();
            first.visit(2, 0, LentRecord.of(new MvccKeyValue(bytes("k0"), 2, 2, 1, bytes("v"), 0)));
            inOrder.accept(first);
        }
        memory.scanInParts(throughMain, visitors, inOrder);
    }

    private void apply(Command command) {
        store.apply(store.appliedIndex() + 1, 1, command);
    }

    @BeforeEach
    void compactAndChangeOneKey() {
        for (int i = 0; i < 200; i++) {
            apply(TestCommands.put("k" + i % 100, "v"));
        }
        apply(new Command.Compact(201));
        assertThat(store.compactStep(1000)).isFalse();
        apply(TestCommands.put("k7", "changed"));
    }

    @Test
    void the_records_are_read_once() {
        assertThat(store.view().hashKv(0).error()).isNull();
        assertThat(scanCount).isEqualTo(1);
    }

    @Test
    void a_record_that_the_index_lacks_does_not_change_the_hash() {
        View.HashKv expected = store.view().hashKv(0);
        hasRemovedRecord = true;

        assertThat(store.view().hashKv(0)).isEqualTo(expected);
        assertThat(scanCount).isEqualTo(3);
    }
}
