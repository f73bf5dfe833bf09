package dev.binnacle.transport.netty;

import dev.binnacle.raft.Message;
import dev.binnacle.raft.UrgentMessages;
import dev.binnacle.transport.Backlog;
import dev.binnacle.transport.ConnectionFailure;
import dev.binnacle.transport.HandshakeRefusal;
import dev.binnacle.transport.PeerUrl;
import dev.binnacle.transport.TransportConfig;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.URI;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * A bounded queue of frames for one member, and the connection that sends them in order. It reconnects whenever the
 * connection breaks.
 *
 * <p>Each member has three channels, so that snapshot chunks and entries do not delay heartbeats and votes. The channel
 * for messages is always connected, which also shows whether the member is reachable. The channel for snapshots
 * connects when there is a chunk to send and closes when idle. The channel for {@link UrgentMessages} is used while the
 * one for messages has a {@link Backlog}. It connects as soon as that one works: on a long round trip, a handshake at
 * the first backlog would outlast an election timeout.
 *
 * <p>Senders add frames to the queue and schedule one task on the event loop. It encodes all queued frames into few
 * buffers and flushes once. While the member is unreachable the queue accepts nothing: Raft sends again what is still
 * relevant.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close ends the channel, which its handlers notice
final class PeerChannel implements OutboundConnection.Listener {
    enum Purpose {
        MESSAGES,
        SNAPSHOTS,
        URGENT
    }

    /** Small frames are combined into buffers of about this size. */
    private static final int BATCH_BYTES = 64 << 10;
    /** The channel for snapshots closes its connection after this many pings without other frames. */
    private static final int IDLE_PINGS_MAX = 20;

    private final TransportContext transportContext;
    private final PeerConnector connector;
    private final long memberId;
    private final Purpose purpose;
    private final EventLoop loop;
    private final PeerCounters counters;
    private final ManyToOneConcurrentArrayQueue<OutboundFrame> queue;
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicBoolean isDrainScheduled = new AtomicBoolean();
    private final Runnable drain = this::drain;
    private final Backlog backlog;
    private final @Nullable PeerChannel urgent; // of the channel for messages
    private volatile boolean isAccepting;
    private volatile boolean isConnected;
    private volatile String lastFailure = "not connected yet";

    // Owned by the event loop.
    private List<URI> urls = List.of();
    private int urlIndex;
    private int failedRounds;
    private int idlePings;
    private long lastPongSentNs;
    private boolean isClosed;
    private boolean isReportedAsForeign;
    private boolean isCallback; // of the last attempt
    private @Nullable OutboundConnection connection; // set while connecting, too
    private @Nullable ScheduledFuture<?> retry;
    private @Nullable ScheduledFuture<?> pingTask;

    PeerChannel(PeerConnector connector, long memberId, Purpose purpose, EventLoop loop) {
        this.transportContext = connector.transportContext();
        this.connector = connector;
        this.memberId = memberId;
        this.purpose = purpose;
        this.loop = loop;
        this.counters = transportContext.counters(memberId);
        this.queue = new ManyToOneConcurrentArrayQueue<>(
                transportContext.config.limits().queueCountMax());
        this.backlog = new Backlog(
                transportContext::nowNs, transportContext.config.timing().idleTimeoutMs());
        this.isAccepting = true;
        this.urgent = purpose == Purpose.MESSAGES ? new PeerChannel(connector, memberId, Purpose.URGENT, loop) : null;
    }

    EventLoop loop() {
        return loop;
    }

    /** As {@link #offer}. If the message would wait behind earlier ones, an urgent one may go ahead of it. */
    void send(Message message, byte[] stamp) {
        if (message instanceof Message.SnapshotReply) {
            // The leader repeats a chunk both for a late reply and for a second copy of an earlier one.
            offerAhead(new OutboundFrame.MessageFrame(message, stamp));
            return;
        }
        if (urgent != null && backlog.isLate()) {
            Message ahead = UrgentMessages.aheadOf(message);
            if (ahead != null) {
                urgent.offer(new OutboundFrame.MessageFrame(ahead, stamp));
                if (urgent.isConnected && queue.size() > queue.capacity() / 2) {
                    return; // the remaining room is for entries
                }
            }
        }
        offer(new OutboundFrame.MessageFrame(message, stamp));
    }

    /** As {@link #offer}, for a frame that must not wait behind entries, such as the renewal of a lease. */
    void offerAhead(OutboundFrame frame) {
        boolean overtakes = backlog.isPending() || queuedBytes.get() >= BATCH_BYTES;
        if (urgent != null && urgent.isConnected && overtakes) {
            urgent.offer(frame);
        } else {
            offer(frame);
        }
    }

    /**
     * Whether frames are late, or a chunk waits for its connection to open. That does not count if the last connection
     * has hung: a link that loses large packets lets every new connection open. Thread-safe.
     */
    boolean isDelivering() {
        return backlog.isLate()
                || (purpose == Purpose.SNAPSHOTS && !isConnected && !queue.isEmpty() && !backlog.hasHung());
    }

