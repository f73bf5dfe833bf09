package dev.binnacle.etcd.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakerFactory;
import io.netty.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Writes a response in HTTP/1.1, with chunked encoding if it is streamed.
 *
 * @param request without its body
 * @param afterResponse runs when the response is written
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection, which the handlers observe
record Http1ResponseWriter(
        ChannelHandlerContext context, FullHttpRequest request, boolean keepsAlive, Runnable afterResponse)
        implements ResponseWriter {
    private static final int TEXT_BYTES_MAX = 1024 * 1024;
    /**
     * Browser scripts cannot set headers on a websocket, so they send their token as the name of a second subprotocol.
     */
    private static final String TOKEN_PROTOCOL = "Bearer";

    @Override
    public Future<?> respond(HttpResponse response) {
        boolean isHead = request.method().equals(HttpMethod.HEAD);
        var out = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(response.status()),
                isHead ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(response.body()));
        out.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, response.body().length);
        setHeaders(out, response);
        return finish(out);
    }

    private void setHeaders(io.netty.handler.codec.http.HttpResponse out, HttpResponse response) {
        out.headers().set(HttpHeaderNames.CONTENT_TYPE, response.contentType());
        response.headers().forEach((name, value) -> out.headers().set(name, value));
        HttpUtil.setKeepAlive(out, keepsAlive);
    }

    private Future<?> finish(HttpObject last) {
        var sent = context.writeAndFlush(last);
        return sent.addListener(result -> {
            if (keepsAlive && result.isSuccess()) {
                afterResponse.run();
            } else {
                context.channel().close();
            }
        });
    }

    @Override
    public void beginResponse(HttpResponse head) {
        var out = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(head.status()));
        HttpUtil.setTransferEncodingChunked(out, true);
        setHeaders(out, head);
        context.write(out);
    }

    @Override
    public Future<?> sendChunk(byte[] chunk) {
        return context.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(chunk)));
    }

    @Override
    public void endResponse() {
        finish(LastHttpContent.EMPTY_LAST_CONTENT);
    }

    @Override
    public void reset() {
        context.close();
    }

    @Override
    public @Nullable ResponseWriter upgrade(HttpExchange exchange) {
        if (!request.headers().containsValue(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true)) {
            return null;
        }
        var handshaker = new WebSocketServerHandshakerFactory(request.uri(), TOKEN_PROTOCOL, false, TEXT_BYTES_MAX)
                .newHandshaker(request);
        if (handshaker == null) {
            return null; // an unsupported version of the websocket protocol
        }
        handshaker.handshake(context, request);
        ChannelPipeline pipeline = context.pipeline();
        pipeline.addBefore(context.name(), null, new WebSocketFrameAggregator(TEXT_BYTES_MAX));
        pipeline.addBefore(context.name(), null, new WebSocketFrameHandler(handshaker, exchange));
        return new WebSocketResponseWriter(context, handshaker);
    }
}
