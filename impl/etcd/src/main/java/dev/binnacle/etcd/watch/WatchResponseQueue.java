package dev.binnacle.etcd.watch;

import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.etcd.parts.StoredElements;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.StreamingCall;
import dev.binnacle.store.watch.WatchResponse.Events;
import dev.binnacle.store.watch.WatchResponse.LargeEvents;
import dev.binnacle.store.watch.WatchSink;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A bounded queue between the store's thread, which offers responses, and the event loop, which sends them as fast as
 * the client receives them. One queue for events, progress and cancellations keeps their order. A queue that is full,
 * by number or by memory, refuses responses; the store later reads the missed events from its history.
 */
final class WatchResponseQueue implements WatchSink {
    /** etcd's buffer size for a slow stream. */
    private static final int RESPONSES_MAX = 128;

    /** A larger response is accepted if it is the only one. */
    private static final long STREAM_BYTES_MAX = 1 << 20;

    /** What the connection holds for a progress notification until it has left, approximately. */
    private static final int PROGRESS_BYTES = 256;

    /** A compaction does not wait for a client that has taken nothing for this long. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final int queuedCountMax;
    private final StreamingCall<WatchResponse> stream;
    private final WatchSender sender;
    private final WatchMetrics metrics;
    private final ClientMemory share;
    private final Reservation memory;

    /** Reserved after a wait, for the response that the store will offer again. */
    private final AtomicLong grantedBytes = new AtomicLong();

    private final Queue<QueuedResponse> queue = new ConcurrentLinkedQueue<>();
    private final AtomicInteger size = new AtomicInteger();
    private final AtomicInteger withoutEventsCount = new AtomicInteger();
    private final AtomicBoolean isDrainScheduled = new AtomicBoolean();
    private final AtomicBoolean hasRefused = new AtomicBoolean();
    private volatile boolean awaitsMemory;
    private volatile boolean isClosed;
    private Runnable onSpace = () -> {}; // set on the event loop before the first drain

    // Owned by the event loop.
    private final OpenWatches watches;
    private Runnable onUnused = () -> {};
    private boolean awaitsTurn;
    private final SequencedMap<Long, GatheredEvents> gathered = new LinkedHashMap<>(0); // precede the queue
    private final Bursts bursts = new Bursts();
    private boolean isGathering;
    private boolean isBehind;
    private boolean isHalfClosed;
    private boolean isSendingLarge;
    private long sentBytes; // that the client has not received yet

    /**
     * @param sizeBytes the reserved memory
     * @param largeEvents of {@link LargeEvents}; they are open
     */
    private record QueuedResponse(
            dev.binnacle.store.watch.WatchResponse response,
            long sizeBytes,
            @Nullable StoredElements largeEvents) {}

    WatchResponseQueue(
            StreamingCall<WatchResponse> stream,
            WatchSender sender,
            WatchMetrics metrics,
            ClientMemory share,
            OpenWatches watches,
            int queuedCountMax) {
        this.queuedCountMax = queuedCountMax;
        this.watches = watches;
        this.stream = stream;
        this.sender = sender;
        this.metrics = metrics;
        this.share = share;
        this.memory = stream.reserveIn(share, EtcdErrors.WATCH_CLIENT_DOES_NOT_READ);
    }

    /** Runs {@code task} when there is room again after a refusal. */
    void onSpace(Runnable task) {
        onSpace = task;
    }

    /** Runs {@code task} once the stream has no watch, and can get none any more. */
    void onUnused(Runnable task) {
        onUnused = task;
    }

    @Override
    public boolean offer(dev.binnacle.store.watch.WatchResponse response) {
        long sizeBytes = response instanceof Events events ? events.sizeBytes() : 0;
        if (response instanceof LargeEvents large) {
            sizeBytes = large.sizeBytes();
        }
        if (!reserve(sizeBytes)) {
            hasRefused.set(true);
            if (!reserve(sizeBytes)) { // try again: a concurrent drain may have missed hasRefused
                awaitMemory(sizeBytes);
                return false;
            }
        }
        size.incrementAndGet();
        if (sizeBytes == 0) {
            withoutEventsCount.incrementAndGet();
        }
        metrics.queued(response);
        queue.add(new QueuedResponse(
                response,
                sizeBytes,
                response instanceof LargeEvents large
                        ? StoredElements.ofEvents(large.changes(), large.previous())
                        : null));
        if (isClosed) {
            discard();
        }
        if (isDrainScheduled.compareAndSet(false, true)) {
            stream.onEventLoop(this::runScheduledDrain);
        }
        return true;
    }

