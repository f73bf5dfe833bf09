package dev.binnacle.etcd.direct;

import com.google.protobuf.MessageLite;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The frames of several small, successful responses in one buffer. Netty's encoder needs six buffers and as many
 * promises for each, which is a third of the time of a read. The headers do not use the dynamic table of HPACK, which
 * remains Netty's.
 */
final class PackedResponses {
    /** Below the smallest frame size that a client may set. */
    static final int MESSAGE_BYTES_MAX = 8 << 10;

    private static final int BUFFER_BYTES_MAX = 64 << 10;

    /**
     * RFC 7541: entry 8 of the static table ({@code :status 200}), and a literal for the name of entry 31 ({@code
     * content-type}).
     */
    private static final byte[] HEADERS = "\210\017\020\020application/grpc".getBytes(StandardCharsets.ISO_8859_1);

    /** Literal names and values, each after its length. The message is empty. */
    private static final byte[] TRAILERS =
            ("\000\013grpc-status\001" + "0\000\014grpc-message\000").getBytes(StandardCharsets.ISO_8859_1);

    private final Http2ConnectionHandler handler;
    private final ChannelHandlerContext context;
    private final List<Http2Stream> streams = new ArrayList<>();
    private final List<MessageLite> messages = new ArrayList<>();
    private int sizeBytes;

    PackedResponses(Http2ConnectionHandler handler, ChannelHandlerContext context) {
        this.handler = handler;
        this.context = context;
    }

    /** Returns false if the response has to wait for the client, or the buffer is full. */
    boolean tryAdd(Http2Stream stream, MessageLite message) throws Http2Exception {
        Http2RemoteFlowController windows = handler.encoder().flowController();
        Http2Stream connection = handler.connection().connectionStream();
        int dataBytes = dataBytes(message);
        if (sizeBytes >= BUFFER_BYTES_MAX
                || !context.channel().isWritable()
                || dataBytes > Math.min(windows.windowSize(stream), windows.windowSize(connection))) {
            return false;
        }
        windows.incrementWindowSize(connection, -dataBytes);
        streams.add(stream);
        messages.add(message);
        sizeBytes += 3 * Http2CodecUtil.FRAME_HEADER_LENGTH + HEADERS.length + dataBytes + TRAILERS.length;
        return true;
    }

    private static int dataBytes(MessageLite message) {
        return DirectResponseWriter.PREFIX_BYTES + message.getSerializedSize();
    }

    /** Writes the responses without a flush. Their streams close when they have left this member. */
    void write() {
        if (streams.isEmpty()) {
            return;
        }
        ByteBuf frames = context.alloc().ioBuffer(sizeBytes);
        for (int i = 0; i < streams.size(); i++) {
            writeFrames(frames, streams.get(i).id(), messages.get(i));
        }
        ChannelFuture written = context.write(frames);
        var _ = written.addListener(result -> streams.forEach(stream -> handler.closeStream(stream, written)));
    }

    private static void writeFrames(ByteBuf frames, int streamId, MessageLite message) {
        writeFrameHeader(frames, HEADERS.length, Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS, streamId);
        frames.writeBytes(HEADERS);
        writeFrameHeader(frames, dataBytes(message), Http2FrameTypes.DATA, 0, streamId);
        frames.writeByte(0).writeInt(message.getSerializedSize()).writeBytes(message.toByteArray());
        writeFrameHeader(
                frames,
                TRAILERS.length,
                Http2FrameTypes.HEADERS,
                Http2Flags.END_HEADERS | Http2Flags.END_STREAM,
                streamId);
        frames.writeBytes(TRAILERS);
    }

    private static void writeFrameHeader(ByteBuf frames, int payloadBytes, byte type, int flags, int streamId) {
        frames.writeMedium(payloadBytes).writeByte(type).writeByte(flags).writeInt(streamId);
    }
}
