package dev.binnacle.wal.format;

import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Invariant;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/**
 * Encodes and decodes records. All logs use the same layout, little-endian, and each record starts at a multiple of
 * four bytes:
 *
 * <pre>
 *   0  magic:4
 *   4  crc32c:4          over the log's identity and everything from offset 8 to the end of the payload
 *   8  payloadBytes:4
 *  12  recordKind:1
 *  13  entryKind:1       zero unless the record is an entry
 *  14  version:2
 *  16  sequence:8        increases by one with each record, across segments
 *  24  syncedThrough:8   all records up to this sequence were durable when this one was written
 *  32  index:8           of the entry, the snapshot or the commit; for SEGMENT_START and SYNC_MARK of the last entry
 *  40  term:8            of the same entry or snapshot; for HARD_STATE the current term
 *  48  payload, then zeros up to a multiple of four
 * </pre>
 *
 * The checksum includes the log's identity, so records of another member's log never pass as valid. A client may store
 * such records as a value, for example. Not thread-safe. Encoding and checking allocate nothing.
 */
public final class RecordCodec {
    static final int MAGIC = 0x4C_41_57_42; // "BWAL"
    public static final int VERSION = 1;
    public static final int HEADER_BYTES = 48;
    public static final int ALIGNMENT_BYTES = 4;

    private static final int CRC_OFFSET = 4;
    private static final int PAYLOAD_BYTES_OFFSET = 8;
    private static final int RECORD_KIND_OFFSET = 12;
    private static final int ENTRY_KIND_OFFSET = 13;
    private static final int VERSION_OFFSET = 14;
    private static final int SEQUENCE_OFFSET = 16;
    private static final int SYNCED_THROUGH_OFFSET = 24;
    private static final int INDEX_OFFSET = 32;
    private static final int TERM_OFFSET = 40;

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final byte[] identity = new byte[2 * Long.BYTES];
    private final CRC32C crc32c = new CRC32C();

    public RecordCodec(WalIdentity identity) {
        LONG.set(this.identity, 0, identity.clusterId());
        LONG.set(this.identity, Long.BYTES, identity.memberId());
    }

    /** Returns the size of a record in its file, padding included. */
    public static int recordBytes(int payloadBytes) {
        return (HEADER_BYTES + payloadBytes + ALIGNMENT_BYTES - 1) & -ALIGNMENT_BYTES;
    }

    /** Returns the code of {@code kind} on disk. It is never 0, which means that the record is not an entry. */
    public static int entryKindCode(EntryKind kind) {
        return switch (kind) {
            case NOOP -> 1;
            case COMMAND -> 2;
            case CONFIGURATION -> 3;
        };
    }

    /** Inverse of {@link #entryKindCode}. */
    public static EntryKind entryKind(int code) {
        return switch (code) {
            case 1 -> EntryKind.NOOP;
            case 2 -> EntryKind.COMMAND;
            case 3 -> EntryKind.CONFIGURATION;
            default -> throw new AssertionError("unknown entry kind in a valid record: " + code);
        };
    }

    /**
     * Encodes the fields of {@code header} and a checksum into {@link RecordHeader#bytes}.
     *
     * @param payloadBytes how many bytes from the start of {@code payload} belong to the record
     */
    public void encodeHeader(RecordHeader header, byte[] payload, int payloadBytes) {
        Invariant.check(
                payloadBytes <= payload.length,
                "the payload of %d bytes fits into its array of %d bytes",
                payloadBytes,
                payload.length);
        byte[] bytes = header.bytes;
        INT.set(bytes, 0, MAGIC);
        INT.set(bytes, PAYLOAD_BYTES_OFFSET, payloadBytes);
        bytes[RECORD_KIND_OFFSET] = (byte) header.kind.ordinal();
        bytes[ENTRY_KIND_OFFSET] = (byte) header.entryKind;
        bytes[VERSION_OFFSET] = VERSION;
        bytes[VERSION_OFFSET + 1] = 0;
        LONG.set(bytes, SEQUENCE_OFFSET, header.sequence);
        LONG.set(bytes, SYNCED_THROUGH_OFFSET, header.syncedThrough);
        LONG.set(bytes, INDEX_OFFSET, header.index);
        LONG.set(bytes, TERM_OFFSET, header.term);
        INT.set(bytes, CRC_OFFSET, crc(bytes, 0, payload, 0, payloadBytes));
    }

    /** Returns whether the four bytes at {@code offset} are the magic number. */
    static boolean startsWithMagic(byte[] bytes, int offset) {
        return (int) INT.get(bytes, offset) == MAGIC;
    }

    /** Returns the payload length in the header at {@code offset}. It may be any value if the header is damaged. */
    static int payloadBytes(byte[] bytes, int offset) {
        return (int) INT.get(bytes, offset + PAYLOAD_BYTES_OFFSET);
    }

    /**
     * Returns whether the record at {@code offset} has a matching checksum. All of its bytes must be in {@code bytes}.
     */
    boolean isValid(byte[] bytes, int offset) {
        int storedCrc = (int) INT.get(bytes, offset + CRC_OFFSET);
        return storedCrc == crc(bytes, offset, bytes, offset + HEADER_BYTES, payloadBytes(bytes, offset))
                && RecordKind.isValidCode(bytes[offset + RECORD_KIND_OFFSET])
                && bytes[offset + VERSION_OFFSET] == VERSION;
    }

    /** Decodes the header of a valid record. */
    static void decodeHeader(byte[] bytes, int offset, RecordHeader header) {
        header.kind = RecordKind.fromCode(bytes[offset + RECORD_KIND_OFFSET]);
        header.entryKind = bytes[offset + ENTRY_KIND_OFFSET];
        header.sequence = (long) LONG.get(bytes, offset + SEQUENCE_OFFSET);
        header.syncedThrough = (long) LONG.get(bytes, offset + SYNCED_THROUGH_OFFSET);
        header.index = (long) LONG.get(bytes, offset + INDEX_OFFSET);
        header.term = (long) LONG.get(bytes, offset + TERM_OFFSET);
        header.crc = (int) INT.get(bytes, offset + CRC_OFFSET);
    }

    /** Decodes a {@link RecordKind#HARD_STATE} record, whose payload is the vote. */
    public static HardState decodeHardState(RecordHeader header, byte[] payload) {
        return new HardState(header.term, (long) LONG.get(payload, 0), header.index);
    }

    private int crc(byte[] header, int headerOffset, byte[] payload, int payloadOffset, int payloadBytes) {
        crc32c.reset();
        crc32c.update(identity, 0, identity.length);
        crc32c.update(header, headerOffset + PAYLOAD_BYTES_OFFSET, HEADER_BYTES - PAYLOAD_BYTES_OFFSET);
        crc32c.update(payload, payloadOffset, payloadBytes);
        return (int) crc32c.getValue();
    }
}
