package dev.binnacle.transport.codec;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Encodes frames: the length of the rest (4 bytes, big-endian), a CRC32C of type and body (4 bytes), the type (1 byte),
 * and the body. The checksum is needed because the data goes into a replicated log, and TCP's own checksum misses about
 * one damaged segment in 65,536.
 *
 * <p>After {@link #checkLengths}, a CRC32C of the length (4 bytes) follows the length, which does not count it. Without
 * that, a receiver takes a damaged length for a large frame, and waits for its end while it delivers nothing.
 *
 * <p>Not thread-safe.
 */
public final class FrameEncoder {
    static final int LENGTH_BYTES = 4;
    static final int CHECKSUM_BYTES = 4;
    static final int TYPE_BYTES = 1;
    /** Size of a frame of the handshake without its body. */
    public static final int OVERHEAD_BYTES = LENGTH_BYTES + CHECKSUM_BYTES + TYPE_BYTES;

    private final CRC32C checksum = new CRC32C();
    private boolean checksLengths;

    /** Applies to all later frames of the connection, in both directions. */
    public void checkLengths() {
        checksLengths = true;
    }

    /** The bytes at the start of a frame that its length does not count. */
    public int prefixBytes() {
        return checksLengths ? LENGTH_BYTES + CHECKSUM_BYTES : LENGTH_BYTES;
    }

    /** Size of a frame without its body. */
    public int overheadBytes() {
        return prefixBytes() + CHECKSUM_BYTES + TYPE_BYTES;
    }

    /**
     * Reserves space for the frame's header. The caller then writes the body and calls {@link #endFrame}.
     *
     * @return the start of the frame, for {@link #endFrame}
     */
    public int beginFrame(ByteBuf out, FrameType type) {
        int start = out.writerIndex();
        out.writeZero(prefixBytes() + CHECKSUM_BYTES);
        out.writeByte(type.ordinal());
        return start;
    }

    /** Writes the header of the frame from {@code start} to the writer index of {@code out}. */
    public void endFrame(ByteBuf out, int start) {
        int sumFrom = start + prefixBytes() + CHECKSUM_BYTES;
        int sumBytes = out.writerIndex() - sumFrom;
        out.setInt(start, CHECKSUM_BYTES + sumBytes);
        if (checksLengths) {
            out.setInt(start + LENGTH_BYTES, checksum(out, start, LENGTH_BYTES));
        }
        out.setInt(start + prefixBytes(), checksum(out, sumFrom, sumBytes));
    }

    boolean isLengthDamaged(ByteBuf in, int start) {
        return checksLengths && in.getInt(start + LENGTH_BYTES) != checksum(in, start, LENGTH_BYTES);
    }

    int checksum(ByteBuf in, int index, int length) {
        checksum.reset();
        if (in.nioBufferCount() == 1) {
            checksum.update(in.internalNioBuffer(index, length));
        } else {
            for (ByteBuffer part : in.nioBuffers(index, length)) {
                checksum.update(part);
            }
        }
        return (int) checksum.getValue();
    }
}
