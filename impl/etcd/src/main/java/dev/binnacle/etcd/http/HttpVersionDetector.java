package dev.binnacle.etcd.http;

import dev.binnacle.etcd.connection.ClientConnections;
import dev.binnacle.etcd.connection.EventLoopTurns;
import dev.binnacle.etcd.connection.InputGate;
import dev.binnacle.etcd.grpc.CallOrigin;
import dev.binnacle.etcd.grpc.GrpcConnection;
import dev.binnacle.etcd.http2.Http2Server;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.util.concurrent.Future;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Detects the protocol of a connection by its first bytes, and replaces itself with the handlers of that protocol. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection, which the handlers observe
final class HttpVersionDetector extends ByteToMessageDecoder {
    private static final Logger LOG = LoggerFactory.getLogger(HttpVersionDetector.class);
    private static final int HTTP2_PREFACE_START = 0x50524920; // "PRI "

    /** As long as etcd waits for the headers of a first request. */
    private static final long DETECTION_SECONDS_MAX = 300;

    private static final long HOLD_INTERVAL_MS = 10;
    /** Go's default limit, which etcd has. */
    private static final int HTTP1_HEADER_BYTES_MAX = 1 << 20;

    private final Port port;
    private final EventLoopTurns turns;
    private @Nullable Future<?> timeout;
    private boolean isHeld;

    HttpVersionDetector(Port port, EventLoopTurns turns) {
        this.port = port;
        this.turns = turns;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {

        timeout = context.executor().schedule(() -> context.close(), DETECTION_SECONDS_MAX, TimeUnit.SECONDS);
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        if (timeout != null) {
            timeout.cancel(false);
        }
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.readableBytes() < Integer.BYTES) {
            return;
        }
        if (in.getInt(in.readerIndex()) == HTTP2_PREFACE_START) {
            if (port.grpc().acceptsCalls() || Http2Preface.hasRequest(in)) {
                startHttp2(context);
            } else if (!isHeld) {
                isHeld = true;
                startHttp2Later(context);
            }
        } else if (port.protocols() == Port.Protocols.GRPC) {
            in.skipBytes(in.readableBytes());
            context.close();
        } else {
            startHttp1(context);
        }
    }

    private void startHttp2Later(ChannelHandlerContext context) {
        context.executor()
                .schedule(
                        () -> {
                            if (context.isRemoved()) {
                                return; // closed, or started by a request
                            }
                            if (port.grpc().acceptsCalls()) {
                                startHttp2(context);
                            } else {
                                startHttp2Later(context);
                            }
                        },
                        HOLD_INTERVAL_MS,
                        TimeUnit.MILLISECONDS);
    }

    private void startHttp2(ChannelHandlerContext context) {
        Channel channel = context.channel();
        InputGate input = InputGate.forHttp2(turns);
        HttpClientIdentity client = HttpClientIdentity.of(context.pipeline());
        CallOrigin origin = new CallOrigin(
                channel.eventLoop(),
                input.outputTurn(),
                ClientConnections.of(channel),
                client.address(),
                client.userName(),
                false);
        Http2Server http2 = Http2Server.create(
                port.streamsMax(), port.pingRules(), port.http().requestMemory().wideWindows(), channel.eventLoop());
        GrpcConnection grpc = new GrpcConnection(
                channel,
                http2,
                origin,
                input.inputTurn(),
                port.grpc(),
                port.http().requestMemory());
        Http2FrameListener streams = port.protocols() == Port.Protocols.GRPC
                ? grpc
                : new Http2RequestHandler(http2, grpc, port, client, input.outputTurn());
        input.setHeldOutput(http2::hasUnsentData);
        context.pipeline().addLast(input);
        http2.start(context.pipeline(), streams);
        context.pipeline().remove(this);
    }

    /** Scripts end their lines without a carriage return, and close their direction before they read. */
    private void startHttp1(ChannelHandlerContext context) {
        context.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        InputGate input = InputGate.forHttp1(turns);
        Http1BodyLimiter bodies = new Http1BodyLimiter(port.http());
        HttpDecoderConfig lenient = new HttpDecoderConfig()
                .setStrictLineParsing(false)
                .setMaxInitialLineLength(HTTP1_HEADER_BYTES_MAX)
                .setMaxHeaderSize(HTTP1_HEADER_BYTES_MAX);
        context.pipeline()
                .addLast(input)
                .addLast(new HttpServerCodec(lenient, Integer.MAX_VALUE)) // the gate limits the pipelined requests
                .addLast(new HeaderSpelling())
                .addLast(bodies)
                .addLast(new HttpObjectAggregator(port.http().bodyBytesMax()))
                .addLast(new Http1RequestHandler(port.http(), HttpClientIdentity.of(context.pipeline()), input, bodies))
                .remove(this);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (InputGate.isEndOfInput(event)) {
            context.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        Throwable reason = cause.getCause() == null ? cause : cause.getCause();
        boolean isTls = reason instanceof SSLException;
        LOG.atLevel(isTls ? Level.WARN : Level.DEBUG)
                .addKeyValue("remote-addr", context.channel().remoteAddress())
                .addKeyValue("error", describe(reason))
                .log("rejected connection on client endpoint");
        context.close();
    }

    /** The reason for a refused certificate is the innermost cause. A missing one is reported in etcd's words. */
    private static String describe(Throwable failure) {
        Throwable cause = failure.getCause();
        if (cause != null) {
            return describe(cause);
        }
        String message = String.valueOf(failure.getMessage());
        return message.contains("Empty client certificate chain")
                ? "tls: client didn't provide a certificate"
                : message;
    }
}
