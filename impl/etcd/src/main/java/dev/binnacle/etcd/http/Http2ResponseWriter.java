package dev.binnacle.etcd.http;

import dev.binnacle.etcd.direct.Http2CallReset;
import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.concurrent.Future;

/**
 * Writes a response on an HTTP/2 stream. It is not used after the stream is closed, because closing completes the
 * exchange.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection, which the handlers observe
record Http2ResponseWriter(
        GrpcHttp2ConnectionHandler connection, ChannelHandlerContext context, int streamId, boolean isHead)
        implements ResponseWriter {
    @Override
    public Future<?> respond(HttpResponse response) {
        boolean hasBody = response.body().length > 0 && !isHead;
        Http2Headers headers = headers(response).setInt(HttpHeaderNames.CONTENT_LENGTH, response.body().length);
        Future<?> sent =
                connection.encoder().writeHeaders(context, streamId, headers, 0, !hasBody, context.newPromise());
        if (hasBody) {
            sent = write(response.body(), true);
        }
        connection.flush(context);
        return sent;
    }

    private static Http2Headers headers(HttpResponse response) {
        Http2Headers headers = new DefaultHttp2Headers().status(Integer.toString(response.status()));
        response.allHeaders().forEach(headers::set);
        return headers;
    }

    private Future<?> write(byte[] chunk, boolean isLast) {
        return connection
                .encoder()
                .writeData(context, streamId, Unpooled.wrappedBuffer(chunk), 0, isLast, context.newPromise());
    }

    @Override
    public void beginResponse(HttpResponse head) {
        connection.encoder().writeHeaders(context, streamId, headers(head), 0, false, context.newPromise());
    }

    @Override
    public Future<?> sendChunk(byte[] chunk) {
        Future<?> sent = write(chunk, false);
        connection.flush(context);
        return sent;
    }

    @Override
    public void reset() {
        Http2CallReset.reset(connection, context, streamId, Refusal.RESPONSE_NOT_READ.reset());
    }

    @Override
    public void endResponse() {
        write(new byte[0], true);
        connection.flush(context);
    }
}
