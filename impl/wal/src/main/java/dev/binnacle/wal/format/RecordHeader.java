package dev.binnacle.wal.format;

/** The fields of one record. Mutable, so that its owner can reuse it for every record and writing allocates nothing. */
public final class RecordHeader {
    /** The encoded header, set by {@link RecordCodec#encodeHeader}. */
    public final byte[] bytes = new byte[RecordCodec.HEADER_BYTES];

    public RecordKind kind = RecordKind.SYNC_MARK;

    /** As {@link RecordCodec#entryKindCode} returns it; 0 unless the record is an entry. */
    public int entryKind;

    /** The number of the record in its log. It increases by one with each record, across segments. */
    public long sequence;

    /** All records up to this sequence were durable when this one was written. */
    public long syncedThrough;

    /** The index of the entry or snapshot; the commit index in a hard state; otherwise that of the last entry. */
    public long index;

    /** The term at {@link #index}; the current term in a hard state. */
    public long term;

    /** The checksum; set only when a record is read. */
    public int crc;
}
