package dev.binnacle.store.mvcc;

import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A backend in memory that counts how its records are read. */
final class ObservedBackend implements StorageBackend {
    final MemoryBackend memory = new MemoryBackend();
    final List<Integer> batchCounts = new ArrayList<>();
    int readCount;

    /** Runs once, before the next scan. */
    Runnable beforeScan = () -> {};

    @Override
    public void append(long main, int sub, MvccKeyValue record) {
        memory.append(main, sub, record);
    }

    @Override
    public void remove(long main, int sub) {
        memory.remove(main, sub);
    }

    @Override
    public void put(Table table, byte[] key, byte[] value) {
        memory.put(table, key, value);
    }

    @Override
    public void delete(Table table, byte[] key) {
        memory.delete(table, key);
    }

    @Override
    public void markApplied(long index, long term) {
        memory.markApplied(index, term);
    }

    @Override
    public long appliedIndex() {
        return memory.appliedIndex();
    }

    @Override
    public long appliedTerm() {
        return memory.appliedTerm();
    }

    @Override
    public @Nullable MvccKeyValue read(long main, int sub) {
        readCount++;
        return memory.read(main, sub);
    }

    @Override
    public @Nullable MvccKeyValue[] readMany(long[] mains, int[] subs, long sizeBytesMax) {
        batchCounts.add(mains.length);
        return memory.readMany(mains, subs, sizeBytesMax);
    }

    @Override
    public void scan(long fromMain, long throughMain, RecordVisitor visitor) {
        Runnable task = beforeScan;
        beforeScan = () -> {};
        task.run();
        memory.scan(fromMain, throughMain, visitor);
    }

    @Override
    public byte @Nullable [] get(Table table, byte[] key) {
        return memory.get(table, key);
    }

    @Override
    public void forEach(Table table, EntryVisitor visitor) {
        memory.forEach(table, visitor);
    }

    @Override
    public Size size() {
        return memory.size();
    }
}
