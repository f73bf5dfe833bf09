package dev.binnacle.etcd.http2;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.netty.handler.codec.http2.Http2Flags;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PingsTest {
    private static final long SECOND_NS = 1_000_000_000;

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private long streamBytes;
    private final Pings pings = new Pings(
            new Pings.Rules(5 * SECOND_NS, 100 * SECOND_NS, 1_000 * SECOND_NS, 20 * SECOND_NS),
            new DefaultHttp2FrameWriter(),
            () -> streamBytes);

    @BeforeEach
    void connect() {
        channel.freezeTime();
        channel.pipeline().addLast(pings);
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private void advanceMs(long durationMs) {
        channel.advanceTimeBy(durationMs, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
    }

    private void respond(int sizeBytes) {
        streamBytes += sizeBytes;
        channel.flush();
    }

    /** Since the last call. */
    private List<String> sent() {
        List<String> frames = new ArrayList<>();
        for (ByteBuf frame = channel.readOutbound(); frame != null; frame = channel.readOutbound()) {
            frames.add((frame.getByte(4) == Http2Flags.ACK ? "ack " : "ping ") + frame.getLong(9));
            frame.release();
        }
        return frames;
    }

    @Test
    void small_responses_pass_an_acknowledgement_and_do_not_prolong_its_delay() {
        for (int content = 0; content < 2; content++) {
            pings.onPing(content, true);
            advanceMs(Pings.ACK_DELAY_MS_MAX - 1);
            respond(100);
            assertThat(sent()).isEmpty();

            advanceMs(1);
            assertThat(sent()).containsExactly("ack " + content);
        }
    }

    @Test
    void each_acknowledgement_leaves_as_soon_as_a_window_of_data_has_passed_it() {
        for (int content = 0; content < 2; content++) {
            pings.onPing(content, true);
            respond(Pings.PASSING_BYTES_MAX - 1);
            assertThat(sent()).isEmpty();

            respond(1);
            assertThat(sent()).containsExactly("ack " + content);
            advanceMs(Pings.ACK_DELAY_MS_MAX);
            assertThat(sent()).isEmpty();
        }
    }

    @Test
    void a_second_acknowledgement_takes_the_first_one_along() {
        pings.onPing(1, true);
        pings.onPing(2, true);
        channel.flush();

        assertThat(sent()).containsExactly("ack 1", "ack 2");
    }

    @Test
    void a_closed_connection_leaves_no_timer() {
        pings.onPing(1, true);

        channel.pipeline().remove(pings);

        assertThat(channel.runScheduledPendingTasks()).isEqualTo(-1);
    }

    @ParameterizedTest
    @CsvSource({"true, 4999, 0, 3", "true, 5000, 0, 10", "false, 5000, 0, 3", "false, 0, 1, 10"})
    void the_third_early_ping_without_a_response_is_too_much(
            boolean hasCalls, int intervalMs, int responseBytes, int allowedCount) {
        int count = 0;
        while (count < 10 && pings.onPing(0, hasCalls)) {
            count++;
            advanceMs(intervalMs);
            respond(responseBytes);
        }

        assertThat(count).isEqualTo(allowedCount);
    }

    @Test
    void a_silent_client_is_pinged_and_then_closed() {
        advanceMs(1_000_000);
        assertThat(sent()).containsExactly("ping 0");
        advanceMs(19_999);
        assertThat(channel.isOpen()).isTrue();

        advanceMs(1);

        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void any_byte_of_the_client_starts_the_interval_again() {
        advanceMs(1_000_000);
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[1]));
        advanceMs(500_000);
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[1]));
        advanceMs(999_999);
        assertThat(sent()).containsExactly("ping 0");

        advanceMs(1);

        assertThat(sent()).containsExactly("ping 0");
        assertThat(channel.isOpen()).isTrue();
    }
}
