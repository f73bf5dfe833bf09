package dev.binnacle.store;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a large result. The list holds only where their records are, so it takes little memory whatever their
 * size. Read it with {@link #open}: its other methods read each record on its own, and fail after a compaction.
 * Immutable and thread-safe.
 */
public interface StoredKeys extends List<MvccKeyValue> {
    /** The size of an element as the message {@code mvccpb.KeyValue}; 0 for an event without a previous state. */
    int messageSizeBytes(int index);

    /** Whether an element is the tombstone of a deleted key. */
    boolean isTombstone(int index);

    /** The memory that this list takes. */
    long heapBytes();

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
