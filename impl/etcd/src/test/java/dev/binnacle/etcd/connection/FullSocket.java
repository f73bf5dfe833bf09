package dev.binnacle.etcd.connection;

import dev.binnacle.etcd.memory.ClientMemory;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;

/** The connection of a suspended client, from the moment at which the member has reset one of its calls. */
public final class FullSocket {
    final ByteBuf part = Unpooled.buffer().writeZero(100_000);
    final EmbeddedChannel connection = new EmbeddedChannel(new SocketQueue()) {
        @Override
        protected void doWrite(ChannelOutboundBuffer queue) {
            // The socket takes nothing.
        }
    };

    /** The call is reset because its client has stalled. */
    public FullSocket() {
        this(ClientMemory.STALL.toMillis());
    }

    /** @param fullMs for how long the socket has taken nothing before the reset */
    FullSocket(long fullMs) {
        connection.freezeTime();
        var _ = connection.writeAndFlush(part);
        advanceMs(fullMs);
        SocketQueue.closeIfStuck(connection.pipeline().firstContext());
    }

    public void advanceMs(long durationMs) {
        connection.advanceTimeBy(durationMs, TimeUnit.MILLISECONDS);
        connection.runPendingTasks();
    }

    public boolean isOpen() {
        return connection.isOpen();
    }
}
