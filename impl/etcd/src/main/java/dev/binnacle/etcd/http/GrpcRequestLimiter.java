package dev.binnacle.etcd.http;

import dev.binnacle.etcd.direct.DirectResponseWriter;
import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.MemoryAccount;
import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.Status;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts gRPC calls, and the parts of their messages until each is complete, and refuses a call for which there is no
 * memory. Owned by the event loop.
 */
final class GrpcRequestLimiter extends Http2FrameListenerDecorator {

    private final GrpcHttp2ConnectionHandler handler;
    private final MemoryAccount memory;
    private final Http2Connection.PropertyKey state;
    private final Http2Connection.PropertyKey call;
    private final ClientConnection connection;
    private final OpenCalls openCalls;
    private final BooleanSupplier acceptsCalls;

    private record OpenCall(@Nullable CharSequence path, Runnable release) {}

    GrpcRequestLimiter(
            GrpcHttp2ConnectionHandler handler,
            Http2FrameListener calls,
            MemoryAccount memory,
            ClientConnection connection,
            BooleanSupplier acceptsCalls) {
        super(calls);
        this.acceptsCalls = acceptsCalls;
        this.connection = connection;
        this.handler = handler;
        this.memory = memory;
        this.openCalls = new OpenCalls(memory, connection);
        this.state = handler.connection().newKey();
        this.call = handler.connection().newKey();
        handler.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                PartialMessage message = stream.removeProperty(state);
                if (message != null) {
                    message.reservation.release();
                }
                OpenCall ended = stream.removeProperty(call);
                if (ended != null) {
                    ended.release.run();
                }
            }
        });
    }

    private boolean tryCount(Http2Stream stream, Http2Headers headers) {
        Runnable release = openCalls.tryOpen(headers.path(), OpenCalls.sizeBytesOf(headers));
        if (release != null) {
            stream.setProperty(call, new OpenCall(headers.path(), release));
        }
        return release != null;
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
        if (!acceptsCalls.getAsBoolean()) { // the client has not waited for the settings of the server
            refuse(context, stream, Refusal.NOT_JOINED);
            return;
        }
        if (stream.getProperty(call) == null && !tryCount(stream, headers)) {
            refuse(context, stream, OpenCalls.refusalOf(headers.path()));
            return;
        }
        super.onHeadersRead(context, streamId, headers, dependency, weight, exclusive, padding, endOfStream);
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int streamId, ByteBuf data, int padding, boolean endOfStream)
            throws Http2Exception {
        Http2Stream stream = handler.connection().stream(streamId);
        PartialMessage message = stream.getProperty(state);
        if (message == null && !endOfStream) {
            message = new PartialMessage(memory.of(Share.REQUESTS)
                    .newReservation(connection, context.executor(), () -> endStalled(context, stream)));
            stream.setProperty(state, message);
        }
        if (message != null && !message.tryAdd(data)) {
            refuse(context, stream);
            return data.readableBytes() + padding;
        }
        return super.onDataRead(context, streamId, data, padding, endOfStream);
    }

    /** Other refusals are flushed together at the end of their read. */
    private void endStalled(ChannelHandlerContext context, Http2Stream stream) {
        refuse(context, stream);
        handler.flush(context);
    }

    private void refuse(ChannelHandlerContext context, Http2Stream stream) {
        OpenCall open = stream.getProperty(call);
        refuse(context, stream, OpenCalls.overloadOf(open == null ? null : open.path));
    }

    /**
     * For gRPC, the client has cancelled the call. The reset after the status asks the client to send no more (RFC 9113
     * §8.1).
     */
    @SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection
    private void refuse(ChannelHandlerContext context, Http2Stream stream, Status status) {
        try {
            super.onRstStreamRead(context, stream.id(), Http2Error.CANCEL.code());
        } catch (Http2Exception e) {
            handler.onError(context, false, e);
        }
        Refusal kind = status.getCode() == Status.Code.UNAVAILABLE ? Refusal.TRY_AGAIN : Refusal.TOO_MANY_REQUESTS;
        Http2Error error = stream.isHeadersSent() ? kind.reset() : Http2Error.NO_ERROR;
        if (!stream.isHeadersSent()) {
            Http2Headers refusal = DirectResponseWriter.failure(status);
            handler.encoder().writeHeaders(context, stream.id(), refusal, 0, true, context.newPromise());
        }
        PartialMessage discarded = stream.getProperty(state);
        if (discarded != null) {
            discarded.reservation.release();
        }
        handler.resetStream(context, stream.id(), error.code(), context.newPromise());
    }

    /** Finds the ends of the messages of one stream by their prefixes. */
    private static final class PartialMessage {
        private final Reservation reservation;
        private int prefixBytes;
        private long missingBytes;

        PartialMessage(Reservation reservation) {
            this.reservation = reservation;
        }

        boolean tryAdd(ByteBuf data) {
            int start = data.readerIndex();
            for (int position = start; position < data.writerIndex(); ) {
                position += skip(data, position);
                if (prefixBytes == DirectResponseWriter.PREFIX_BYTES && missingBytes == 0) {
                    prefixBytes = 0;
                    start = position;
                    reservation.release();
                }
            }
            return reservation.tryAddReceived((long) data.writerIndex() - start);
        }

        /** Passes one byte of the prefix, or as much as possible of the content; returns the number of bytes. */
        private int skip(ByteBuf data, int position) {
            if (prefixBytes < DirectResponseWriter.PREFIX_BYTES) {
                missingBytes = prefixBytes == 0 ? 0 : (missingBytes << Byte.SIZE) | data.getUnsignedByte(position);
                prefixBytes++;
                return 1;
            }
            int count = (int) Math.min(missingBytes, data.writerIndex() - position);
            missingBytes -= count;
            return count;
        }
    }
}
