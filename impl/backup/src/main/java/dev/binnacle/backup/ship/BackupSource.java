package dev.binnacle.backup.ship;

import dev.binnacle.backend.StateCopy;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.StateHash;
import dev.binnacle.backup.journal.ChangeJournal;
import dev.binnacle.store.MvccKeyValue;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The store that is backed up, as one of its members or a client knows it. It shows only what is committed. */
public interface BackupSource {
    /**
     * @param writerId of this member's data dir; for etcd, the id of the cluster
     * @param writerIds that and those of all members that this one has met
     * @param isRestored whether the cluster may begin a timeline after those of other clusters
     */
    record Identity(long clusterId, boolean isEtcd, long writerId, Set<Long> writerIds, boolean isRestored) {}

    /** A state that can be read while the store goes on. */
    record Snapshot(Point point, StateCopy contents) {}

    Identity identity();

    ChangeJournal journal();

    /** Whether it has the data of its cluster. */
    boolean isReady();

    /** The leader ships first. The others do so when the backup falls behind them. */
    boolean isLeader();

    /** Whether it is known to lack no more than the changes of the last seconds; see {@link PointRecorder}. */
    boolean isCurrent();

    /** The result of {@link Shipper#report} on the leader. It fails or has no bytes if the leader cannot tell. */
    default CompletableFuture<byte[]> askLeader() {
        return CompletableFuture.completedFuture(new byte[0]);
    }

    /** Whether another member answers that it has a key for the backup. Completes within the time of a request. */
    default CompletableFuture<Boolean> askPeersForKey() {
        return CompletableFuture.completedFuture(false);
    }

    /** Whether the journal has the changes after this point, or will get them. */
    default boolean continueAfter(Point point) throws IOException {
        return journal().hasChangesAfter(point);
    }

    /** The first record of a revision that the journal has reached, or null if it is gone. */
    default @Nullable MvccKeyValue firstRecordOf(long revision) throws IOException {
        return journal().firstRecordOf(revision);
    }

    /** At least the index of every change that was committed before this call. */
    CompletableFuture<Long> readIndex();

    /** The current state, or a newer one. */
    CompletableFuture<Snapshot> openSnapshot();

    /** Reads the whole store, on the caller's thread. Returns nothing if a compaction came in between. */
    Optional<StateHash> hash() throws IOException;

    /** What {@link #hash} has to read. */
    long sizeBytes();
}
