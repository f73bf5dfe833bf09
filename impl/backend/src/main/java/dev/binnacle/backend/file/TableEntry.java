package dev.binnacle.backend.file;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A table entry, stored as {@code crc32c:4 | keySizeBytes:4 | key | value} under {@link #databaseKey}. The checksum
 * covers all bytes after it.
 */
public record TableEntry(byte[] key, byte[] value) {
    /** Snapshots limit keys to 511 bytes, but the names of users and roles have no limit. */
    private static final int WHOLE_KEY_SIZE_BYTES_MAX = 478;

    private static final int KEY_OFFSET = 2 * Integer.BYTES;

    public static byte[] checkKey(byte[] key) {
        if (key.length == 0) {
            throw new IllegalArgumentException("a table key must have at least one byte");
        }
        return key;
    }

    /**
     * The key itself, or a prefix and the SHA-256 hash of a long key. Database keys are unique, but those of long keys
     * are not in key order.
     */
    public static byte[] databaseKey(byte[] key) {
        if (key.length <= WHOLE_KEY_SIZE_BYTES_MAX) {
            return key;
        }
        int prefixSizeBytes = WHOLE_KEY_SIZE_BYTES_MAX + 1;
        byte[] hash = sha256().digest(key);
        byte[] databaseKey = Arrays.copyOf(key, prefixSizeBytes + hash.length);
        System.arraycopy(hash, 0, databaseKey, prefixSizeBytes, hash.length);
        return databaseKey;
    }

    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        }
    }

    public byte[] encode() {
        ByteBuffer stored = ByteBuffer.allocate(KEY_OFFSET + key.length + value.length);
        stored.putInt(0).putInt(key.length).put(key).put(value);
        return stored.putInt(0, checksum(stored.array())).array();
    }

    /** Decodes the entry; returns null if the checksum does not match. */
    public static @Nullable TableEntry decode(byte[] bytes) {
        ByteBuffer view = ByteBuffer.wrap(bytes);
        if (bytes.length < KEY_OFFSET || view.getInt(0) != checksum(bytes)) {
            return null;
        }
        int valueOffset = KEY_OFFSET + view.getInt(Integer.BYTES);
        return new TableEntry(
                Arrays.copyOfRange(bytes, KEY_OFFSET, valueOffset),
                Arrays.copyOfRange(bytes, valueOffset, bytes.length));
    }

    private static int checksum(byte[] stored) {
        CRC32C crc = new CRC32C();
        crc.update(stored, Integer.BYTES, stored.length - Integer.BYTES);
        return (int) crc.getValue();
    }
}
