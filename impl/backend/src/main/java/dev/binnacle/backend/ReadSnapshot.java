package dev.binnacle.backend;

import dev.binnacle.backend.RocksFiles.Family;
import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.backend.file.TableEntry;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;

/** The database as of one log entry, for copying it. While it is open, removed records keep their space. */
final class ReadSnapshot implements AutoCloseable {
    private final RocksFiles files;
    private final Snapshot snapshot;
    private final StoredState state;
    private final BooleanSupplier isCancelled;

    ReadSnapshot(RocksFiles files, BooleanSupplier isCancelled) {
        files.acquire();
        this.files = files;
        this.isCancelled = isCancelled;
        snapshot = files.db().getSnapshot();
        try {
            state = files.state(readState());
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private byte[] readState() {
        try (ReadOptions options = new ReadOptions().setSnapshot(snapshot)) {
            return files.db().get(files.family(Family.TABLES), options, StoredState.KEY);
        } catch (RocksDBException e) {
            throw files.failed("read", e);
        }
    }

    AppliedPosition appliedPosition() {
        return state.applied();
    }

    /** Close the cursor before the snapshot. */
    RecordCursor records() {
        return cursor(Family.RECORDS, allRecords());
    }

    /**
     * Reads the heads of all records as a {@link SharedPass}.
     *
     * @throws CancellationException if the backend is being closed
     */
    <T> void readHeads(BiFunction<RecordCursor, IntConsumer, T> reader, Consumer<T> inOrder) {
        allRecords()
                .readInParts(
                        files,
                        Family.HEADS,
                        (part, progress) -> {
                            if (isCancelled.getAsBoolean()) {
                                throw new CancellationException("the backend is being closed");
                            }
                            try (RecordCursor heads = cursor(Family.HEADS, part)) {
                                return reader.apply(heads, progress);
                            }
                        },
                        inOrder);
    }

    private RevisionRange allRecords() {
        return new RevisionRange(Revision.NONE.next(), state.lastRecord().next());
    }

    private RecordCursor cursor(Family family, RevisionRange range) {
        return RangeCursor.records(files, snapshot, family, range.start(), range.end(), RangeCursor.Use.LONG_SCAN);
    }

    /** In the order of {@link TableEntry#databaseKey}. */
    List<TableEntry> entries(Table table) {
        List<TableEntry> entries = new ArrayList<>();
        RangeCursor.forEach(files, snapshot, table, entries::add);
        return entries;
    }

    @Override
    public void close() {
        files.db().releaseSnapshot(snapshot);
        files.release();
    }
}
