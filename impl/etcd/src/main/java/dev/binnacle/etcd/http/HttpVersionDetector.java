package dev.binnacle.etcd.http;

import dev.binnacle.etcd.direct.CallReset;
import dev.binnacle.etcd.direct.DirectCallHandler;
import dev.binnacle.etcd.direct.DirectMethods;
import dev.binnacle.etcd.direct.Http2CallReset;
import dev.binnacle.etcd.direct.SocketQueue;
import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.MemoryAccount;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.tls.AlertDelivery;
import dev.binnacle.tls.ClientCommonName;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalWriteBufferingAndExceptionHandlerUtils;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Detects the protocol of a connection by its first bytes. The selected handlers are inserted directly after this one:
 * the next handler belongs to gRPC and closes the connection if it receives bytes before the detection is complete.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection, which the handlers observe
final class HttpVersionDetector extends ByteToMessageDecoder {
    private static final Logger LOG = LoggerFactory.getLogger(HttpVersionDetector.class);
    private static final int HTTP2_PREFACE_START = 0x50524920; // "PRI "

    /** As long as etcd waits for the headers of a first request. */
    private static final long DETECTION_SECONDS_MAX = 300;

    private static final long HOLD_INTERVAL_MS = 10;
    /** Go's default limit, which etcd has. */
    private static final int HTTP1_HEADER_BYTES_MAX = 1 << 20;

    private final SharedPortNegotiator.PortProtocols protocols;
    private final @Nullable PortTls tls;
    private final LimitedHttpService httpService;
    private final DirectMethods directMethods;
    private final BooleanSupplier acceptsCalls;
    private final GrpcHttp2ConnectionHandler grpcHandler;
    private @Nullable Future<?> timeout;
    private boolean isHeld;

    HttpVersionDetector(
            SharedPortNegotiator.PortProtocols protocols,
            @Nullable PortTls tls,
            LimitedHttpService httpService,
            DirectMethods directMethods,
            BooleanSupplier acceptsCalls,
            GrpcHttp2ConnectionHandler grpcHandler) {
        this.protocols = protocols;
        this.tls = tls;
        this.httpService = httpService;
        this.directMethods = directMethods;
        this.acceptsCalls = acceptsCalls;
        this.grpcHandler = grpcHandler;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        if (tls != null) {
            context.pipeline().addBefore(context.name(), null, new AlertDelivery());
            context.pipeline().addBefore(context.name(), null, tls.newHandler(context.alloc()));
        }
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
            if (acceptsCalls.getAsBoolean() || Http2Preface.hasRequest(in)) {
                startHttp2(context);
            } else if (!isHeld) {
                isHeld = true;
                startHttp2Later(context);
            }
        } else if (protocols == SharedPortNegotiator.PortProtocols.GRPC) {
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
                            if (acceptsCalls.getAsBoolean()) {
                                startHttp2(context);
                            } else {
                                startHttp2Later(context);
                            }
                        },
                        HOLD_INTERVAL_MS,
                        TimeUnit.MILLISECONDS);
    }

    private void startHttp2(ChannelHandlerContext context) {
        ChannelPipeline pipeline = context.pipeline();
        Http2FrameListener grpcListener = grpcHandler.decoder().frameListener();
        Http2CallReset callReset = new Http2CallReset(grpcHandler, grpcListener, directMethods.byteCounter());
        Attributes attributes = attributes(context, callReset);
        MemoryAccount memory = httpService.requestMemory();
        ClientConnection connection = ClientConnections.of(context.channel());
        var limiter = new GrpcRequestLimiter(
                grpcHandler,
                new DirectCallHandler(grpcHandler, callReset, directMethods, attributes),
                memory,
                connection,
                acceptsCalls);
        var calls = new EmptyStreamDelay(grpcHandler, limiter, memory.of(Share.CALLS), connection);
        grpcHandler.decoder().frameListener(calls);
        if (protocols != SharedPortNegotiator.PortProtocols.GRPC) {
            boolean handlesAllStreams = protocols == SharedPortNegotiator.PortProtocols.HTTP;
            HttpClientIdentity client = HttpClientIdentity.of(pipeline);
            grpcHandler
                    .decoder()
                    .frameListener(new Http2RequestHandler(grpcHandler, calls, httpService, client, handlesAllStreams));
        }
        DataFrameSplitter splitter = new DataFrameSplitter();
        MessageFraming.install(grpcHandler.connection(), splitter);
        pipeline.addAfter(context.name(), null, grpcHandler);
        pipeline.addAfter(context.name(), null, splitter);
        grpcHandler.connection().addListener(new EarlyEndReset(grpcHandler, pipeline.context(grpcHandler)));
        pipeline.addAfter(context.name(), null, new PingAckDelay());
        pipeline.addAfter(context.name(), null, new SignsOfLife(grpcListener));
        pipeline.addAfter(context.name(), null, new SocketQueue());
        pipeline.addAfter(context.name(), null, InputGate.forHttp2());
        grpcHandler.handleProtocolNegotiationCompleted(attributes, null);
        pipeline.remove(this);
    }

    private static Attributes attributes(ChannelHandlerContext context, CallReset callReset) {
        EventExecutor eventLoop = context.channel().eventLoop();
        Attributes.Builder attributes = Attributes.newBuilder()
                .set(SharedPortNegotiator.EVENT_LOOP, eventLoop)
                .set(SharedPortNegotiator.CONNECTION, ClientConnections.of(context.channel()))
                .set(SharedPortNegotiator.CALL_RESET, callReset)
                .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, context.channel().remoteAddress())
                .set(Grpc.TRANSPORT_ATTR_LOCAL_ADDR, context.channel().localAddress());
        SslHandler ssl = context.pipeline().get(SslHandler.class);
        if (ssl != null) {
            SSLSession session = ssl.engine().getSession();
            attributes.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session);
            ClientCommonName.of(session).ifPresent(name -> attributes.set(SharedPortNegotiator.COMMON_NAME, name));
        }
        return attributes.build();
    }

    /** Scripts end their lines without a carriage return, and close their direction before they read. */
    private void startHttp1(ChannelHandlerContext context) {
        context.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        ChannelPipeline pipeline = context.pipeline();
        InputGate input = InputGate.forHttp1();
        pipeline.addAfter(
                context.name(), null, new Http1RequestHandler(httpService, HttpClientIdentity.of(pipeline), input));
        pipeline.addAfter(context.name(), null, new HttpObjectAggregator(httpService.bodyBytesMax()));
        pipeline.addAfter(
                context.name(),
                null,
                new Http1BodyLimiter(httpService.requestMemory().of(Share.REQUESTS)));
        pipeline.addAfter(context.name(), null, new HeaderSpelling());
        pipeline.addAfter(
                context.name(),
                null,
                new HttpServerCodec(
                        new HttpDecoderConfig()
                                .setStrictLineParsing(false)
                                .setMaxInitialLineLength(HTTP1_HEADER_BYTES_MAX)
                                .setMaxHeaderSize(HTTP1_HEADER_BYTES_MAX),
                        Integer.MAX_VALUE)); // the gate limits the pipelined requests, without ending the connection
        pipeline.addAfter(context.name(), null, input);
        pipeline.remove(this);
        // gRPC also manages this connection. Its request to close must reach Http1RequestHandler.
        InternalWriteBufferingAndExceptionHandlerUtils.writeBufferingAndRemove(context.channel());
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
