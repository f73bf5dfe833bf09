package dev.binnacle.etcd.http;

import dev.binnacle.etcd.http2.Http2Server;
import dev.binnacle.etcd.http2.StreamOutput;
import dev.binnacle.etcd.refusal.Refusal;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.concurrent.Future;
import java.nio.channels.ClosedChannelException;

/**
 * Writes a response on an HTTP/2 stream. It is not used after the stream is closed, because closing completes the
 * exchange.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection, which the handlers observe
record Http2ResponseWriter(Http2Server connection, StreamOutput output, boolean isHead) implements ResponseWriter {
    @Override
    public Future<?> respond(HttpResponse response) {
        boolean hasBody = response.body().length > 0 && !isHead;
        Http2Headers headers = headers(response).setInt(HttpHeaderNames.CONTENT_LENGTH, response.body().length);
        Future<?> sent = writeHeaders(headers, !hasBody);
        return hasBody ? write(response.body(), true) : sent;
    }

    private static Http2Headers headers(HttpResponse response) {
        Http2Headers headers = new DefaultHttp2Headers().status(Integer.toString(response.status()));
        response.allHeaders().forEach(headers::set);
        return headers;
    }

    /** They can repeat a header of the request, and so need several frames. */
    private Future<?> writeHeaders(Http2Headers headers, boolean isLast) {
        ChannelHandlerContext context = connection.context();
        connection.flushSoon();
        return connection
                .encoder()
                .writeHeaders(context, output.stream().id(), headers, 0, isLast, context.newPromise());
    }

    private Future<?> write(byte[] chunk, boolean isLast) {
        ChannelPromise sent = connection.context().newPromise();
        output.writeData(Unpooled.wrappedBuffer(chunk), isLast, (_, isSent) -> {
            var _ = isSent ? sent.trySuccess() : sent.tryFailure(new ClosedChannelException());
        });
        return sent;
    }

    @Override
    public void beginResponse(HttpResponse head) {
        writeHeaders(headers(head), false);
    }

    @Override
    public Future<?> sendChunk(byte[] chunk) {
        return write(chunk, false);
    }

    @Override
    public boolean isClientReading() {
        return output.isClientReading();
    }

    @Override
    public void reset() {
        output.reset(Refusal.RESPONSE_NOT_READ.reset());
        connection.closeIfStuck();
    }

    @Override
    public void endResponse() {
        write(new byte[0], true);
    }
}
