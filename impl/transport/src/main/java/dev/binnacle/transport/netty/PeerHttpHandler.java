package dev.binnacle.transport.netty;

import dev.binnacle.transport.PeerHttpResponse;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.timeout.IdleStateEvent;

/** Answers HTTP/1.1 requests on the peer port, such as {@code GET /version}. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close ends the channel, which its handlers notice
final class PeerHttpHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final int BODY_BYTES_MAX = 1 << 20;
    private static final int HEADER_BYTES_MAX = 1 << 20; // as in etcd
    private static final String CLUSTER_ID_HEADER = "X-Etcd-Cluster-ID";

    /** Members of etcd ask for this to receive the messages of Raft. */
    private static final String ETCD_STREAM_PATH = "/raft/stream/";

    private final TransportContext transportContext;
    private final PeerServer server;

    private PeerHttpHandler(TransportContext transportContext, PeerServer server) {
        this.transportContext = transportContext;
        this.server = server;
    }

    static void addTo(ChannelPipeline pipeline, TransportContext transportContext, PeerServer server) {
        pipeline.addLast(
                new HttpServerCodec(new HttpDecoderConfig()
                        .setStrictLineParsing(false) // scripts end their lines without a carriage return
                        .setMaxInitialLineLength(HEADER_BYTES_MAX)
                        .setMaxHeaderSize(HEADER_BYTES_MAX)),
                new HttpServerKeepAliveHandler(),
                new HttpObjectAggregator(BODY_BYTES_MAX),
                new PeerHttpHandler(transportContext, server));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        if (request.uri().startsWith(ETCD_STREAM_PATH)) {
            transportContext.rateLimitedLogger.warn(
                    "etcd",
                    "the peer at " + PeerServer.remoteAddress(context.channel())
                            + " runs etcd, which cannot talk to Binnacle. Do not move one member at a time: stop all members of etcd,"
                            + " and start Binnacle on their data dirs. In a StatefulSet with the new image, delete all pods");
        }
        PeerHttpResponse peerResponse = request.decoderResult().isSuccess()
                ? transportContext.handler.onHttpRequest(
                        request.method().name(),
                        request.uri().replaceFirst("^(?i)https?://[^/?]*", ""),
                        ByteBufUtil.getBytes(request.content()))
                : PeerHttpResponse.text(HttpResponseStatus.BAD_REQUEST.code(), "malformed HTTP request\n");
        boolean wantsBody = !request.method().equals(HttpMethod.HEAD);
        ByteBuf body = wantsBody ? Unpooled.wrappedBuffer(peerResponse.body()) : Unpooled.EMPTY_BUFFER;
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(peerResponse.status()), body);
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, peerResponse.contentType())
                .set(HttpHeaderNames.CONTENT_LENGTH, peerResponse.body().length);
        if (transportContext.config.clusterId() != 0) {
            response.headers().set(CLUSTER_ID_HEADER, TransportContext.hex(transportContext.config.clusterId()));
        }
        HttpUtil.setKeepAlive(response.headers(), request.protocolVersion(), HttpUtil.isKeepAlive(request));
        context.writeAndFlush(response);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        if (event instanceof IdleStateEvent) {
            context.close();
        } else {
            super.userEventTriggered(context, event);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        server.closeAfterFailure(context, cause);
    }
}
