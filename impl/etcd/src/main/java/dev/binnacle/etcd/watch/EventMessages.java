package dev.binnacle.etcd.watch;

import dev.binnacle.etcd.grpc.SharedEvent;
import dev.binnacle.etcd.service.ResponseMapper;
import dev.binnacle.store.watch.WatchResponse.WatchedEvent;
import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * The messages of recent events, so that all watchers of an event share one. The next collection frees them, so that
 * large values do not stay in memory. Thread-safe.
 */
final class EventMessages {
    private static final int SLOT_COUNT = 1024;

    private final AtomicReferenceArray<WeakReference<MappedEvent>> slots = new AtomicReferenceArray<>(SLOT_COUNT);

    private record MappedEvent(WatchedEvent event, SharedEvent message) {}

    @SuppressWarnings("ReferenceEquality") // the store passes the same object to all watchers
    SharedEvent of(WatchedEvent event) {
        int slot = System.identityHashCode(event) & (SLOT_COUNT - 1);
        WeakReference<MappedEvent> reference = slots.getAcquire(slot);
        MappedEvent mapped = reference == null ? null : reference.get();
        if (mapped == null || mapped.event != event) {

            mapped = new MappedEvent(event, new SharedEvent(ResponseMapper.event(event)));
            slots.setRelease(slot, new WeakReference<>(mapped));
        }
        return mapped.message;
    }
}
