package dev.binnacle.etcd.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.etcd.memory.Share;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The decoder needs half a turn for each slice. */
class InputGateTest {
    private static final int SLICE_BYTES = 4096;

    private final EmbeddedChannel connection = new EmbeddedChannel();
    private final InputGate gate = InputGate.forHttp1(
            new EventLoopTurns(connection.eventLoop(), connection.eventLoop().ticker()::nanoTime));
    private final List<String> events = new ArrayList<>();

    private int socketReadCount;

    private final class Socket extends ChannelOutboundHandlerAdapter {
        @Override
        public void read(ChannelHandlerContext context) {
            socketReadCount++;
        }
    }

    private final class Decoder extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf slice = (ByteBuf) message;
            Reservation call =
                    TestServer.ampleMemory().of(Share.RESPONSES).newReservation(ClientConnections.of(connection));
            events.add(slice.getByte(slice.readerIndex()) + (call.isAbandoned() ? " abandoned" : ""));
            slice.release();
            connection.advanceTimeBy(EventLoopTurns.TURN_NS / 2, TimeUnit.NANOSECONDS);
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            events.add("flush");
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            events.add("end");
        }
    }

    @BeforeEach
    void freezeTime() {
        connection.freezeTime();
        connection.pipeline().addLast(new Socket(), gate, new Decoder());
        socketReadCount = 0;
    }

    /** One buffer from the socket. Each slice begins with its number. */
    private ByteBuf deliver(int... slices) {
        ByteBuf bytes = Unpooled.buffer();
        for (int slice : slices) {
            bytes.writeByte(slice).writeZero(SLICE_BYTES - 1);
        }
        connection.pipeline().fireChannelRead(bytes);
        return bytes;
    }

    /** Runs the tasks of this round, and begins the next one. */
    private void runRound() {
        connection.runPendingTasks();
    }

    @Test
    void the_first_slice_of_a_read_passes_at_once() {
        deliver(1);
        deliver(2, 3);

        assertThat(events).containsExactly("1", "2");
        assertThat(connection.config().isAutoRead()).isTrue();
    }

    @Test
    void a_burst_passes_in_turns_and_in_order_and_the_responses_of_each_turn_are_flushed() {
        ByteBuf first = deliver(1, 2, 3, 4);
        ByteBuf second = deliver(5, 6);
        var _ = connection.eventLoop().schedule(() -> events.add("sockets"), 0, TimeUnit.NANOSECONDS);

        runRound();
        runRound();

        assertThat(events).containsExactly("1", "2", "3", "flush", "sockets", "4", "5", "flush", "6", "flush");
        assertThat(first.refCnt() + second.refCnt()).isZero();
    }

    @Test
    void the_socket_is_not_read_while_a_second_buffer_waits() {
        deliver(1, 2);
        deliver(3);
        connection.pipeline().read();
        assertThat(connection.config().isAutoRead()).isFalse();
        assertThat(socketReadCount).isZero();

        runRound();

        assertThat(connection.config().isAutoRead()).isTrue();
        assertThat(socketReadCount).isOne();
    }

    @Test
    void a_gate_that_is_closed_between_two_turns_stays_closed_until_it_is_opened() {
        deliver(1, 2, 3, 4);
        gate.setClosed(true);
        runRound();
        assertThat(events).doesNotContain("2");
        assertThat(connection.config().isAutoRead()).isFalse();

        gate.setClosed(false);
        runRound();

        assertThat(events).endsWith("4", "flush");
        assertThat(connection.config().isAutoRead()).isTrue();
    }

    static Stream<Object> endsOfInput() {
        return Stream.of(ChannelInputShutdownEvent.INSTANCE, SslCloseCompletionEvent.SUCCESS);
    }

    @ParameterizedTest
    @MethodSource("endsOfInput")
    void the_end_of_the_input_follows_the_held_bytes(Object end) {
        deliver(1, 2);
        connection.pipeline().fireUserEventTriggered(end);

        runRound();

        assertThat(events).containsExactly("1", "2", "end", "flush");
    }

    @Test
    void the_requests_of_a_client_that_has_gone_pass_at_once() {
        ByteBuf bytes = deliver(1, 2, 3, 4, 5);

        connection.pipeline().fireChannelInactive();

        assertThat(events).containsExactly("1", "2 abandoned", "3 abandoned", "4 abandoned", "5 abandoned");
        assertThat(bytes.refCnt()).isZero();
    }

    @Test
    void the_bytes_behind_a_closed_gate_are_freed_with_their_connection() {
        gate.setClosed(true);
        ByteBuf bytes = deliver(1, 2);

        var _ = connection.close();

        assertThat(events).isEmpty();
        assertThat(bytes.refCnt()).isZero();
    }
}
