package dev.binnacle.store.watch;

import dev.binnacle.store.KeyRange;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.mvcc.EventFilter;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One watch. A synced watcher receives events when they are published; an unsynced one reads the history from {@code
 * nextRevision} on. Only the applying thread uses it, except for {@link #getAsLong}.
 */
final class Watcher implements LongSupplier {
    /** The {@link #offeredRevision} of a synced watcher, which is that of the hub. */
    static final long SYNCED = Long.MAX_VALUE;

    final StreamState stream;
    final long watchId;
    final EventFilter filter;
    final boolean wantsProgress;
    final WatchOwner owner;
    /** The requested start revision; 0 for the next one. */
    final long startRevision;
    /** The last published revision when the watcher was created. */
    final long createdRevision;
    /** The next revision to send. It is not kept up to date while the watcher is in a group. */
    long nextRevision;

    /** The sink has accepted all events through this revision. */
    volatile long offeredRevision;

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
        this.owner = create.owner();
        this.startRevision = create.startRevision();
        this.createdRevision = stream.hub.publishedRevision();
    }

    /** @param revision the last one that the earlier rules cover */
    void judge(AuthState rules, long revision) {
        readableThrough = owner.mayRead(rules) ? Long.MAX_VALUE : Math.min(readableThrough, revision);
    }

    /** Whether the revision was written before the user lost its right, if it lacks the right now. */
    boolean mayGet(long revision) {
        return revision <= readableThrough;
    }

    /** See {@link WatchOwner#onCreated}. The order of the two reads matters, because the watcher may fall behind. */
    @Override
    public long getAsLong() {
        long ofHub = stream.hub.offeredRevision();
        return Math.min(ofHub, offeredRevision);
    }

    boolean isUnsynced() {
        return list == stream.unsynced;
    }
}
