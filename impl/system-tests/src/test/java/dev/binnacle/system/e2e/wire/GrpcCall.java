package dev.binnacle.system.e2e.wire;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Empty;
import com.google.protobuf.util.JsonFormat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A gRPC call in frames of HTTP/2. Its windows are so large that they never cut a frame. */
final class GrpcCall extends RawCall {
    private static final int STREAM = 1;
    private static final int LATER_STREAM = 3;
    private static final int FRAME_BYTES_MAX = 16_384;
    private static final int PREFIX_BYTES = 5;
    private static final int FIRST_WINDOW_BYTES = 65_535;
    private static final int WINDOW_BYTES = 1 << 30;
    private static final short WINDOW_SETTING = 4;

    private final DefaultHttp2HeadersDecoder headerDecoder = new DefaultHttp2HeadersDecoder(false);
    private final Descriptor responseType;
    private final ByteBuf unsent = Unpooled.buffer();
    private final ByteBuf partialMessage = Unpooled.buffer();
    private final Queue<JsonObject> messages = new ArrayDeque<>();
    private final Map<String, String> aspects = new LinkedHashMap<>();
    private final Set<String> oddFrames = new TreeSet<>();
    private final List<String> ends = new ArrayList<>();
    private long connectionWindow = FIRST_WINDOW_BYTES;
    private long streamWindow = FIRST_WINDOW_BYTES;
    private boolean hasSentAll;
    private boolean isLaterCallAnswered;

    GrpcCall(int port, WireCase call, Variables variables) throws IOException {
        super(port);
        responseType = call.method().map(MethodDescriptor::getOutputType).orElse(Empty.getDescriptor());
        unsent.writeCharSequence("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", US_ASCII);
        add(
                Http2FrameTypes.SETTINGS,
                0,
                0,
                Unpooled.buffer().writeShort(WINDOW_SETTING).writeInt(WINDOW_BYTES));
        add(Http2FrameTypes.WINDOW_UPDATE, 0, 0, Unpooled.copyInt(WINDOW_BYTES));
        addHeaders(STREAM, call.grpcPath(), variables.token());
        ByteBuf requests = Unpooled.buffer();
        for (String request : call.requests()) {
            var message = DynamicMessage.newBuilder(
                    call.method().map(MethodDescriptor::getInputType).orElse(Empty.getDescriptor()));
            JsonFormat.parser().merge(variables.jsonOf(request), message);
            byte[] bytes = message.build().toByteArray();
            requests.writeByte(0).writeInt(bytes.length).writeBytes(bytes);
        }
        send(requests, call.closesItsSide());
    }

    private void add(byte type, int flags, int stream, ByteBuf payload) {
        unsent.writeMedium(payload.readableBytes())
                .writeByte(type)
                .writeByte(flags)
                .writeInt(stream)
                .writeBytes(payload);
    }

    private void addHeaders(int stream, String path, String token) {
        String fields = ":method POST :scheme http :path " + path + " :authority localhost"
                + " content-type application/grpc te trailers" + (token.isEmpty() ? "" : " token " + token);
        ByteBuf block = Unpooled.buffer();
        String[] words = fields.split(" ", -1);
        for (int i = 0; i < words.length; i++) {
            (i % 2 == 0 ? block.writeByte(0) : block)
                    .writeByte(words[i].length())
                    .writeCharSequence(words[i], US_ASCII);
        }
        add(Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS, stream, block);
    }

    private void flush() throws IOException {
        unsent.readBytes(socket.getOutputStream(), unsent.readableBytes());
    }

    private void send(ByteBuf requests, boolean closes) throws IOException {
        while (ends.isEmpty() && !hasSentAll) {
            int count = (int) Math.min(
                    Math.min(requests.readableBytes(), FRAME_BYTES_MAX), Math.min(connectionWindow, streamWindow));
            hasSentAll = count == requests.readableBytes();
            if (count > 0 || hasSentAll) {
                add(
                        Http2FrameTypes.DATA,
                        hasSentAll && closes ? Http2Flags.END_STREAM : 0,
                        STREAM,
                        requests.readSlice(count));
                connectionWindow -= count;
                streamWindow -= count;
            } else {
                readFrame();
            }
        }
        flush();
    }

    @Override
    @Nullable
    JsonObject next() throws IOException {
        while (messages.isEmpty() && ends.isEmpty()) {
            readFrame();
        }
        return messages.poll();
    }

