package dev.binnacle.store.storage;

import dev.binnacle.store.Invariant;
import dev.binnacle.store.MvccKeyValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A backend in memory for simulation and tests that can simulate a power loss. It records how to undo the changes since
 * the last {@link #flush()}, so its memory use grows until the next one.
 */
public final class MemoryBackend implements StorageBackend {
    private static final int RECORD_OVERHEAD_BYTES = 64;

    private final Map<Table, Map<byte[], byte[]>> tables = new EnumMap<>(Table.class);
    // Records ascending by (main, sub). A removed record is null until the next flush.
    private long[] mains = new long[64];
    private int[] subs = new int[64];
    private @Nullable MvccKeyValue[] records = new MvccKeyValue[64];
    private int count;
    private int removedCount;
    private long usedBytes;
    private long fileBytes;

    private Boundary flushed = new Boundary(0, 0, 0, 0);
    private final List<Boundary> unflushed = new ArrayList<>();
    private final List<Runnable> undoActions = new ArrayList<>();

    /** @param undoCount number of undo actions up to this log entry */
    private record Boundary(long index, long term, int recordCount, int undoCount) {}

    public MemoryBackend() {
        for (Table table : Table.values()) {
            tables.put(table, new TreeMap<>(Arrays::compareUnsigned));
        }
    }

    @Override
    public synchronized void append(long main, int sub, MvccKeyValue record) {
        Invariant.check(
                count == 0 || compare(count - 1, main, sub) < 0, "records are appended in order", lastMain(), main);
        if (count == mains.length) {
            mains = Arrays.copyOf(mains, 2 * count);
            subs = Arrays.copyOf(subs, 2 * count);
            records = Arrays.copyOf(records, 2 * count);
        }
        mains[count] = main;
        subs[count] = sub;
        records[count] = record;
        count++;
        addUsedBytes(sizeBytes(record));
    }

    @Override
    public synchronized void remove(long main, int sub) {
        int slot = find(main, sub);
        MvccKeyValue record = slot < 0 ? null : records[slot];
        if (record != null) {
            records[slot] = null;
            removedCount++;
            addUsedBytes(-sizeBytes(record));
            undoActions.add(() -> {
                records[find(main, sub)] = record;
                removedCount--;
                addUsedBytes(sizeBytes(record));
            });
        }
    }

    @Override
    public synchronized void put(Table table, byte[] key, byte[] value) {
        byte[] before = table(table).put(key, value);
        undoActions.add(() -> restore(table, key, before));
    }

    @Override
    public synchronized void delete(Table table, byte[] key) {
        byte[] before = table(table).remove(key);
        undoActions.add(() -> restore(table, key, before));
    }

    @Override
    public synchronized void markApplied(long index, long term) {
        Invariant.check(index >= appliedIndex(), "applied indexes do not decrease", appliedIndex(), index);
        unflushed.add(new Boundary(index, term, count, undoActions.size()));
    }

    @Override
    public synchronized long appliedIndex() {
        return lastBoundary().index();
    }

    @Override
    public synchronized long appliedTerm() {
        return lastBoundary().term();
    }

    @Override
    public synchronized @Nullable MvccKeyValue read(long main, int sub) {
        int slot = find(main, sub);
        return slot < 0 ? null : records[slot];
    }

    @Override
    public synchronized void scan(long fromMain, long throughMain, RecordVisitor visitor) {
        int from = find(fromMain, 0);
        for (int slot = from < 0 ? ~from : from; slot < count && mains[slot] <= throughMain; slot++) {
            MvccKeyValue record = records[slot];
            if (record != null && !visitor.visit(mains[slot], subs[slot], record)) {
                return;
            }
        }
    }

    @Override
    public synchronized byte @Nullable [] get(Table table, byte[] key) {
        return table(table).get(key);
    }

    @Override
    public synchronized void forEach(Table table, EntryVisitor visitor) {
        table(table).forEach(visitor::visit);
    }

    @Override
    public synchronized Size size() {
        return new Size(fileBytes, usedBytes);
    }

    /** Makes everything up to the last applied log entry durable. */
    public synchronized void flush() {
        flushed = lastBoundary();
        unflushed.clear();
        undoActions.subList(0, flushed.undoCount()).clear();
        if (undoActions.isEmpty() && count == flushed.recordCount() && removedCount > count / 2) {
            compactRecords();
        }
        flushed = new Boundary(flushed.index(), flushed.term(), Math.min(flushed.recordCount(), count), 0);
    }

    /** Index of the last durable log entry. */
    public synchronized long flushedIndex() {
        return flushed.index();
    }

    /**
     * Simulates a power loss that keeps the log entries through {@code index}, which must not be below {@link
     * #flushedIndex}.
     */
    public synchronized void crash(long index) {
        Invariant.check(index >= flushed.index(), "a crash keeps flushed entries", flushed.index(), index);
        Boundary restored = flushed;
        for (Boundary boundary : unflushed) {
            restored = boundary.index() <= index ? boundary : restored;
        }
        for (int undo = undoActions.size() - 1; undo >= restored.undoCount(); undo--) {
            undoActions.get(undo).run();
        }
        for (int slot = restored.recordCount(); slot < count; slot++) {
            records[slot] = null;
        }
        count = restored.recordCount();
        removedCount = 0;
        undoActions.clear();
        unflushed.clear();
        flushed = new Boundary(restored.index(), restored.term(), count, 0);
    }

    private void compactRecords() {
        int kept = 0;
        for (int slot = 0; slot < count; slot++) {
            if (records[slot] != null) {
                mains[kept] = mains[slot];
                subs[kept] = subs[slot];
                records[kept++] = records[slot];
            }
        }
        Arrays.fill(records, kept, count, null);
        count = kept;
        removedCount = 0;
    }

    private Boundary lastBoundary() {
        return unflushed.isEmpty() ? flushed : unflushed.getLast();
    }

    private Map<byte[], byte[]> table(Table table) {
        return Objects.requireNonNull(tables.get(table));
    }

    private void restore(Table table, byte[] key, byte @Nullable [] value) {
        if (value == null) {
            table(table).remove(key);
        } else {
            table(table).put(key, value);
        }
    }

    private void addUsedBytes(long bytes) {
        usedBytes += bytes;
        fileBytes = Math.max(fileBytes, usedBytes);
    }

    private static long sizeBytes(MvccKeyValue record) {
        return RECORD_OVERHEAD_BYTES + record.key().length + (long) record.value().length;
    }

    private long lastMain() {
        return count == 0 ? 0 : mains[count - 1];
    }

    /** Array index of (main, sub), or the bitwise complement of its insertion point. */
    private int find(long main, int sub) {
        int low = 0;
        int high = count - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = compare(middle, main, sub);
            if (order < 0) {
                low = middle + 1;
            } else if (order > 0) {
                high = middle - 1;
            } else {
                return middle;
            }
        }
        return ~low;
    }

    private int compare(int slot, long main, int sub) {
        return mains[slot] != main ? Long.compare(mains[slot], main) : Integer.compare(subs[slot], sub);
    }
}
