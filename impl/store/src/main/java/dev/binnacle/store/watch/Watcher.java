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
    private final Predicate<AuthState> mayRead;
    /** The requested start revision; 0 for the next one. */
    final long startRevision;
    /** The next revision to send. It is not kept up to date while the watcher is in a group. */
    long nextRevision;

    /** The last revision whose events the client may get; unlimited while its user may read the keys. */
    private long readableThrough = Long.MAX_VALUE;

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

    /** @param revision the last one that the earlier rules cover */
    void judge(AuthState rules, long revision) {
        readableThrough = mayRead.test(rules) ? Long.MAX_VALUE : Math.min(readableThrough, revision);
    }

    boolean mayGet(long revision) {
        return revision <= readableThrough;
    }

    /** Whether all events of the response were written before the user lost its right, if it lacks the right now. */
    boolean mayGet(WatchResponse response) {
        if (readableThrough == Long.MAX_VALUE) {
            return true;
        }
        if (response instanceof WatchResponse.LargeEvents large) {
            return mayGet(large.changes().modRevision(large.changes().size() - 1));
        }
        return !(response instanceof WatchResponse.Events small)
                || small.events().stream()
                        .allMatch(watched -> mayGet(watched.event().kv().modRevision()));
    }

    boolean isUnsynced() {
        return list == stream.unsynced;
    }
}
