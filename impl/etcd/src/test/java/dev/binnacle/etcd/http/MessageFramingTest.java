package dev.binnacle.etcd.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2ConnectionDecoder;
import io.netty.handler.codec.http2.DefaultHttp2ConnectionEncoder;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageFramingTest {
    private static final int FIRST_WINDOW_BYTES = 65_535;

    private final Http2Connection connection = new DefaultHttp2Connection(true);
    private final List<Write> writes = new ArrayList<>();
    private final List<String> contents = new ArrayList<>();
    private final Http2ConnectionHandler handler;
    private final EmbeddedChannel channel;
    private final Http2RemoteFlowController windows;

    private record Write(int streamId, int sizeBytes) {}

    MessageFramingTest() {
        var encoder = new DefaultHttp2ConnectionEncoder(connection, new DefaultHttp2FrameWriter());
        var decoder = new DefaultHttp2ConnectionDecoder(connection, encoder, new DefaultHttp2FrameReader());
        handler = new Http2ConnectionHandler(decoder, encoder, new Http2Settings()) {};
        DataFrameSplitter splitter = new DataFrameSplitter();
        MessageFraming.install(connection, splitter);
        channel = new EmbeddedChannel(splitter, handler);
        windows = encoder.flowController();
    }

    private void send(int streamId, int count, int sizeBytes) throws Http2Exception {
        connection.remote().createStream(streamId, false);
        ChannelHandlerContext context = channel.pipeline().context(handler);
        for (int i = 0; i < count; i++) {
            ByteBuf message = Unpooled.wrappedBuffer(new byte[sizeBytes]);
            var _ = handler.encoder().writeData(context, streamId, message, 0, false, context.newPromise());
        }
    }

    /** Flushes the connection, and notes its DATA frames. */
    private void flush() {
        channel.flush();
        ByteBuf sent = Unpooled.buffer();
        for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
            sent.writeBytes(part);
            part.release();
        }
        while (sent.isReadable()) {
            int sizeBytes = sent.readUnsignedMedium();
            boolean isData = sent.readByte() == Http2FrameTypes.DATA;
            byte flags = sent.readByte();
            int streamId = sent.readInt();
            String content = sent.readString(sizeBytes, StandardCharsets.ISO_8859_1);
            if (isData) {
                writes.add(new Write(streamId, sizeBytes));
                contents.add(content + (flags == 0 ? "" : " (end)"));
            }
        }
    }

    @Test
    void small_messages_keep_their_frames_and_their_order_across_the_end_of_a_window() throws Http2Exception {
        windows.initialWindowSize(8);
        Http2Stream stream = connection.remote().createStream(1, false);
        ChannelHandlerContext context = channel.pipeline().context(handler);
        List<ChannelFuture> written = new ArrayList<>();
        for (String text : List.of("one", "two", "three", "four", "last")) {
            ByteBuf message = Unpooled.copiedBuffer(text, StandardCharsets.ISO_8859_1);
            written.add(handler.encoder().writeData(context, 1, message, 0, text.equals("last"), context.newPromise()));
        }

        flush();
        assertThat(written).map(ChannelFuture::isSuccess).containsExactly(true, true, false, false, false);
        windows.incrementWindowSize(stream, 100);
        flush();

        assertThat(contents).containsExactly("one", "two", "th", "ree", "four", "last (end)");
        assertThat(written).allMatch(ChannelFuture::isSuccess);
    }

    private void openWindows() throws Http2Exception {
        windows.initialWindowSize(1 << 30);
        windows.incrementWindowSize(connection.connectionStream(), 1 << 30);
    }

    @Test
    void one_flush_writes_each_message_of_many_busy_streams_as_one_frame() throws Http2Exception {
        openWindows();
        for (int streamId = 1; streamId < 20; streamId += 2) {
            send(streamId, 50, 3_001);
        }

        flush();

        assertThat(writes).extracting(Write::sizeBytes).isEqualTo(Collections.nCopies(500, 3_001));
    }

    @Test
    void a_message_is_split_where_the_window_ends_and_its_rest_has_a_frame_of_its_own() throws Http2Exception {
        send(1, 4, 10_000);
        send(3, 4, 10_000);

        flush();
        assertThat(writes.subList(0, 6)).extracting(Write::sizeBytes).containsOnly(10_000);
        assertThat(writes.subList(6, writes.size())).containsExactly(new Write(3, FIRST_WINDOW_BYTES - 60_000));
        windows.incrementWindowSize(connection.connectionStream(), FIRST_WINDOW_BYTES);
        flush();

        assertThat(writes.subList(7, writes.size()))
                .containsExactly(new Write(3, 70_000 - FIRST_WINDOW_BYTES), new Write(3, 10_000));
    }

    @Test
    void a_large_message_does_not_hold_back_other_streams() throws Http2Exception {
        openWindows();
        send(1, 1, 1 << 20);
        send(3, 1, 100);

        flush();

        assertThat(writes).startsWith(new Write(1, 16 << 10), new Write(3, 100)).hasSize(65);
    }

    @Test
    void small_and_large_messages_get_the_same_bytes_of_a_full_connection() throws Http2Exception {
        windows.initialWindowSize(1 << 30);
        send(1, 1, 1 << 20);
        send(3, 10_000, 100);

        flush();
        for (int round = 0; round < 10; round++) {
            windows.incrementWindowSize(connection.connectionStream(), 50_000);
            flush();
        }

        assertThat(bytesOf(1) + bytesOf(3)).isEqualTo(FIRST_WINDOW_BYTES + 500_000);
        assertThat(bytesOf(3)).isBetween(bytesOf(1) * 3 / 4, bytesOf(1) * 4 / 3);
    }

    private int bytesOf(int streamId) {
        return writes.stream()
                .filter(write -> write.streamId == streamId)
                .mapToInt(Write::sizeBytes)
                .sum();
    }
}
