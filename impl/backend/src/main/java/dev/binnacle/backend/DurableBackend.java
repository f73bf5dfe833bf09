package dev.binnacle.backend;

import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.storage.AppliedState;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.DurableState;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import dev.binnacle.store.cluster.ClusterMembership;
import dev.binnacle.store.mvcc.RestoredRevision;
import dev.binnacle.store.storage.StorageBackend;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * The database as a member sees it. Writes become durable some time after they are visible, so the log must keep every
 * entry above {@link #flushedIndex}: a crash loses their writes, and they must be applied again.
 *
 * <p>Threads belong to the implementation. Callbacks of the futures may run on one of them, and must be short.
 */
public interface DurableBackend extends StorageBackend, DurableState {
    /** Index of the last durable log entry. The log may discard the entries through it. Thread-safe. */
    long flushedIndex();

    /**
     * Waits until all applied log entries are durable.
     *
     * @throws BackendException if the backend fails before that
     * @throws UncheckedIOException if the disk is full
     */
    void flush();

    @Override
    default AppliedState applied() {
        return new AppliedState(appliedIndex(), appliedTerm(), ClusterMembership.tableIn(this));
    }

    @Override
    default long snapshotSizeBytes() {
        Size size = size();
        return Math.min(size.fileBytes(), size.usedBytes());
    }

    @Override
    default boolean hasContents() {
        return RestoredHistory.hasContents(this);
    }

    @Override
    default boolean needsUnusedTerm() {
        return RestoredRevision.isProvisional(this)
                || (applied().members().stream().noneMatch(ClusterMember::hasStarted)
                        && RestoredRevision.isAboveAllWrites(this));
    }

    @Override
    default long contentHash() {
        return RestoredHistory.of(this);
    }

    /**
     * Copies all applied log entries as a database file of etcd, as used by its backups. Must be called by the applying
     * thread; returns immediately. Reads all keys to find the size of the file before it completes.
     */
    CompletableFuture<CopyStream> openEtcdDatabase();

    /** As {@link #openSnapshot}, for a reader in this process. */
    CompletableFuture<StateCopy> openState();

    /**
     * Replaces the database by {@code snapshot} and opens it. After a crash, the member has either the old or the new
     * database. Must be called by the applying thread. This backend accepts no further writes and stays readable.
     * Once it is closed, its reads may show the new database, so publish a view of that first. Open copies are not
     * affected.
     *
     * @throws BackendException if the replacement could not be made durable; the member must be restarted
     */
    DurableBackend replaceWith(ReceivedSnapshot snapshot);

    /**
     * Returns the space of removed records to the file system. Must be called by the applying thread; returns
     * immediately. The future fails with {@link UncheckedIOException} if the disk is too full for that.
     */
    CompletableFuture<Void> defragment();

    /** Passes the duration in ns of each write to disk to {@code observer}, also after {@link #replaceWith}. */
    void observeCommits(LongConsumer observer);

    /**
     * Lets merges and checks of the files follow {@code pace}, which any thread may ask. Call it once, and again on the
     * result of {@link #replaceWith}.
     */
    default void paceUpkeepBy(Supplier<UpkeepPace> pace) {}

    /** Reads and copies in progress. Thread-safe. */
    int openReadCount();

    /** The memory that the database takes outside the heap. Thread-safe. */
    default long nativeMemoryBytes() {
        return 0;
    }
}
