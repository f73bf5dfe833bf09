package dev.binnacle.etcd.connection;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Lets a client send any number of requests at once, without holding up the other connections of its event loop. The
 * decoder gets the first slice of a read at once, and the others in the turns of the connection. They wait here as
 * bytes, because a decoded request takes far more memory, and the socket is not read while more than one buffer waits.
 * Owned by the event loop.
 */
public final class InputGate extends ChannelDuplexHandler {
    private static final int HTTP1_SLICE_BYTES = 4 << 10;

    private final ToIntFunction<ByteBuf> nextSliceBytes;
    private final TurnQueue.Turn inputTurn;
    private final Executor outputTurn;
    private final Queue<ByteBuf> held = new ArrayDeque<>(1);
    private @Nullable ChannelHandlerContext context;
    private BooleanSupplier holdsOutput = () -> false;
    private boolean isClosed;
    private boolean awaitsTurn;
    private boolean holdsEndOfInput;

    private InputGate(EventLoopTurns turns, ToIntFunction<ByteBuf> nextSliceBytes) {
        this.nextSliceBytes = nextSliceBytes;
        this.inputTurn = turns.newInputTurn(() -> context().fireChannelReadComplete());
        this.outputTurn = turns.newOutputTurn(this::flushOutput);
    }

    public static InputGate forHttp1(EventLoopTurns turns) {
        return new InputGate(turns, bytes -> Math.min(bytes.readableBytes(), HTTP1_SLICE_BYTES));
    }

    public static InputGate forHttp2(EventLoopTurns turns) {
        return new InputGate(turns, new Http2Slices()::nextSizeBytes);
    }

    /** For further work on requests. Its steps also run if the client leaves before their turn. */
    public Executor inputTurn() {
        return inputTurn;
    }

    public Executor outputTurn() {
        return outputTurn;
    }

    /** For a protocol that holds output back before it reaches the socket's queue. */
    public void setHeldOutput(BooleanSupplier isHeld) {
        holdsOutput = isHeld;
    }

    private boolean flushOutput() {
        return !context().channel().flush().isWritable() || holdsOutput.getAsBoolean();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    private ChannelHandlerContext context() {
        return Objects.requireNonNull(context);
    }

    /** While the gate is closed, the decoder gets nothing. */
    public void setClosed(boolean closes) {
        if (closes != isClosed) {
            isClosed = closes;
            proceed();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext own, Object bytes) {
        held.add((ByteBuf) bytes);
        if (!awaitsTurn) {
            passSlice();
        }
        proceed();
    }

    private void passSlice() {
        ByteBuf first = held.peek();
        if (first != null && !isClosed) {
            int sizeBytes = nextSliceBytes.applyAsInt(first);
            context()
                    .fireChannelRead(
                            sizeBytes == first.readableBytes() ? held.remove() : first.readRetainedSlice(sizeBytes));
        }
    }

    private void proceed() {
        if (!held.isEmpty() && !isClosed && !awaitsTurn) {
            awaitsTurn = true;
            inputTurn.execute(this::takeStep);
        }
        ChannelConfig socket = context().channel().config();
        if (socket.isAutoRead() != hasRoom()) {
            socket.setAutoRead(hasRoom());
        }
        if (holdsEndOfInput && held.isEmpty() && !awaitsTurn) {
            holdsEndOfInput = false;
            context().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        }
    }

    private void takeStep() {
        passSlice();
        awaitsTurn = false;
        proceed();
    }

    private boolean hasRoom() {
        return !isClosed && held.size() <= 1;
    }

    /** The decoders ask for more bytes by themselves while they have a part of a request. */
    @Override
    public void read(ChannelHandlerContext own) {
        if (hasRoom()) {
            own.read();
        }
    }

    /** As in etcd, TLS's {@code close_notify} means the same as the end of TCP's stream. */
    @Override
    public void userEventTriggered(ChannelHandlerContext own, Object event) {
        if (isEndOfInput(event)) {
            holdsEndOfInput = true;
            proceed();
        } else {
            own.fireUserEventTriggered(event);
        }
    }

    /** Whether the client has sent bytes that the member has not looked at. */
    public boolean holdsInput() {
        return !held.isEmpty();
    }

    /** Whether the client has closed its side behind the bytes that wait here. */
    public boolean holdsEndOfInput() {
        return holdsEndOfInput;
    }

    public static boolean isEndOfInput(Object event) {
        return event instanceof ChannelInputShutdownEvent
                || (event instanceof SslCloseCompletionEvent closure && closure.isSuccess());
    }

    /** A client may send writes and go. No turn follows, so they pass now. Its reads end at once. */
    @Override
    public void channelInactive(ChannelHandlerContext own) {
        ClientConnections.of(own.channel()).markClosed();
        inputTurn.runAllNow();
        own.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext own) {
        held.forEach(ByteBuf::release);
        held.clear();
    }
}
