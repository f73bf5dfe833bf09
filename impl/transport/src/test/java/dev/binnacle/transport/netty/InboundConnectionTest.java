package dev.binnacle.transport.netty;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Message;
import dev.binnacle.transport.PeerStats;
import dev.binnacle.transport.TransportConfig;
import dev.binnacle.transport.codec.FrameEncoder;
import dev.binnacle.transport.codec.FrameType;
import dev.binnacle.transport.codec.Hello;
import dev.binnacle.transport.codec.MessageCodec;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A connection that member 2 opens to member 1, without a socket and under a clock that the test moves. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close ends the channel, which its handlers notice
class InboundConnectionTest {
    private final MockTicker clock = Ticker.newMockTicker();
    private final NotingHandler handler = new NotingHandler();
    private final LogCapture log = new LogCapture();
    private final TransportContext context;
    private final PeerServer server;
    private final EmbeddedChannel channel;

    InboundConnectionTest() throws IOException {
        clock.advanceMillis(3_600_000);
        context = new TransportContext(TransportConfig.withoutTls(1, 7, List.of()), handler, clock);
        server = new PeerServer(context, SocketType.available(), new DnsResolver());
        channel = new EmbeddedChannel(new PeerProtocolDetector(context, server));
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
        log.close();
    }

    private void send(FrameType type, Consumer<ByteBuf> body) {
        ByteBuf out = Unpooled.buffer();
        FrameEncoder encoder = new FrameEncoder();
        int start = encoder.beginFrame(out, type);
        body.accept(out);
        encoder.endFrame(out, start);
        channel.writeInbound(out);
    }

    private void greet(int version, long clusterId, long toMemberId) {
        channel.writeInbound(Unpooled.buffer().writeInt(Hello.MAGIC));
        send(FrameType.HELLO, new Hello(version, clusterId, 2, toMemberId, new byte[0])::write);
    }

    private void speak(String protocol) {
        if (protocol.equals("members")) {
            greet(Hello.VERSION, 7, 1);
        } else {
            channel.writeInbound(
                    Unpooled.copiedBuffer(protocol.equals("http") ? "GET / HTTP/1.1\r\n\r\n" : "GE", UTF_8));
        }
        assertThat(channel.isOpen()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"members", "http", "not yet known"})
    void only_silence_closes_a_connection_of_any_protocol(String protocol) {
        speak(protocol);

        channel.pipeline().fireUserEventTriggered("another event");
        assertThat(channel.isOpen()).isTrue();
        channel.pipeline().fireUserEventTriggered(IdleStateEvent.READER_IDLE_STATE_EVENT);
        assertThat(channel.isOpen()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"members, true", "members, false", "http, true", "not yet known, false"})
    void a_failure_closes_the_connection_and_is_an_error_unless_it_is_of_the_network(
            String protocol, boolean isOfNetwork) {
        speak(protocol);

        channel.pipeline()
                .fireExceptionCaught(
                        isOfNetwork ? new RuntimeException(new IOException("reset")) : new IllegalStateException());

        assertThat(channel.isOpen()).isFalse();
        assertThat(log.lines.stream().anyMatch(line -> line.startsWith("ERROR")))
                .isEqualTo(!isOfNetwork);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 | 7 | 1 | the client uses version 2
            1 | 8 | 1 | the client belongs to cluster 8, the server to 7
            1 | 7 | 3 | the client expects member 3, the server is 1
            """)
    void a_refused_handshake_is_answered_counted_logged_and_closed(
            int version, long clusterId, long toMemberId, String detail) {
        greet(version, clusterId, toMemberId);

        assertThat(channel.outboundMessages()).hasSize(1);
        assertThat(channel.isOpen()).isFalse();
        assertThat(context.stats(0).refusedHandshakes()).isOne();
        assertThat(log.lines).singleElement().asString().contains("refused peer 2 at embedded", "(" + detail + ")");
    }

    @Test
    void the_bytes_of_both_directions_and_an_invalid_frame_are_counted_for_the_member() {
        speak("members");
        long ofHandshake = context.counters(2).stats().receivedBytes();

        send(FrameType.REQUEST, out -> out.writeByte(1).writeByte(1).writeZero(2_000));
        send(FrameType.MESSAGE, out -> MessageCodec.encode(new Message.TimeoutNow(new Message.Header(1, 2, 3)), out));

        PeerStats stats = context.counters(2).stats();
        assertThat(ofHandshake).isEqualTo(9 + 25);
        assertThat(stats.receivedBytes() - ofHandshake).isEqualTo(2_011 + 27);
        assertThat(stats.sentBytes()).isEqualTo(26 + 2_010);
        assertThat(stats.receiveFailures()).isOne();
        assertThat(handler.calls).isEmpty();
        assertThat(log.lines).singleElement().asString().endsWith("received a message for member 3");
    }

    @Test
    void the_last_pong_is_repeated_while_a_large_frame_takes_more_than_half_of_the_idle_timeout() {
        speak("members");
        send(FrameType.PING, out -> out.writeLong(5));
        channel.releaseOutbound();

        clock.advanceMillis(TransportConfig.Timing.DEFAULT.idleTimeoutMs() / 2);
        channel.writeInbound(Unpooled.buffer().writeInt(1_000));
        assertThat(channel.outboundMessages()).isEmpty();
        clock.advanceMillis(1);
        channel.writeInbound(Unpooled.buffer().writeZero(1));
        channel.writeInbound(Unpooled.buffer().writeZero(1));

        assertThat(channel.outboundMessages()).hasSize(1);
    }

    @Test
    void a_connection_ends_when_its_member_is_removed() {
        speak("members");

        server.closeRemovedMembers();
        channel.runPendingTasks();
        assertThat(channel.isOpen()).isTrue();

        handler.acceptsMembers = false;
        server.closeRemovedMembers();
        channel.runPendingTasks();
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void the_server_forgets_a_connection_that_has_ended() {
        speak("members");
        channel.close();
        handler.memberCheckCount = 0;

        server.closeRemovedMembers();
        channel.runPendingTasks();

        assertThat(handler.memberCheckCount).isZero();
    }

    @Test
    void a_failure_is_described_by_the_first_line_of_its_innermost_cause() {
        Throwable deep = new IOException("connect(..) failed with error(-111): Connection refused\nmore");
        for (int depth = 0; depth < 16; depth++) {
            deep = new RuntimeException("depth " + depth, deep);
        }

        assertThat(TransportContext.rootCauseMessage(deep)).isEqualTo("Connection refused");
        assertThat(TransportContext.rootCauseMessage(new RuntimeException(deep)))
                .isEqualTo("depth 0");
        assertThat(TransportContext.rootCauseMessage(new IOException(" "))).isEqualTo("IOException");
    }
}
