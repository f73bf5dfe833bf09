package dev.binnacle.backend;

import dev.binnacle.backend.RocksFiles.Family;
import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.backend.file.TableEntry;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;

/** The database as of one log entry, for copying it. While it is open, removed records keep their space. */
final class ReadSnapshot implements AutoCloseable {
    private static final int CANCEL_CHECK_INTERVAL = 1024;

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
    RecordCursor records(Family family) {
        Revision end = state.lastRecord().next();
        return RangeCursor.records(files, snapshot, family, Revision.NONE.next(), end, RangeCursor.Use.LONG_SCAN);
    }

    /** In the order of {@link TableEntry#databaseKey}. */
    List<TableEntry> entries(Table table) {
        List<TableEntry> entries = new ArrayList<>();
        RangeCursor.forEach(files, snapshot, table, entries::add);
        return entries;
    }

    /** Called by long operations for each item; throws {@link CancellationException} if the operation is cancelled. */
    void checkNotCancelled(long workCount) {
        if (workCount % CANCEL_CHECK_INTERVAL == 0 && isCancelled.getAsBoolean()) {
            throw new CancellationException("the backend is being closed");
        }
    }

    @Override
    public void close() {
        files.db().releaseSnapshot(snapshot);
        files.release();
    }
}
