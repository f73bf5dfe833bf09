package dev.binnacle.etcd.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Stream;

/**
 * Resets a stream without an error if the member has ended it before its client, as etcd does (RFC 9113 §8.1). The
 * client then sends no more, and neither side keeps the stream. Owned by the event loop.
 */
final class EarlyEndReset extends Http2ConnectionAdapter {
    private final Http2ConnectionHandler handler;
    private final ChannelHandlerContext context;

    EarlyEndReset(Http2ConnectionHandler handler, ChannelHandlerContext context) {
        this.handler = handler;
        this.context = context;
    }

    @Override
    public void onStreamHalfClosed(Http2Stream stream) {
        if (stream.state() == Http2Stream.State.HALF_CLOSED_LOCAL) {
            context.executor().execute(() -> resetIfOpen(stream)); // Netty may be in the middle of its flush
        }
    }

    private void resetIfOpen(Http2Stream stream) {
        if (stream.state() == Http2Stream.State.HALF_CLOSED_LOCAL && !stream.isResetSent()) {
            var _ = handler.resetStream(context, stream.id(), Http2Error.NO_ERROR.code(), context.newPromise());
            handler.flush(context);
        }
    }
}
