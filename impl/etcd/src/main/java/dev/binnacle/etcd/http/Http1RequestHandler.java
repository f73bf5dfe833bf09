package dev.binnacle.etcd.http;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Serves the HTTP/1.1 requests of one connection one after the other, in their order. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection, which the handlers observe
final class Http1RequestHandler extends ChannelDuplexHandler {
    private static final int PIPELINED_MAX = 100;

    /** A queued request in the form of the services, and its head in Netty's form. */
    private record PendingHttpRequest(HttpRequest request, FullHttpRequest head, boolean isRefused) {}

    private final LimitedHttpService httpService;
    private final HttpClientIdentity client;
    private final ArrayDeque<PendingHttpRequest> waiting = new ArrayDeque<>();
    private final AtomicLong unreadBytes = new AtomicLong();
    private @Nullable HttpExchange current;
    private Runnable afterResponse = () -> {};

    Http1RequestHandler(LimitedHttpService httpService, HttpClientIdentity client) {
        this.httpService = httpService;
        this.client = client;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        try {
            FullHttpRequest request = (FullHttpRequest) message;
            FullHttpRequest head = request.replace(Unpooled.EMPTY_BUFFER);
            boolean isRefused = Objects.equals(request.decoderResult().cause(), Http1BodyLimiter.NO_MEMORY.cause());
            if ((!request.decoderResult().isSuccess() && !isRefused) || isFull()) {
                new Http1ResponseWriter(context, head, false, () -> {}).respond(rejectionOf(request.decoderResult()));
                return;
            }
            HttpRequest pending = HttpRequest.of(
                    request.method().name(),
                    request.uri(),
                    name -> head.headers().get(name, ""),
                    client,
                    isRefused ? new byte[0] : ByteBufUtil.getBytes(request.content()));
            waiting.add(new PendingHttpRequest(pending, head, isRefused));
        } finally {
            ReferenceCountUtil.release(message);
        }
        serveNext(context);
    }

    private static HttpResponse rejectionOf(DecoderResult result) {
        boolean isTooLong = result.cause() instanceof TooLongFrameException;
        return isTooLong
                ? HttpResponse.text(431, "431 Request Header Fields Too Large")
                : HttpResponse.text(400, "400 Bad Request");
    }

    private boolean isFull() {
        long waitingBytes = waiting.stream()
                .mapToLong(pending -> pending.request().body().length)
                .sum();
        return waiting.size() == PIPELINED_MAX || waitingBytes > httpService.bodyBytesMax();
    }

    private void serveNext(ChannelHandlerContext context) {
        if (current != null || waiting.isEmpty()) {
            return;
        }
        PendingHttpRequest pending = waiting.remove();
        Http1ResponseWriter responseWriter =
                new Http1ResponseWriter(context, pending.head(), HttpUtil.isKeepAlive(pending.head()), () -> {
                    current = null;
                    afterResponse.run();
                    serveNext(context);
                });
        current = new HttpExchange(context.executor(), unreadBytes, responseWriter);
        if (pending.isRefused()) {
            current.respond(LimitedHttpService.NO_MEMORY);
        } else {
            httpService.service().serve(pending.request(), current);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        waiting.clear();
        if (current != null) {
            current.onDisconnect();
        }
        context.fireChannelInactive();
    }

    /**
     * gRPC closes all connections of a stopping server. The connection stays open until the current response is
     * complete.
     */
    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        Runnable closeConnection =
                () -> context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(sent -> context.close(promise));
        if (current == null || current.isComplete()) {
            closeConnection.run();
        } else {
            waiting.clear();
            afterResponse = closeConnection;
        }
    }

    /** gRPC sends a message of its own to force the connection to close. */
    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof HttpObject) {
            context.write(message, promise);
        } else {
            context.close(promise);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }
}
