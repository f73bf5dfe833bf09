package dev.binnacle.etcd.direct;

import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.StreamTracer;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.function.Consumer;

/** Writes the parts of a gRPC message as frames of its stream. Netty holds them back while the client has no room. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the stream, which its call observes
final class Http2PartWriter implements PartWriter {
    /** With Netty's default, a part would take four system calls, and wake the client as often. */
    private static final WriteBufferWaterMark WRITE_BUFFER_LIMITS = new WriteBufferWaterMark(512 << 10, 1 << 20);

    private final GrpcHttp2ConnectionHandler connection;
    private final ChannelHandlerContext context;
    private final int streamId;
    private final StreamTracer byteCounter;
    private final boolean isUnary;
    private final boolean isGzipped;
    private final Runnable endForGrpc;
    private boolean hasBegun;

    /** @param isUnary false for a streaming call, whose headers and status gRPC writes */
    record Form(boolean isUnary, boolean isGzipped) {}

    Http2PartWriter(
            GrpcHttp2ConnectionHandler connection,
            ChannelHandlerContext context,
            int streamId,
            StreamTracer byteCounter,
            Form form,
            Runnable endForGrpc) {
        this.connection = connection;
        this.context = context;
        this.streamId = streamId;
        this.byteCounter = byteCounter;
        this.isUnary = form.isUnary;
        this.isGzipped = form.isGzipped;
        this.endForGrpc = endForGrpc;
    }

    @Override
    public boolean isGzipped() {
        return isGzipped;
    }

    @Override
    public void countMessage(long sizeBytes) {
        byteCounter.outboundUncompressedSize(sizeBytes);
    }

    @Override
    public void write(ByteBuf part, boolean isLast, Consumer<Boolean> onWritten) {
        if (isUnary) {
            writeNow(part, isLast, onWritten);
            return;
        }
        // An earlier message may still be in gRPC's own queue. If it was sent during a flush of that queue, the task
        // that writes it can be behind the present one, and would put it into the middle of this message.
        context.executor().execute(() -> writeNow(part, isLast, onWritten));
    }

    private void writeNow(ByteBuf part, boolean isLast, Consumer<Boolean> onWritten) {
        if (!isOpen()) {
            part.release();
            onWritten.accept(false);
            return;
        }
        context.channel().config().setWriteBufferWaterMark(WRITE_BUFFER_LIMITS);
        Http2ConnectionEncoder encoder = connection.encoder();
        if (!hasBegun && isUnary) {
            var headers = isGzipped ? DirectResponseWriter.GZIP_HEADERS : DirectResponseWriter.HEADERS;
            encoder.writeHeaders(context, streamId, headers, 0, false, context.newPromise());
        }
        hasBegun = true;
        ChannelFuture written = encoder.writeData(context, streamId, part, 0, false, context.newPromise());
        if (isLast && isUnary) {
            endForGrpc.run();
            encoder.writeHeaders(context, streamId, DirectResponseWriter.SUCCESS, 0, true, context.newPromise());
        }
        // Netty reports this in the middle of its flush, which must not be entered again.
        written.addListener(result -> context.executor().execute(() -> {
            if (result.isSuccess()) {
                onWritten.accept(true);
            } else { // the first frames of the part may still hold its buffer
                SocketQueue.whenPassed(context).addListener(passed -> onWritten.accept(false));
            }
        }));
        connection.flush(context);
    }

    private boolean isOpen() {
        Http2Stream stream = connection.connection().stream(streamId);
        return stream != null && stream.state().localSideOpen() && !stream.isResetSent() && !stream.isTrailersSent();
    }

    @Override
    public void reset() {
        Http2Error error = (isUnary ? Refusal.RESPONSE_NOT_READ : Refusal.WATCH_NOT_READ).reset();
        Http2CallReset.reset(connection, context, streamId, error, endForGrpc);
    }
}
