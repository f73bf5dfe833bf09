package dev.binnacle.backend;

import dev.binnacle.backend.RocksFiles.Family;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.backend.file.TableEntry;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;

/**
 * Reads a range of a column family in order, as of one commit. It holds a reference to the files until it is closed,
 * and leaves the cache to single reads. Not thread-safe.
 */
final class RangeCursor implements AutoCloseable {
    private final RocksFiles files;
    private final Slice end;
    private final ReadOptions options;
    private final RocksIterator iterator;
    private byte @Nullable [] start;
    private boolean isAtEnd;
    private boolean isClosed;

    /** @param snapshot null for the last commit */
    private RangeCursor(RocksFiles files, @Nullable Snapshot snapshot, Family family, byte[] start, byte[] end) {
        files.acquire();
        this.files = files;
        this.start = start;
        this.end = new Slice(end);
        options = new ReadOptions().setFillCache(false).setSnapshot(snapshot).setIterateUpperBound(this.end);
        iterator = files.db().newIterator(files.family(family), options);
    }

    /** The records from {@code start} on, and before {@code end}. */
    static RecordCursor records(
            RocksFiles files, @Nullable Snapshot snapshot, Family family, Revision start, Revision end) {
        return new RecordCursor(files, new RangeCursor(files, snapshot, family, start.encode(), end.encode()));
    }

    /** The entries of a table, in the order of {@link TableEntry#databaseKey}. */
    static void forEach(RocksFiles files, @Nullable Snapshot snapshot, Table table, Consumer<TableEntry> visitor) {
        byte[] start = RocksFiles.prefixOf(table);
        byte[] end = Arrays.copyOf(start, start.length);
        end[end.length - 1]++;
        try (RangeCursor entries = new RangeCursor(files, snapshot, Family.TABLES, start, end)) {
            while (entries.next()) {
                visitor.accept(files.verified(table, entries.value()));
            }
        }
    }

    /** Moves to the next pair, at first to the first; returns false after the last. */
    boolean next() {
        if (isClosed) {
            throw new IllegalStateException("the cursor is closed");
        }
        if (start != null) {
            iterator.seek(start);
            start = null;
        } else if (!isAtEnd) {
            iterator.next();
        }
        isAtEnd = !iterator.isValid();
        if (isAtEnd) {
            requireNoError();
        }
        return !isAtEnd;
    }

    /** An iterator also ends at a damaged block. */
    private void requireNoError() {
        try {
            iterator.status();
        } catch (RocksDBException e) {
            throw files.failed("read", e);
        }
    }

    byte[] key() {
        return iterator.key();
    }

    byte[] value() {
        return iterator.value();
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            iterator.close();
            options.close();
            end.close();
            files.release();
        }
    }
}
