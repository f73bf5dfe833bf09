package dev.binnacle.etcd.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Stops reading from an HTTP/1.1 connection while enough of its requests wait, so that a client may pipeline any number
 * of them. It holds what the socket has already delivered as bytes, because a decoded request takes far more memory.
 * Owned by the event loop.
 */
final class Http1InputGate extends ChannelDuplexHandler {
    /** The decoder gets so many bytes at once, and decodes all requests in them. */
    private static final int SLICE_BYTES = 4 << 10;

    private final Queue<ByteBuf> held = new ArrayDeque<>(1);
    private @Nullable ChannelHandlerContext context;
    private boolean isClosed;
    private boolean holdsEndOfInput;

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    void setClosed(boolean closes) {
        ChannelHandlerContext own = context;
        if (own == null || closes == isClosed) {
            return;
        }
        isClosed = closes;
        if (closes) {
            own.channel().config().setAutoRead(false);
        } else {
            // Not within the handler that has made room.
            own.executor().execute(() -> {
                pass(own);
                own.fireChannelReadComplete();
                own.channel().config().setAutoRead(!isClosed);
            });
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext own, Object bytes) {
        held.add((ByteBuf) bytes);
        pass(own);
    }

    private void pass(ChannelHandlerContext own) {
        while (!isClosed && !held.isEmpty()) {
            ByteBuf first = held.element();
            own.fireChannelRead(
                    first.readableBytes() <= SLICE_BYTES ? held.remove() : first.readRetainedSlice(SLICE_BYTES));
        }
        if (holdsEndOfInput && held.isEmpty()) {
            holdsEndOfInput = false;
            own.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        }
    }

    /** The decoders ask for more bytes by themselves while they have a part of a request. */
    @Override
    public void read(ChannelHandlerContext own) {
        if (!isClosed) {
            own.read();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext own, Object event) {
        if (event instanceof ChannelInputShutdownEvent && !held.isEmpty()) {
            holdsEndOfInput = true;
        } else {
            own.fireUserEventTriggered(event);
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext own) {
        held.forEach(ByteBuf::release);
        held.clear();
    }
}
