package dev.binnacle.etcd.http2;

import dev.binnacle.etcd.connection.InputGate;
import dev.binnacle.etcd.connection.SocketQueue;
import dev.binnacle.etcd.memory.WideWindows;
import dev.binnacle.etcd.refusal.Refusal;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2ConnectionDecoder;
import io.netty.handler.codec.http2.DefaultHttp2ConnectionEncoder;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import io.netty.handler.codec.http2.Http2PromisedRequestVerifier;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The member's side of one HTTP/2 connection. Netty decodes the frames, compresses the headers and keeps the client's
 * windows.
 * Owned by the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection, which the handlers observe
public final class Http2Server extends Http2ConnectionHandler {
    private static final Logger LOG = LoggerFactory.getLogger(Http2Server.class);

    /** The default of Go's gRPC library, which etcd uses. */
    private static final int HEADERS_BYTES_MAX = 16 << 20;

    /** Data waits while the socket's queue is full. Headers, resets and acknowledgements cannot, and end here. */
    private static final int QUEUED_BYTES_MAX = 4 << 20;

    private static final long STOP_PING = 0x0106010800030309L;
    private static final long STOP_PING_SECONDS_MAX = 5;

    /** A socket that is closed while its client still sends would discard the last responses. */
    private static final long LINGER_SECONDS = 1;

    final FrameBuffer frames;
    final StreamTurns streamTurns;
    final Pace outputPace;

    /** Of all streams: the messages and parts that have not reached the socket's queue. */
    int unsentCount;

    private final ReceiveWindows windows;
    private final Pings pings;
    private final Queue<Http2Stream> endedEarly = new ArrayDeque<>(1);
    private final Runnable flushIfDue = this::flushIfDue;
    private @Nullable ChannelHandlerContext context;
    private boolean isFlushDue;
    private Phase phase = Phase.SERVING;

    private enum Phase {
        SERVING,
        /** The client is asked to begin no further stream. */
        WARNED,
        /** It has heard that, and the open streams go on. */
        DRAINING,
        DRAINED
    }

    private Http2Server(
            Http2ConnectionEncoder encoder,
            FrameBuffer frames,
            StreamTurns streamTurns,
            Pings.Rules pingRules,
            Pace outputPace) {
        super(newDecoder(encoder), encoder, settingsOf(encoder.connection()), true);
        this.frames = frames;
        this.streamTurns = streamTurns;
        this.outputPace = outputPace;
        this.windows = (ReceiveWindows) encoder.connection().local().flowController();
        this.pings = new Pings(pingRules, encoder.frameWriter(), frames::streamBytes);
    }

    public static Http2Server create(
            int streamsMax, Pings.Rules pingRules, WideWindows places, EventExecutor eventLoop) {
        Http2Connection connection = new DefaultHttp2Connection(true);
        connection.remote().maxActiveStreams(streamsMax);
        StreamTurns turns = new StreamTurns(connection);
        connection.remote().flowController(new DefaultHttp2RemoteFlowController(connection, turns));
        connection.local().flowController(new ReceiveWindows(connection, places, eventLoop));
        Http2HeadersEncoder hpack = new DefaultHttp2HeadersEncoder();
        var encoder = new DefaultHttp2ConnectionEncoder(connection, new DefaultHttp2FrameWriter(hpack));
        return new Http2Server(encoder, new FrameBuffer(hpack), turns, pingRules, new Pace(eventLoop.ticker()));
    }

    private static Http2ConnectionDecoder newDecoder(Http2ConnectionEncoder encoder) {
        return new DefaultHttp2ConnectionDecoder(
                encoder.connection(),
                encoder,
                new DefaultHttp2FrameReader(new RequestHeadersDecoder(HEADERS_BYTES_MAX)),
                Http2PromisedRequestVerifier.ALWAYS_VERIFY,
                /* autoAckSettings= */ true,
                /* autoAckPing= */ false,
                /* validateHeaders= */ false);
    }

    private static Http2Settings settingsOf(Http2Connection connection) {
        return new Http2Settings()
                .initialWindowSize(connection.local().flowController().initialWindowSize())
                .maxConcurrentStreams(connection.remote().maxActiveStreams())
                .maxHeaderListSize(HEADERS_BYTES_MAX);
    }

    /** Appends the handlers of this connection, and sends its settings. */
    public void start(ChannelPipeline pipeline, Http2FrameListener streams) {
        decoder().frameListener(new PingListener(streams));
        connection().addListener(new StreamEnds());
        pipeline.addLast(new SocketQueue(), frames, pings, this);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) throws Exception {
        context = added;
        super.handlerAdded(added);
        windows.start(this);
    }

    public ReceiveWindows windows() {
        return windows;
    }

    public ChannelHandlerContext context() {
        return Objects.requireNonNull(context);
    }

    public boolean hasUnsentData() {
        return unsentCount > 0;
    }

    /** The frames with which the client has made room may then wait behind a burst of its requests. */
    boolean isBehindItsInput() {
        InputGate input = context().pipeline().get(InputGate.class);
        return input != null && input.holdsInput();
    }

    /** Flushes after the tasks that are waiting, so that the responses of a batch leave together. */
    public void flushSoon() {
        if (!isFlushDue) {
            isFlushDue = true;
            context().executor().execute(flushIfDue);
        }
    }

    private void flushIfDue() {
        if (isFlushDue) {
            flush(context());
        }
    }

    @Override
    public void flush(ChannelHandlerContext own) {
        while (!endedEarly.isEmpty()) {
            reset(endedEarly.remove(), Http2Error.NO_ERROR);
        }
        isFlushDue = false;
        super.flush(own);
        if (own.channel().isActive() && own.channel().bytesBeforeWritable() > QUEUED_BYTES_MAX) {
            SocketQueue.closeUnread(own);
        }
    }

