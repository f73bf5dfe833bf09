package dev.binnacle.backend;

import dev.binnacle.backend.RocksFiles.Family;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.backend.file.TableEntry;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.Status;

/**
 * Reads a range of a column family in order, as of one commit. It holds a reference to the files until it is closed,
 * and leaves the cache to single reads. Not thread-safe.
 */
final class RangeCursor implements AutoCloseable {
    /** How a cursor is used. */
    enum Use {
        /** For a range that may be short, or whose reader may stop early. */
        SCAN(0, 0),

        /**
         * For much of the database. Reading each file ahead costs more at the beginning, and then saves system calls.
         */
        LONG_SCAN(128 << 10, 0),

        /** For a reader that has another way to its records. The cursor ends where many records were removed. */
        SHORTCUT(0, 64);

        private final int readAheadBytes;
        private final int skippedCountMax; // 0 for no limit

        Use(int readAheadBytes, int skippedCountMax) {
            this.readAheadBytes = readAheadBytes;
            this.skippedCountMax = skippedCountMax;
        }
    }

    private final RocksFiles files;
    private final Slice end;
    private final ReadOptions options;
    private final RocksIterator iterator;
    private byte @Nullable [] start;
    private boolean isAtEnd;
    private boolean isClosed;

    /** @param snapshot null for the last commit */
    private RangeCursor(
            RocksFiles files, @Nullable Snapshot snapshot, Family family, byte[] start, byte[] end, Use use) {
        files.acquire();
        this.files = files;
        this.start = start;
        this.end = new Slice(end);
        options = new ReadOptions()
                .setFillCache(false)
                .setSnapshot(snapshot)
                .setIterateUpperBound(this.end)
                .setReadaheadSize(use.readAheadBytes)
                .setMaxSkippableInternalKeys(use.skippedCountMax);
        iterator = files.db().newIterator(files.family(family), options);
    }

    /** The records from {@code start} on, and before {@code end}. */
    static RecordCursor records(
            RocksFiles files, @Nullable Snapshot snapshot, Family family, Revision start, Revision end, Use use) {
        return new RecordCursor(files, new RangeCursor(files, snapshot, family, start.encode(), end.encode(), use));
    }

    /** The entries of a table, in the order of {@link TableEntry#databaseKey}. */
    static void forEach(RocksFiles files, @Nullable Snapshot snapshot, Table table, Consumer<TableEntry> visitor) {
        byte[] start = RocksFiles.prefixOf(table);
        byte[] end = Arrays.copyOf(start, start.length);
        end[end.length - 1]++;
        try (RangeCursor entries = new RangeCursor(files, snapshot, Family.TABLES, start, end, Use.SCAN)) {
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
            Status status = e.getStatus();
            boolean isGivenUp = options.maxSkippableInternalKeys() > 0
                    && status != null
                    && status.getCode() == Status.Code.Incomplete;
            if (!isGivenUp) {
                throw files.failed("read", e);
            }
        }
    }

    /** Copies as much of the key as fits. */
    void readKey(byte[] target) {
        iterator.key(target);
    }

    /** Copies as much of the value as fits, and returns its whole size. */
    int readValue(byte[] target) {
        return iterator.value(target);
    }

    /** As above. The limit of the buffer becomes the end of what was copied. */
    int readValue(ByteBuffer target) {
        return iterator.value(target);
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
