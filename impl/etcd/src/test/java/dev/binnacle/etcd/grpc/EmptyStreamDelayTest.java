package dev.binnacle.etcd.grpc;

import static dev.binnacle.etcd.fixture.RawHttp2Client.DATA;
import static dev.binnacle.etcd.fixture.RawHttp2Client.END_HEADERS;
import static dev.binnacle.etcd.fixture.RawHttp2Client.END_STREAM;
import static dev.binnacle.etcd.fixture.RawHttp2Client.HEADERS;
import static dev.binnacle.etcd.fixture.RawHttp2Client.RST_STREAM;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.fixture.RawHttp2Client;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.memory.Share;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EmptyStreamDelayTest {
    private static final String WATCH = "/etcdserverpb.Watch/Watch";
    private static final int SHARE_BYTES = 80 << 10;

    private final List<String> passedOn = new ArrayList<>();
    private final Http2ConnectionHandler handler = new Http2ConnectionHandlerBuilder()
            .frameListener(new Http2FrameAdapter())
            .build();
    private final EmbeddedChannel channel = new EmbeddedChannel(handler);
    private final ChannelHandlerContext context = channel.pipeline().firstContext();
    private final ClientMemory memory =
            new ClientMemory(Share.CALLS, () -> SHARE_BYTES, 0, channel.eventLoop(), () -> 0);
    private final EmptyStreamDelay delay = new EmptyStreamDelay(handler, new Calls(), memory, new ClientConnection());
    private boolean refuses;

    private final class Calls extends Http2FrameAdapter {
        @Override
        public void onHeadersRead(
                ChannelHandlerContext ctx,
                int id,
                Http2Headers headers,
                int dependency,
                short weight,
                boolean exclusive,
                int padding,
                boolean isLast) {
            passedOn.add((isLast ? "trailers " : "start ") + id);
            if (refuses) {
                handler.connection().stream(id).resetSent();
            }
        }

        @Override
        public int onDataRead(ChannelHandlerContext ctx, int id, ByteBuf data, int padding, boolean isLast) {
            passedOn.add("data " + id);
            return 0;
        }
    }

    @BeforeEach
    void freezeTime() {
        channel.freezeTime();
    }

    private Http2Stream open(int id, String path) throws Http2Exception {
        Http2Stream stream = handler.connection().remote().createStream(id, false);
        delay.onHeadersRead(context, id, new DefaultHttp2Headers().path(path), 0, (short) 16, false, 0, false);
        return stream;
    }

    private int request(int id) throws Http2Exception {
        return delay.onDataRead(context, id, Unpooled.wrappedBuffer(new byte[5]), 0, false);
    }

    private void endEmptyStream() throws Http2Exception {
        Http2Stream stream = open(1, WATCH);
        delay.onDataRead(context, 1, Unpooled.EMPTY_BUFFER, 0, true);
        stream.close();
        passedOn.clear();
    }

    private void advanceMs(long durationMs) {
        channel.advanceTimeBy(durationMs, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
    }

    @Test
    void streams_start_at_once_while_each_that_has_ended_had_a_request() throws Http2Exception {
        Http2Stream used = open(1, WATCH);
        request(1);
        used.close();

        open(3, WATCH);
        open(5, WATCH);

        assertThat(passedOn).containsExactly("start 1", "data 1", "start 3", "start 5");
    }

    @Test
    void after_an_empty_stream_the_next_one_starts_after_the_delay() throws Http2Exception {
        endEmptyStream();
        open(3, WATCH);
        advanceMs(EmptyStreamDelay.DELAY_MS - 1);
        assertThat(passedOn).isEmpty();

        advanceMs(1);

        assertThat(passedOn).containsExactly("start 3");
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void requests_trailers_and_other_calls_never_wait() throws Http2Exception {
        endEmptyStream();
        open(3, WATCH);
        open(5, WATCH);

        open(7, "/etcdserverpb.Lease/LeaseKeepAlive");
        request(3);
        delay.onHeadersRead(context, 5, new DefaultHttp2Headers(), 0, (short) 16, false, 0, true);

        assertThat(passedOn).containsExactly("start 7", "start 3", "data 3", "start 5", "trailers 5");
        assertThat(channel.runScheduledPendingTasks()).as("the next timer").isEqualTo(-1);
    }

    @Test
    void the_request_of_a_refused_stream_is_discarded_and_leaves_the_window() throws Http2Exception {
        endEmptyStream();
        open(3, WATCH);
        refuses = true;

        assertThat(request(3)).isEqualTo(5);
        assertThat(passedOn).containsExactly("start 3");
    }

    @Test
    void a_stream_that_ends_during_its_delay_never_starts() throws Http2Exception {
        endEmptyStream();
        open(3, WATCH).close();
        assertThat(memory.usedBytes()).isZero();
        open(5, WATCH).resetSent();

        advanceMs(EmptyStreamDelay.DELAY_MS);

        assertThat(passedOn).isEmpty();
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void delayed_streams_leave_most_of_the_share_to_other_calls() throws Http2Exception {
        endEmptyStream();

        for (int count = 1; count <= 100; count++) {
            open(2 * count + 1, WATCH);
        }

        assertThat(passedOn).hasSize(90);
        assertThat(memory.usedBytes()).isBetween(SHARE_BYTES / 4L, SHARE_BYTES / 3L);
    }

    @Test
    void a_member_refuses_a_stream_with_a_request_before_an_earlier_one_without() throws IOException {
        String fields = ":method POST :scheme http :authority a te trailers content-type application/grpc";
        byte[] headers = RawHttp2Client.headers((":path " + WATCH + " " + fields + " hasleader true").split(" "));
        try (TestServer server = TestServer.withoutLeader();
                RawHttp2Client client = new RawHttp2Client(server.address())) {
            client.send(HEADERS, END_HEADERS, 1, headers);
            client.next(HEADERS);

            client.beginBatch();
            client.send(RST_STREAM, 0, 1, new byte[4]);
            client.send(HEADERS, END_HEADERS, 3, headers);
            client.send(HEADERS, END_HEADERS, 5, headers);
            client.send(DATA, 0, 5, new byte[5]);
            client.sendBatch();

            assertThat(List.of(client.next(HEADERS), client.next(HEADERS)))
                    .allMatch(frame -> (frame.flags() & END_STREAM) != 0)
                    .extracting(RawHttp2Client.Http2Frame::streamId)
                    .containsExactly(5, 3);
        }
    }
}
