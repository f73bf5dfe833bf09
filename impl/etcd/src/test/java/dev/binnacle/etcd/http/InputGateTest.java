package dev.binnacle.etcd.http;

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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The decoder needs half a turn for each slice. */
class InputGateTest {
    private static final int SLICE_BYTES = 4096;

    private final InputGate gate = InputGate.forHttp1();
    private final List<String> events = new ArrayList<>();
    private final EmbeddedChannel connection = new EmbeddedChannel(new Socket(), gate, new Decoder());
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
            connection.advanceTimeBy(InputGate.TURN_NS / 2, TimeUnit.NANOSECONDS);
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

    private void endSocketRead() {
        connection.pipeline().fireChannelReadComplete();
    }

    @Test
    void a_burst_passes_in_turns_and_in_order_and_the_responses_of_each_turn_are_flushed() {
        ByteBuf first = deliver(1, 2, 3);
        ByteBuf second = deliver(4, 5);
        endSocketRead();
        assertThat(events).containsExactly("1", "2", "flush");

        connection.runScheduledPendingTasks();
        connection.runScheduledPendingTasks();

        assertThat(events).containsExactly("1", "2", "flush", "3", "4", "flush", "5", "flush");
        assertThat(first.refCnt() + second.refCnt()).isZero();
    }

    @Test
    void all_buffers_of_one_read_share_a_turn() {
        deliver(1);
        deliver(2);
        deliver(3);

        assertThat(events).containsExactly("1", "2");
    }

    @Test
    void each_read_of_the_socket_begins_a_new_turn() {
        deliver(1, 2);
        endSocketRead();
        deliver(3, 4);

        assertThat(events).containsExactly("1", "2", "flush", "3", "4");
        assertThat(connection.config().isAutoRead()).isTrue();
    }

    @Test
    void the_socket_is_not_read_until_all_held_bytes_have_passed() {
        deliver(1, 2, 3);
        endSocketRead();
        connection.pipeline().read();
        assertThat(connection.config().isAutoRead()).isFalse();
        assertThat(socketReadCount).isZero();

        connection.runScheduledPendingTasks();

        assertThat(connection.config().isAutoRead()).isTrue();
        assertThat(socketReadCount).isOne();
    }

    @Test
    void a_gate_that_is_closed_between_two_turns_stays_closed_until_it_is_opened() {
        deliver(1, 2, 3);
        endSocketRead();
        gate.setClosed(true);
        connection.runScheduledPendingTasks();
        assertThat(events).doesNotContain("3");
        assertThat(connection.config().isAutoRead()).isFalse();

        gate.setClosed(false);
        assertThat(events).doesNotContain("3");
        connection.runScheduledPendingTasks();

        assertThat(events).endsWith("3", "flush");
        assertThat(connection.config().isAutoRead()).isTrue();
    }

    @Test
    void the_end_of_the_input_follows_the_held_bytes() {
        deliver(1, 2, 3);
        endSocketRead();
        connection.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);

        connection.runScheduledPendingTasks();

        assertThat(events).containsExactly("1", "2", "flush", "3", "end", "flush");
    }

    @Test
    void the_requests_of_a_client_that_has_gone_pass_at_once() {
        ByteBuf bytes = deliver(1, 2, 3, 4, 5);
        endSocketRead();

        connection.pipeline().fireChannelInactive();

        assertThat(events).containsExactly("1", "2", "flush", "3 abandoned", "4 abandoned", "5 abandoned");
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
