package dev.binnacle.etcd.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the acknowledgement of an HTTP/2 ping while its connection carries little. To estimate the bandwidth, a Go
 * client sends a ping with the first data after each acknowledgement. With prompt answers, every response and every
 * watch event would therefore cost a second wake-up of the event loop. Owned by that loop.
 *
 * <p>Netty writes a frame in several buffers, but never flushes within one. So only the first buffer after a flush is
 * known to begin a frame, and a held acknowledgement is written only at such a place.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the writer has the promise
final class PingAckDelay extends ChannelOutboundHandlerAdapter {
    /** Clients wait many seconds for the answer to a keepalive. */
    static final long DELAY_MS_MAX = 50;

    /** The first window of a client. It enlarges that window only when it gets the acknowledgement. */
    static final int PASSING_BYTES_MAX = Http2CodecUtil.DEFAULT_WINDOW_SIZE;

    private static final int PING_BYTES = Http2CodecUtil.FRAME_HEADER_LENGTH + Http2CodecUtil.PING_FRAME_PAYLOAD_LENGTH;
    private static final int TYPE_OFFSET = 3;
    private static final int FLAGS_OFFSET = 4;

    private boolean hasWrites; // since the last flush
    private long passedBytes; // since the held acknowledgement
    private @Nullable HeldAck held;

    private record HeldAck(ByteBuf frame, ChannelPromise promise, Future<?> timer) {}

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (!hasWrites && message instanceof ByteBuf frame && isPingAck(frame)) {
            if (held == null) {
                hold(context, frame, promise);
                return;
            }
            writeHeld(context);
        }
        hasWrites = true;
        passedBytes += message instanceof ByteBuf bytes ? bytes.readableBytes() : 0;
        context.write(message, promise);
    }

    private static boolean isPingAck(ByteBuf frame) {
        return frame.readableBytes() == PING_BYTES
                && frame.getByte(frame.readerIndex() + TYPE_OFFSET) == Http2FrameTypes.PING
                && frame.getByte(frame.readerIndex() + FLAGS_OFFSET) == Http2Flags.ACK;
    }

    private void hold(ChannelHandlerContext context, ByteBuf frame, ChannelPromise promise) {
        Runnable send = () -> {
            writeHeld(context);
            flush(context);
        };
        passedBytes = 0;
        held = new HeldAck(frame, promise, context.executor().schedule(send, DELAY_MS_MAX, TimeUnit.MILLISECONDS));
    }

    private void writeHeld(ChannelHandlerContext context) {
        HeldAck ack = held;
        if (ack != null) {
            held = null;
            hasWrites = true;
            ack.timer.cancel(false);
            context.write(ack.frame, ack.promise);
        }
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        if (passedBytes >= PASSING_BYTES_MAX) {
            writeHeld(context);
        }
        if (hasWrites || held == null) { // otherwise the flush was only for the held acknowledgement
            hasWrites = false;
            context.flush();
        }
    }

    /** On a closed connection, the write fails and frees the buffer. */
    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        writeHeld(context);
    }
}
