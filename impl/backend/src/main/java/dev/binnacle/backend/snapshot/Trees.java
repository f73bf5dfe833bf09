package dev.binnacle.backend.snapshot;

import dev.binnacle.backend.file.Revision;
import dev.binnacle.backend.file.TableEntry;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;

/**
 * The contents of a database as named trees of key-value pairs. Snapshots between members have this form, and so has
 * the LMDB file of format 1.
 *
 * <p>The tree {@value #RECORDS} has each record in slices of 2,000 bytes, under the keys {@code main:8 | sub:4 |
 * slice:2}. Each table is a tree of {@link TableEntry}.
 */
public final class Trees {
    public static final String RECORDS = "records";

    static final int SLICE_SIZE_BYTES = 2000;

    private Trees() {}

    public static String nameOf(Table table) {
        return table.name().toLowerCase(Locale.ROOT);
    }

    /** Passes a stored record to the consumer, in slices. */
    public static void write(Revision at, byte[] stored, KeyValueConsumer consumer) throws IOException {
        for (int offset = 0; offset < stored.length; offset += SLICE_SIZE_BYTES) {
            int end = Math.min(stored.length, offset + SLICE_SIZE_BYTES);
            consumer.accept(sliceKey(at, offset), Arrays.copyOfRange(stored, offset, end));
        }
    }

    /** The key of the slice that starts at {@code offset} in its record. */
    static byte[] sliceKey(Revision at, int offset) {
        return ByteBuffer.allocate(Revision.SIZE_BYTES + Short.BYTES)
                .put(at.encode())
                .putShort((short) (offset / SLICE_SIZE_BYTES))
                .array();
    }
}