    /**
     * Queues {@code frame}, or drops it if the queue is full or the member is unreachable. Thread-safe, does not block.
     */
    void offer(OutboundFrame frame) {
        if (!isAccepting) {
            drop(frame, lastFailure);
            return;
        }
        long size = frame.sizeBytes();
        long before = queuedBytes.getAndAdd(size);
        boolean fits =
                before == 0 || before + size <= transportContext.config.limits().queueBytesMax();
        if (!fits || !queue.offer(frame)) {
            queuedBytes.addAndGet(-size);
            drop(frame, "its queue is full");
            return;
        }
        if (isDrainScheduled.compareAndSet(false, true)) {
            try {
                loop.execute(drain);
            } catch (RejectedExecutionException e) {
                drainAfterClose();
            }
        }
    }

    private void drop(OutboundFrame frame, String reason) {
        counters.sendFailures.incrementAndGet();
        frame.onDropped(reason);
    }

    /** The event loop has stopped, so the sending thread empties the queue. */
    private synchronized void drainAfterClose() {
        dropAll("the transport is closed");
    }

    private void dropAll(String reason) {
        for (OutboundFrame frame = queue.poll(); frame != null; frame = queue.poll()) {
            queuedBytes.addAndGet(-frame.sizeBytes());
            drop(frame, reason);
        }
    }

    /** Sends queued frames until the queue is empty or the connection's buffer is full. */
    private void drain() {
        isDrainScheduled.set(false);
        OutboundConnection current = connection;
        if (current != null && current.isReady()) {
            writeQueued(current);
        } else if (!isAccepting) {
            dropAll(lastFailure);
        } else if (current == null && !queue.isEmpty()) {
            connect();
        }
    }

    private void writeQueued(OutboundConnection current) {
        Channel channel = current.channel();
        ByteBuf batch = null;
        while (channel.isWritable()) {
            OutboundFrame frame = queue.poll();
            if (frame == null) {
                break;
            }
            long waitingBytes = queuedBytes.getAndAdd(-frame.sizeBytes());
            if (batch == null) {
                batch = channel.alloc()
                        .ioBuffer((int) Math.max(frame.sizeBytes(), Math.min(waitingBytes, BATCH_BYTES)));
            }
            append(frame, current, batch);
            if (batch.readableBytes() >= BATCH_BYTES) {
                write(channel, batch);
                batch = null;
            }
        }
        if (batch != null) {
            write(channel, batch);
        }
        idlePings = 0;
        measureBacklog(current);
        channel.flush();
    }

    private void measureBacklog(OutboundConnection current) {
        if (purpose != Purpose.URGENT && backlog.needsPing()) {
            backlog.onPing(current.ping());
        }
    }

    private void append(OutboundFrame frame, OutboundConnection current, ByteBuf batch) {
        int start = batch.writerIndex();
        frame.encode(current, batch);
        int frameBytes = batch.writerIndex() - start - current.encoder.prefixBytes();
        if (frameBytes > transportContext.config.limits().frameBytesMax()) {
            batch.writerIndex(start);
            transportContext.rateLimitedLogger.warn(
                    "oversize",
                    "dropped a frame of " + frameBytes + " bytes for member " + TransportContext.hex(memberId)
                            + ": the limit is "
                            + transportContext.config.limits().frameBytesMax());
            drop(frame, "the frame is larger than the limit");
        }
    }

    private void write(Channel channel, ByteBuf batch) {
        counters.sentBytes.addAndGet(batch.readableBytes());
        backlog.onWritten(batch.readableBytes());
        if (purpose == Purpose.SNAPSHOTS) {
            backlog.onChunkWritten();
        }
        channel.write(batch, channel.voidPromise());
    }

    /** Sets the URLs of the member and connects if necessary. Runs on the event loop. */
    void setUrls(List<URI> newUrls) {
        if (isClosed || newUrls.equals(urls)) {
            return;
        }
        if (urgent != null) {
            urgent.setUrls(newUrls);
        }
        urls = newUrls;
        urlIndex = 0;
        failedRounds = 0;
        if (connection != null) {
            // An address that answers with one scheme gets the other only by a restart, which ends the connection.
            URI used = connection.url();
            boolean isWorking = connection.isReady();
            if (newUrls.stream().noneMatch(url -> isWorking ? PeerUrl.haveSameAddress(url, used) : url.equals(used))) {
                connection.close("the member has a new address");
            }
        } else if (purpose == Purpose.MESSAGES) {
            cancel(retry);
            connect();
        }
    }

    private void connect() {
        if (isClosed || urls.isEmpty()) {
            dropAll("its address is unknown");
            return;
        }
        isAccepting = true;
        isCallback = false;
        connection = connector.openConnection(urls.get(urlIndex), memberId, loop, this);
    }

