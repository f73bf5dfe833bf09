package dev.binnacle.store.watch;

import dev.binnacle.store.KeyRange;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.mvcc.EventFilter;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One watch. A synced watcher receives events when they are published; an unsynced one reads the history from {@code
 * nextRevision} on. Only the applying thread uses it.
 */
final class Watcher {
    final StreamState stream;
    final long watchId;
    final EventFilter filter;
    final boolean wantsProgress;
    final Predicate<AuthState> mayRead;
    /** The requested start revision; 0 for the next one. */
    final long startRevision;
    /** The next revision to send. It is not kept up to date while the watcher is in a group. */
    long nextRevision;

    /** Whether events were sent since the last progress interval began. */
    boolean hasSentEvents;
    // Owned by the list that has this watcher.
    @Nullable
    WatcherList list;

    Watcher previous = this;
    Watcher next = this;

    Watcher(StreamState stream, long watchId, WatchRequest.Create create, KeyRange keys) {
        this.stream = stream;
        this.watchId = watchId;
        WatchRequest.Options options = create.options();
        this.filter = new EventFilter(keys, !options.dropsPuts(), !options.dropsDeletes(), options.wantsPrevious());
        this.wantsProgress = options.wantsProgress();
        this.mayRead = create.mayRead();
        this.startRevision = create.startRevision();
    }

    boolean isUnsynced() {
        return list == stream.unsynced;
    }
}
