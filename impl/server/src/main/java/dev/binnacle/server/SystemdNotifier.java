package dev.binnacle.server;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports to systemd that the member is ready ({@code sd_notify READY=1}), if systemd started it with that request.
 * systemd accepts the message only from the main process of the unit, so no helper program can send it.
 */
final class SystemdNotifier {
    private static final Logger LOG = LoggerFactory.getLogger(SystemdNotifier.class);
    private static final String READY = "READY=1";
    private static final int TIMEOUT_S = 5;

    private SystemdNotifier() {}

    static void notifyReady() {
        String socket = System.getenv("NOTIFY_SOCKET");
        if (socket != null && !socket.isEmpty()) {
            notifyReady(socket);
        }
    }

    static void notifyReady(String socket) {
        if (!Epoll.isAvailable()) {
            LOG.warn("systemd waits for the readiness of this member, but no datagram socket is available here");
            return;
        }
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("systemd", true), EpollIoHandler.newFactory());
        // A leading @ stands for the zero byte of an address in Linux's abstract namespace.
        String path = socket.startsWith("@") ? "\0" + socket.substring(1) : socket;
        ChannelFuture connected = new Bootstrap()
                .group(loop)
                .channel(EpollDomainDatagramChannel.class)
                .handler(new IgnoringHandler())
                .connect(new DomainSocketAddress(path))
                .awaitUninterruptibly();
        ChannelFuture sent = connected.isSuccess()
                ? connected
                        .channel()
                        .writeAndFlush(Unpooled.copiedBuffer(READY, StandardCharsets.US_ASCII))
                        .awaitUninterruptibly()
                : connected;
        if (!sent.isSuccess()) {
            LOG.warn("systemd waits for the readiness of this member, but {} cannot be written", socket, sent.cause());
        }
        if (connected.isSuccess()) {
            var _ = connected.channel().close();
        }
        var _ = loop.shutdownGracefully(0, TIMEOUT_S, TimeUnit.SECONDS);
    }

    private static final class IgnoringHandler extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ReferenceCountUtil.release(message);
        }
    }
}
