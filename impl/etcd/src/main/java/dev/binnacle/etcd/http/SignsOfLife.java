package dev.binnacle.etcd.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;

/**
 * Lets whatever a client sends count for gRPC's keep-alive, as in etcd. gRPC itself would see neither the direct calls,
 * nor plain HTTP, nor the updates of windows. It would ping a busy client, and drop it if the ping waited behind a
 * large response.
 */
final class SignsOfLife extends ChannelInboundHandlerAdapter {
    /** The content of gRPC's own pings. Their acknowledgement has no other effect than to restart its timer. */
    private static final long KEEP_ALIVE_PING = 0xDEAD;

    private final Http2FrameListener grpcListener;

    SignsOfLife(Http2FrameListener grpcListener) {
        this.grpcListener = grpcListener;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) throws Http2Exception {
        grpcListener.onPingAckRead(context, KEEP_ALIVE_PING);
        context.fireChannelRead(bytes);
    }
}