    private void readFrame() throws IOException {
        flush();
        int lengthAndType = in.readInt();
        Http2Flags flags = new Http2Flags((short) in.readUnsignedByte());
        int stream = in.readInt();
        ByteBuf payload = Unpooled.wrappedBuffer(in.readNBytes(lengthAndType >>> Byte.SIZE));
        isLaterCallAnswered |= stream == LATER_STREAM && flags.endOfStream();
        switch ((byte) lengthAndType) {
            case Http2FrameTypes.HEADERS -> onHeaders(stream, flags, payload);
            case Http2FrameTypes.SETTINGS -> onSettings(flags, payload);
            case Http2FrameTypes.WINDOW_UPDATE -> {
                connectionWindow += stream == 0 ? payload.getInt(0) : 0;
                streamWindow += stream == STREAM ? payload.getInt(0) : 0;
            }
            case Http2FrameTypes.DATA -> {
                if (stream == STREAM) {
                    onData(flags, payload);
                }
            }
            case Http2FrameTypes.RST_STREAM -> {
                if (stream == STREAM) {
                    ends.add("a reset with " + Http2Error.valueOf(payload.readInt()));
                }
            }
            case Http2FrameTypes.GO_AWAY -> ends.add("GOAWAY");
            default -> {} // pings need no answer within a call
        }
    }

    private void onSettings(Http2Flags flags, ByteBuf payload) {
        while (payload.isReadable()) {
            boolean isWindow = payload.readShort() == WINDOW_SETTING;
            int value = payload.readInt();
            streamWindow += isWindow ? value - FIRST_WINDOW_BYTES : 0;
        }
        if (!flags.ack()) {
            add(Http2FrameTypes.SETTINGS, Http2Flags.ACK, 0, Unpooled.EMPTY_BUFFER);
        }
    }

    /** The order counts: some clients match the whole list. */
    private void onHeaders(int stream, Http2Flags flags, ByteBuf block) throws IOException {
        List<String> fields = new ArrayList<>();
        try {
            block.skipBytes(flags.getNumPriorityBytes());
            headerDecoder
                    .decodeHeaders(stream, block)
                    .forEach(field -> fields.add(field.getKey() + "=" + field.getValue()));
        } catch (Http2Exception e) {
            throw new IOException(e);
        }
        if (stream == STREAM) {
            aspects.put(flags.endOfStream() ? "trailers" : "headers", fields.toString());
            if (flags.endOfStream()) {
                ends.add("trailers");
            }
        }
    }

    private void onData(Http2Flags flags, ByteBuf payload) throws IOException {
        int frameBytes = payload.readableBytes();
        if (frameBytes == 0 || flags.endOfStream() || flags.paddingPresent()) {
            oddFrames.add("one is empty, padded or the end of the stream");
        }
        partialMessage.writeBytes(payload);
        while (partialMessage.readableBytes() >= Math.max(PREFIX_BYTES, messageBytes())) {
            ByteBuf message = partialMessage.readSlice(messageBytes()).skipBytes(PREFIX_BYTES);
            String json = JsonFormat.printer()
                    .preservingProtoFieldNames()
                    .print(DynamicMessage.parseFrom(responseType, ByteBufUtil.getBytes(message)));
            messages.add(JsonParser.parseString(json).getAsJsonObject());
            if (partialMessage.isReadable()) {
                oddFrames.add("one has bytes of two messages");
            }
        }
        if (partialMessage.isReadable() && messageBytes() <= FRAME_BYTES_MAX) {
            oddFrames.add("a small message is split");
        } else if (partialMessage.isReadable() && frameBytes < FRAME_BYTES_MAX) {
            oddFrames.add("a short one is within a large message");
        }
    }

    /** With its prefix; 0 until that is complete. */
    private int messageBytes() {
        return partialMessage.readableBytes() < PREFIX_BYTES
                ? 0
                : PREFIX_BYTES + partialMessage.getInt(partialMessage.readerIndex() + 1);
    }

    @Override
    Map<String, String> describe() throws IOException {
        addHeaders(LATER_STREAM, "/etcdserverpb.KV/Range", "");
        add(Http2FrameTypes.DATA, Http2Flags.END_STREAM, LATER_STREAM, Unpooled.wrappedBuffer(new byte[] {
            0, 0, 0, 0, 3, 10, 1, 'a'
        }));
        while (!isLaterCallAnswered) {
            readFrame();
        }
        aspects.put(
                "frames",
                oddFrames.isEmpty() ? "each message has its own, as few as possible" : String.join("; ", oddFrames));
        aspects.put("end", ends.isEmpty() ? "stays open" : String.join(", then ", ends));
        aspects.put("further messages", Integer.toString(messages.size()));
        return aspects;
    }
}
