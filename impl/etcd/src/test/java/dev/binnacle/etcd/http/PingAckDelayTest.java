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
        var unused = channel.writeAndFlush(frame(hex));
    }

    private void advanceMs(long durationMs) {
        channel.advanceTimeBy(durationMs, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
    }

    @Test
    void an_acknowledgement_leaves_with_the_next_frame() {
        send(PING_ACK);
        channel.flush();
        assertThat(channel.outboundMessages()).isEmpty();

        send(LAST_DATA);

        assertThat(channel.outboundMessages()).containsExactly(frame(PING_ACK), frame(LAST_DATA));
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

    @ParameterizedTest
    @ValueSource(strings = {LAST_DATA, PING_ACK})
    void an_acknowledgement_does_not_hold_back_an_earlier_frame(String earlier) {
        var unused = channel.write(frame(earlier));

        send(PING_ACK);

        assertThat(channel.outboundMessages()).hasSize(2);
    }
}
