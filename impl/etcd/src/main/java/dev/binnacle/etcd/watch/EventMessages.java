package dev.binnacle.etcd.watch;

import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.service.ResponseMapper;
import dev.binnacle.store.watch.WatchResponse.WatchedEvent;
import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * The encoded form of recent events, as a field of a watch response. All watchers of an event share one array, which
 * each connection copies into its frames. The next collection frees the arrays, so that large values do not stay in
 * memory. Thread-safe.
 */
final class EventMessages {
    private static final int SLOT_COUNT = 1024;

    private final AtomicReferenceArray<WeakReference<EncodedEvent>> slots = new AtomicReferenceArray<>(SLOT_COUNT);

    private record EncodedEvent(WatchedEvent event, byte[] field) {}

    @SuppressWarnings("ReferenceEquality") // the store passes the same object to all watchers
    byte[] fieldOf(WatchedEvent event) {
        int slot = System.identityHashCode(event) & (SLOT_COUNT - 1);
        WeakReference<EncodedEvent> reference = slots.getAcquire(slot);
        EncodedEvent encoded = reference == null ? null : reference.get();
        if (encoded == null || encoded.event != event) {
            WatchResponse onlyEvent = WatchResponse.newBuilder()
                    .addEvents(ResponseMapper.event(event))
                    .build();
            encoded = new EncodedEvent(event, onlyEvent.toByteArray());
            slots.setRelease(slot, new WeakReference<>(encoded));
        }
        return encoded.field;
    }
}
