package dev.binnacle.backend;

import dev.binnacle.backend.RocksFiles.Family;
import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.backend.file.KeyValueCodec;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.backend.file.TableEntry;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** Writes that reach the database together or not at all. It keeps the count of the bytes in use. */
final class Commit implements AutoCloseable {
    private static final int REMOVALS_PER_READ = 256;
    private static final int HEADS_BYTES_MAX = 1 << 20;
    private static final int RESERVED_BYTES_MAX = 8 << 20;

    private final RocksFiles files;
    private final WriteBatch batch;
    private final Map<ByteBuffer, Integer> entrySizes = new HashMap<>(); // of the table entries in this commit
    private final List<Revision> removalsOfUnknownSize = new ArrayList<>();
    private long usedBytes;
    private long removedBytes;

    /** @param usedBytes before this commit */
    Commit(RocksFiles files, long usedBytes) {
        this(files, usedBytes, 0);
    }

    /** @param expectedBytes of the writes. RocksDB copies the whole batch each time that it outgrows its memory. */
    Commit(RocksFiles files, long usedBytes, long expectedBytes) {
        this.files = files;
        this.batch = new WriteBatch((int) Math.min(RESERVED_BYTES_MAX, expectedBytes + expectedBytes / 4));
        this.usedBytes = usedBytes;
    }

    void append(Revision at, byte[] stored) {
        byte[] key = at.encode();
        set(Family.RECORDS, key, stored);
        set(Family.HEADS, key, KeyValueCodec.head(stored));
        usedBytes += stored.length;
    }

    /** Removes a record of an earlier commit, if it exists. */
    void remove(Revision at) {
        removalsOfUnknownSize.add(at);
        if (removalsOfUnknownSize.size() == REMOVALS_PER_READ) {
            finishRemovals();
        }
    }

    /** A compaction removes neighbouring records, whose heads are read much quicker together. */
    private void finishRemovals() {
        if (removalsOfUnknownSize.isEmpty()) {
            return;
        }
        List<byte[]> keys = removalsOfUnknownSize.stream().map(Revision::encode).toList();
        List<byte @Nullable []> heads = files.getMany(Family.HEADS, keys, HEADS_BYTES_MAX);
        for (int i = 0; i < keys.size(); i++) {
            byte[] head = heads.get(i);
            head = head != null ? head : files.get(Family.HEADS, keys.get(i));
            if (head != null) {
                remove(removalsOfUnknownSize.get(i), KeyValueCodec.sizeBytes(head));
            }
        }
        removalsOfUnknownSize.clear();
    }

    /** Removes a record that exists with this size, in this commit or an earlier one. */
    void remove(Revision at, long sizeBytes) {
        byte[] key = at.encode();
        set(Family.RECORDS, key, null);
        set(Family.HEADS, key, null);
        usedBytes -= sizeBytes;
        removedBytes += sizeBytes;
    }

    /** @param value null to delete the entry */
    void set(Table table, byte[] key, byte @Nullable [] value) {
        byte[] databaseKey = RocksFiles.keyOf(table, key);
        byte[] stored = value == null ? null : new TableEntry(key, value).encode();
        Integer sizeBefore = entrySizes.put(ByteBuffer.wrap(databaseKey), sizeOf(stored));
        usedBytes += sizeOf(stored) - (sizeBefore != null ? sizeBefore : sizeOf(files.get(Family.TABLES, databaseKey)));
        set(Family.TABLES, databaseKey, stored);
    }

    private static int sizeOf(byte @Nullable [] stored) {
        return stored == null ? 0 : stored.length;
    }

    private void set(Family family, byte[] key, byte @Nullable [] value) {
        try {
            if (value == null) {
                batch.delete(files.family(family), key);
            } else {
                batch.put(files.family(family), key, value);
            }
        } catch (RocksDBException e) {
            throw files.failed("write to", e);
        }
    }

    long usedBytes() {
        return usedBytes;
    }

    /** The size of the records that this commit has removed, after {@link #finish}. */
    long removedBytes() {
        return removedBytes;
    }

    /** Makes the writes visible. They are durable after the next {@link RocksFiles#flush}. */
    StoredState finish(AppliedPosition applied, Revision lastRecord) {
        finishRemovals();
        StoredState state = new StoredState(applied, lastRecord, usedBytes);
        set(Family.TABLES, StoredState.KEY, state.encode());
        try {
            files.write(batch);
        } catch (RocksDBException e) {
            throw files.failed("write to", e);
        }
        return state;
    }

    @Override
    public void close() {
        batch.close();
    }
}
