package dev.binnacle.node.restore;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.RocksBackend;
import dev.binnacle.node.migration.EtcdDatabase;
import dev.binnacle.node.migration.EtcdDatabase.CopiedRecords;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Fills a new database from a snapshot, or from the database file of a member: keys with their history, leases, alarms,
 * users and roles. The members are those of the new cluster.
 *
 * <p>The state counts as applied at an index above all entries of a new log. So restored members start their log after
 * it, and a member that was started without the restored data receives a snapshot from them.
 */
final class SnapshotRestore {
    private static final byte[] NO_BYTES = {};

    private final EtcdDatabase snapshot;
    private final RocksBackend backend;
    private long lastRevision;

    private SnapshotRestore(EtcdDatabase snapshot, RocksBackend backend) {
        this.snapshot = snapshot;
        this.backend = backend;
    }

    /**
     * Raises the revision above that of the snapshot, so that clients do not take old revisions for new ones.
     *
     * @param marksCompacted whether all earlier revisions are marked as compacted, which cancels watches that start
     *     there
     */
    record RevisionBump(long revisionCount, boolean marksCompacted) {}

    /** What was restored. */
    record RestoreSummary(long recordCount, long revision) {}

    /**
     * Makes the database in {@code directory}.
     *
     * @throws IOException if the snapshot is invalid; the message names the reason
     */
    static RestoreSummary run(
            EtcdDatabase snapshot,
            Path directory,
            BackendConfig config,
            List<ClusterMember> members,
            RevisionBump revisionBump)
            throws IOException {
        try (RocksBackend backend = RocksBackend.open(directory, config)) {
            SnapshotRestore restore = new SnapshotRestore(snapshot, backend);
            CopiedRecords copied = snapshot.copyTo(backend);
            restore.lastRevision = copied.lastRevision();
            restore.bumpRevision(revisionBump);
            restore.createMembers(members);
            backend.flush();
            return new RestoreSummary(copied.count(), restore.lastRevision);
        }
    }

    private void bumpRevision(RevisionBump revisionBump) {
        if (revisionBump.revisionCount > 0) {
            lastRevision += revisionBump.revisionCount;
            backend.append(lastRevision, 0, new MvccKeyValue(NO_BYTES, 0, lastRevision, 0, NO_BYTES, 0));
        }
        if (revisionBump.marksCompacted) {
            backend.put(
                    Table.META,
                    EtcdRecordCodec.text("scheduledCompactRev"),
                    EtcdRecordCodec.revisionKey(lastRevision, 0, false));
        }
    }

    private void createMembers(List<ClusterMember> members) {
        KeySpace keySpace = KeySpace.open(backend, StoreConfig.DEFAULT);
        keySpace.bootstrap(members);
        keySpace.markApplied(
                Math.max(snapshot.appliedIndex(), members.size() + 1L), Math.max(snapshot.appliedTerm(), 1));
    }
}
