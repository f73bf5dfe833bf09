package dev.binnacle.etcd.http2;

import dev.binnacle.etcd.refusal.Refusal;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one stream sends, in its order. Netty's flow controller holds it back while the client has no room. As in etcd,
 * no DATA frame has bytes of two messages, because simple clients take one message from each frame. The connection
 * flushes by itself. Owned by the event loop.
 */
public final class StreamOutput {
    private final Http2Server connection;
    private final Http2Stream stream;
    private boolean hasEnded;
    private long lastFrameNs;

    /** Runs exactly once for each write, when its bytes are no longer in this process. It must not flush. */
    @FunctionalInterface
    public interface WriteListener {
        /** @param isSent false if the stream has ended before the socket had all of them */
        void onEnd(int sizeBytes, boolean isSent);
    }

    public StreamOutput(Http2Server connection, Http2Stream stream) {
        this.connection = connection;
        this.stream = stream;
        this.lastFrameNs = connection.outputPace.add(0);
    }

    public Http2Stream stream() {
        return stream;
    }

    public boolean isOpen() {
        return !hasEnded && stream.state().localSideOpen() && !stream.isResetSent();
    }

    /** Whether the client reads the connection at a fair pace, and does not hold this stream back. */
    public boolean isClientReading() {
        if (connection.isBehindItsInput()) {
            return true;
        }
        return connection.outputPace.isMoving()
                && (connection.outputPace.isRecent(lastFrameNs)
                        || connection.encoder().flowController().windowSize(stream) > 0);
    }

    /** @param headers must fit into one frame */
    public void writeHeaders(Http2Headers headers) {
        if (isOpen()) {
            var _ = connection.frames.addHeaders(stream.id(), headers, false);
            stream.headersSent(false);
            connection.flushSoon();
        }
    }

    /** Takes over a message, or a part of one. */
    public void writeData(ByteBuf data, boolean endsStream, WriteListener listener) {
        add(new Piece(data, null, endsStream, listener));
    }

    /** @param trailers must fit into one frame */
    public void writeTrailers(Http2Headers trailers, WriteListener listener) {
        add(new Piece(Unpooled.EMPTY_BUFFER, trailers, true, listener));
    }

    private void add(Piece piece) {
        connection.unsentCount++;
        if (!isOpen()) {
            piece.discard();
            return;
        }
        hasEnded = piece.endsStream;
        Http2RemoteFlowController windows = connection.encoder().flowController();
        if (piece.size() == 0 && !windows.hasFlowControlled(stream)) { // it must not wait behind other streams
            piece.write(connection.context(), 0);
            piece.writeComplete();
        } else {
            windows.addFlowControlled(stream, piece);
        }
        connection.flushSoon();
    }

    /** Discards what has not reached the socket's queue. */
    public void reset(Http2Error error) {
        connection.reset(stream, error);
    }

    private final class Piece implements Http2RemoteFlowController.FlowControlled, ChannelFutureListener {
        private final ByteBuf data;
        private final int sizeBytes;
        private final @Nullable Http2Headers trailers;
        private final boolean endsStream;
        private final WriteListener listener;
        private int restBytes;
        private @Nullable ChannelFuture lastFrame;

        Piece(ByteBuf data, @Nullable Http2Headers trailers, boolean endsStream, WriteListener listener) {
            this.data = data;
            this.sizeBytes = data.readableBytes();
            this.restBytes = sizeBytes;
            this.trailers = trailers;
            this.endsStream = endsStream;
            this.listener = listener;
        }

        @Override
        public int size() {
            return restBytes;
        }

        @Override
        public boolean merge(ChannelHandlerContext context, Http2RemoteFlowController.FlowControlled next) {
            return false;
        }

        @Override
        public void write(ChannelHandlerContext context, int allowedBytes) {
            if (trailers != null) {
                lastFrame = connection.frames.addHeaders(stream.id(), trailers, true);
                stream.headersSent(false);
            } else {
                int frameBytes = Math.min(restBytes, connection.streamTurns.frameBytesMax(allowedBytes));
                lastFrame =
                        connection.frames.addData(stream.id(), data, frameBytes, endsStream && frameBytes == restBytes);
                restBytes -= frameBytes;
                lastFrameNs = frameBytes > 0 ? connection.outputPace.add(frameBytes) : lastFrameNs;
            }
        }

        @Override
        public void writeComplete() {
            discard();
            if (endsStream) {
                connection.closeStreamLocal(stream, connection.context().newSucceededFuture());
            }
        }

        /** The stream has closed, or there was no memory for a frame. */
        @Override
        public void error(ChannelHandlerContext context, Throwable cause) {
            discard();
            if (stream.state().localSideOpen()) {
                context.executor().execute(() -> reset(Refusal.INTERNAL_ERROR.reset()));
            }
        }

        private void discard() {
            connection.unsentCount--;
            data.release();
            if (lastFrame == null) {
                listener.onEnd(sizeBytes, false);
            } else {
                var _ = lastFrame.addListener(this);
            }
        }

        @Override
        public void operationComplete(ChannelFuture written) {
            listener.onEnd(sizeBytes, restBytes == 0 && written.isSuccess());
        }
    }
}
