package dev.binnacle.etcd.watch;

import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.store.watch.WatchResponse;
import io.netty.util.collection.LongObjectHashMap;
import io.netty.util.collection.LongObjectMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The watches of one stream, from their create request until their last response, and the memory that they take. Owned
 * by the event loop.
 */
final class OpenWatches {
    /** Measured sizes, without the keys. */
    static final int WATCH_BYTES = 384;

    private static final int START_REVISION_BYTES = 40;

    static final int STREAM_BYTES = 4 << 10;

    private final Reservation memory;
    private final WatchMetrics metrics;
    private final Queue<OpenWatch> requested = new ArrayDeque<>(1); // responses keep the order of the requests

    private final LongObjectMap<OpenWatch> created = new LongObjectHashMap<>(2);
    private volatile int count;

    private OpenWatches(Reservation memory, WatchMetrics metrics) {
        this.memory = memory;
        this.metrics = metrics;
    }

    /** Returns null if there is no memory for another stream. */
    static @Nullable OpenWatches tryOpen(Reservation memory, WatchMetrics metrics) {
        OpenWatches watches = new OpenWatches(memory, metrics);
        return memory.tryAdd(STREAM_BYTES) ? watches : null;
    }

    /** Must be called for each create request. Returns null if it is to be rejected for lack of memory. */
    @Nullable
    OpenWatch tryRequest(WatchCreateRequest request) {
        int sizeBytes = WATCH_BYTES
                + request.getKey().size()
                + request.getRangeEnd().size()
                + (request.getStartRevision() > 0 ? START_REVISION_BYTES : 0);
        boolean fits = !memory.isAbandoned() && memory.tryAdd(sizeBytes);
        OpenWatch watch = new OpenWatch(request, fits ? sizeBytes : 0);
        requested.add(watch);
        return fits ? watch : null;
    }

    /**
     * The response as the client gets it. A client may also resume after the header of a refusal. Nobody has looked for
     * the events of that watch, so the revision must precede all that the request has asked for.
     */
    WatchResponse withResumableRevision(WatchResponse response) {
        if (response instanceof WatchResponse.Refused refused && requested.element().resumeRevision > 0) {
            long beforeStart = Math.max(1, requested.element().resumeRevision - 1); // JSON would omit the revision 0
            return new WatchResponse.Refused(
                    refused.watchId(), Math.min(refused.revision(), beforeStart), refused.reason());
        }
        return response;
    }

    /** Must be called for each response that is sent. */
    void onResponse(WatchResponse response) {
        switch (response) {
            case WatchResponse.Created _ -> {
                OpenWatch watch = requested.remove();
                watch.resumeRevision = watch.resumeRevision == 0 ? response.revision() : watch.resumeRevision;
                created.put(response.watchId(), watch);
                count = created.size();
                metrics.watchOpened();
            }
            case WatchResponse.Refused _ -> memory.release(requested.remove().sizeBytes);
            case WatchResponse.Canceled canceled -> {
                // A forbidden watch is closed with its stream, and its client may then open it again.
                OpenWatch watch = canceled.isForbidden() ? null : created.remove(response.watchId());
                if (watch != null) {
                    memory.release(watch.sizeBytes);
                    count = created.size();
                    metrics.watchClosed();
                }
            }
            case WatchResponse.WithEvents events -> {
                OpenWatch watch = created.get(response.watchId());
                if (watch != null) {
                    watch.resumeRevision = events.lastEventRevision() + 1;
                }
            }
            case WatchResponse.Progress _ -> {}
        }
    }

    /**
     * The progress notifications that let the selected watches resume from as late a revision as possible.
     *
     * @param unsent the responses that the client will not get; the store may still add to them
     */
    List<WatchResponse.Progress> lastProgress(Predicate<OpenWatch> isSelected, Iterable<WatchResponse> unsent) {
        Map<Long, Long> revisions = new TreeMap<>();
        for (LongObjectMap.PrimitiveEntry<OpenWatch> entry : created.entries()) {
            if (isSelected.test(entry.value())) {
                revisions.put(entry.key(), entry.value().offeredRevision());
            }
        }
        for (WatchResponse response : unsent) { // only now, so that it has all events through these revisions
            if (response instanceof WatchResponse.WithEvents events) {
                revisions.computeIfPresent(
                        events.watchId(), (id, last) -> Math.min(last, events.firstEventRevision() - 1));
            }
        }
        List<WatchResponse.Progress> notifications = new ArrayList<>();
        revisions.forEach((id, revision) -> {
            OpenWatch watch = created.get(id);
            if (watch != null && revision >= watch.resumeRevision) {
                notifications.add(new WatchResponse.Progress(id, revision));
            }
        });
        return notifications;
    }

    /** The watches whose creation the client has been told. Any thread. */
    int count() {
        return count;
    }

    boolean wantsFragments(long watchId) {
        OpenWatch watch = created.get(watchId);
        return watch != null && watch.wantsFragments;
    }

    boolean isEmpty() {
        return requested.isEmpty() && created.isEmpty();
    }

    void close() {
        memory.close();
        created.values().forEach(watch -> metrics.watchClosed());
        created.clear();
    }
}
