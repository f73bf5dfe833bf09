package dev.binnacle.statemachine.storage;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The database of a state machine, as replication sees it. It stores the {@link AppliedState} atomically with its own
 * data, and includes both in each snapshot. Applied entries may become durable later, but only in order and whole.
 *
 * <p>Only one thread at a time calls these methods. Callbacks of the futures may run on any thread, and must be short.
 */
public interface DurableState extends AutoCloseable {
    /** Includes the entries that are not durable yet. It is called rarely, and may read the disk. */
    AppliedState applied();

    /** Completes with the index of the last durable entry, once all entries that were applied so far are durable. */
    CompletableFuture<Long> flushAsync();

    /**
     * Completes normally with the error that makes all further writes fail, in this database or in the one that
     * replaces it. That is a {@link DatabaseDamagedException} if a read or a check of the files has found damage.
     */
    CompletionStage<BackendException> failure();

    /** The disk space that a follower needs for a snapshot, approximately. */
    long snapshotSizeBytes();

    /**
     * Copies the state as of this call for a follower, and returns at once.
     *
     * @param header must arrive as {@link SnapshotReceiver#header}, because the follower cannot compare its log
     *     with others without it; at most 1 MiB
     */
    CompletableFuture<CopyStream> openSnapshot(byte[] header);

    /** Receives snapshots from the leader. There is only one receiver at a time. */
    SnapshotReceiver snapshotReceiver();

    /** Whether the database has anything that a client has written. */
    boolean hasContents();

    /**
     * A hash of the position and the contents, without the members, and never 0. Restored members compare it to find
     * out whether they were restored to the same state.
     */
    long contentHash();

    /**
     * Whether it was restored for clients that keep running, and its cluster has not served yet. The member then begins
     * with a term that these clients cannot have seen.
     */
    default boolean needsUnusedTerm() {
        return false;
    }

    /** Makes all applied entries durable if possible, waits until all reads have ended, and closes the database. */
    @Override
    void close();
}
