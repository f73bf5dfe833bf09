package dev.binnacle.etcd.direct;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SocketQueueTest {
    private final EmbeddedChannel connection = new EmbeddedChannel(new ChannelInboundHandlerAdapter()) {
        @Override
        protected void doWrite(ChannelOutboundBuffer queue) {
            // The socket is full.
        }
    };

    private void passInterval() {
        connection.advanceTimeBy(SocketQueue.CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
        connection.runPendingTasks();
    }

    @Test
    void a_connection_is_closed_and_its_buffers_are_freed_once_its_socket_takes_nothing() {
        ByteBuf part = Unpooled.buffer().writeZero(100);
        connection.freezeTime();
        var unused = connection.writeAndFlush(part);

        SocketQueue.closeIfStuck(connection.pipeline().firstContext());
        connection.unsafe().outboundBuffer().removeBytes(1);
        passInterval();
        assertThat(connection.isOpen()).as("while it is only slow").isTrue();
        passInterval();

        assertThat(connection.isOpen()).isFalse();
        assertThat(part.refCnt()).isZero();
    }
}
