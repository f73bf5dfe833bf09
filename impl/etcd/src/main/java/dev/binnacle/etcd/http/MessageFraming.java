package dev.binnacle.etcd.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.StreamByteDistributor;
import io.netty.handler.codec.http2.UniformStreamByteDistributor;

/**
 * Cuts the DATA frames of HTTP/2 as etcd does, because simple clients take one message from each frame. No frame has
 * bytes of two messages, and a small message is split only where a window of the client ends. Netty would join the
 * waiting messages of a stream, and split them wherever the stream's turn ends. Frames still leave together, at the
 * next flush. Owned by the event loop.
 */
final class MessageFraming extends DefaultHttp2RemoteFlowController {
    /** A large message lets the other streams go first after so many bytes. */
    private static final int TURN_BYTES_MAX = 4 * Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE;

    private final Http2Stream connectionStream;

    private MessageFraming(Http2Connection connection) {
        super(connection, new Turns(new UniformStreamByteDistributor(connection)));
        this.connectionStream = connection.connectionStream();
    }

    /** Replaces the flow controller of a connection whose handler is not in its pipeline yet. */
    static void install(Http2Connection connection) {
        connection.remote().flowController(new MessageFraming(connection));
    }

    @Override
    public void addFlowControlled(Http2Stream stream, FlowControlled payload) {
        super.addFlowControlled(stream, new Separate(stream, payload));
    }

    /**
     * Grants each stream one byte as its turn, in which {@link Separate} writes more. So a turn ends after one write,
     * and Netty has counted that in the windows before the next one.
     */
    private record Turns(StreamByteDistributor order) implements StreamByteDistributor {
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
            return order.distribute(bytesMax, (stream, sizeBytes) -> writer.write(stream, Math.min(sizeBytes, 1)));
        }
    }

    /** A message, a part of a large one, or the trailers that wait behind them. */
    private final class Separate implements FlowControlled {
        private final Http2Stream stream;
        private final FlowControlled payload;

        Separate(Http2Stream stream, FlowControlled payload) {
            this.stream = stream;
            this.payload = payload;
        }

        @Override
        public boolean merge(ChannelHandlerContext context, FlowControlled next) {
            return false;
        }

        @Override
        public void write(ChannelHandlerContext context, int allowedBytes) {
            int windowBytes = Math.min(windowSize(stream), windowSize(connectionStream));
            payload.write(context, allowedBytes == 0 ? 0 : Math.min(windowBytes, TURN_BYTES_MAX));
        }

        @Override
        public int size() {
            return payload.size();
        }

        @Override
        public void writeComplete() {
            payload.writeComplete();
        }

        @Override
        public void error(ChannelHandlerContext context, Throwable cause) {
            payload.error(context, cause);
        }
    }
}
