package dev.binnacle.backend;

import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.backend.file.TableEntry;
import dev.binnacle.backend.snapshot.TreeDecoder;
import dev.binnacle.store.Invariant;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.nio.file.Path;

/** Fills a new directory of RocksDB. It is no valid database before {@link #finish} returns. */
final class DatabaseBuilder implements TreeDecoder.Target, AutoCloseable {
    private static final long COMMIT_SIZE_BYTES = 1 << 20;

    private final RocksFiles files;
    private Commit commit;
    private long committedBytes;
    private Revision lastRecord = Revision.NONE;

    DatabaseBuilder(Path directory, BackendConfig config) {
        files = new RocksFiles(directory, config, RocksFiles.Mode.CREATE);
        commit = new Commit(files, 0);
    }

    @Override
    public void addRecord(Revision at, byte[] stored) {
        Invariant.check(at.compareTo(lastRecord) > 0, "a new database gets its records in their order");
        commit.append(at, stored);
        lastRecord = at;
        commitIfLarge();
    }

    @Override
    public void addEntry(Table table, TableEntry entry) {
        commit.set(table, entry.key(), entry.value());
        commitIfLarge();
    }

    /** What waits in memory for the next commit. */
    long uncommittedBytes() {
        return commit.usedBytes() - committedBytes;
    }

    private void commitIfLarge() {
        if (uncommittedBytes() >= COMMIT_SIZE_BYTES) {
            committedBytes = commit.finish(AppliedPosition.NONE, lastRecord).usedBytes();
            commit.close();
            commit = new Commit(files, committedBytes);
        }
    }

    /** Makes the database durable. */
    void finish(AppliedPosition applied) {
        commit.finish(applied, lastRecord);
        files.flush();
    }

    @Override
    public void close() {
        commit.close();
        files.release();
    }
}
