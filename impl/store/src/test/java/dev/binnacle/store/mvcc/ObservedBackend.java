package dev.binnacle.store.mvcc;

import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.ForwardingBackend;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A backend in memory that counts how its records are read. */
final class ObservedBackend implements ForwardingBackend {
    final MemoryBackend memory = new MemoryBackend();
    final List<Integer> batchCounts = new ArrayList<>();
    int readCount;

    /** Runs once, before the next scan of records with their values. */
    Runnable beforeScan = () -> {};

    @Override
    public StorageBackend delegate() {
        return memory;
    }

    @Override
    public @Nullable MvccKeyValue read(long main, int sub) {
        readCount++;
        return memory.read(main, sub);
    }

    @Override
    public @Nullable MvccKeyValue[] readMany(long[] mains, int[] subs) {
        batchCounts.add(mains.length);
        return memory.readMany(mains, subs);
    }

    @Override
    public void scan(long fromMain, long throughMain, RecordVisitor visitor) {
        runBeforeScan();
        memory.scan(fromMain, throughMain, visitor);
    }

    @Override
    public <V extends PartVisitor> void scanInParts(long throughMain, Supplier<V> visitors, Consumer<V> inOrder) {
        runBeforeScan();
        memory.scanInParts(throughMain, visitors, inOrder);
    }

    private void runBeforeScan() {
        Runnable task = beforeScan;
        beforeScan = () -> {};
        task.run();
    }
}
