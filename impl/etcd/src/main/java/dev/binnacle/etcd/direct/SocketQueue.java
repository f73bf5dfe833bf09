package dev.binnacle.etcd.direct;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** What a connection has written, but its socket has not taken. No reset of a stream frees these buffers. */
final class SocketQueue {
    static final long CHECK_INTERVAL_MS = 1_000;

    private SocketQueue() {}

    /** Completes when all that is in the queue now has left it, or the connection is closed. */
    static ChannelFuture whenPassed(ChannelHandlerContext context) {
        return context.writeAndFlush(Unpooled.EMPTY_BUFFER);
    }

    /** For a client that has stalled: closes its connection if the socket takes nothing of the present queue either. */
    static void closeIfStuck(ChannelHandlerContext context) {
        check(context, whenPassed(context), null, 0);
    }

    @SuppressWarnings({"FutureReturnValueIgnored", "ReferenceEquality"}) // the handlers observe the close
    private static void check(
            ChannelHandlerContext context, ChannelFuture passed, @Nullable Object earlier, long earlierBytes) {
        ChannelOutboundBuffer queue = context.channel().unsafe().outboundBuffer();
        if (passed.isDone() || queue == null) {
            return;
        }
        Object first = queue.current();
        long takenBytes = queue.currentProgress();
        if (first != null && first == earlier && takenBytes == earlierBytes) {
            context.pipeline().firstContext().close(); // HTTP/2 and TLS would first wait for their last frames
        } else {
            context.executor()
                    .schedule(
                            () -> check(context, passed, first, takenBytes), CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
    }
}
