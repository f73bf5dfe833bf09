package dev.binnacle.recovery;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.RocksBackend;
import dev.binnacle.backup.format.TableChange;
import dev.binnacle.backup.read.StateBuilder;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.StorageBackend;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;

/**
 * Fills a new database from a snapshot or a backup: keys with their history, leases, alarms, users and roles. The
 * members are those of the new cluster.
 *
 * <p>The state counts as applied at an index above all entries of a new log. So restored members start their log after
 * it, and a member that was started without the restored data receives a snapshot from them.
 */
final class SnapshotRestore {
    private static final byte[] NO_BYTES = {};
    private static final int RECORDS_PER_COMPACTION_STEP = 1000;

    private SnapshotRestore() {}

    /** What is restored. */
    interface Contents {
        Copied copyTo(StorageBackend database) throws IOException;
    }

    /** What was restored, and the log entry that it ended with. */
    record Copied(long recordCount, long revision, long appliedIndex, long appliedTerm) {}

    /**
     * Raises the revision above that of the snapshot, so that clients do not take old revisions for new ones.
     *
     * @param marksCompacted whether all earlier revisions are marked as compacted, which cancels watches that start
     *     there
     */
    record RevisionBump(long revisionCount, boolean marksCompacted) {
        static final RevisionBump NONE = new RevisionBump(0, false);
    }

    /**
     * Makes the database of a member in {@code directory}.
     *
     * @throws IOException if the contents are invalid; the message names the reason
     */
    static Copied toDatabase(
            Contents contents, Path directory, BackendConfig config, List<ClusterMember> members, RevisionBump bump)
            throws IOException {
        try (RocksBackend backend = RocksBackend.open(directory, config)) {
            Copied copied = copy(contents, backend, bump);
            KeySpace keySpace = KeySpace.open(backend, StoreConfig.DEFAULT);
            keySpace.bootstrap(members);
            keySpace.markApplied(Math.max(copied.appliedIndex, members.size() + 1L), Math.max(copied.appliedTerm, 1));
            backend.flush();
            return copied;
        }
    }

    /** Writes a snapshot in etcd's format, without the records that are compacted. */
    static Copied toSnapshot(Contents contents, Path file, RevisionBump bump) throws IOException {
        return new ScratchDatabase(file.toAbsolutePath().resolveSibling("")).withBackend(backend -> {
            Copied copied = copy(contents, backend, bump);
            KeySpace keySpace = KeySpace.open(backend, StoreConfig.DEFAULT);
            keySpace.markApplied(Math.max(copied.appliedIndex, 1), 1);
            boolean hasMore = true;
            while (hasMore) {
                hasMore = keySpace.compactStep(RECORDS_PER_COMPACTION_STEP);
            }
            try (CopyStream database = backend.openEtcdDatabase().join()) {
                SnapshotFile.write(database, file);
            } catch (CompletionException e) {
                throw new IOException("cannot read the restored database: " + e.getMessage(), e);
            }
            return copied;
        });
    }

    private static Copied copy(Contents contents, StorageBackend backend, RevisionBump bump) throws IOException {
        Copied copied = contents.copyTo(backend);
        long revision = copied.revision + bump.revisionCount;
        if (bump.revisionCount > 0) {
            backend.append(revision, 0, new MvccKeyValue(NO_BYTES, 0, revision, 0, NO_BYTES, 0));
        }
        if (bump.marksCompacted) {
            new StateBuilder(backend).onTableChange(TableChange.ofCompaction(0, 0, revision));
        }
        return new Copied(copied.recordCount, revision, copied.appliedIndex, copied.appliedTerm);
    }
}
