package dev.binnacle.backend.file;

import java.nio.ByteBuffer;

/** The revision of a record: the main revision of its transaction and its number within the transaction. */
public record Revision(long main, int sub) implements Comparable<Revision> {
    /** Before every record. */
    public static final Revision NONE = new Revision(0, -1);

    public static final int SIZE_BYTES = Long.BYTES + Integer.BYTES;

    /** Reads the first {@link #SIZE_BYTES} bytes. */
    public static Revision decode(byte[] bytes) {
        ByteBuffer view = ByteBuffer.wrap(bytes);
        return new Revision(view.getLong(), view.getInt());
    }

    /** As {@code main:8 | sub:4}, big-endian, so that the bytes are ordered as the revisions. */
    public byte[] encode() {
        return ByteBuffer.allocate(SIZE_BYTES).putLong(main).putInt(sub).array();
    }

    public Revision next() {
        return new Revision(main, sub + 1);
    }

    @Override
    public int compareTo(Revision other) {
        int order = Long.compare(main, other.main);
        return order != 0 ? order : Integer.compare(sub, other.sub);
    }
}
