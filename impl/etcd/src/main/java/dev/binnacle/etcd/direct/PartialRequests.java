package dev.binnacle.etcd.direct;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Stream;
import org.jspecify.annotations.Nullable;

/**
 * The first frames of the small requests that the client of one connection has split. They are copied, because a frame
 * would keep the whole buffer into which it was read. Owned by the event loop.
 *
 * <p>These bytes return to the window of their stream only when the request is complete, so the limit for a message
 * must stay below that window of 1 MiB. gRPC renews the window of the connection as the frames arrive. The memory of
 * the copies counts as that of incomplete requests; past the limit for a connection, gRPC collects the frames.
 */
final class PartialRequests {
    static final int MESSAGE_BYTES_MAX = 64 << 10;
    static final int CONNECTION_BYTES_MAX = 256 << 10;

    private final Http2Connection.PropertyKey received;
    private int heldBytes;

    PartialRequests(Http2Connection connection) {
        this.received = connection.newKey();
    }

    /**
     * Keeps a frame that does not end its stream. Returns false unless the frame belongs to a small, uncompressed
     * message that is still incomplete after it, and the connection has room.
     */
    boolean tryAdd(Http2Stream stream, ByteBuf frame) {
        int frameBytes = frame.readableBytes();
        ByteBuf earlier = stream.getProperty(received);
        int missingBytes = earlier == null ? missingBytes(frame) : missingBytes(earlier) - frameBytes;
        if (missingBytes <= 0 || heldBytes + frameBytes > CONNECTION_BYTES_MAX) {
            return false;
        }
        if (earlier == null) {
            earlier = Unpooled.buffer(frameBytes);
            stream.setProperty(received, earlier);
        }
        earlier.writeBytes(frame, frame.readerIndex(), frameBytes);
        heldBytes += frameBytes;
        return true;
    }

    /** Returns 0 unless {@code start} has the prefix of a small, uncompressed message. */
    private static int missingBytes(ByteBuf start) {
        int contentBytes = start.readableBytes() - DirectResponseWriter.PREFIX_BYTES;
        if (contentBytes < 0 || start.getByte(start.readerIndex()) != 0) {
            return 0;
        }
        long sizeBytes = start.getUnsignedInt(start.readerIndex() + 1);
        return sizeBytes > MESSAGE_BYTES_MAX ? 0 : (int) sizeBytes - contentBytes;
    }

    /** Returns the kept frames of the stream in one buffer, which the caller must release; null if there are none. */
    @Nullable
    ByteBuf remove(Http2Stream stream) {
        ByteBuf removed = stream.removeProperty(received);
        heldBytes -= removed == null ? 0 : removed.readableBytes();
        return removed;
    }
}
