package dev.binnacle.backend.file;

import dev.binnacle.store.KeyValueSlice;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.LentRecord;
import dev.binnacle.store.storage.RecordHead;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The bytes of a record, in the database and in snapshots. Big-endian:
 *
 * <pre>
 * crc32c:4 | createRevision:8 | version:8 | lease:8 | sizeBytes:4 | keySizeBytes:4 | key | value
 * </pre>
 *
 * The checksum covers the revision and all bytes after the checksum, and travels with the record from member to member.
 * The mod revision equals the main revision and is not stored. The <i>head</i> of a record is all but its value; the
 * methods that read a single field accept a head.
 */
public final class KeyValueCodec {
    /** What the slices of a snapshot can hold. */
    public static final int SIZE_BYTES_MAX = 2000 * 0xFFFF;

    private static final int CREATE_REVISION_OFFSET = Integer.BYTES;
    private static final int VERSION_OFFSET = CREATE_REVISION_OFFSET + Long.BYTES;
    private static final int LEASE_OFFSET = VERSION_OFFSET + Long.BYTES;
    private static final int SIZE_OFFSET = LEASE_OFFSET + Long.BYTES;
    private static final int KEY_SIZE_OFFSET = SIZE_OFFSET + Integer.BYTES;
    public static final int KEY_OFFSET = KEY_SIZE_OFFSET + Integer.BYTES;

    private KeyValueCodec() {}

    public static long sizeBytes(MvccKeyValue record) {
        return (long) KEY_OFFSET + record.key().length + record.value().length;
    }

    public static byte[] encode(Revision at, MvccKeyValue record) {
        int sizeBytes = Math.toIntExact(sizeBytes(record));
        ByteBuffer stored = ByteBuffer.allocate(sizeBytes)
                .putInt(0)
                .putLong(record.createRevision())
                .putLong(record.version())
                .putLong(record.lease())
                .putInt(sizeBytes)
                .putInt(record.key().length)
                .put(record.key())
                .put(record.value());
        return stored.putInt(0, checksum(at, stored)).array();
    }

    /** Whether the sizes and the checksum are those of a record of this revision. */
    public static boolean isValid(Revision at, byte[] stored) {
        return isValid(at, ByteBuffer.wrap(stored));
    }

    /** @param stored has the record from its beginning to its limit. Its position is changed */
    public static boolean isValid(Revision at, ByteBuffer stored) {
        int sizeBytes = stored.limit();
        return sizeBytes >= KEY_OFFSET
                && stored.getInt(SIZE_OFFSET) == sizeBytes
                && stored.getInt(KEY_SIZE_OFFSET) >= 0
                && stored.getInt(KEY_SIZE_OFFSET) <= sizeBytes - KEY_OFFSET
                && stored.getInt(0) == checksum(at, stored);
    }

    private static int checksum(Revision at, ByteBuffer stored) {
        CRC32C crc = new CRC32C();
        crc.update(at.encode());
        crc.update(stored.position(Integer.BYTES));
        return (int) crc.getValue();
    }

    /** @param stored begins with a valid record */
    public static MvccKeyValue decode(Revision at, byte[] stored) {
        byte[] value = Arrays.copyOfRange(stored, keyEnd(stored), sizeBytes(stored));
        return new MvccKeyValue(key(stored), createRevision(stored), at.main(), version(stored), value, lease(stored));
    }

    /** The valid record that fills {@code stored}, whose value stays there. */
    public static KeyValueSlice decodeInPlace(Revision at, ByteBuffer stored) {
        byte[] key = new byte[stored.getInt(KEY_SIZE_OFFSET)];
        stored.get(KEY_OFFSET, key);
        return new KeyValueSlice(
                key,
                stored.getLong(CREATE_REVISION_OFFSET),
                at.main(),
                stored.getLong(VERSION_OFFSET),
                stored.slice(KEY_OFFSET + key.length, stored.limit() - KEY_OFFSET - key.length),
                stored.getLong(LEASE_OFFSET));
    }

    /** @param stored begins with a valid record, or with its head if nobody reads the value */
    public static LentRecord lend(Revision at, byte[] stored) {
        int keyEnd = keyEnd(stored);
        return new LentRecord(
                stored,
                KEY_OFFSET,
                keyEnd - KEY_OFFSET,
                stored,
                keyEnd,
                sizeBytes(stored) - keyEnd,
                createRevision(stored),
                at.main(),
                version(stored),
                lease(stored));
    }

    public static byte[] head(byte[] stored) {
        return Arrays.copyOf(stored, keyEnd(stored));
    }

    public static RecordHead decodeHead(Revision at, byte[] head) {
        int valueSizeBytes = sizeBytes(head) - keyEnd(head);
        return new RecordHead(key(head), createRevision(head), at.main(), version(head), valueSizeBytes, lease(head));
    }

    public static byte[] key(byte[] head) {
        return Arrays.copyOfRange(head, KEY_OFFSET, keyEnd(head));
    }

    public static long createRevision(byte[] head) {
        return BigEndian.longAt(head, CREATE_REVISION_OFFSET);
    }

    public static long version(byte[] head) {
        return BigEndian.longAt(head, VERSION_OFFSET);
    }

    public static long lease(byte[] head) {
        return BigEndian.longAt(head, LEASE_OFFSET);
    }

    /** The size of the whole record. */
    public static int sizeBytes(byte[] head) {
        return BigEndian.intAt(head, SIZE_OFFSET);
    }

    private static int keyEnd(byte[] head) {
        return KEY_OFFSET + BigEndian.intAt(head, KEY_SIZE_OFFSET);
    }
}
