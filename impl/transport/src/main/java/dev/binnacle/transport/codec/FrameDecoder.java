package dev.binnacle.transport.codec;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/** Splits a stream into frames and checks them. Ignores all data after an invalid frame. */
public abstract class FrameDecoder extends ByteToMessageDecoder {
    /** Largest frame before the handshake, so that unknown clients cannot use much memory. */
    public static final int HELLO_BYTES_MAX = 1024;

    /** Owned by the event loop of the channel. */
    public final FrameEncoder encoder = new FrameEncoder();

    private int frameBytesMax = HELLO_BYTES_MAX;
    private boolean hasFailed;

    public final void setFrameBytesMax(int newFrameBytesMax) {
        frameBytesMax = newFrameBytesMax;
    }

    /** Called for each valid frame. {@code body} is valid only during the call. */
    public abstract void onFrame(ChannelHandlerContext context, FrameType type, ByteBuf body) throws FrameException;

    /** Called for an invalid frame. Must close the connection. */
    public abstract void onInvalidFrame(ChannelHandlerContext context, FrameException reason);

    @Override
    protected final void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (hasFailed) {
            in.skipBytes(in.readableBytes());
            return;
        }
        try {
            decodeFrame(context, in);
        } catch (FrameException e) {
            hasFailed = true;
            in.skipBytes(in.readableBytes());
            onInvalidFrame(context, e);
        }
    }

    private void decodeFrame(ChannelHandlerContext context, ByteBuf in) throws FrameException {
        int prefixBytes = encoder.prefixBytes();
        if (in.readableBytes() < prefixBytes) {
            return;
        }
        int start = in.readerIndex();
        if (encoder.isLengthDamaged(in, start)) {
            throw new FrameException("a frame whose length has a wrong checksum");
        }
        int length = in.getInt(start);
        if (length < FrameEncoder.CHECKSUM_BYTES + FrameEncoder.TYPE_BYTES || length > frameBytesMax) {
            throw new FrameException(
                    "a frame of " + Integer.toUnsignedString(length) + " bytes; the limit is " + frameBytesMax);
        }
        if (in.readableBytes() < prefixBytes + length) {
            return;
        }
        int checkedBytes = length - FrameEncoder.CHECKSUM_BYTES;
        int checksum = in.getInt(start + prefixBytes);
        if (checksum != encoder.checksum(in, start + prefixBytes + FrameEncoder.CHECKSUM_BYTES, checkedBytes)) {
            throw new FrameException("a frame of " + length + " bytes with a wrong checksum");
        }
        in.skipBytes(prefixBytes + FrameEncoder.CHECKSUM_BYTES);
        FrameType type = FrameType.fromCode(in.readUnsignedByte());
        onFrame(context, type, in.readSlice(checkedBytes - FrameEncoder.TYPE_BYTES));
    }
}
