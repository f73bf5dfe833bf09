package dev.binnacle.transport.codec;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;

/**
 * Encodes the primitive values of the protocol. Numbers that are usually small (terms, indexes, lengths) are varints: 7
 * bits in each byte, the lowest first, with the high bit set in all bytes but the last. Ids are random and take 8
 * bytes.
 */
public final class VarintCodec {
    /** Largest size of a varint. */
    public static final int VARINT_BYTES_MAX = 10;

    private VarintCodec() {}

    public static void writeVarint(ByteBuf out, long number) {
        long rest = number;
        while ((rest & ~0x7FL) != 0) {
            out.writeByte((int) (rest & 0x7F) | 0x80);
            rest >>>= 7;
        }
        out.writeByte((int) rest);
    }

    public static long readVarint(ByteBuf in) throws FrameException {
        long number = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            int next = readByte(in);
            long bits = next & 0x7F;
            if (shift == 63 && next > 1) {
                throw new FrameException("a number has more than 64 bits");
            }
            number |= bits << shift;
            if (next < 0x80) {
                return number;
            }
        }
        throw new FrameException("a number has more than 64 bits");
    }

    /**
     * Reads a varint that must be at least {@code min} as a signed number.
     *
     * @param name what the number is, for the error message
     */
    public static long readVarint(ByteBuf in, long min, String name) throws FrameException {
        long number = readVarint(in);
        if (number < min) {
            throw new FrameException(name + " is at least " + min + ", not " + number);
        }
        return number;
    }

    /** Reads the number of following items and checks that the rest of the frame can contain that many. */
    static int readCount(ByteBuf in, int itemBytesMin) throws FrameException {
        long count = readVarint(in);
        if (count < 0 || count > in.readableBytes() / itemBytesMin) {
            throw new FrameException("a count of " + Long.toUnsignedString(count) + " does not fit into the frame");
        }
        return (int) count;
    }

    /** For ids, which are random and would be longer as a varint. */
    static void writeFixed64(ByteBuf out, long value) {
        out.writeLong(value);
    }

    public static long readFixed64(ByteBuf in) throws FrameException {
        requireReadable(in, Long.BYTES);
        return in.readLong();
    }

    static void writeFlag(ByteBuf out, boolean flag) {
        out.writeByte(flag ? 1 : 0);
    }

    static boolean readFlag(ByteBuf in) throws FrameException {
        int flag = readByte(in);
        if (flag > 1) {
            throw new FrameException("a flag is 0 or 1, not " + flag);
        }
        return flag == 1;
    }

    static int readByte(ByteBuf in) throws FrameException {
        requireReadable(in, 1);
        return in.readUnsignedByte();
    }

    public static void writeBytes(ByteBuf out, byte[] bytes) {
        writeVarint(out, bytes.length);
        out.writeBytes(bytes);
    }

    public static byte[] readBytes(ByteBuf in) throws FrameException {
        byte[] bytes = new byte[readCount(in, 1)];
        in.readBytes(bytes);
        return bytes;
    }

    public static String readText(ByteBuf in) throws FrameException {
        return new String(readBytes(in), StandardCharsets.UTF_8);
    }

    /** Reads all remaining bytes. */
    public static byte[] readRemaining(ByteBuf in) {
        byte[] rest = new byte[in.readableBytes()];
        in.readBytes(rest);
        return rest;
    }

    static <E extends Enum<E>> E enumConstant(E[] constants, int code) throws FrameException {
        if (code >= constants.length) {
            throw new FrameException(
                    "no " + constants[0].getDeclaringClass().getSimpleName() + " has the number " + code);
        }
        return constants[code];
    }

    static void requireEnd(ByteBuf in) throws FrameException {
        if (in.isReadable()) {
            throw new FrameException(in.readableBytes() + " unexpected bytes at the end of a frame");
        }
    }

    private static void requireReadable(ByteBuf in, int bytes) throws FrameException {
        if (in.readableBytes() < bytes) {
            throw new FrameException("a frame ends in the middle of a value");
        }
    }
}
