package dev.binnacle.etcd.grpc;

import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.memory.Reservation;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps python-etcd3 from spinning, which opens a new watch stream without a pause whenever its last one has ended.
 * Once a watch stream of a connection has ended without a request, each further one starts only with its first request,
 * or after a second. So no refusal can come earlier, whatever its cause, and no request waits. Owned by the event loop.
 */
final class EmptyStreamDelay extends Http2FrameListenerDecorator {
    static final long DELAY_MS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(EmptyStreamDelay.class);

    private final Http2ConnectionHandler handler;
    private final ClientMemory memory;
    private final Reservation reservation;
    private final Http2Connection.PropertyKey withoutRequest;
    private final Http2Connection.PropertyKey delayed;
    private boolean hasEmptyStreamEnded;

    private record DelayedStart(Http2Headers headers, int sizeBytes, Future<?> timer) {}

    /** @param memory counts the delayed streams; while it is scarce, no further one is delayed */
    EmptyStreamDelay(
            Http2ConnectionHandler handler,
            Http2FrameListener calls,
            ClientMemory memory,
            ClientConnection connection) {
        super(calls);
        this.handler = handler;
        this.memory = memory;
        this.reservation = memory.newReservation(connection);
        this.withoutRequest = handler.connection().newKey();
        this.delayed = handler.connection().newKey();
        handler.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                hasEmptyStreamEnded |= stream.removeProperty(withoutRequest) != null;
                DelayedStart start = stream.removeProperty(delayed);
                if (start != null) {
                    release(start);
                }
            }
        });
    }

    /** Netty's decoder calls this overload for all headers. */
    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int streamId,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean endOfStream)
            throws Http2Exception {
        Http2Stream stream = handler.connection().stream(streamId);
        startIfDelayed(context, stream); // then these are its trailers
        if (!endOfStream && OpenCalls.isWatch(headers.path())) {
            stream.setProperty(withoutRequest, true);
            if (hasEmptyStreamEnded && tryDelay(context, stream, headers)) {
                return;
            }
        }
        if (!hasEnded(stream)) {
            super.onHeadersRead(context, streamId, headers, dependency, weight, exclusive, padding, endOfStream);
        }
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int streamId, ByteBuf data, int padding, boolean endOfStream)
            throws Http2Exception {
        Http2Stream stream = handler.connection().stream(streamId);
        if (data.isReadable()) {
            stream.removeProperty(withoutRequest);
        }
        startIfDelayed(context, stream);
        return hasEnded(stream)
                ? data.readableBytes() + padding
                : super.onDataRead(context, streamId, data, padding, endOfStream);
    }

    /** Netty passes on no frame of such a stream. But a delayed stream can be refused while its frame is read. */
    private static boolean hasEnded(Http2Stream stream) {
        return stream.isResetSent() || stream.state() == Http2Stream.State.CLOSED;
    }

    private boolean tryDelay(ChannelHandlerContext context, Http2Stream stream, Http2Headers headers) {
        int sizeBytes = OpenCalls.CALL_BYTES + OpenCalls.sizeBytesOf(headers);
        if (memory.isScarce() || !reservation.tryAdd(sizeBytes)) {
            return false;
        }
        LOG.debug("a watch stream waits for its first request, because an earlier one has ended without any");
        Future<?> timer = context.executor()
                .schedule(() -> startWithoutRequest(context, stream), DELAY_MS, TimeUnit.MILLISECONDS);
        stream.setProperty(delayed, new DelayedStart(headers, sizeBytes, timer));
        return true;
    }

    private void startWithoutRequest(ChannelHandlerContext context, Http2Stream stream) {
        try {
            startIfDelayed(context, stream);
        } catch (Http2Exception | RuntimeException e) {
            handler.onError(context, false, e);
        }
        handler.flush(context);
    }

    private void startIfDelayed(ChannelHandlerContext context, Http2Stream stream) throws Http2Exception {
        DelayedStart start = stream.removeProperty(delayed);
        if (start == null) {
            return;
        }
        release(start);
        if (!hasEnded(stream)) {
            super.onHeadersRead(
                    context, stream.id(), start.headers, 0, Http2CodecUtil.DEFAULT_PRIORITY_WEIGHT, false, 0, false);
        }
    }

    private void release(DelayedStart start) {
        start.timer.cancel(false);
        reservation.release(start.sizeBytes);
    }
}
