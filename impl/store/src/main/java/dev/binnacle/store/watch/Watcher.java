package dev.binnacle.store.watch;

import dev.binnacle.store.Event;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.watch.WatchResponse.WatchedEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * One watch. A synced watcher receives events when they are published; an unsynced one reads the history from {@code
 * nextRevision} on. Only the applying thread uses it.
 */
final class Watcher {
    final StreamState stream;
    final long watchId;
    final KeyRange keys;
    final WatchRequest.Options options;
    final Predicate<AuthState> mayRead;
    /** The requested start revision; 0 for the next one. */
    final long startRevision;
    /** The next revision to send; for a synced watcher, the revision below which events are skipped. */
    long nextRevision;

    boolean isSynced;
    /** Whether events were sent since the last progress interval began. */
    boolean hasSentEvents;
    /** Events for the next response. */
    private List<WatchedEvent> batch = new ArrayList<>();

    private long batchBytes;

    Watcher(StreamState stream, long watchId, WatchRequest.Create create, KeyRange keys) {
        this.stream = stream;
        this.watchId = watchId;
        this.keys = keys;
        this.options = create.options();
        this.mayRead = create.mayRead();
        this.startRevision = create.startRevision();
    }

    boolean accepts(Event event) {
        return event.isDelete() ? !options.dropsDeletes() : !options.dropsPuts();
    }

    boolean hasBatch() {
        return !batch.isEmpty();
    }

    void addToBatch(WatchedEvent event) {
        batch.add(event);
        batchBytes += event.sizeBytes();
    }

    long batchBytes() {
        return batchBytes;
    }

    List<WatchedEvent> takeBatch() {
        List<WatchedEvent> taken = batch;
        batch = new ArrayList<>();
        batchBytes = 0;
        return taken;
    }
}
