package dev.binnacle.inspect.keys;

import dev.binnacle.inspect.source.StoredRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * The keys of a state with their sizes, without their values. A key needs about 60 bytes of memory and its own length,
 * so that a million keys fit into a small heap. Keys are referred to by their number, in the order of their first
 * write.
 */
public final class KeyIndex {
    private static final int CAPACITY_MIN = 1024;
    private static final int DELETED = -1;

    private final ByteStrings keys = new ByteStrings();
    private final boolean hashesValues;
    private int[] currentSizes = new int[CAPACITY_MIN];
    private long[] storedSizes = new long[CAPACITY_MIN];
    private int[] recordCounts = new int[CAPACITY_MIN];
    private long[] versions = new long[CAPACITY_MIN];
    private long[] revisions = new long[CAPACITY_MIN];
    private long[] valueHashes;

    private long currentBytes;
    private long storedBytes;
    private int currentCount;

    /** @param hashesValues whether {@link #valueHash} is needed */
    public KeyIndex(boolean hashesValues) {
        this.hashesValues = hashesValues;
        this.valueHashes = new long[hashesValues ? CAPACITY_MIN : 0];
    }

    /** Adds a record. Records must be added in the order of their revisions. */
    public void add(StoredRecord record) {
        int key = numberOf(record.key());
        if (currentSizes[key] != DELETED) {
            currentBytes -= currentSizes[key];
            currentCount--;
        }
        storedBytes += record.sizeBytes();
        storedSizes[key] += record.sizeBytes();
        recordCounts[key]++;
        revisions[key] = record.main();
        currentSizes[key] = DELETED;
        if (!record.isDeletion()) {
            currentSizes[key] = record.sizeBytes();
            currentBytes += record.sizeBytes();
            currentCount++;
            versions[key] = record.version();
            if (hashesValues) {
                valueHashes[key] = hash(record);
            }
        }
    }

    private static long hash(StoredRecord record) {
        StoredRecord.Slice value = record.slice();
        CRC32 high = new CRC32();
        CRC32C low = new CRC32C();
        high.update(value.bytes(), value.offset(), value.sizeBytes());
        low.update(value.bytes(), value.offset(), value.sizeBytes());
        return high.getValue() << Integer.SIZE | low.getValue();
    }

    private int numberOf(byte[] key) {
        int known = keys.count();
        int number = keys.numberOf(key, key.length);
        if (number == known) {
            if (number == currentSizes.length) {
                grow(number + number / 2);
            }
            currentSizes[number] = DELETED;
        }
        return number;
    }

    private void grow(int capacity) {
        currentSizes = Arrays.copyOf(currentSizes, capacity);
        storedSizes = Arrays.copyOf(storedSizes, capacity);
        recordCounts = Arrays.copyOf(recordCounts, capacity);
        versions = Arrays.copyOf(versions, capacity);
        revisions = Arrays.copyOf(revisions, capacity);
        valueHashes = hashesValues ? Arrays.copyOf(valueHashes, capacity) : valueHashes;
    }

    /** Number of keys, deleted ones included. */
    public int count() {
        return keys.count();
    }

    /** Number of keys that exist in the newest revision. */
    public int currentCount() {
        return currentCount;
    }

    /** Size of the newest versions of all keys that exist. */
    public long currentBytes() {
        return currentBytes;
    }

    /** Size of all records. */
    public long storedBytes() {
        return storedBytes;
    }

    public byte[] key(int number) {
        return keys.get(number);
    }

    public String name(int number) {
        return keys.text(number);
    }

    public boolean isDeleted(int number) {
        return currentSizes[number] == DELETED;
    }

    /** Size of the newest version; 0 if the key is deleted. */
    public int currentBytes(int number) {
        return Math.max(0, currentSizes[number]);
    }

    /** Size of all stored versions. */
    public long storedBytes(int number) {
        return storedSizes[number];
    }

    /** Number of stored versions, deletions included. */
    public int recordCount(int number) {
        return recordCounts[number];
    }

    /** Number of writes since the key was created, compacted ones included. */
    public long version(int number) {
        return versions[number];
    }

    /** Revision of the last change. */
    public long revision(int number) {
        return revisions[number];
    }

    /** A hash of the newest value. */
    public long valueHash(int number) {
        return valueHashes[number];
    }

    /** The numbers of all keys, in the order of the keys. */
    public int[] sorted() {
        return keys.sorted();
    }

    /** The numbers of the keys with the largest values, the largest first. Keys with the value 0 are left out. */
    public List<Integer> top(int limit, IntToLongFunction value) {
        List<Integer> top = new ArrayList<>();
        long smallest = 0;
        for (int number = 0; number < count(); number++) {
            if (value.applyAsLong(number) > smallest) {
                top.add(number);
                if (top.size() >= 2 * limit) {
                    cut(top, limit, value);
                    smallest = value.applyAsLong(top.getLast());
                }
            }
        }
        cut(top, limit, value);
        return top;
    }

    private static void cut(List<Integer> top, int limit, IntToLongFunction value) {
        top.sort((one, other) -> Long.compare(value.applyAsLong(other), value.applyAsLong(one)));
        if (top.size() > limit) {
            top.subList(limit, top.size()).clear();
        }
    }
}
