package dev.binnacle.etcd.http2;

import dev.binnacle.etcd.memory.WideWindows;
import dev.binnacle.etcd.refusal.Refusal;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameWriter;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.concurrent.EventExecutor;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How much the client of one connection may send. The window of the connection is renewed as the frames arrive, so a
 * waiting stream holds back no other. A stream gets more than its first window only through {@link #expect}. That first
 * window is wide while there is room, and the settings narrow it while requests wait (RFC 9113 §6.9.2), so that they
 * stay with their client. Owned by the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection, which the handlers observe
public final class ReceiveWindows implements Http2LocalFlowController, WideWindows.Holder {
    /** The largest usual request needs no further round trip. */
    static final int WIDE_BYTES = 2 << 20;

    /** Enough for the size of any request, and for the whole of a small one. */
    static final int NARROW_BYTES = 1 << 10;

    /** Up to so many requests wait with the usual window, which saves changing the settings for each. */
    private static final int FEW_COUNT_MAX = 4;

    /** A pooled client may not read its socket until its next call. It must not keep the place from all others. */
    static final long CONFIRMATION_SECONDS_MAX = 2;

    private static final int GRANTED_BYTES_MAX = 1 << 30;
    private static final Logger LOG = LoggerFactory.getLogger(ReceiveWindows.class);

    private final Http2Connection connection;
    private final Http2Connection.PropertyKey key;
    private final WideWindows places;
    private final EventExecutor eventLoop;
    private final Pace pace;
    private @Nullable Http2Server server;

    private int firstBytes;
    private int unconfirmedCount = 1; // of the settings
    private int unrenewedBytes; // of the connection
    private int waitingCount;
    private Place place;
    private boolean wantsPlace;

    /** In {@link WideWindows}. */
    private enum Place {
        NONE,
        HELD,
        /** The client may not have heard of the narrower windows yet. */
        LEAVING
    }

    private static final class Window {
        /** What the stream was granted beyond its first window, less what it has received. */
        int balanceBytes;

        int expectedBytes;
    }

    ReceiveWindows(Http2Connection connection, WideWindows places, EventExecutor eventLoop) {
        this.pace = new Pace(eventLoop.ticker());
        this.connection = connection;
        this.key = connection.newKey();
        this.places = places;
        this.eventLoop = eventLoop;
        this.place = places.tryTake(this) ? Place.HELD : Place.NONE;
        this.firstBytes = wantedBytes();
    }

    /** Follows the first settings. */
    void start(Http2Server owner) {
        server = owner;
        grant(Http2CodecUtil.CONNECTION_STREAM_ID, places.connectionBytes() - Http2CodecUtil.DEFAULT_WINDOW_SIZE);
        owner.context().channel().closeFuture().addListener(_ -> leavePlace());
    }

    private Http2Server server() {
        return Objects.requireNonNull(server);
    }

    private boolean isConnected() {
        return server().context().channel().isActive();
    }

    /** Lets the client send at least so many further bytes on the stream, whatever the settings become. */
    public void expect(Http2Stream stream, long sizeBytes) {
        Window window = windowOf(stream);
        window.expectedBytes = Math.clamp(sizeBytes, 1, GRANTED_BYTES_MAX);
        renew(stream);
    }

    private Window windowOf(Http2Stream stream) {
        Window window = stream.getProperty(key);
        if (window == null) {
            window = new Window();
            stream.setProperty(key, window);
        }
        return window;
    }

    private void renew(Http2Stream stream) {
        Window window = stream.getProperty(key);
        if (window == null || window.expectedBytes == 0 || !stream.state().remoteSideOpen()) {
            return;
        }
        int openBytes = firstBytes + window.balanceBytes;
        if (openBytes < Math.max(window.expectedBytes, firstBytes / 2)) {
            int addedBytes = Math.max(window.expectedBytes, firstBytes) - openBytes;
            window.balanceBytes += addedBytes;
            grant(stream.id(), addedBytes);
        }
    }

    private void grant(int streamId, int sizeBytes) {
        if (isConnected()) {
            ChannelHandlerContext context = server().context();
            server().encoder().frameWriter().writeWindowUpdate(context, streamId, sizeBytes, context.newPromise());
            server().flushSoon();
        }
    }

    /** Whether the client sends at a fair pace, if only on other streams. */
    public boolean isClientSending() {
        return pace.isMoving();
    }

    /** A request has found room without waiting. */
    public void onRoom(long sizeBytes) {
        if (sizeBytes > places.usualStreamBytes()) {
            wantsPlace = place != Place.HELD;
            adjust();
            places.keep(this);
        }
    }

    /** A request begins to wait for room. */
    public void onWait() {
        waitingCount++;
        wantsPlace = true;
        beginToLeave();
    }

    /** It has got its room, or has ended. */
    public void onWaitEnded() {
        waitingCount--;
        adjust();
    }

    @Override
    public void askToLeave() {
        try {
            eventLoop.execute(this::beginToLeave);
        } catch (RejectedExecutionException e) {
            LOG.debug("event loop already stopped", e); // all connections are closed
        }
    }

    private void beginToLeave() {
        if (place == Place.HELD) {
            place = Place.LEAVING;
            eventLoop.schedule(this::leaveIfIdle, CONFIRMATION_SECONDS_MAX, TimeUnit.SECONDS);
        }
        adjust();
    }

    private void leaveIfIdle() {
        if (place == Place.LEAVING && waitingCount == 0) {
            leavePlace();
        }
    }

    private void leavePlace() {
        if (place != Place.NONE) {
            place = Place.NONE;
            places.giveBack(this);
        }
    }

    private int wantedBytes() {
        if (waitingCount > FEW_COUNT_MAX || (waitingCount > 0 && firstBytes == NARROW_BYTES)) {
            return NARROW_BYTES;
        }
        return place == Place.HELD ? WIDE_BYTES : places.usualStreamBytes();
    }

    /** The windows widen only when the client has confirmed all earlier settings, so that these cannot pile up. */
    private void adjust() {
        if (!isConnected()) {
            return;
        }
        if (unconfirmedCount == 0 && place == Place.LEAVING && firstBytes != WIDE_BYTES) {
            leavePlace();
        }
        if (unconfirmedCount == 0 && place == Place.NONE && wantsPlace && waitingCount == 0) {
            wantsPlace = false;
            place = places.tryTake(this) ? Place.HELD : Place.NONE;
        }
        int wantedBytes = wantedBytes();
        if (wantedBytes < firstBytes || (wantedBytes > firstBytes && unconfirmedCount == 0)) {
            announce(wantedBytes);
        }
    }

    private void announce(int sizeBytes) {
        boolean narrows = sizeBytes < firstBytes;
        firstBytes = sizeBytes;
        unconfirmedCount++;
        ChannelHandlerContext context = server().context();
        try {
            if (narrows) {
                connection.forEachActiveStream(stream -> {
                    renew(stream);
                    return true;
                });
            }
        } catch (Http2Exception e) {
            server().onError(context, true, e);
        }
        // After the renewals, so that the window of a stream with room is never negative.
        server().encoder()
                .writeSettings(context, new Http2Settings().initialWindowSize(sizeBytes), context.newPromise());
        server().flushSoon();
    }

    // ---- what Netty's decoder calls

    /** A client may have queued frames before it has heard of narrower windows. Their calls count those bytes. */
    @Override
    public void receiveFlowControlledFrame(@Nullable Http2Stream stream, ByteBuf data, int padding, boolean isLast)
            throws Http2Exception {
        int sizeBytes = data.readableBytes() + padding;
        pace.add(sizeBytes);
        unrenewedBytes += sizeBytes;
        if (unrenewedBytes >= places.connectionBytes() / 4) {
            grant(Http2CodecUtil.CONNECTION_STREAM_ID, unrenewedBytes);
            unrenewedBytes = 0;
        }
        if (stream == null || isLast || !stream.state().remoteSideOpen()) {
            return;
        }
        Window window = windowOf(stream);
        window.balanceBytes -= sizeBytes;
        window.expectedBytes = Math.max(0, window.expectedBytes - sizeBytes);
        if (WIDE_BYTES + window.balanceBytes < 0) {
            throw Refusal.windowExceeded(stream.id());
        }
    }

    /** The client has confirmed settings. */
    @Override
    public void initialWindowSize(int sizeBytes) {
        unconfirmedCount--;
        adjust();
    }

    @Override
    public int initialWindowSize() {
        return firstBytes;
    }

    @Override
    public int initialWindowSize(Http2Stream stream) {
        return firstBytes;
    }

    @Override
    public int windowSize(Http2Stream stream) {
        return stream.id() == Http2CodecUtil.CONNECTION_STREAM_ID
                ? places.connectionBytes() - unrenewedBytes
                : firstBytes + windowOf(stream).balanceBytes;
    }

    @Override
    public void incrementWindowSize(Http2Stream stream, int sizeBytes) {
        expect(stream, (long) windowSize(stream) + sizeBytes);
    }

    /** That a frame is read opens no window. */
    @Override
    public boolean consumeBytes(@Nullable Http2Stream stream, int sizeBytes) {
        return false;
    }

    @Override
    public int unconsumedBytes(Http2Stream stream) {
        return 0;
    }

    /** The server has it. */
    @Override
    public ReceiveWindows frameWriter(Http2FrameWriter writer) {
        return this;
    }

    /** The server has it. */
    @Override
    public void channelHandlerContext(ChannelHandlerContext context) {}
}