    @Override
    public void onReady(OutboundConnection ready) {
        isConnected = true;
        failedRounds = 0;
        idlePings = 0;
        if (purpose == Purpose.MESSAGES) {
            counters.setConnected();
            TransportContext.LOG.info( // in the words of etcd, for which Bitnami's script waits
                    "established TCP streaming connection with remote peer {} {}",
                    TransportContext.hex(memberId),
                    isCallback ? "on a connection that it has opened" : "at " + ready.url());
        }
        int intervalMs = transportContext.config.timing().pingIntervalMs();
        ready.ping();
        pingTask = loop.scheduleAtFixedRate(this::ping, intervalMs, intervalMs, TimeUnit.MILLISECONDS);
        writeQueued(ready);
    }

    private void ping() {
        if (connection == null) {
            return;
        }
        idlePings = backlog.isPending() ? 0 : idlePings + 1; // a close would drop the chunks that are under way
        if (purpose == Purpose.SNAPSHOTS && idlePings > IDLE_PINGS_MAX) {
            closeIdle();
        } else {
            if (purpose == Purpose.MESSAGES) {
                counters.onPing();
            }
            connection.ping();
        }
    }

    /** Closes an idle connection. The next frame opens a new one. */
    private void closeIdle() {
        OutboundConnection idle = connection;
        clearConnection();
        if (idle != null) {
            idle.close("idle");
        }
        isAccepting = true;
    }

    private void clearConnection() {
        connection = null;
        isConnected = false;
        backlog.onClosed();
        cancel(pingTask);
        pingTask = null;
    }

    @Override
    public void onWritable() {
        drain();
    }

    @Override
    public void onReceived(long bytes) {
        counters.receivedBytes.addAndGet(bytes);
    }

    @Override
    public void onPong(long sentNs) {
        boolean isRepeated = sentNs == lastPongSentNs;
        lastPongSentNs = sentNs;
        backlog.onPong(sentNs);
        if (purpose == Purpose.MESSAGES && !isRepeated) {
            counters.setRoundTrip(transportContext.nowNs() - sentNs);
        }
        if (connection != null) {
            measureBacklog(connection);
        }
        if (urgent != null && urgent.isAccepting && urgent.connection == null) {
            urgent.connect();
        }
    }

    @Override
    public void onCallbackRequest(OutboundConnection line) {
        connector.callBack(line);
    }

    @Override
    public void onClosed(ConnectionFailure failure, @Nullable HandshakeRefusal refusal) {
        OutboundConnection lost = connection;
        if (lost == null) {
            return; // closed by closeIdle
        }
        boolean wasReady = pingTask != null;
        clearConnection();
        String reason = failure.reason();
        lastFailure = reason;
        isAccepting = false;
        if (purpose == Purpose.MESSAGES) {
            counters.setDisconnected();
            counters.setLastFailure(failure);
        }
        dropAll(reason);
        if (isClosed) {
            return;
        }
        logLostConnection(lost, wasReady, reason);
        retry(lost, wasReady);
        if (wasReady && purpose != Purpose.URGENT) {
            transportContext.handler.onUnreachable(memberId);
        }
        if (refusal == HandshakeRefusal.CLUSTER_ID && !isReportedAsForeign) {
            isReportedAsForeign = true; // once, and with the field of etcd, for which Bitnami's script waits
            TransportContext.LOG
                    .atWarn()
                    .addKeyValue("error", refusal.description())
                    .log("a peer has refused this member");
        }
        if (refusal != null) {
            transportContext.handler.onRefused(memberId, refusal);
        }
    }

    private void logLostConnection(OutboundConnection lost, boolean wasReady, String reason) {
        String event = wasReady ? "lost the connection to peer " : "cannot reach peer ";
        String line = event + TransportContext.hex(memberId) + " at " + lost.url() + ": " + reason;
        transportContext.rateLimitedLogger.warn(line, line);
    }

    /** Tries all URLs and a callback without a pause, then waits. The pause doubles with each failed round. */
    private void retry(OutboundConnection lost, boolean wasReady) {
        if (!wasReady && urlIndex + 1 < urls.size()) {
            urlIndex++;
            connect();
            return;
        }
        if (!wasReady && !isCallback && !urls.isEmpty()) {
            connection = connector.askForCallback(urls, lost, memberId, loop, this);
            if (connection != null) {
                isCallback = true;
                isAccepting = true;
                return;
            }
        }
        urlIndex = wasReady && !isCallback ? urlIndex % Math.max(1, urls.size()) : 0;
        TransportConfig.Timing timing = transportContext.config.timing();
        long pauseMs = Math.min(timing.backoffMaxMs(), (long) timing.backoffFirstMs() << Math.min(failedRounds, 16));
        failedRounds++;
        retry = loop.schedule(this::retryNow, pauseMs, TimeUnit.MILLISECONDS);
    }

    private void retryNow() {
        if (purpose == Purpose.MESSAGES) {
            connect();
        } else {
            isAccepting = true;
        }
    }

    /** Runs on the event loop. */
    void close() {
        if (urgent != null) {
            urgent.close();
        }
        isClosed = true;
        lastFailure = "it is no longer a member";
        isAccepting = false;
        cancel(retry);
        if (connection != null) {
            connection.close(lastFailure);
        }
        dropAll(lastFailure);
    }

    private static void cancel(@Nullable ScheduledFuture<?> task) {
        if (task != null) {
            task.cancel(false);
        }
    }
}