    void reset(Http2Stream stream, Http2Error error) {
        if (stream.state() != Http2Stream.State.CLOSED) {
            resetStream(context(), stream.id(), error.code(), context().newPromise());
            flushSoon();
        }
    }

    /** After a reset that is to free memory: frames in the socket's queue stay until the client reads or is closed. */
    public void closeIfStuck() {
        flush(context());
        SocketQueue.closeIfStuck(context());
    }

    /** A stopping member lets the open streams end, and tells the client which they are (RFC 9113 §6.8). */
    @Override
    public void close(ChannelHandlerContext own, ChannelPromise promise) {
        own.channel().closeFuture().addListener(_ -> promise.trySuccess());
        if (phase == Phase.SERVING && own.channel().isActive()) {
            phase = Phase.WARNED;
            sendGoAway(Integer.MAX_VALUE, Http2Error.NO_ERROR, "graceful_stop");
            pings.write(false, STOP_PING);
            own.executor().schedule(this::drain, STOP_PING_SECONDS_MAX, TimeUnit.SECONDS);
        }
    }

    private void drain() {
        if (phase == Phase.WARNED) {
            phase = Phase.DRAINING;
            sendGoAway(connection().remote().lastStreamCreated(), Http2Error.NO_ERROR, "");
            closeIfDrained();
        }
    }

    private void closeIfDrained() {
        ChannelHandlerContext own = context();
        if (phase == Phase.DRAINING && connection().numActiveStreams() == 0) {
            phase = Phase.DRAINED;
            Runnable linger = () -> own.executor().schedule(() -> own.close(), LINGER_SECONDS, TimeUnit.SECONDS);
            own.executor()
                    .execute(
                            () -> { // Netty may be in the middle of its flush
                                flush(own);
                                SocketQueue.whenPassed(own).addListener(_ -> linger.run());
                            });
        }
    }

    /** Netty closes the connection after an error. */
    private void sendGoAway(int lastStreamId, Http2Error error, String reason) {
        ByteBuf text = Unpooled.copiedBuffer(reason, StandardCharsets.US_ASCII);
        goAway(context(), lastStreamId, error.code(), text, context().newPromise());
        flushSoon();
    }

    /** A client that sends nothing more could open no window. As in etcd, its calls are cancelled. */
    @Override
    public void userEventTriggered(ChannelHandlerContext own, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            flush(own);
            own.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext own, Throwable cause) {
        onError(own, false, cause);
    }

    /** The client may have sent further frames before it had the reset of their stream. Netty would answer each. */
    @Override
    protected void onStreamError(
            ChannelHandlerContext own, boolean isOutbound, Throwable cause, Http2Exception.StreamException error) {
        openIfNew(error.streamId());
        if (error.error() != Http2Error.STREAM_CLOSED || connection().stream(error.streamId()) != null) {
            super.onStreamError(own, isOutbound, cause, error);
        }
    }

    /** Netty has not opened a stream that it refuses at its headers, and would end the connection at its next frame. */
    private void openIfNew(int streamId) {
        Http2Connection.Endpoint<?> client = connection().remote();
        if (!client.isValidStreamId(streamId) || connection().streamMayHaveExisted(streamId)) {
            return;
        }
        int streamsMax = client.maxActiveStreams();
        try {
            client.maxActiveStreams(Integer.MAX_VALUE);
            client.createStream(streamId, false);
        } catch (Http2Exception e) {
            LOG.debug("a stream has begun after the end of its connection", e);
        } finally {
            client.maxActiveStreams(streamsMax);
        }
    }

    @Override
    protected void onConnectionError(
            ChannelHandlerContext own, boolean isOutbound, Throwable cause, @Nullable Http2Exception ofProtocol) {
        boolean isOfClient = ofProtocol == null
                ? cause instanceof IOException || cause instanceof DecoderException
                : ofProtocol.error() != Refusal.INTERNAL_ERROR.reset();
        LOG.atLevel(isOfClient ? Level.DEBUG : Level.ERROR)
                .addKeyValue("remote-addr", own.channel().remoteAddress())
                .setCause(cause)
                .log("closed the connection of a client after an error");
        super.onConnectionError(own, isOutbound, cause, ofProtocol);
    }

    private final class PingListener extends Http2FrameListenerDecorator {
        PingListener(Http2FrameListener streams) {
            super(streams);
        }

        @Override
        public void onPingRead(ChannelHandlerContext own, long content) {
            if (own.channel().isActive() && !pings.onPing(content, connection().numActiveStreams() > 0)) {
                pings.writeHeld();
                sendGoAway(
                        connection().remote().lastStreamCreated(), Refusal.CONNECTION_CLOSED.reset(), "too_many_pings");
            }
        }

        @Override
        public void onPingAckRead(ChannelHandlerContext own, long content) {
            if (content == STOP_PING) {
                drain();
            }
        }
    }

    private final class StreamEnds extends Http2ConnectionAdapter {
        /**
         * Resets a stream without an error if the member has ended it before its client, as etcd does (RFC 9113 §8.1).
         * The client then sends no more, and neither side keeps the stream. The reset leaves with the status if it can:
         * nginx gives up a connection on which it comes later.
         */
        @Override
        public void onStreamHalfClosed(Http2Stream stream) {
            if (stream.state() == Http2Stream.State.HALF_CLOSED_LOCAL) {
                endedEarly.add(stream);
                flushSoon();
            }
        }

        @Override
        public void onStreamClosed(Http2Stream stream) {
            closeIfDrained();
        }
    }
}
