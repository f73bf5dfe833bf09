package dev.binnacle.etcd.http2;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.connection.SocketQueue;
import dev.binnacle.etcd.fixture.TestServer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StreamOutputTest {
    private static final int FIRST_WINDOW_BYTES = 65_535;

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final Http2Server server = serverOn(channel);
    private final Http2Connection connection = server.connection();
    private final List<Write> writes = new ArrayList<>();
    private final List<String> contents = new ArrayList<>();
    private final List<Boolean> written = new ArrayList<>();
    private final Http2RemoteFlowController windows = server.encoder().flowController();

    private record Write(int streamId, int sizeBytes) {}

    StreamOutputTest() {
        server.start(channel.pipeline(), new Http2FrameAdapter());
    }

    private static Http2Server serverOn(EmbeddedChannel channel) {
        return Http2Server.create(
                100, Pings.Rules.NONE, TestServer.ampleMemory().wideWindows(), channel.eventLoop());
    }

    @AfterEach
    void close() {
        SocketQueue.closeNow(channel);
        channel.releaseOutbound();
    }

    private StreamOutput open(int streamId) throws Http2Exception {
        return new StreamOutput(server, connection.remote().createStream(streamId, false));
    }

    private StreamOutput send(int streamId, int count, int sizeBytes) throws Http2Exception {
        StreamOutput output = open(streamId);
        for (int i = 0; i < count; i++) {
            output.writeData(Unpooled.wrappedBuffer(new byte[sizeBytes]), false, (_, isSent) -> written.add(isSent));
        }
        return output;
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
        StreamOutput output = open(1);
        for (String text : List.of("one", "two", "three", "four", "last")) {
            ByteBuf message = Unpooled.copiedBuffer(text, StandardCharsets.ISO_8859_1);
            output.writeData(message, text.equals("last"), (_, isSent) -> written.add(isSent));
        }

        flush();
        assertThat(written).containsExactly(true, true);
        windows.incrementWindowSize(output.stream(), 100);
        flush();

        assertThat(contents).containsExactly("one", "two", "th", "ree", "four", "last (end)");
        assertThat(written).hasSize(5).containsOnly(true);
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

    @Test
    void a_reset_frees_what_waits_and_each_write_hears_of_its_end_once() throws Http2Exception {
        StreamOutput output = send(1, 2, 40_000);
        ByteBuf waiting = Unpooled.buffer().writeZero(10);
        output.writeData(waiting, false, (_, isSent) -> written.add(isSent));
        flush();

        output.reset(Http2Error.CANCEL);
        output.writeTrailers(new DefaultHttp2Headers(), (_, isSent) -> written.add(isSent));

        assertThat(written).containsExactly(true, false, false, false);
        assertThat(waiting.refCnt()).isZero();
        assertThat(connection.numActiveStreams()).isZero();
    }

    @Test
    void the_reset_of_a_stream_that_has_ended_early_leaves_with_its_trailers() throws Http2Exception {
        flush();
        open(1).writeTrailers(new DefaultHttp2Headers().status("200"), (_, _) -> {});

        server.flush(server.context());

        ByteBuf first = channel.readOutbound();
        assertThat(ByteBufUtil.hexDump(first)).isEqualTo("00000101050000000188" + "00000403000000000100000000");
        first.release();
    }

    @Test
    void trailers_do_not_wait_behind_another_stream_that_has_no_window() throws Http2Exception {
        windows.initialWindowSize(1 << 30);
        send(1, 1, 1 << 20);
        flush();

        open(3).writeTrailers(new DefaultHttp2Headers().status("200"), (_, isSent) -> written.add(isSent));
        flush();

        assertThat(written).containsExactly(true);
    }

    @Test
    void a_client_that_reads_none_of_its_refusals_is_closed_at_a_limit() throws Http2Exception {
        EmbeddedChannel full = new EmbeddedChannel() {
            @Override
            protected void doWrite(ChannelOutboundBuffer queue) {
                // The socket takes nothing.
            }
        };
        Http2Server refusing = serverOn(full);
        refusing.start(full.pipeline(), new Http2FrameAdapter());
        Http2Headers refusal = new DefaultHttp2Headers().status("200").set("reason", "~".repeat(10_000));

        int count = 0;
        while (full.isOpen() && count < 1_000) {
            Http2Stream stream = refusing.connection().remote().createStream(2 * count++ + 1, true);
            new StreamOutput(refusing, stream).writeTrailers(refusal, (_, _) -> {});
            full.runPendingTasks();
        }

        assertThat(count).isBetween(200, 500);
    }

    private int bytesOf(int streamId) {
        return writes.stream()
                .filter(write -> write.streamId == streamId)
                .mapToInt(Write::sizeBytes)
                .sum();
    }
}
