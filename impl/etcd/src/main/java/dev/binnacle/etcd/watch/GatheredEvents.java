package dev.binnacle.etcd.watch;

import dev.binnacle.store.watch.WatchResponse.Events;
import dev.binnacle.store.watch.WatchResponse.WatchedEvent;
import java.util.ArrayList;
import java.util.List;

/** The events of several revisions for one watch, which a client that is behind gets in one response. */
final class GatheredEvents {
    private static final int SIZE_BYTES_MAX = 128 << 10;

    private final long watchId;
    private final List<WatchedEvent> events = new ArrayList<>();
    private long revision;
    long sizeBytes;

    GatheredEvents(long watchId) {
        this.watchId = watchId;
    }

    /** The first response always fits. */
    boolean tryAdd(Events more, long moreBytes) {
        boolean fits = events.isEmpty() || sizeBytes + moreBytes <= SIZE_BYTES_MAX;
        if (fits) {
            events.addAll(more.events());
            revision = more.revision();
            sizeBytes += moreBytes;
        }
        return fits;
    }

    Events response() {
        return new Events(watchId, revision, events);
    }
}
