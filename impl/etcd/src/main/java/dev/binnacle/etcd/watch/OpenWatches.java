package dev.binnacle.etcd.watch;

import dev.binnacle.store.watch.WatchResponse;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The watches of one stream, from their create request until their last response, and the memory that they take. Owned
 * by the event loop.
 */
final class OpenWatches {
    /** Measured sizes, without the keys. */
    static final int WATCH_BYTES = 384;

    static final int STREAM_BYTES = 4 << 10;

    private static final OpenWatch REJECTED = new OpenWatch(false, 0);

    private final AtomicLong freeBytes;
    private final WatchMetrics metrics;
    private final Queue<OpenWatch> requested = new ArrayDeque<>(); // responses keep the order of the requests
    private final Map<Long, OpenWatch> byId = new HashMap<>();
    private long heldBytes;
    private boolean isClosed;

    private record OpenWatch(boolean wantsFragments, int sizeBytes) {}

    private OpenWatches(AtomicLong freeBytes, WatchMetrics metrics) {
        this.freeBytes = freeBytes;
        this.metrics = metrics;
    }

    /**
     * Returns null if there is no memory for another stream.
     *
     * @param freeBytes shared by all streams
     */
    static @Nullable OpenWatches tryOpen(AtomicLong freeBytes, WatchMetrics metrics) {
        OpenWatches watches = new OpenWatches(freeBytes, metrics);
        return watches.tryHold(STREAM_BYTES) ? watches : null;
    }

    /** Must be called for each create request. Returns false if it is to be rejected for lack of memory. */
    boolean tryRequest(boolean wantsFragments, int keyBytes) {
        OpenWatch watch = new OpenWatch(wantsFragments, WATCH_BYTES + keyBytes);
        boolean fits = !isClosed && tryHold(watch.sizeBytes);
        requested.add(fits ? watch : REJECTED);
        return fits;
    }

    /**
     * A stream may hold eight times what remains free, so a client that never cancels its watches leaves memory for the
     * others.
     */
    private boolean tryHold(int sizeBytes) {
        long neededBytes = sizeBytes + heldBytes / 8;
        boolean fits = freeBytes.getAndUpdate(free -> free >= neededBytes ? free - sizeBytes : free) >= neededBytes;
        heldBytes += fits ? sizeBytes : 0;
        return fits;
    }

    private void release(long sizeBytes) {
        heldBytes -= sizeBytes;
        freeBytes.addAndGet(sizeBytes);
    }

    void onResponse(WatchResponse response) {
        if (response instanceof WatchResponse.Created) {
            byId.put(response.watchId(), requested.remove());
            metrics.watchOpened();
        } else if (response instanceof WatchResponse.Refused) {
            release(requested.remove().sizeBytes);
        } else if (response instanceof WatchResponse.Canceled) {
            OpenWatch canceled = byId.remove(response.watchId());
            if (canceled != null) {
                release(canceled.sizeBytes);
                metrics.watchClosed();
            }
        }
    }

    boolean wantsFragments(long watchId) {
        return byId.getOrDefault(watchId, REJECTED).wantsFragments;
    }

    void close() {
        isClosed = true;
        release(heldBytes);
        byId.keySet().forEach(id -> metrics.watchClosed());
        byId.clear();
    }
}
