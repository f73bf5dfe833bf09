package dev.binnacle.datadir.restore;

import dev.binnacle.backend.RocksBackend;
import dev.binnacle.backup.format.TableChange;
import dev.binnacle.backup.read.StateBuilder;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.datadir.disk.StoreFiles;
import dev.binnacle.datadir.migration.EtcdGuard;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.disk.DiskFiles;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.statemachine.file.DirectoryTree;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.file.Mounts;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.RestoreClock;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.RestoredRevision;
import dev.binnacle.store.storage.StorageBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills a new database from a snapshot or a backup: keys with their history, leases, alarms, users and roles. The
 * members are those of the new cluster.
 *
 * <p>The state counts as applied at an index above all entries of a new log. So restored members start their log after
 * it, and a member that was started without the restored data receives a snapshot from them.
 */
public final class SnapshotRestore {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotRestore.class);
    private static final byte[] NO_BYTES = {};

    /** For a term that a wrong clock has raised: more elections than clients can have seen since the data was saved. */
    private static final long TERM_BUMP = 10_000;

    private SnapshotRestore() {}

    /** What is restored. */
    public interface Contents {
        Copied copyTo(StorageBackend database) throws IOException;
    }

    /** What was restored, and the log entry that it ended with. */
    public record Copied(long recordCount, long revision, long appliedIndex, long appliedTerm) {}

    /**
     * Raises the revision above that of the snapshot, so that clients do not take old revisions for new ones.
     *
     * @param marksCompacted whether all earlier revisions are marked as compacted, which cancels watches that start
     *     there
     */
    public record RevisionBump(long revisionCount, boolean marksCompacted) {
        public static final RevisionBump NONE = new RevisionBump(0, false);

        /** Whether the cluster gets a {@link RestoredRevision}. A small bump is meant exactly. */
        public boolean followsClock() {
            return marksCompacted && (revisionCount == 0 || revisionCount >= RestoredRevision.USUAL_BUMP);
        }
    }

    /** Where the contents go. After a failure, nothing of them is left there. */
    public interface Output {
        Copied write(Contents contents) throws IOException, StartException;
    }

    /** Builds the files beside their place, and then moves them there. The data dir must have no data. */
    public static Copied toDataDir(
            Contents contents,
            MemberConfig config,
            List<ClusterMember> members,
            DataDirRecord record,
            RevisionBump bump)
            throws IOException {
        DataDir dataDir = DataDir.of(config);
        DataDir unfinished = dataDir.whileRestoring();
        DirectoryTree.delete(unfinished.root()); // of a restore that was killed
        DiskFiles.createPrivateDirectory(dataDir.root());
        DiskFiles.createPrivateDirectory(unfinished.member());
        try {
            Copied restored;
            try (RocksBackend backend = RocksBackend.open(unfinished.database(), StoreFiles.backendConfig(config))) {
                restored = fill(contents, backend, members, bump);
                backend.flush();
            }
            EtcdGuard.install(unfinished);
            DiskFiles.markRestored(unfinished.paths(), record);
            moveIn(unfinished, dataDir);
            return restored;
        } finally {
            DirectoryTree.delete(unfinished.root());
        }
    }

    /** Mount points take the files one by one. The database comes first, so that the record never lacks it. */
    private static void moveIn(DataDir restored, DataDir dataDir) throws IOException {
        List<Path> present = Mounts.filesIn(dataDir.member());
        if (!List.of(dataDir.record()).containsAll(present)) { // an empty member has a record
            throw new IOException(dataDir.member() + " is not empty; move its files away");
        }
        Files.deleteIfExists(dataDir.record());
        if (DurableFiles.exists(dataDir.member())
                && DirectoryTree.list(dataDir.member(), any -> true).isEmpty()
                && !Files.isSymbolicLink(dataDir.member())
                && Mounts.areSame(dataDir.member(), dataDir.root())) {
            Files.delete(dataDir.member());
        }
        if (DurableFiles.exists(dataDir.member())) {
            dataDir.takeDatabase(restored.database());
        }
        Mounts.move(restored.member(), dataDir.member());
        DurableFiles.DISK.forceDirectory(dataDir.root());
    }

    /** Makes an empty database that of a restored member. The caller flushes it. */
    public static Copied fill(Contents contents, StorageBackend backend, List<ClusterMember> members, RevisionBump bump)
            throws IOException {
        Copied copied = contents.copyTo(backend);
        if (bump.followsClock()) {
            RestoredRevision.markProvisional(backend);
            copied = compactAt(RestoredRevision.provisional(copied.revision, bump.revisionCount), copied, backend);
        } else {
            copied = raise(copied, backend, bump);
        }
        long index = Math.max(copied.appliedIndex, members.size() + 1L);
        KeySpace.bootstrapRestored(backend, members, index, Math.max(copied.appliedTerm, 1));
        return copied;
    }

    /**
     * For a restore that is made only once, and so can take the final revision and term from its own clock.
     *
     * @param usedRevision the highest one that the backup knows, or 0
     */
    public static Contents atTime(Contents contents, long wallTimeMs, long usedRevision) {
        return backend -> {
            Copied copied = contents.copyTo(backend);
            long used = Math.max(copied.revision, usedRevision);
            if (RestoredRevision.isAheadOfClock(used, wallTimeMs)) {
                LOG.warn("the revisions are ahead of the clock, so clients may have seen the next ones; restart them");
            }
            Copied raised = compactAt(RestoredRevision.after(used, wallTimeMs), copied, backend);
            long clockTerm = RestoreClock.termAt(wallTimeMs);
            long term = raised.appliedTerm < clockTerm ? clockTerm : raised.appliedTerm + TERM_BUMP;
            return new Copied(raised.recordCount, raised.revision, raised.appliedIndex, term);
        };
    }

    private static Copied compactAt(long revision, Copied copied, StorageBackend backend) {
        return raise(copied, backend, new RevisionBump(revision - copied.revision, true));
    }

    /** Raises the revision by exactly the bump. */
    public static Copied copy(Contents contents, StorageBackend backend, RevisionBump bump) throws IOException {
        return raise(contents.copyTo(backend), backend, bump);
    }

    private static Copied raise(Copied copied, StorageBackend backend, RevisionBump bump) {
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
