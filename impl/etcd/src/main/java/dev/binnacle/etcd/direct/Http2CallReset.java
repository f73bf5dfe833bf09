package dev.binnacle.etcd.direct;

import io.grpc.StreamTracer;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Resets single streams of gRPC's HTTP/2 connection. gRPC has no function for that, and does not give a call the id of
 * its stream. But it starts a call while it handles the headers of the stream, so the id is that of the newest headers.
 */
public final class Http2CallReset extends Http2FrameListenerDecorator implements CallReset {
    private final GrpcHttp2ConnectionHandler connection;
    private final StreamTracer byteCounter;
    private @Nullable ChannelHandlerContext context;
    private int newestStreamId;

    public Http2CallReset(
            GrpcHttp2ConnectionHandler connection, Http2FrameListener grpcListener, StreamTracer byteCounter) {
        super(grpcListener);
        this.connection = connection;
        this.byteCounter = byteCounter;
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext ctx,
            int streamId,
            Http2Headers headers,
            int streamDependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean endOfStream)
            throws Http2Exception {
        remember(ctx, streamId);
        super.onHeadersRead(ctx, streamId, headers, streamDependency, weight, exclusive, padding, endOfStream);
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext ctx, int streamId, Http2Headers headers, int padding, boolean endOfStream)
            throws Http2Exception {
        remember(ctx, streamId);
        super.onHeadersRead(ctx, streamId, headers, padding, endOfStream);
    }

    private void remember(ChannelHandlerContext ctx, int streamId) {
        context = ctx;
        newestStreamId = streamId;
    }

    @Override
    public Runnable ofStartingCall(Http2Error error) {
        ChannelHandlerContext ctx = context;
        int streamId = newestStreamId;
        return () -> {
            if (ctx != null) {
                reset(connection, ctx, streamId, error, () -> endForGrpc(ctx, streamId));
            }
        };
    }

    /** For the call that is being started. */
    public PartWriter.Source partWritersOfStartingCall(boolean isUnary, boolean isGzipped) {
        ChannelHandlerContext ctx = Objects.requireNonNull(context);
        int streamId = newestStreamId;
        var form = new Http2PartWriter.Form(isUnary, isGzipped);
        return () -> new Http2PartWriter(connection, ctx, streamId, byteCounter, form, () -> endForGrpc(ctx, streamId));
    }

    /** gRPC has not written this response. It frees the call if it takes the call for cancelled. */
    private void endForGrpc(ChannelHandlerContext ctx, int streamId) {
        try {
            super.onRstStreamRead(ctx, streamId, Http2Error.CANCEL.code());
        } catch (Http2Exception e) {
            connection.onError(ctx, false, e);
        }
    }

    public static void reset(
            GrpcHttp2ConnectionHandler connection, ChannelHandlerContext ctx, int streamId, Http2Error error) {
        reset(connection, ctx, streamId, error, () -> {});
    }

    /** Netty frees the frames of a stream only when the socket has taken the reset, and then {@code onFreed} runs. */
    static void reset(
            GrpcHttp2ConnectionHandler connection,
            ChannelHandlerContext ctx,
            int streamId,
            Http2Error error,
            Runnable onFreed) {
        sendReset(connection, ctx, streamId, error, onFreed);
        SocketQueue.closeIfStuck(ctx);
    }

    /** For a call whose deadline has passed. As in gRPC, its connection stays, however slow it is. */
    static void cancel(GrpcHttp2ConnectionHandler connection, ChannelHandlerContext ctx, int streamId) {
        sendReset(connection, ctx, streamId, Http2Error.CANCEL, () -> {});
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection, which the handlers observe
    private static void sendReset(
            GrpcHttp2ConnectionHandler connection,
            ChannelHandlerContext ctx,
            int streamId,
            Http2Error error,
            Runnable onSent) {
        Http2Stream stream = connection.connection().stream(streamId);
        if (stream != null && !stream.isResetSent()) {
            connection.resetStream(ctx, streamId, error.code(), ctx.newPromise().addListener(sent -> onSent.run()));
            connection.flush(ctx);
        }
    }
}
