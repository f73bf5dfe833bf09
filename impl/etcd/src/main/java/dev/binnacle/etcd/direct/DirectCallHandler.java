package dev.binnacle.etcd.direct;

import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.Attributes;
import io.grpc.InternalMetadata;
import io.grpc.Metadata;
import io.grpc.ServerMethodDefinition;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import io.netty.util.ReferenceCountUtil;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Passes the most frequent gRPC calls from the HTTP/2 frames directly to their handlers. gRPC's streams, contexts and
 * queues would take a third of the time of such a call, and most of its memory.
 *
 * <p>It takes a call only if its request is uncompressed, and the frame that completes it ends the stream. Earlier
 * frames must fit into {@link PartialRequests}. gRPC gets all other calls, so this class has no errors of the protocol
 * to handle. {@code CallDutiesTest} lists what both must do for a call. Owned by the event loop of the connection.
 */
public final class DirectCallHandler extends Http2FrameListenerDecorator {
    private static final AsciiString ENCODING = AsciiString.of("grpc-encoding");
    private static final AsciiString BINARY_SUFFIX = AsciiString.of(Metadata.BINARY_HEADER_SUFFIX);

    private final GrpcHttp2ConnectionHandler grpcHandler;
    private final Http2Connection connection;
    private final Http2Connection.PropertyKey state; // of a stream: its WaitingHeaders, then its DirectCall
    private final PartialRequests partialRequests;
    private final DirectMethods methods;
    private final Attributes attributes;
    private @Nullable DirectResponseWriter writer;
    private @Nullable CallDeadlines deadlines;

    private record WaitingHeaders(Http2Headers headers, ServerMethodDefinition<?, ?> method, long deadlineNs) {}

