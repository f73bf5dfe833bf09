package dev.binnacle.etcd.watch;

import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.store.watch.WatchResponse;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The watches of one stream, from their create request until their last response, and the memory that they take. Owned
 * by the event loop.
 */
final class OpenWatches {
    /** Measured sizes, without the keys. */
    static final int WATCH_BYTES = 512;

    static final int STREAM_BYTES = 4 << 10;

    private static final OpenWatch REJECTED = new OpenWatch(false, 0);

    private final Reservation memory;
    private final WatchMetrics metrics;
    private final Queue<OpenWatch> requested = new ArrayDeque<>(); // responses keep the order of the requests
    private final Map<Long, OpenWatch> byId = new HashMap<>();

    private record OpenWatch(boolean wantsFragments, int sizeBytes) {}

    private OpenWatches(Reservation memory, WatchMetrics metrics) {
        this.memory = memory;
        this.metrics = metrics;
    }

    /** Returns null if there is no memory for another stream. */
    static @Nullable OpenWatches tryOpen(Reservation memory, WatchMetrics metrics) {
        OpenWatches watches = new OpenWatches(memory, metrics);
        return memory.tryAdd(STREAM_BYTES) ? watches : null;
    }

    /** Must be called for each create request. Returns false if it is to be rejected for lack of memory. */
    boolean tryRequest(boolean wantsFragments, int keyBytes) {
        OpenWatch watch = new OpenWatch(wantsFragments, WATCH_BYTES + keyBytes);
        boolean fits = !memory.isAbandoned() && memory.tryAdd(watch.sizeBytes);
        requested.add(fits ? watch : REJECTED);
        return fits;
    }

    void onResponse(WatchResponse response) {
        if (response instanceof WatchResponse.Created) {
            byId.put(response.watchId(), requested.remove());
            metrics.watchOpened();
        } else if (response instanceof WatchResponse.Refused) {
            memory.release(requested.remove().sizeBytes);
        } else if (response instanceof WatchResponse.Canceled) {
            OpenWatch canceled = byId.remove(response.watchId());
            if (canceled != null) {
                memory.release(canceled.sizeBytes);
                metrics.watchClosed();
            }
        }
    }

    boolean wantsFragments(long watchId) {
        return byId.getOrDefault(watchId, REJECTED).wantsFragments;
    }

    void close() {
        memory.close();
        byId.keySet().forEach(id -> metrics.watchClosed());
        byId.clear();
    }
}
