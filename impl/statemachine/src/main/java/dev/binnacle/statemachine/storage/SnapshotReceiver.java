package dev.binnacle.statemachine.storage;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Builds a database beside the current one from a snapshot that the leader sends in chunks. Nothing is kept over a
 * restart. Not thread-safe, but successive calls may come from different threads.
 */
public interface SnapshotReceiver extends AutoCloseable {
    /**
     * Stores a chunk. Offset 0 starts a new snapshot and discards any other; a chunk that does not continue the
     * received bytes is ignored. Returns the number of bytes received so far, which is the offset of the next chunk.
     *
     * @throws SnapshotException if the snapshot is damaged
     * @throws IOException if the disk has not enough space or fails. After any exception, all received bytes are
     *     discarded
     */
    long storeChunk(long offset, byte[] bytes) throws IOException;

    /** The bytes that the sender has passed to {@link DurableState#openSnapshot}; null until they have arrived. */
    byte @Nullable [] header();

    /** @throws IOException if the disk has no room for a second database of this size */
    void requireSpace(long sizeBytes) throws IOException;

    /**
     * Ends the snapshot and makes its database durable.
     *
     * @throws SnapshotException if it is incomplete. After any exception, all received bytes are discarded
     */
    ReceivedSnapshot finish() throws IOException;

    /** Deletes what was received, unless it has replaced the database. */
    void discard() throws IOException;

    @Override
    void close();
}
