package dev.binnacle.etcd.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker;
import io.netty.util.concurrent.Future;

/**
 * Writes a response to a websocket: each chunk, without its newline, is a text message. Status and headers cannot be
 * sent.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection, which the handlers observe
record WebSocketResponseWriter(ChannelHandlerContext context, WebSocketServerHandshaker handshaker)
        implements ResponseWriter {
    @Override
    public Future<?> respond(HttpResponse response) {
        Future<?> sent = sendChunk(response.body());
        endResponse();
        return sent;
    }

    @Override
    public void beginResponse(HttpResponse head) {}

    @Override
    public Future<?> sendChunk(byte[] chunk) {
        return sendPart(chunk, chunk.length, true, true);
    }

    @Override
    public Future<?> sendPart(byte[] part, long messageBytes, boolean isFirst, boolean isLast) {
        boolean endsWithNewline = isLast && part.length > 0 && part[part.length - 1] == '\n';
        ByteBuf text = Unpooled.wrappedBuffer(part, 0, endsWithNewline ? part.length - 1 : part.length);
        return context.writeAndFlush(
                isFirst ? new TextWebSocketFrame(isLast, 0, text) : new ContinuationWebSocketFrame(isLast, 0, text));
    }

    @Override
    public void reset() {
        context.close();
    }

    @Override
    public void endResponse() {
        handshaker.close(context, new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE));
    }
}
