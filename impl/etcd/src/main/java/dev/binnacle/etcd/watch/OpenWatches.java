package dev.binnacle.etcd.watch;

import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.store.watch.WatchResponse;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The watches of one stream, from their create request until their last response, and the memory that they take. Owned
 * by the event loop.
 */
final class OpenWatches {
    /** Measured sizes, without the keys. */
    static final int WATCH_BYTES = 384;

    private static final int START_REVISION_BYTES = 40;
    private static final int FRAGMENTS_BYTES = 64;

    static final int STREAM_BYTES = 4 << 10;

    private final Reservation memory;
    private final WatchMetrics metrics;
    private final Queue<OpenWatch> requested = new ArrayDeque<>(1); // responses keep the order of the requests

    /** Beyond {@link #WATCH_BYTES}, because a small number takes no object. */
    private final Map<Long, Integer> extraBytes = new HashMap<>();

    private final Set<Long> withFragments = new HashSet<>();
    private volatile int count;

    private record OpenWatch(long startRevision, boolean wantsFragments, int sizeBytes) {}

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
    boolean tryRequest(WatchCreateRequest request) {
        OpenWatch watch = new OpenWatch(
                request.getStartRevision(),
                request.getFragment(),
                WATCH_BYTES
                        + request.getKey().size()
                        + request.getRangeEnd().size()
                        + (request.getStartRevision() > 0 ? START_REVISION_BYTES : 0)
                        + (request.getFragment() ? FRAGMENTS_BYTES : 0));
        boolean fits = !memory.isAbandoned() && memory.tryAdd(watch.sizeBytes);
        requested.add(fits ? watch : new OpenWatch(watch.startRevision, false, 0));
        return fits;
    }

    /**
     * The response as the client gets it. Clients resume after the revision of the newest header, also if it only
     * answers their create request. So that revision must precede the events that the request has asked for.
     */
    WatchResponse withResumableRevision(WatchResponse response) {
        if (response instanceof WatchResponse.Created created) {
            return new WatchResponse.Created(created.watchId(), beforeRequestedStart(created.revision()));
        }
        return response instanceof WatchResponse.Refused refused
                ? new WatchResponse.Refused(
                        refused.watchId(), beforeRequestedStart(refused.revision()), refused.reason())
                : response;
    }

    /** The first revision of a store has no events, and JSON would omit the revision 0. */
    private long beforeRequestedStart(long revision) {
        long start = requested.element().startRevision;
        return start <= 0 ? revision : Math.min(revision, Math.max(1, start - 1));
    }

    void onResponse(WatchResponse response) {
        if (response instanceof WatchResponse.Created) {
            OpenWatch created = requested.remove();
            extraBytes.put(response.watchId(), created.sizeBytes - WATCH_BYTES);
            if (created.wantsFragments) {
                withFragments.add(response.watchId());
            }
            count = extraBytes.size();
            metrics.watchOpened();
        } else if (response instanceof WatchResponse.Refused) {
            memory.release(requested.remove().sizeBytes);
        } else if (response instanceof WatchResponse.Canceled) {
            Integer sizeBytes = extraBytes.remove(response.watchId());
            if (sizeBytes != null) {
                withFragments.remove(response.watchId());
                memory.release((long) WATCH_BYTES + sizeBytes);
                count = extraBytes.size();
                metrics.watchClosed();
            }
        }
    }

    /** The watches whose creation the client has been told. Any thread. */
    int count() {
        return count;
    }

    boolean wantsFragments(long watchId) {
        return withFragments.contains(watchId);
    }

    boolean isEmpty() {
        return requested.isEmpty() && extraBytes.isEmpty();
    }

    void close() {
        memory.close();
        extraBytes.keySet().forEach(id -> metrics.watchClosed());
        extraBytes.clear();
        withFragments.clear();
    }
}
