package dev.binnacle.etcd.http2;

import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.StreamByteDistributor;
import io.netty.handler.codec.http2.UniformStreamByteDistributor;
import java.io.Writer;

/**
 * The streams of a connection take turns of the same number of bytes, whatever the size of their messages is. Netty
 * calls {@link #distribute} for one turn, and again for as long as the connection takes bytes. Owned by the event loop.
 */
final class StreamTurns implements StreamByteDistributor {
    /** A turn ends with the frame that reaches this size. It is also the size of etcd's frames. */
    private static final int TURN_BYTES = Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE;

    private final Http2Connection connection;
    private final StreamByteDistributor order;

    /** By how much the windows of the client exceed the present turn. Netty updates them only after a turn. */
    private int spareBytes;

    /** The stream whose turn the window of the connection has cut short, and the rest of that turn. */
    private int interruptedStreamId;

    private int restBytes;

    StreamTurns(Http2Connection connection) {
        this.connection = connection;
        this.order = new UniformStreamByteDistributor(connection);
    }

    /** The end of a turn splits no message; only the end of a window does. */
    int frameBytesMax(int restOfTurnBytes) {
        return restOfTurnBytes == 0 ? 0 : Math.min(restOfTurnBytes + spareBytes, TURN_BYTES);
    }

    @Override
    public void updateStreamableBytes(StreamState state) {
        order.updateStreamableBytes(state);
    }

    @Override
    public void updateDependencyTree(int childStreamId, int parentStreamId, short weight, boolean exclusive) {
        order.updateDependencyTree(childStreamId, parentStreamId, weight, exclusive);
    }

    @Override
    public boolean distribute(int bytesMax, Writer writer) throws Http2Exception {
        Http2Stream interrupted = bytesMax > 0 && restBytes > 0 ? connection.stream(interruptedStreamId) : null;
        if (interrupted != null) {
            takeTurn(interrupted, restBytes, writer);
            return order.distribute(0, writer);
        }
        return order.distribute(Math.min(bytesMax, 1), (stream, sizeBytes) -> {
            if (sizeBytes == 0) {
                writer.write(stream, 0); // the end of a stream needs no window
            } else {
                takeTurn(stream, TURN_BYTES, writer);
            }
        });
    }

    private void takeTurn(Http2Stream stream, int turnBytes, Writer writer) {
        Http2RemoteFlowController windows = connection.remote().flowController();
        int connectionBytes = windows.windowSize(connection.connectionStream());
        int windowBytes = Math.max(0, Math.min(windows.windowSize(stream), connectionBytes));
        int grantedBytes = Math.min(windowBytes, turnBytes);
        spareBytes = windowBytes - grantedBytes;
        writer.write(stream, grantedBytes);
        interruptedStreamId = stream.id();
        restBytes = windows.windowSize(connection.connectionStream()) == 0 ? turnBytes - connectionBytes : 0;
    }
}
