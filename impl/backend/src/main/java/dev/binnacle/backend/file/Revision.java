package dev.binnacle.backend.file;

/** The revision of a record: the main revision of its transaction and its number within the transaction. */
public record Revision(long main, int sub) implements Comparable<Revision> {
    /** Before every record. */
    public static final Revision NONE = new Revision(0, -1);

    public static final int SIZE_BYTES = Long.BYTES + Integer.BYTES;

    /** Reads the first {@link #SIZE_BYTES} bytes. */
    public static Revision decode(byte[] bytes) {
        return new Revision(BigEndian.longAt(bytes, 0), BigEndian.intAt(bytes, Long.BYTES));
    }

    /** As {@code main:8 | sub:4}, big-endian, so that the bytes are ordered as the revisions. */
    public byte[] encode() {
        byte[] bytes = new byte[SIZE_BYTES];
        BigEndian.putLong(bytes, 0, main);
        BigEndian.putInt(bytes, Long.BYTES, sub);
        return bytes;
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
