package dev.binnacle.etcd.grpc;

import dev.binnacle.etcd.http2.Http2Server;
import dev.binnacle.etcd.http2.StreamOutput;
import dev.binnacle.etcd.memory.MemoryAccount;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;

/** Begins a {@link GrpcCall} for each stream of a connection, and passes it its frames. Owned by the event loop. */
public final class GrpcConnection extends Http2FrameAdapter {
    final Http2Server http2;
    final CallOrigin origin;
    final Executor inputTurn;
    final GrpcServices.ByteCounters byteCounters;

    final SendAhead sendAhead;
    final CallDeadlines deadlines;
    private final GrpcServices services;
    private final OpenCalls openCalls;
    private final EmptyStreamDelay delay;
    private final Http2Connection.PropertyKey callKey;

    /** The result listens for the frames of gRPC's streams. */
    public GrpcConnection(
            Channel channel,
            Http2Server http2,
            CallOrigin origin,
            Executor inputTurn,
            GrpcServices services,
            MemoryAccount memory) {
        this.http2 = http2;
        this.origin = origin;
        this.inputTurn = inputTurn;
        this.services = services;
        this.byteCounters = services.byteCounters;

        this.sendAhead = new SendAhead(memory.of(Share.RESPONSES), origin.connection());
        this.deadlines = new CallDeadlines(origin.eventLoop());
        this.openCalls = new OpenCalls(memory, origin, inputTurn, http2.windows());
        this.delay = new EmptyStreamDelay(origin.eventLoop(), memory.of(Share.CALLS), origin.connection());
        this.callKey = http2.connection().newKey();
        var _ = channel.closeFuture().addListener(_ -> deadlines.close());
        http2.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                delay.onClosed(stream.id());
                GrpcCall<?, ?> call = stream.removeProperty(callKey);
                if (call != null) {
                    call.onStreamClosed();
                }
            }
        });
    }

    /** The streams that are not of gRPC count there too. */
    public OpenCalls openCalls() {
        return openCalls;
    }

    /** The memory of a stream that keeps its headers. */
    public static int sizeBytesOf(Http2Headers headers) {
        int sizeBytes = OpenCalls.STREAM_BYTES;
        for (Map.Entry<CharSequence, CharSequence> header : headers) {
            sizeBytes += header.getKey().length() + header.getValue().length();
        }
        return sizeBytes;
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
            boolean endOfStream) {
        Http2Stream stream = http2.connection().stream(streamId);
        delay.onFrame(streamId, false);
        boolean isNew = stream.getProperty(callKey) == null && !stream.isHeadersSent(); // otherwise these are trailers
        if (isNew && !endOfStream && OpenCalls.isWatch(headers.path())) {
            delay.onWatchStream(streamId, sizeBytesOf(headers), () -> begin(stream, headers));
        } else if (isNew) {
            begin(stream, headers);
        }
        if (endOfStream) {
            passFrame(stream, Unpooled.EMPTY_BUFFER, true);
        }
    }

    private void begin(Http2Stream stream, Http2Headers headers) {
        StreamOutput output = new StreamOutput(http2, stream);
        Http2Headers refusal = GrpcHeaders.refusalOf(headers);
        CharSequence path = Objects.requireNonNullElse(headers.path(), "");
        ServedMethod<?, ?> method = services.find(path);
        if (refusal != null) {
            output.writeTrailers(refusal, (_, _) -> {});
        } else if (!services.acceptsCalls()) { // the client has not waited for the settings of the server
            refuse(output, Refusal.NOT_JOINED);
        } else if (method == null) {
            refuse(output, services.unknown(path.toString()));
        } else if (output.isOpen()) { // a delayed stream may have been reset
            CallMetadata metadata = CallMetadata.of(headers);
            Admission admission = openCalls.tryOpen(method.descriptor(), metadata.sizeBytes());
            if (admission == null) {
                refuse(output, OpenCalls.refusalOf(method.descriptor()));
            } else {
                GrpcCall<?, ?> call = new GrpcCall<>(this, method, output, headers, metadata, admission);
                stream.setProperty(callKey, call);
                call.start(headers);
            }
        }
    }

    private static void refuse(StreamOutput output, Status status) {
        output.writeTrailers(GrpcHeaders.trailers(status, false), (_, _) -> {});
    }

    /** A call opens the window of its stream when it needs more. */
    @Override
    public int onDataRead(ChannelHandlerContext context, int streamId, ByteBuf data, int padding, boolean endOfStream) {
        Http2Stream stream = http2.connection().stream(streamId);
        delay.onFrame(streamId, data.isReadable());
        passFrame(stream, data, endOfStream);
        return 0;
    }

    private void passFrame(Http2Stream stream, ByteBuf data, boolean isLast) {
        GrpcCall<?, ?> call = stream.getProperty(callKey);
        if (call != null) {
            call.onFrame(data, isLast);
        }
    }
}
