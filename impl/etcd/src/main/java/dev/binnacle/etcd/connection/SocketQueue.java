package dev.binnacle.etcd.connection;

import dev.binnacle.etcd.memory.ClientMemory;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a connection has written, but its socket has not taken. No reset of a stream frees these buffers.
 *
 * <p>Linux reports room in a socket only when a third of its buffer is free, which takes seconds with a slow client. So
 * a socket has as much time as any other step of a client. Owned by the event loop.
 */
public final class SocketQueue extends ChannelInboundHandlerAdapter {
    static final long CHECK_INTERVAL_MS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(SocketQueue.class);

    /** When the queue has last become full. */
    private long fullSinceNs;

    /** What the socket was to take next, and since when. */
    private record Head(@Nullable Object buffer, long takenBytes, long sinceNs) {}

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        fullSinceNs = nowNs(context);
        context.fireChannelWritabilityChanged();
    }

    private static long nowNs(ChannelHandlerContext context) {
        return context.executor().ticker().nanoTime();
    }

    /** Completes when all that is in the queue now has left it, or the connection is closed. */
    public static ChannelFuture whenPassed(ChannelHandlerContext context) {
        ChannelHandlerContext own = context.pipeline().context(SocketQueue.class);
        return own == null ? context.newSucceededFuture() : own.writeAndFlush(Unpooled.EMPTY_BUFFER);
    }

    /** After a reset that is to free memory: closes the connection if its socket stalls on the present queue. */
    public static void closeIfStuck(ChannelHandlerContext context) {
        SocketQueue own = context.pipeline().get(SocketQueue.class);
        ChannelFuture passed = whenPassed(context);
        ChannelOutboundBuffer queue = context.channel().unsafe().outboundBuffer();
        if (own != null && queue != null && !passed.isDone()) { // a closed connection has neither
            long sinceNs = queue.isWritable() ? nowNs(context) : own.fullSinceNs;
            checkLater(context, passed, new Head(queue.current(), queue.currentProgress(), sinceNs));
        }
    }

    private static void checkLater(ChannelHandlerContext context, ChannelFuture passed, Head head) {
        var _ = context.executor()
                .schedule(() -> check(context, passed, head), CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    @SuppressWarnings("ReferenceEquality") // the same buffer is still the first
    private static void check(ChannelHandlerContext context, ChannelFuture passed, Head earlier) {
        ChannelOutboundBuffer queue = context.channel().unsafe().outboundBuffer();
        if (passed.isDone() || queue == null) {
            return;
        }
        Object first = queue.current();
        if (first == null || first != earlier.buffer || queue.currentProgress() != earlier.takenBytes) {
            checkLater(context, passed, new Head(first, queue.currentProgress(), nowNs(context)));
        } else if (nowNs(context) - earlier.sinceNs < ClientMemory.STALL.toNanos()) {
            checkLater(context, passed, earlier);
        } else {
            closeUnread(context);
        }
    }

    public static void closeUnread(ChannelHandlerContext context) {
        LOG.atWarn()
                .addKeyValue("remote-addr", context.channel().remoteAddress())
                .log("closed the connection of a client that does not read, to free the buffers of its ended calls");
        closeNow(context.channel());
    }

    /** HTTP and TLS would first wait for their last responses. */
    public static void closeNow(Channel connection) {
        ChannelHandlerContext first = connection.pipeline().firstContext();
        if (first != null) {
            var _ = first.close();
        }
    }
}
