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
 * Lets the acknowledgement of an HTTP/2 ping leave with the next frame. gRPC's clients send a ping after each response,
 * to estimate the bandwidth, and a TLS record and a system call for each acknowledgement would cost both sides about as
 * much as those for the responses. Only the flush waits, so the order of the frames stays. Owned by the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the writer has the promise
final class PingAckDelay extends ChannelOutboundHandlerAdapter {
    /** Clients wait many seconds for the answer to a keepalive. */
    static final long DELAY_MS_MAX = 10;

    private static final int PING_BYTES = Http2CodecUtil.FRAME_HEADER_LENGTH + Http2CodecUtil.PING_FRAME_PAYLOAD_LENGTH;
    private static final int TYPE_OFFSET = 3;
    private static final int FLAGS_OFFSET = 4;

    private boolean hasWrites;
    private boolean hasOnlyOneAck;
    private @Nullable Future<?> lateFlush;

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        hasOnlyOneAck = !hasWrites && message instanceof ByteBuf frame && isPingAck(frame);
        hasWrites = true;
        context.write(message, promise);
    }

    private static boolean isPingAck(ByteBuf frame) {
        return frame.readableBytes() == PING_BYTES
                && frame.getByte(frame.readerIndex() + TYPE_OFFSET) == Http2FrameTypes.PING
                && frame.getByte(frame.readerIndex() + FLAGS_OFFSET) == Http2Flags.ACK;
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        if (!hasOnlyOneAck) {
            flushNow(context);
        } else if (lateFlush == null) {
            lateFlush = context.executor().schedule(() -> flushNow(context), DELAY_MS_MAX, TimeUnit.MILLISECONDS);
        }
    }

    private void flushNow(ChannelHandlerContext context) {
        hasWrites = false;
        hasOnlyOneAck = false;
        if (lateFlush != null) {
            lateFlush.cancel(false);
            lateFlush = null;
        }
        context.flush();
    }
}
