package dev.binnacle.etcd.direct;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;

/** The connection of a suspended client, from the moment at which the member has reset one of its calls. */
public final class FullSocket {
    final ByteBuf part = Unpooled.buffer().writeZero(100);
    final EmbeddedChannel connection = new EmbeddedChannel(new ChannelInboundHandlerAdapter()) {
        @Override
        protected void doWrite(ChannelOutboundBuffer queue) {
            // The socket takes nothing.
        }
    };

    public FullSocket() {
        connection.freezeTime();
        var unused = connection.writeAndFlush(part);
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
