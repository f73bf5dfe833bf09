package dev.binnacle.tls;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.TimeUnit;

/**
 * Lets a client receive the alert that ends a failed handshake. If the connection was closed while the client still
 * sends, its system would discard the alert, and the client would see only a broken connection. Belongs before the
 * {@link SslHandler} in the pipeline.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the connection ends either way
public final class AlertDelivery extends ChannelDuplexHandler {
    private static final long WAIT_MS_MAX = 1_000;

    private boolean isClosing;

    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        SslHandler tls = context.pipeline().get(SslHandler.class);
        boolean hasFailed = tls != null
                && tls.handshakeFuture().isDone()
                && !tls.handshakeFuture().isSuccess();
        if (!hasFailed || !(context.channel() instanceof DuplexChannel channel) || !channel.isActive()) {
            context.close(promise);
            return;
        }
        channel.closeFuture().addListener(closed -> promise.trySuccess());
        if (!isClosing) { // the TLS handler and the one after it both close the connection
            isClosing = true;
            context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(sent -> channel.shutdownOutput());
            context.read();
            context.executor().schedule(() -> context.close(), WAIT_MS_MAX, TimeUnit.MILLISECONDS);
        }
    }

    /** What the client still sends is of no use. The channel closes when the client has closed its side. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (isClosing) {
            ReferenceCountUtil.release(message);
        } else {
            context.fireChannelRead(message);
        }
    }
}
