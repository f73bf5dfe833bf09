package dev.binnacle.etcd.direct;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.InternalMetadata;
import io.grpc.InternalStatus;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StreamTracer;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the responses of the {@link DirectCall}s of one connection, and flushes those of a batch together. Owned by
 * the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the stream, which its call observes
public final class DirectResponseWriter {
    static final AsciiString CONTENT_TYPE = AsciiString.of("application/grpc");

    /** Before each message: whether it is compressed (1 byte) and its size (4). */
    public static final int PREFIX_BYTES = 5;

    static final Http2Headers HEADERS = newHeaders();
    static final Http2Headers GZIP_HEADERS = newHeaders().set("grpc-encoding", "gzip");
    static final Http2Headers SUCCESS = addStatus(new DefaultHttp2Headers(), Refusal.SUCCESS);

    private final GrpcHttp2ConnectionHandler connection;
    private final Http2ConnectionEncoder encoder;
    private final ChannelHandlerContext context;
    private final StreamTracer byteCounter;
    private final List<SmallResponse> waiting = new ArrayList<>();
    private boolean isFlushScheduled;

    private record SmallResponse(int streamId, MessageLite message) {}

    DirectResponseWriter(
            GrpcHttp2ConnectionHandler connection, ChannelHandlerContext context, StreamTracer byteCounter) {
        this.connection = connection;
        this.encoder = connection.encoder();
        this.context = context;
        this.byteCounter = byteCounter;
    }

    private static Http2Headers newHeaders() {
        return new DefaultHttp2Headers()
                .status(HttpResponseStatus.OK.codeAsText())
                .set(HttpHeaderNames.CONTENT_TYPE, CONTENT_TYPE);
    }

    /** The only headers of a call without a response. */
    public static Http2Headers failure(Status status) {
        return addStatus(newHeaders(), status);
    }

    private static Http2Headers addStatus(Http2Headers headers, Status status) {
        Metadata trailers = new Metadata();
        trailers.put(InternalStatus.CODE_KEY, status);
        if (status.getDescription() != null) {
            trailers.put(InternalStatus.MESSAGE_KEY, status.getDescription());
        }
        byte[][] namesAndValues = InternalMetadata.serialize(trailers);
        for (int i = 0; i < namesAndValues.length; i += 2) {
            headers.add(new AsciiString(namesAndValues[i]), new AsciiString(namesAndValues[i + 1]));
        }
        return headers;
    }

    void succeed(int streamId, MessageLite message) {
        byteCounter.outboundUncompressedSize(message.getSerializedSize());
        if (message.getSerializedSize() <= PackedResponses.MESSAGE_BYTES_MAX) {
            waiting.add(new SmallResponse(streamId, message));
        } else {
            encode(streamId, message);
        }
        scheduleFlush();
    }

    PartWriter newPartWriter(int streamId) {
        var form = new Http2PartWriter.Form(true, false); // gRPC serves all compressed calls
        return new Http2PartWriter(connection, context, streamId, byteCounter, form, () -> {});
    }

    void fail(int streamId, Status status) {
        encoder.writeHeaders(context, streamId, failure(status), 0, true, context.newPromise());
        scheduleFlush();
    }

    void reset(int streamId, Http2Error error) {
        Http2CallReset.reset(connection, context, streamId, error);
    }

    void cancel(int streamId) {
        Http2CallReset.cancel(connection, context, streamId);
    }

    private void encode(int streamId, MessageLite message) {
        int sizeBytes = message.getSerializedSize();
        ByteBuf data =
                context.alloc().ioBuffer(PREFIX_BYTES + sizeBytes).writeByte(0).writeInt(sizeBytes);
        try {
            CodedOutputStream target = CodedOutputStream.newInstance(data.nioBuffer(PREFIX_BYTES, sizeBytes));
            message.writeTo(target);
            target.flush();
        } catch (IOException e) {
            data.release();
            throw new UncheckedIOException(e); // not possible: the buffer has the size of the message
        }
        encoder.writeHeaders(context, streamId, HEADERS, 0, false, context.newPromise());
        encoder.writeData(
                context, streamId, data.writerIndex(PREFIX_BYTES + sizeBytes), 0, false, context.newPromise());
        encoder.writeHeaders(context, streamId, SUCCESS, 0, true, context.newPromise());
    }

    private void scheduleFlush() {
        if (!isFlushScheduled) {
            isFlushScheduled = true;
            context.executor().execute(this::flush);
        }
    }

    private void flush() {
        isFlushScheduled = false;
        try {
            writeWaiting();
        } catch (Http2Exception e) {
            connection.onError(context, true, e);
        } finally {
            waiting.clear();
        }
        connection.flush(context);
    }

    /**
     * The first response always passes Netty's encoder. It announces a new size of the HPACK table there, and gRPC
     * allows the client its next ping. Data that already waits for the connection's window gets it first.
     */
    private void writeWaiting() throws Http2Exception {
        PackedResponses packed = new PackedResponses(connection, context);
        boolean isFirst = true;
        for (int i = 0; i < waiting.size(); i++) {
            SmallResponse response = waiting.get(i);
            Http2Stream stream = connection.connection().stream(response.streamId);
            if (stream == null || stream.isResetSent()) {
                continue;
            }
            if (isFirst) {
                isFirst = false;
                encode(response.streamId, response.message);
                encoder.flowController().writePendingBytes();
            } else if (!packed.tryAdd(stream, response.message)) {
                encode(response.streamId, response.message);
            }
        }
        packed.write();
    }
}
