package dev.binnacle.store.storage;

import dev.binnacle.store.KeyValueSlice;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Records that stay readable although a compaction removes them from their backend. They keep their space on disk until
 * this is closed. Several threads may read at once.
 */
public interface PinnedRecords extends AutoCloseable {
    /**
     * As {@link StorageBackend#readMany}, but it also finds the records that were removed since they were pinned.
     *
     * @param buffer may receive the records from its position on, as far as they fit
     */
    @Nullable
    KeyValueSlice[] read(long[] mains, int[] subs, ByteBuffer buffer);

    /** Reads the records into the heap. */
    default @Nullable KeyValueSlice[] read(long[] mains, int[] subs) {
        return read(mains, subs, ByteBuffer.allocate(0));
    }

    @Override
    default void close() {}
}
