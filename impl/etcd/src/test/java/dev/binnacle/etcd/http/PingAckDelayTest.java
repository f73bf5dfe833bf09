package dev.binnacle.etcd.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PingAckDelayTest {
    private static final String PAYLOAD = "0102030405060708";
    private static final String PING_ACK = "000008060100000000" + PAYLOAD;
    private static final String PING = "000008060000000000" + PAYLOAD;
    private static final String LAST_DATA = "000008000100000001" + PAYLOAD;

    private final EmbeddedChannel channel = new EmbeddedChannel(new PingAckDelay());

    @BeforeEach
    void freezeTime() {
        channel.freezeTime();
    }

    private static ByteBuf frame(String hex) {
        return Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex));
    }

    private void send(String hex) {
        var _ = channel.writeAndFlush(frame(hex));
    }

    private void advanceMs(long durationMs) {
        channel.advanceTimeBy(durationMs, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
    }

    @Test
    void small_responses_pass_an_acknowledgement_and_do_not_prolong_its_delay() {
        send(PING_ACK);
        advanceMs(PingAckDelay.DELAY_MS_MAX - 1);
        send(LAST_DATA);
        assertThat(channel.outboundMessages()).containsExactly(frame(LAST_DATA));

        advanceMs(1);

        assertThat(channel.outboundMessages()).containsExactly(frame(LAST_DATA), frame(PING_ACK));
    }

    @Test
    void each_acknowledgement_leaves_as_soon_as_a_window_of_data_has_passed_it() {
        for (int round = 0; round < 2; round++) {
            send(PING_ACK);
            send("00".repeat(PingAckDelay.PASSING_BYTES_MAX - 1));
            assertThat(channel.outboundMessages()).hasSize(1);

            send("00");

            assertThat(channel.outboundMessages()).hasSize(3).last().isEqualTo(frame(PING_ACK));
            channel.releaseOutbound();
            advanceMs(PingAckDelay.DELAY_MS_MAX);
            assertThat(channel.outboundMessages()).isEmpty();
        }
    }

    @Test
    void an_acknowledgement_is_not_written_between_the_buffers_of_a_frame() {
        String header = "020000000000000001";
        String half = "00".repeat(1 << 16);
        send(PING_ACK);

        var _ = channel.write(frame(header));
        var _ = channel.write(frame(half));
        send(half);

        assertThat(channel.outboundMessages())
                .containsExactly(frame(header), frame(half), frame(half), frame(PING_ACK));
    }

    @Test
    void content_that_looks_like_an_acknowledgement_keeps_its_place() {
        String header = "000011000000000001";

        var _ = channel.write(frame(header));
        send(PING_ACK);

        assertThat(channel.outboundMessages()).containsExactly(frame(header), frame(PING_ACK));
    }

    @Test
    void a_second_acknowledgement_takes_the_first_one_along() {
        String second = "000008060100000000" + "09".repeat(8);
        send(PING_ACK);

        send(second);

        assertThat(channel.outboundMessages()).containsExactly(frame(PING_ACK), frame(second));
    }

    @Test
    void closing_the_connection_frees_a_held_acknowledgement() {
        ByteBuf ack = frame(PING_ACK);
        var written = channel.writeAndFlush(ack);

        var _ = channel.close();

        assertThat(ack.refCnt()).isZero();
        assertThat(written.isDone()).isTrue();
    }

    @Test
    void on_an_idle_connection_each_acknowledgement_leaves_after_the_longest_delay() {
        for (int count = 0; count < 2; count++) {
            send(PING_ACK);
            advanceMs(PingAckDelay.DELAY_MS_MAX - 1);
            assertThat(channel.outboundMessages()).hasSize(count);
            advanceMs(1);
            assertThat(channel.outboundMessages()).hasSize(count + 1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {PING, LAST_DATA, "00"})
    void other_frames_leave_at_once(String hex) {
        send(hex);

        assertThat(channel.outboundMessages()).hasSize(1);
    }
}
