package dev.binnacle.backend.snapshot;

import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.statemachine.storage.SnapshotException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The format of a snapshot for a follower, big-endian:
 *
 * <pre>
 * header   magic:8 | format:4 | index:8 | term:8 | lastRevision:8 | membershipSizeBytes:4 | membership | crc32c:4
 * block    sizeBytes:4 | crc32c:4 | items           (any number of blocks; the last one has size 0)
 * trailer  sha256:32                                (hash of all preceding bytes)
 *
 * item     1 | nameSizeBytes:1 | name                            the following pairs belong to this tree
 *          2 | keySizeBytes:2 | valueSizeBytes:4 | key | value   in ascending key order
 * </pre>
 *
 * The checksum of a block detects damage while the block is read. The trailer also detects missing blocks.
 */
final class SnapshotFormat {
    static final int BLOCK_SIZE_BYTES = 64 << 10;
    static final int BLOCK_HEADER_SIZE_BYTES = 2 * Integer.BYTES;
    static final int HASH_SIZE_BYTES = 32;
    static final byte TREE = 1;
    static final byte KEY_VALUE = 2;

    private static final long MAGIC = 0x42494E4E_41434C45L; // BINNACLE
    private static final int FORMAT = 1;
    private static final int FIXED_SIZE_BYTES = 4 * Long.BYTES + 2 * Integer.BYTES;
    private static final int MEMBERSHIP_SIZE_BYTES_MAX = 1 << 20;

    private SnapshotFormat() {}

    static byte[] encode(SnapshotHeader header) {
        byte[] membership = header.membership();
        if (membership.length > MEMBERSHIP_SIZE_BYTES_MAX) {
            throw new IllegalArgumentException("membership exceeds 1 MiB: " + membership.length + " bytes");
        }
        ByteBuffer bytes = ByteBuffer.allocate(FIXED_SIZE_BYTES + membership.length + Integer.BYTES)
                .putLong(MAGIC)
                .putInt(FORMAT)
                .putLong(header.applied().index())
                .putLong(header.applied().term())
                .putLong(header.applied().lastRevision())
                .putInt(membership.length)
                .put(membership);
        return bytes.putInt(checksum(bytes.array(), bytes.position())).array();
    }

    /**
     * Reads the header from {@code bytes}; returns null and reads nothing if {@code bytes} does not contain all of it.
     */
    static @Nullable SnapshotHeader decode(ByteBuffer bytes) throws SnapshotException {
        if (bytes.remaining() < FIXED_SIZE_BYTES) {
            return null;
        }
        ByteBuffer view = bytes.slice();
        if (view.getLong() != MAGIC) {
            throw new SnapshotException("is not one of Binnacle");
        }
        int format = view.getInt();
        if (format != FORMAT) {
            throw new SnapshotException("has format " + format + ", but this release reads format " + FORMAT);
        }
        AppliedPosition applied = new AppliedPosition(view.getLong(), view.getLong(), view.getLong());
        int membershipSizeBytes = view.getInt();
        if (membershipSizeBytes < 0 || membershipSizeBytes > MEMBERSHIP_SIZE_BYTES_MAX) {
            throw new SnapshotException("has a damaged header");
        }
        if (view.remaining() < membershipSizeBytes + Integer.BYTES) {
            return null;
        }
        byte[] membership = new byte[membershipSizeBytes];
        view.get(membership);
        SnapshotHeader header = new SnapshotHeader(applied, membership);
        byte[] expected = encode(header);
        if (view.getInt() != ByteBuffer.wrap(expected).getInt(expected.length - Integer.BYTES)) {
            throw new SnapshotException("has a damaged header");
        }
        bytes.position(bytes.position() + expected.length);
        return header;
    }

    static int checksum(byte[] bytes, int sizeBytes) {
        return checksum(bytes, 0, sizeBytes);
    }

    static int checksum(byte[] bytes, int offset, int sizeBytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, sizeBytes);
        return (int) crc.getValue();
    }
}
