package dev.binnacle.backend.lmdb;

import dev.binnacle.backend.file.AppliedPosition;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Decodes an {@link AppliedPosition} from {@code index:8 | term:8 | lastRevision:8 | crc32c:4}, big-endian. */
final class AppliedPositionCodec {
    private static final int CRC_OFFSET = 3 * Long.BYTES;
    private static final int SIZE_BYTES = CRC_OFFSET + Integer.BYTES;

    private AppliedPositionCodec() {}

    /** Decodes the position; returns null if the checksum does not match. */
    static @Nullable AppliedPosition decode(byte[] bytes) {
        if (bytes.length != SIZE_BYTES) {
            return null;
        }
        ByteBuffer view = ByteBuffer.wrap(bytes);
        AppliedPosition applied = new AppliedPosition(view.getLong(), view.getLong(), view.getLong());
        return view.getInt() == checksum(bytes) ? applied : null;
    }

    private static int checksum(byte[] stored) {
        CRC32C crc = new CRC32C();
        crc.update(stored, 0, CRC_OFFSET);
        return (int) crc.getValue();
    }
}
