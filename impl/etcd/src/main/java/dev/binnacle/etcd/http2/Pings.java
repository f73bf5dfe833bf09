package dev.binnacle.etcd.http2;

import dev.binnacle.etcd.connection.SocketQueue;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2FrameWriter;
import io.netty.util.concurrent.Future;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The pings of one connection in both directions, by the rules of etcd's gRPC library. Owned by the event loop.
 *
 * <p>An acknowledgement is held back while the connection carries little. To estimate the bandwidth, a Go client sends
 * a ping with the first data after each acknowledgement. With prompt answers, every response and every watch event
 * would therefore cost a second wake-up of the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection
public final class Pings extends ChannelDuplexHandler {
    /** Clients wait many seconds for the answer to a keep-alive. */
    static final long ACK_DELAY_MS_MAX = 50;

    /** The first window of a client. It enlarges that window only when it gets the acknowledgement. */
    static final int PASSING_BYTES_MAX = Http2CodecUtil.DEFAULT_WINDOW_SIZE;

    private static final int STRIKES_MAX = 2;
    private static final long INTERVAL_NS_MIN = TimeUnit.SECONDS.toNanos(1);

    /**
     * {@link Long#MAX_VALUE} stands for never.
     *
     * @param clientIntervalNsMin between the pings of a client that has open calls and gets no responses
     * @param idleClientIntervalNsMin the same without open calls
     * @param intervalNs of silence, after which the member pings
     * @param timeoutNs of further silence, after which it closes the connection
     */
    public record Rules(long clientIntervalNsMin, long idleClientIntervalNsMin, long intervalNs, long timeoutNs) {
        /** Answers every ping, and sends none. */
        public static final Rules NONE = new Rules(0, 0, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    private record HeldAck(long content, long streamBytes, Future<?> timer) {}

    private final Rules rules;
    private final Http2FrameWriter writer;
    private final LongSupplier streamBytes;
    private @Nullable ChannelHandlerContext context;
    private @Nullable HeldAck held;

    private long lastPingNs;
    private long streamBytesAtLastPing = -1;
    private int strikeCount;

    private long lastReadNs;
    private boolean awaitsAnswer;
    private @Nullable Future<?> silenceCheck;

    /** @param streamBytes grows with each frame of a response */
    Pings(Rules rules, Http2FrameWriter writer, LongSupplier streamBytes) {
        this.rules = rules;
        this.writer = writer;
        this.streamBytes = streamBytes;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
        lastReadNs = nowNs();
        checkSilence();
    }

    private ChannelHandlerContext context() {
        return Objects.requireNonNull(context);
    }

    private long nowNs() {
        return context().executor().ticker().nanoTime();
    }

    /** Returns false if the client pings too often. */
    boolean onPing(long content, boolean hasOpenStreams) {
        if (held == null) {
            Runnable send = () -> {
                writeHeld();
                context().flush();
            };
            Future<?> timer = context().executor().schedule(send, ACK_DELAY_MS_MAX, TimeUnit.MILLISECONDS);
            held = new HeldAck(content, streamBytes.getAsLong(), timer);
        } else {
            writeHeld();
            write(true, content);
        }

        long nowNs = nowNs();
        if (streamBytes.getAsLong() != streamBytesAtLastPing) {
            strikeCount = 0;
        } else if (nowNs - lastPingNs < (hasOpenStreams ? rules.clientIntervalNsMin : rules.idleClientIntervalNsMin)) {
            strikeCount++;
        }
        lastPingNs = nowNs;
        streamBytesAtLastPing = streamBytes.getAsLong();
        return strikeCount <= STRIKES_MAX;
    }

    void writeHeld() {
        HeldAck ack = held;
        if (ack != null) {
            held = null;
            ack.timer.cancel(false);
            write(true, ack.content);
        }
    }

    void write(boolean isAck, long content) {
        writer.writePing(context(), isAck, content, context().newPromise());
    }

    @Override
    public void flush(ChannelHandlerContext own) {
        if (held != null && streamBytes.getAsLong() - held.streamBytes >= PASSING_BYTES_MAX) {
            writeHeld();
        }
        own.flush();
    }

    /** Whatever a client sends shows that it lives. The answer to a ping could wait behind a large response. */
    @Override
    public void channelRead(ChannelHandlerContext own, Object bytes) {
        lastReadNs = nowNs();
        if (awaitsAnswer) {
            awaitsAnswer = false;
            checkSilence();
        }
        own.fireChannelRead(bytes);
    }

    private void checkSilence() {
        long restNs = Math.max(INTERVAL_NS_MIN, rules.intervalNs) - (nowNs() - lastReadNs);
        if (awaitsAnswer) {
            SocketQueue.closeNow(context().channel());
        } else if (restNs <= 0) {
            awaitsAnswer = true;
            checkSilenceAfter(rules.timeoutNs);
            write(false, 0);
            context().flush();
        } else if (rules.intervalNs != Long.MAX_VALUE) {
            checkSilenceAfter(restNs);
        }
    }

    private void checkSilenceAfter(long delayNs) {
        cancelSilenceCheck();
        silenceCheck = context().executor().schedule(this::checkSilence, delayNs, TimeUnit.NANOSECONDS);
    }

    private void cancelSilenceCheck() {
        if (silenceCheck != null) {
            silenceCheck.cancel(false);
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext own) {
        cancelSilenceCheck();
        if (held != null) {
            held.timer.cancel(false);
        }
    }
}
