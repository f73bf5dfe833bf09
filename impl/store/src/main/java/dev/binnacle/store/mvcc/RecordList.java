package dev.binnacle.store.mvcc;

import dev.binnacle.store.CompactedException;
import dev.binnacle.store.FixedSizes;
import dev.binnacle.store.KeyValueSlice;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoredKeys;
import dev.binnacle.store.storage.PinnedRecords;
import dev.binnacle.store.storage.RecordHead;
import dev.binnacle.store.storage.StorageBackend;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The positions and sizes of the records that a read has selected. It refers to no node of the index, so a slow client
 * keeps no outdated index in memory. It is filled by one thread, and not changed once it is part of a result.
 */
final class RecordList implements StoredKeys {
    static final int ROW_BYTES = 16;
    static final int KEY_ONLY_ROW_BYTES = ROW_BYTES + 28;

    private static final byte[] NO_VALUE = {};
    private static final int OBJECT_BYTES = 128;
    private static final int BATCH_COUNT_MAX = 4096;
    private static final int BATCH_BYTES_MAX = 1 << 20;
    private static final long TOMBSTONE_BIT = 1L << 31;

    private final StorageBackend backend;
    private final LongColumn mains = new LongColumn();

    /** The sub revision in the upper half; below it the bit of a tombstone, and the size. */
    private final LongColumn subsAndSizes = new LongColumn();

    private final @Nullable KeysOnly keysOnly;
    private long messageSizeBytes;

    /** The record of each row, if the list no longer needs the backend. */
    private MvccKeyValue @Nullable [] held;

    /** What a list without values has in memory, so that it reads no record. The keys are shared with the index. */
    private record KeysOnly(List<byte[]> keys, LongColumn createRevisions, LongColumn versions, LongColumn leases) {}

    RecordList(StorageBackend backend, boolean isKeysOnly) {
        this.backend = backend;
        this.keysOnly = isKeysOnly
                ? new KeysOnly(new ArrayList<>(), new LongColumn(), new LongColumn(), new LongColumn())
                : null;
    }

    /** For a list with values. */
    void addPut(KeyHistory.Change change) {
        addRow(change.main(), change.sub(), change.sizeBytes());
    }

    void addRecord(int sub, RecordHead head) {
        addRow(head.modRevision(), sub, head.messageSizeBytes() | (head.version() == 0 ? TOMBSTONE_BIT : 0));
        if (keysOnly != null) {
            keysOnly.keys.add(head.key());
            keysOnly.createRevisions.add(head.createRevision());
            keysOnly.versions.add(head.version());
            keysOnly.leases.add(head.lease());
        }
    }

    /** Adds an element that is read as null. */
    void addAbsent() {
        addRow(0, 0, 0);
    }

    private void addRow(long main, int sub, long bitAndSize) {
        mains.add(main);
        subsAndSizes.add(((long) sub << Integer.SIZE) | bitAndSize);
        messageSizeBytes += bitAndSize & Integer.MAX_VALUE;
    }

    /** A list of the first {@code count} of the rows that {@code order} names. */
    RecordList select(int[] order, int count) {
        RecordList selected = new RecordList(backend, keysOnly != null);
        for (int rank = 0; rank < count; rank++) {
            int row = order[rank];
            if (keysOnly == null) {
                selected.addRow(mainAt(row), subAt(row), messageSizeBytes(row));
            } else {
                selected.addRecord(subAt(row), RecordHead.of(keyAt(keysOnly, row)));
            }
        }
        MvccKeyValue[] records = held;
        if (records != null) {
            selected.held =
                    Arrays.stream(order, 0, count).mapToObj(row -> records[row]).toArray(MvccKeyValue[]::new);
        }
        return selected;
    }

    /** Keeps the records of all rows in memory. No row may be added afterwards. */
    void hold(List<MvccKeyValue> records) {
        held = records.toArray(MvccKeyValue[]::new);
    }

    boolean isKeysOnly() {
        return keysOnly != null;
    }

    long mainAt(int row) {
        return mains.get(row);
    }

    int subAt(int row) {
        return (int) (subsAndSizes.get(row) >>> Integer.SIZE);
    }

    /** Of all elements. */
    long messageSizeBytes() {
        return messageSizeBytes;
    }

    @Override
    public int messageSizeBytes(int index) {
        return (int) subsAndSizes.get(index) & Integer.MAX_VALUE;
    }

    @Override
    public long modRevision(int index) {
        return mainAt(index);
    }

    @Override
    public boolean isTombstone(int index) {
        return (subsAndSizes.get(index) & TOMBSTONE_BIT) != 0;
    }

    @Override
    public long heapBytes() {
        return positionBytes() + (held == null ? 0 : recordBytes());
    }

