package dev.binnacle.etcd.connection;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2CodecUtil;

/**
 * Divides the input of an HTTP/2 connection into slices of a few frames. It cuts only between frames, because the
 * decoder would copy the parts of a frame. Owned by the event loop.
 */
public final class Http2Slices {
    /** The fixed text with which a connection begins. */
    public static final int PREFACE_BYTES = 24;

    static final int FRAME_COUNT_MAX = 16;

    /** A frame begins with the length of its content. */
    private static final int LENGTH_BYTES = 3;

    private int bytesBeforeNextFrame = PREFACE_BYTES;
    private int lengthByteCount;
    private int length;

    /** The size of the slice with which {@code in} begins. The next call must get the bytes after that slice. */
    int nextSizeBytes(ByteBuf in) {
        int index = in.readerIndex();
        int frameCount = 0;
        while (index < in.writerIndex() && (bytesBeforeNextFrame > 0 || frameCount < FRAME_COUNT_MAX)) {
            if (bytesBeforeNextFrame > 0) {
                int skippedBytes = Math.min(bytesBeforeNextFrame, in.writerIndex() - index);
                bytesBeforeNextFrame -= skippedBytes;
                index += skippedBytes;
            } else {
                length = length << Byte.SIZE | in.getUnsignedByte(index++);
                if (++lengthByteCount == LENGTH_BYTES) {
                    bytesBeforeNextFrame = Http2CodecUtil.FRAME_HEADER_LENGTH - LENGTH_BYTES + length;
                    lengthByteCount = 0;
                    length = 0;
                    frameCount++;
                }
            }
        }
        return index - in.readerIndex();
    }
}
