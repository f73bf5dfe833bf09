package dev.binnacle.etcd.http;

import dev.binnacle.etcd.connection.ClientConnections;
import dev.binnacle.etcd.connection.InputGate;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Serves the HTTP/1.1 requests of one connection one after the other, in their order. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection, which the handlers observe
final class Http1RequestHandler extends ChannelDuplexHandler {
    /** While so many requests wait, no more are read. */
    private static final int PIPELINED_MAX = 100;

    /** What a script sends that appends a path to a URL with a final slash. */
    private static final Pattern DOUBLED_SLASH = Pattern.compile("/+(/\\w\\p{Graph}*)");

    /** A queued request in the form of the services, its head in Netty's form, and the refusal if it has one. */
    private record PendingHttpRequest(
            HttpRequest request,
            FullHttpRequest head,
            @Nullable HttpResponse refusal,
            Runnable releaseBody) {}

    private final LimitedHttpService httpService;
    private final HttpClientIdentity client;
    private final InputGate input;
    private final Http1BodyLimiter bodies;
    private final ArrayDeque<PendingHttpRequest> waiting = new ArrayDeque<>();
    private @Nullable HttpExchange current;
    private Runnable afterResponse = () -> {};
    private boolean isInputClosed;

    Http1RequestHandler(
            LimitedHttpService httpService, HttpClientIdentity client, InputGate input, Http1BodyLimiter bodies) {
        this.input = input;
        this.bodies = bodies;
        this.httpService = httpService;
        this.client = client;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        bodies.onWaitChanged(() -> updateInput(context));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        try {
            FullHttpRequest request = (FullHttpRequest) message;
            FullHttpRequest head = request.replace(Unpooled.EMPTY_BUFFER);
            HttpResponse refusal = refusalOf(request);
            HttpRequest pending = HttpRequest.of(
                    request.method().name(),
                    request.uri(),
                    name -> head.headers().get(name, ""),
                    client,
                    refusal != null ? new byte[0] : ByteBufUtil.getBytes(request.content()));
            waiting.add(new PendingHttpRequest(pending, head, refusal, bodies.takeRoom()));
        } finally {
            ReferenceCountUtil.release(message);
        }
        serveNext(context);
    }

    private static @Nullable HttpResponse refusalOf(FullHttpRequest request) {
        if (request.decoderResult().isFailure()) {
            return isMalformed(request) ? rejectionOf(request.decoderResult()) : LimitedHttpService.NO_MEMORY;
        }
        Matcher doubled = DOUBLED_SLASH.matcher(request.uri());
        return doubled.matches() ? HttpResponse.text(307, "").with("location", doubled.group(1)) : null;
    }

    private static boolean isMalformed(FullHttpRequest request) {
        DecoderResult result = request.decoderResult();
        return result.isFailure() && !Objects.equals(result.cause(), Http1BodyLimiter.NO_MEMORY.cause());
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
        return waiting.size() >= PIPELINED_MAX || waitingBytes > httpService.bodyBytesMax();
    }

    private void serveNext(ChannelHandlerContext context) {
        if (current == null && !waiting.isEmpty()) {
            serve(context, waiting.remove());
        }
        updateInput(context);
        if (isInputClosed) {
            HttpExchange exchange = current;
            // A response that is ready is already queued on the event loop, and goes first.
            context.executor()
                    .execute(exchange == null ? context::close : () -> exchange.onInputClosed(context::close));
        }
    }

    private void updateInput(ChannelHandlerContext context) {
        if (current == null && context.channel().isActive()) {
            bodies.onIdle(context);
        }
        input.setClosed(isFull() || bodies.isWaiting());
    }

    private void dropWaiting() {
        waiting.forEach(pending -> pending.releaseBody().run());
        waiting.clear();
    }

    private void serve(ChannelHandlerContext context, PendingHttpRequest pending) {
        boolean keepsAlive = HttpUtil.isKeepAlive(pending.head()) && !isMalformed(pending.head());
        Http1ResponseWriter responseWriter = new Http1ResponseWriter(context, pending.head(), keepsAlive, () -> {
            current = null;
            afterResponse.run();
            serveNext(context);
        });
        current = new HttpExchange(
                context.executor(),
                input.outputTurn(),
                ClientConnections.of(context.channel()),
                responseWriter,
                pending.releaseBody());
        if (pending.refusal() != null) {
            current.respond(pending.refusal());
        } else {
            httpService.service().serve(pending.request(), current);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            isInputClosed = true;
            serveNext(context);
        }
        context.fireUserEventTriggered(event);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        dropWaiting();
        if (current != null) {
            current.onDisconnect();
        }
        context.fireChannelInactive();
    }

    /** A stopping member keeps the connection open until the current response is complete. */
    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        Runnable closeConnection =
                () -> context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(sent -> context.close(promise));
        if (current == null || current.isComplete()) {
            closeConnection.run();
        } else {
            dropWaiting();
            afterResponse = closeConnection;
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }
}