    /** The memory that the records take when they are read. */
    long recordBytes() {
        return messageSizeBytes + (long) size() * Result.KEY_OVERHEAD_BYTES;
    }

    long positionBytes() {
        return OBJECT_BYTES + (long) size() * (keysOnly == null ? ROW_BYTES : KEY_ONLY_ROW_BYTES);
    }

    @Override
    public int size() {
        return mains.size();
    }

    @Override
    public List<MvccKeyValue> read(int from, int to) {
        List<MvccKeyValue> records = new ArrayList<>(to - from);
        while (from + records.size() < to) {
            for (MvccKeyValue record : readBatch(row -> row, from + records.size(), to)) {
                records.add(require(record));
            }
        }
        return records;
    }

    /**
     * Reads the rows of the first places from {@code from} on and before {@code to}: as many as fit into a batch, and
     * at least one. An element is null if the backend lacks its record.
     */
    @Nullable
    MvccKeyValue[] readBatch(IntUnaryOperator rowOfPlace, int from, int to) {
        MvccKeyValue[] records = held;
        if (records != null) {
            return IntStream.range(from, to)
                    .mapToObj(place -> records[rowOfPlace.applyAsInt(place)])
                    .toArray(MvccKeyValue[]::new);
        }
        int count = batchCount(rowOfPlace, from, to);
        KeysOnly columns = keysOnly;
        if (columns != null) {
            MvccKeyValue[] keys = new MvccKeyValue[count];
            Arrays.setAll(keys, i -> keyAt(columns, rowOfPlace.applyAsInt(from + i)));
            return keys;
        }
        long[] batchMains = new long[count];
        int[] batchSubs = new int[count];
        for (int i = 0; i < count; i++) {
            int row = rowOfPlace.applyAsInt(from + i);
            batchMains[i] = mainAt(row);
            batchSubs[i] = subAt(row);
        }
        return backend.readMany(batchMains, batchSubs);
    }

    private int batchCount(IntUnaryOperator rowOfPlace, int from, int to) {
        int countMax = Math.min(to - from, FixedSizes.choose(BATCH_COUNT_MAX, 3));
        long sizeBytes = 0;
        for (int count = 0; count < countMax; count++) {
            sizeBytes += messageSizeBytes(rowOfPlace.applyAsInt(from + count));
            if (count > 0 && sizeBytes > FixedSizes.choose(BATCH_BYTES_MAX, 64)) {
                return count;
            }
        }
        return countMax;
    }

    private MvccKeyValue keyAt(KeysOnly columns, int row) {
        return new MvccKeyValue(
                columns.keys.get(row),
                columns.createRevisions.get(row),
                mainAt(row),
                columns.versions.get(row),
                NO_VALUE,
                columns.leases.get(row));
    }

    private static <T> T require(@Nullable T record) {
        if (record == null) {
            throw new CompactedException();
        }
        return record;
    }

    /** Fills the arrays with the rows from {@code from} on that are not absent. */
    private void copyPositions(int from, long[] targetMains, int[] targetSubs) {
        for (int row = from, count = 0; count < targetMains.length; row++) {
            if (messageSizeBytes(row) > 0) {
                targetMains[count] = mainAt(row);
                targetSubs[count++] = subAt(row);
            }
        }
    }

    @Override
    public Reader open() {
        return keysOnly == null && held == null ? new PinnedReader(backend.pinRecords()) : new MemoryReader();
    }

    private final class PinnedReader implements Reader {
        private final PinnedRecords records;

        PinnedReader(PinnedRecords records) {
            this.records = records;
        }

        @Override
        public @Nullable KeyValueSlice[] read(int from, int to, ByteBuffer buffer) {
            int presentCount = 0;
            for (int row = from; row < to; row++) {
                presentCount += messageSizeBytes(row) > 0 ? 1 : 0;
            }
            long[] batchMains = new long[presentCount];
            int[] batchSubs = new int[presentCount];
            copyPositions(from, batchMains, batchSubs);
            @Nullable KeyValueSlice[] present = records.read(batchMains, batchSubs, buffer);
            @Nullable KeyValueSlice[] elements = new KeyValueSlice[to - from];
            for (int row = from, next = 0; row < to; row++) {
                elements[row - from] = messageSizeBytes(row) > 0 ? require(present[next++]) : null;
            }
            return elements;
        }

        @Override
        public void close() {
            records.close();
        }
    }

    private final class MemoryReader implements Reader {
        @Override
        public @Nullable KeyValueSlice[] read(int from, int to, ByteBuffer buffer) {
            return RecordList.this.read(from, to).stream()
                    .map(KeyValueSlice::of)
                    .toArray(KeyValueSlice[]::new);
        }

        @Override
        public void close() {}
    }
}
