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
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EmptyStreamDelayTest {
    private static final String WATCH = "/etcdserverpb.Watch/Watch";
    private static final int SHARE_BYTES = 80 << 10;

    private final List<Integer> started = new ArrayList<>();
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final ClientMemory memory =
            new ClientMemory(Share.CALLS, () -> SHARE_BYTES, 0, () -> 0, channel.eventLoop(), () -> 0);
    private final EmptyStreamDelay delay = new EmptyStreamDelay(channel.eventLoop(), memory, new ClientConnection());

    @BeforeEach
    void freezeTime() {
        channel.freezeTime();
    }

    private void open(int id) {
        delay.onWatchStream(id, 2_100, () -> started.add(id));
    }

    private void endEmptyStream() {
        open(1);
        delay.onFrame(1, false);
        delay.onClosed(1);
        started.clear();
    }

    private void advanceMs(long durationMs) {
        channel.advanceTimeBy(durationMs, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
    }

    @Test
    void streams_start_at_once_while_each_that_has_ended_had_a_request() {
        open(1);
        delay.onFrame(1, true);
        delay.onClosed(1);

        open(3);
        open(5);

        assertThat(started).containsExactly(1, 3, 5);
    }

    @Test
    void after_an_empty_stream_the_next_one_starts_after_the_delay() {
        endEmptyStream();
        open(3);
        advanceMs(EmptyStreamDelay.DELAY_MS - 1);
        assertThat(started).isEmpty();

        advanceMs(1);

        assertThat(started).containsExactly(3);
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void requests_and_trailers_never_wait() {
        endEmptyStream();
        open(3);
        open(5);

        delay.onFrame(3, true);
        delay.onFrame(5, false);

        assertThat(started).containsExactly(3, 5);
        assertThat(channel.runScheduledPendingTasks()).as("the next timer").isEqualTo(-1);
    }

    @Test
    void a_stream_that_ends_during_its_delay_never_starts() {
        endEmptyStream();
        open(3);

        delay.onClosed(3);
        advanceMs(EmptyStreamDelay.DELAY_MS);

        assertThat(started).isEmpty();
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void delayed_streams_leave_most_of_the_share_to_other_calls() {
        endEmptyStream();

        for (int count = 1; count <= 100; count++) {
            open(2 * count + 1);
        }

        assertThat(started).hasSize(90);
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