    private boolean reserve(long sizeBytes) {
        long granted = grantedBytes.get() == 0 ? 0 : grantedBytes.getAndSet(0);
        long heldBytes = memory.sizeBytes() - granted;
        boolean mayGrow = heldBytes == 0 || heldBytes + sizeBytes <= bytesMax();
        boolean fits = !isFullByCount()
                && !awaitsMemory
                && (sizeBytes <= granted || (mayGrow && memory.tryAdd(sizeBytes - granted)));
        if (granted > 0) {
            memory.release(fits ? Math.max(0, granted - sizeBytes) : granted);
        }
        return fits;
    }

    /** A client that is behind gets no scarce memory. */
    private long bytesMax() {
        return memory.isWaitingForClient() && share.isScarce() ? 0 : STREAM_BYTES_MAX;
    }

    /** A stream that holds responses does not wait here: it tries again when they have left. */
    private void awaitMemory(long sizeBytes) {
        if (sizeBytes > 0 && memory.sizeBytes() == 0 && size.get() == 0 && !awaitsMemory) {
            awaitsMemory = true;
            stream.onEventLoop(() -> memory.await(sizeBytes, isReserved -> {
                grantedBytes.set(isReserved ? sizeBytes : 0);
                awaitsMemory = false;
                hasRefused.set(true);
                stream.onEventLoop(this::drain);
            }));
        }
    }

    @Override
    public Object connection() {
        return memory.connection();
    }

    @Override
    public boolean hasRoom() {
        if (!isFull()) {
            return true;
        }
        hasRefused.set(true);
        return !isFull(); // as in offer
    }

    @Override
    public boolean isReading() {
        return !memory.hasWaitedForClient(PAUSE);
    }

    private boolean isFull() {
        return isFullByCount() || awaitsMemory || memory.sizeBytes() - grantedBytes.get() > bytesMax() / 2;
    }

    /**
     * There is room for one response of each watch. Otherwise, every write would make a client with many watches read
     * the history. That does not hold for responses without events, because they reserve no memory.
     */
    private boolean isFullByCount() {
        int count = size.get();
        return count >= queuedCountMax
                || (count >= RESPONSES_MAX && (count >= watches.count() || withoutEventsCount.get() >= RESPONSES_MAX));
    }

    /** Whether a response was refused and there has been no room since. */
    boolean hasRefused() {
        return hasRefused.get();
    }

    private void runScheduledDrain() {
        isDrainScheduled.set(false);
        drain();
    }

    /** Sends responses while the client can receive them. The wait for a turn does not count against the client. */
    void drain() {
        releaseSent();
        if (!awaitsTurn) {
            awaitsTurn = true;
            stream.inTurn(this::sendQueued);
        }
    }

    private void sendQueued() {
        awaitsTurn = false;
        isBehind |= isGathering;
        while (isReady() && trySendNext()) {
            releaseSent();
        }
        isBehind = !gathered.isEmpty() || (!isReady() && !queue.isEmpty());
        if (!isBehind) {
            endBurst();
        }
        if (isHalfClosed && watches.isEmpty()) {
            isHalfClosed = false;
            onUnused.run();
        }
        if (!isFull() && hasRefused.compareAndSet(true, false)) {
            onSpace.run();
        }
    }

    /** The client sends no more requests. */
    void onHalfClose() {
        isHalfClosed = true;
        drain();
    }

    private boolean isReady() {
        return !isSendingLarge && stream.isReady();
    }

