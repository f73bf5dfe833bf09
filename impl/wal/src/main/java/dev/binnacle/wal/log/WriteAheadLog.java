package dev.binnacle.wal.log;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.WalException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The durable log of one member: its hard state, the metadata of its newest snapshot, and the entries after that
 * snapshot. Only one thread may write at a time. Another thread may open the log and then hand it over.
 *
 * <p>Callers can group commits: append several batches, force once, and then acknowledge them all. Methods that access
 * the disk throw {@link WalException} if that fails. Such a failure is final: nothing appended after the last
 * successful {@link #force()} may be acknowledged, and all later calls throw the same exception. It is a
 * {@link LogDamagedException} if the files were cut off or deleted under the open log.
 */
public interface WriteAheadLog extends AutoCloseable {
    /**
     * Returns the content of the log when it was opened, all of it durable. May only be called before the first append.
     */
    RecoveredLog recovered();

    /**
     * Appends to the log. The data is durable only after {@link #force()}. New entries replace all entries from the
     * index of the first one on.
     *
     * @param hardState new hard state, or null if unchanged. If a crash preserves any of {@code entries}, it also
     *     preserves the term and vote; if it preserves the commit index, it also preserves the entries that this covers
     * @param entries ascending without gaps, the first one at most one after the last index of the log; may be empty
     */
    void append(@Nullable HardState hardState, EntryBatch entries);

    /** As {@link #append(HardState, EntryBatch)}. */
    default void append(@Nullable HardState hardState, List<Entry> entries) {
        append(hardState, EntryBatch.of(entries));
    }

    /** Hands everything appended so far to the operating system: it survives this process, but not a power loss. */
    void flush();

    /** Makes everything appended so far durable. */
    void force();

    /**
     * Records that the state machine has stored {@code snapshot} durably, forces the log, and deletes the oldest
     * segments that have no entries after {@code deletableThroughIndex}. The log keeps some of their files for new
     * segments, unless the caller keeps no entry of the snapshot, as it does when the disk is nearly full.
     *
     * @param snapshot its index lies between the previous snapshot and the last entry, both included
     * @param deletableThroughIndex at most {@code snapshot.index()}
     */
    void recordSnapshot(SnapshotMeta snapshot, long deletableThroughIndex);

    /** Replaces all entries by a snapshot from the leader that is already durable here. The hard state is kept. */
    void resetTo(SnapshotMeta snapshot);

    /**
     * Reads entries that are durable and will not be replaced. Thread-safe.
     *
     * @param sizeBytesMax limit of the sum of {@link Entry#sizeBytes}; at least one entry is returned whatever its size
     * @return the entries from {@code fromIndex} on, at most up to {@code throughIndex}; none if the log no longer has
     *     the first one, or if it is damaged
     * @throws IOException if a file cannot be read. The log remains usable
     */
    List<Entry> read(long fromIndex, long throughIndex, int sizeBytesMax) throws IOException;

    /**
     * Reads the next durable records from their files again and checks that none is missing or changed. Successive
     * calls go through the whole log, and then begin again. Any thread may call this while the log is written.
     *
     * @param sizeBytesMax the call ends with the record that reaches this size, or with the end of a segment
     * @return whether this call has completed a pass through the log
     * @throws LogDamagedException if the log is damaged. Later calls throw it again while the damage is part of the log
     * @throws IOException if a file cannot be read. The log remains usable
     */
    boolean verifyNext(int sizeBytesMax) throws IOException;

    /**
     * Returns the size of the records forced or flushed since the log was opened, without file framing. Thread-safe.
     */
    long writtenBytes();

    /** Returns the number of segment files, the active one included. Thread-safe. */
    int segmentCount();

    /** Closes the files and releases the lock, without forcing: data appended after the last force may be lost. */
    @Override
    void close();
}
