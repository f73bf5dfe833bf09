package dev.binnacle.backend;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.backend.file.Revision;
import java.nio.ByteBuffer;

/**
 * What a database knows about itself. Every commit writes it, as {@code format:1 | index:8 | term:8 | lastRevision:8 |
 * main:8 | sub:4 | usedBytes:8}, big-endian.
 *
 * @param lastRecord of the applied entries. Later records are the beginning of a large entry, and do not count
 * @param usedBytes of all stored records and table entries, before compression
 */
record StoredState(AppliedPosition applied, Revision lastRecord, long usedBytes) {
    static final StoredState EMPTY = new StoredState(AppliedPosition.NONE, Revision.NONE, 0);
    static final byte[] KEY = "state".getBytes(UTF_8);

    /** Format 1 is the LMDB file. */
    static final byte FORMAT = 2;

    private static final int SIZE_BYTES = 1 + 4 * Long.BYTES + Revision.SIZE_BYTES;

    byte[] encode() {
        return ByteBuffer.allocate(SIZE_BYTES)
                .put(FORMAT)
                .putLong(applied.index())
                .putLong(applied.term())
                .putLong(applied.lastRevision())
                .put(lastRecord.encode())
                .putLong(usedBytes)
                .array();
    }

    /** @param stored of this {@link #FORMAT} */
    static StoredState decode(byte[] stored) {
        ByteBuffer view = ByteBuffer.wrap(stored).position(1);
        AppliedPosition applied = new AppliedPosition(view.getLong(), view.getLong(), view.getLong());
        return new StoredState(applied, new Revision(view.getLong(), view.getInt()), view.getLong());
    }
}