    private boolean trySendNext() {
        if (isBehind) {
            gather();
        }
        if (gathered.isEmpty()) {
            QueuedResponse next = poll();
            if (next == null) {
                return false;
            }
            sentBytes += next.sizeBytes;
            if (next.response instanceof LargeEvents large && next.largeEvents != null) {
                sendLarge(large, next.largeEvents);
            } else {
                send(next.response);
            }
            return true;
        }
        isGathering &= queue.isEmpty() && !isFull(); // any other response ends the wait
        if (isGathering) {
            bursts.onWaiting();
            return false;
        }
        GatheredEvents first = gathered.pollFirstEntry().getValue();
        sentBytes += first.sizeBytes;
        send(first.response());
        return true;
    }

    /** As in etcd, only a stream with many watches may get the events of different watches out of their order. */
    private void gather() {
        QueuedResponse next;
        while ((next = queue.peek()) != null
                && next.response instanceof Events events
                && (gathered.isEmpty() || gathered.containsKey(events.watchId()) || watches.count() >= burstCountMin())
                && gathered.computeIfAbsent(events.watchId(), GatheredEvents::new)
                        .tryAdd(events, next.sizeBytes)) {
            poll();
        }
    }

    private int burstCountMin() {
        return Math.min(RESPONSES_MAX, queuedCountMax);
    }

    private void endBurst() {
        long waitNs = bursts.end(burstCountMin());
        if (waitNs > 0 && !isGathering) {
            isGathering = true;
            stream.after(waitNs, () -> {
                isGathering = false;
                drain();
            });
        }
    }

    private @Nullable QueuedResponse poll() {
        QueuedResponse next = queue.poll();
        if (next != null) {
            size.decrementAndGet();
            if (next.sizeBytes == 0) {
                withoutEventsCount.decrementAndGet();
            }
        }
        return next;
    }

    /** The connection keeps sent responses in memory until the client is ready for more. */
    private void releaseSent() {
        boolean isReady = isReady();
        if (!isSendingLarge && isReady == memory.isWaitingForClient()) {
            memory.setWaitingForClient(!isReady);
        }
        if (isReady && sentBytes > 0) {
            memory.release(sentBytes);
            sentBytes = 0;
        }
    }

    private void send(dev.binnacle.store.watch.WatchResponse response) {
        long startNs = System.nanoTime();
        dev.binnacle.store.watch.WatchResponse resumable = watches.withResumableRevision(response);
        if (response instanceof Events events) {
            bursts.onSent(events);
        }
        watches.onResponse(response);
        sender.send(stream, resumable, watches.wantsFragments(response.watchId()));
        metrics.sent(response, startNs);
    }

    private void sendLarge(LargeEvents response, StoredElements events) {
        long startNs = System.nanoTime();
        isSendingLarge = true;
        watches.onResponse(response);
        sender.sendLarge(stream, response, events, watches.wantsFragments(response.watchId()), memory, () -> {
            events.close();
            metrics.sent(response, startNs);
            isSendingLarge = false;
            stream.onEventLoop(this::drain);
        });
    }

    /** Tells the selected watches how far they have come, without waiting for the client or for the store. */
    void sendLastProgress(Predicate<OpenWatch> isSelected) {
        if (isSendingLarge) {
            return; // nothing can follow a part of a message
        }
        Iterable<dev.binnacle.store.watch.WatchResponse> unsent = () -> Stream.concat(
                        gathered.values().stream().map(GatheredEvents::response),
                        queue.stream().map(QueuedResponse::response))
                .iterator();
        for (var progress : watches.lastProgress(isSelected, unsent)) {
            if (!memory.tryAdd(PROGRESS_BYTES)) {
                break;
            }
            sender.send(stream, progress, false);
        }
        memory.setWaitingForClient(true);
    }

    /** Discards the remaining responses. */
    void close() {
        isClosed = true;
        discard();
        for (GatheredEvents unsent : gathered.values()) {
            metrics.dropped(unsent.response());
            memory.release(unsent.sizeBytes);
        }
        gathered.clear();
    }

    /** The connection holds nothing of this stream any more. */
    void onEnd() {
        memory.close();
    }

    private void discard() {
        for (QueuedResponse next = queue.poll(); next != null; next = queue.poll()) {
            metrics.dropped(next.response);
            memory.release(next.sizeBytes);
            if (next.largeEvents != null) {
                next.largeEvents.close();
            }
        }
    }
}