    public DirectCallHandler(
            GrpcHttp2ConnectionHandler grpcHandler,
            Http2FrameListener grpcListener,
            DirectMethods methods,
            Attributes attributes) {
        super(grpcListener);
        this.grpcHandler = grpcHandler;
        this.connection = grpcHandler.connection();
        this.state = connection.newKey();
        this.partialRequests = new PartialRequests(connection);
        this.methods = methods;
        this.attributes = attributes;
        connection.addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                ReferenceCountUtil.release(partialRequests.remove(stream));
                Object removed = stream.removeProperty(state);
                if (removed instanceof DirectCall<?, ?> call) {
                    call.onStreamClosed();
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
            int streamDependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean endOfStream)
            throws Http2Exception {
        Http2Stream stream = connection.stream(streamId);
        WaitingHeaders waiting = stream.removeProperty(state);
        ServerMethodDefinition<?, ?> method = endOfStream ? null : directMethod(headers);
        if (waiting != null) { // these are trailers, for which gRPC ends the call
            passToGrpc(context, streamId, waiting);
        } else if (method != null) {
            long deadlineNs = deadlines(context).deadlineNs(headers.get(CallDeadlines.HEADER));
            if (deadlineNs != CallDeadlines.MALFORMED) {
                stream.setProperty(state, new WaitingHeaders(headers, method, deadlineNs));
                deadlines(context).watch(deadlineNs);
                return;
            }
        }
        super.onHeadersRead(context, streamId, headers, streamDependency, weight, exclusive, padding, endOfStream);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the listener cannot fail
    private CallDeadlines deadlines(ChannelHandlerContext context) {
        if (deadlines == null) {
            CallDeadlines created = new CallDeadlines(context.executor(), () -> endLateCalls(context));
            context.channel().closeFuture().addListener(closed -> created.cancel());
            deadlines = created;
        }
        return deadlines;
    }

    private void endLateCalls(ChannelHandlerContext context) {
        try {
            connection.forEachActiveStream(stream -> {
                Object call = stream.getProperty(state);
                if (call instanceof DirectCall<?, ?> started && hasPassed(context, started.deadlineNs())) {
                    started.onDeadline();
                } else if (call instanceof WaitingHeaders waiting && hasPassed(context, waiting.deadlineNs)) {
                    Http2CallReset.cancel(grpcHandler, context, stream.id());
                }
                return true;
            });
        } catch (Http2Exception e) {
            grpcHandler.onError(context, true, e);
        }
    }

    /** A deadline that is still to come is watched. */
    private boolean hasPassed(ChannelHandlerContext context, long deadlineNs) {
        boolean hasPassed = deadlines(context).hasPassed(deadlineNs);
        if (!hasPassed) {
            deadlines(context).watch(deadlineNs);
        }
        return hasPassed;
    }

    private @Nullable ServerMethodDefinition<?, ?> directMethod(Http2Headers headers) {
        boolean isPlain = HttpMethod.POST.asciiName().contentEquals(headers.method())
                && DirectResponseWriter.CONTENT_TYPE.contentEquals(headers.get(HttpHeaderNames.CONTENT_TYPE))
                && !headers.contains(ENCODING)
                && !headers.contains(HttpHeaderNames.HOST); // gRPC refuses several
        return isPlain && headers.path() instanceof AsciiString path
                ? methods.byPath().get(path)
                : null;
    }

    private void passToGrpc(ChannelHandlerContext context, int streamId, WaitingHeaders waiting) throws Http2Exception {
        super.onHeadersRead(
                context, streamId, waiting.headers, 0, Http2CodecUtil.DEFAULT_PRIORITY_WEIGHT, false, 0, false);
    }

    /** Returns the number of bytes that go back to the client's window now. gRPC returns its bytes itself. */
    @Override
    public int onDataRead(ChannelHandlerContext context, int streamId, ByteBuf data, int padding, boolean endOfStream)
            throws Http2Exception {
        Http2Stream stream = connection.stream(streamId);
        WaitingHeaders waiting = stream.getProperty(state); // no frame follows the one that started a DirectCall
        if (waiting == null) {
            return super.onDataRead(context, streamId, data, padding, endOfStream);
        }
        if (!endOfStream && partialRequests.tryAdd(stream, data)) {
            return padding;
        }
        stream.removeProperty(state);
        ByteBuf earlier = partialRequests.remove(stream);
        try {
            ByteBuf request =
                    earlier == null ? data : earlier.writeBytes(data, data.readerIndex(), data.readableBytes());
            if (endOfStream && isOneMessage(request)) {
                startCall(context, stream, waiting, request);
                return request.readableBytes() + padding;
            }
            passToGrpc(context, streamId, waiting);
            return super.onDataRead(context, streamId, request, padding, endOfStream);
        } finally {
            ReferenceCountUtil.release(earlier);
        }
    }

    private static boolean isOneMessage(ByteBuf data) {
        int sizeBytes = data.readableBytes() - DirectResponseWriter.PREFIX_BYTES;
        return sizeBytes >= 0
                && data.getByte(data.readerIndex()) == 0
                && data.getInt(data.readerIndex() + 1) == sizeBytes;
    }

    private void startCall(ChannelHandlerContext context, Http2Stream stream, WaitingHeaders waiting, ByteBuf data)
            throws Http2Exception {
        if (writer == null) {
            writer = new DirectResponseWriter(grpcHandler, context, methods.byteCounter());
        }
        byte[] request = new byte[data.readableBytes() - DirectResponseWriter.PREFIX_BYTES];
        data.getBytes(data.readerIndex() + DirectResponseWriter.PREFIX_BYTES, request);
        methods.byteCounter().inboundUncompressedSize(request.length);
        DirectCall<?, ?> call = new DirectCall<>(waiting.method, attributes, writer, stream.id(), waiting.deadlineNs);
        stream.setProperty(state, call);
        if (hasPassed(context, waiting.deadlineNs)) {
            call.onDeadline();
            return;
        }
        try {
            call.start(metadata(waiting.headers), request);
        } catch (RuntimeException | Error e) { // Netty would close the connection with all its calls
            throw Http2Exception.streamError(stream.id(), Refusal.INTERNAL_ERROR.reset(), e, "cannot start the call");
        }
    }

    /** Without binary values, which no method reads. */
    private static Metadata metadata(Http2Headers headers) {
        byte[][] namesAndValues = new byte[2 * headers.size()][];
        int count = 0;
        for (Map.Entry<CharSequence, CharSequence> header : headers) {
            AsciiString name = AsciiString.of(header.getKey());
            if (!Http2Headers.PseudoHeaderName.hasPseudoHeaderFormat(name) && !name.endsWith(BINARY_SUFFIX)) {
                namesAndValues[2 * count] = bytes(name);
                namesAndValues[2 * count + 1] = bytes(AsciiString.of(header.getValue()));
                count++;
            }
        }
        return InternalMetadata.newMetadata(count, namesAndValues);
    }

    private static byte[] bytes(AsciiString text) {
        return text.isEntireArrayUsed() ? text.array() : text.toByteArray();
    }
}
