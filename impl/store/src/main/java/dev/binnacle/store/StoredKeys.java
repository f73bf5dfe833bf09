package dev.binnacle.store;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a large result. It holds only where their records are, so it takes little memory whatever their size. A
 * sort by value may leave its records in it, if memory is to spare. Immutable and thread-safe.
 */
public interface StoredKeys {
    int size();

    /** The size of an element as the message {@code mvccpb.KeyValue}; 0 for an event without a previous state. */
    int messageSizeBytes(int index);

    /** The revision that has written an element. */
    long modRevision(int index);

    /** Whether an element is the tombstone of a deleted key. */
    boolean isTombstone(int index);

    /** The memory that the positions take, with the records if a sort has kept them. */
    long heapBytes();

    /**
     * Reads the elements from {@code from} on and before {@code to} into the heap, together and without the protection
     * of {@link #open}. None of them may have the size 0.
     *
     * @throws CompactedException if a compaction has removed a record
     */
    List<MvccKeyValue> read(int from, int to);

    /**
     * Protects the records from the compactions that have not begun to remove records. A result of a command is safe if
     * it is opened when it is delivered. After a read from a view, check that no newer compaction was published.
     */
    Reader open();

    /** Reads the elements. Several threads may read at once, but none while it is closed. */
    interface Reader extends AutoCloseable {
        /** The room that an element may take in the buffer, beyond its size as a message. */
        int OVERHEAD_BYTES = 48;

        /**
         * The elements from {@code from} on and before {@code to}. One is null if its size is 0.
         *
         * @param buffer a direct one that may receive the values, so that they leave no garbage in the heap
         * @throws CompactedException if the backend could not keep a record
         */
        @Nullable
        KeyValueSlice[] read(int from, int to, ByteBuffer buffer);

        @Override
        void close();
    }
}
