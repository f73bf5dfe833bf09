package dev.binnacle.etcd.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Lets a client send any number of requests at once, without holding up the other connections of its event loop. The
 * decoder gets the input in slices. When the connection's turn is over, or its handler has closed the gate, the socket
 * is not read. What it has already delivered waits here as bytes, because a decoded request takes far more memory.
 * Owned by the event loop.
 */
final class InputGate extends ChannelDuplexHandler {
    /** A turn has at least one slice, and begins no further one after this time. */
    static final long TURN_NS = 2_000_000;

    private static final int HTTP1_SLICE_BYTES = 4 << 10;

    private final ToIntFunction<ByteBuf> nextSliceBytes;
    private final Queue<ByteBuf> held = new ArrayDeque<>(1);
    private @Nullable ChannelHandlerContext context;
    private boolean isClosed;
    private boolean awaitsTurn;
    private boolean isInTurn;
    private long turnStartNs;
    private boolean holdsEndOfInput;

    private InputGate(ToIntFunction<ByteBuf> nextSliceBytes) {
        this.nextSliceBytes = nextSliceBytes;
    }

    static InputGate forHttp1() {
        return new InputGate(bytes -> Math.min(bytes.readableBytes(), HTTP1_SLICE_BYTES));
    }

    static InputGate forHttp2() {
        return new InputGate(new Http2Slices()::nextSizeBytes);
    }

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
            awaitTurn(own); // not within the handler that has made room
        }
    }

    private boolean isOpen() {
        return !isClosed && !awaitsTurn;
    }

    /** Netty looks at its sockets before it runs a scheduled task, but not between other tasks. */
    private void awaitTurn(ChannelHandlerContext own) {
        if (!awaitsTurn) {
            awaitsTurn = true;
            own.channel().config().setAutoRead(false);
            var _ = own.executor().schedule(() -> takeTurn(own), 0, TimeUnit.NANOSECONDS);
        }
    }

    private void takeTurn(ChannelHandlerContext own) {
        awaitsTurn = false;
        pass(own);
        channelReadComplete(own);
        own.channel().config().setAutoRead(isOpen());
    }

    @Override
    public void channelRead(ChannelHandlerContext own, Object bytes) {
        held.add((ByteBuf) bytes);
        pass(own);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext own) {
        isInTurn = false;
        own.fireChannelReadComplete();
    }

    private void pass(ChannelHandlerContext own) {
        while (isOpen() && !held.isEmpty()) {
            long nowNs = own.executor().ticker().nanoTime();
            if (!isInTurn) {
                isInTurn = true;
                turnStartNs = nowNs;
            }
            if (nowNs - turnStartNs < TURN_NS) {
                own.fireChannelRead(nextSlice());
            } else {
                awaitTurn(own);
            }
        }
        if (holdsEndOfInput && held.isEmpty()) {
            holdsEndOfInput = false;
            own.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        }
    }

    private ByteBuf nextSlice() {
        ByteBuf first = held.element();
        int sizeBytes = nextSliceBytes.applyAsInt(first);
        return sizeBytes == first.readableBytes() ? held.remove() : first.readRetainedSlice(sizeBytes);
    }

    /** The decoders ask for more bytes by themselves while they have a part of a request. */
    @Override
    public void read(ChannelHandlerContext own) {
        if (isOpen()) {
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

    /** A client may send writes and go. No turn follows, so they pass now. Its reads end at once. */
    @Override
    public void channelInactive(ChannelHandlerContext own) {
        ClientConnections.of(own.channel()).markClosed();
        while (!isClosed && !held.isEmpty()) {
            own.fireChannelRead(nextSlice());
        }
        own.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext own) {
        held.forEach(ByteBuf::release);
        held.clear();
    }
}
