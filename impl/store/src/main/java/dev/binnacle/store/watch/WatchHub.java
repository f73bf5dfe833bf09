package dev.binnacle.store.watch;

import dev.binnacle.store.Event;
import dev.binnacle.store.Invariant;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.watch.WatchResponse.WatchedEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * All watches of one member. Only the applying thread uses it.
 *
 * <p>A watcher is synced or unsynced. A synced watcher receives the events of each revision when it is published. For
 * an unsynced watcher, {@link #catchUp} reads the history. A watcher becomes unsynced if its client's sink is full; the
 * hub does not wait for slow clients. Every response contains whole revisions, so a client has always received
 * everything through some revision.
 */
public final class WatchHub {
    /** Maximum number of revisions in one response read from the history, as in etcd. */
    static final int REVISIONS_PER_BATCH_MAX = 1_000;
    /**
     * Limits the memory for one read of the history: above this size, it ends before the next revision. It is also the
     * memory held for a client that does not read.
     */
    static final int BYTES_PER_SLICE_MAX = 512 << 10;

    /** The objects that an event becomes while its response is sent. */
    private static final int MESSAGE_BYTES_PER_EVENT = 400;

    /** All batches together hold this many parts of a response in memory, and at most an eighth of its limit. */
    private static final int HELD_PART_COUNT_MAX = 32;

    private static final long RECENT_BYTES_MAX = 64L << 20;

    private static final byte[] NO_VALUE = {};

    private final WatcherIndex index = new WatcherIndex();
    private final Set<StreamState> streams = new LinkedHashSet<>();
    /** Unsynced watchers whose sinks are not full. A watcher that was served moves to the end. */
    private final Set<Watcher> unsynced = new LinkedHashSet<>();

    private final List<Watcher> watchersWithBatch = new ArrayList<>();

    /**
     * Watchers that get only the positions of their events, with the revision that made their batch too large. One
     * delete can have all keys and values.
     */
    private final Map<Watcher, Long> oversized = new LinkedHashMap<>();

    private final RecentValues recentValues;

    private long heldBytes; // by the current batches
    private long published;

    /**
     * @param view the newest state
     * @param nowNs affects only which previous values are read from memory
     */
    public WatchHub(View view, LongSupplier nowNs) {
        this.recentValues = new RecentValues(Math.min(RECENT_BYTES_MAX, view.responseSizeBytesMax() / 8), nowNs);
        this.published = view.revision();
    }

    public Stream open(WatchSink sink) {
        StreamState stream = new StreamState(this, sink);
        streams.add(stream);
        return stream;
    }

    /**
     * Sends the events of one applied revision to synced watchers. {@code view} must not be older than the revision.
     */
    public void publish(long revision, List<Event> events, View view) {
        if (events.isEmpty()) {
            return;
        }
        Invariant.check(revision == published + 1, "every revision is published once, in order", published, revision);
        Invariant.check(
                view.revision() >= revision, "the view includes the published revision", view.revision(), revision);
        for (Event event : events) {
            LazyWatchedEvent watchedEvent = new LazyWatchedEvent(event, view);
            index.forEach(event.kv().key(), watcher -> {
                // A watcher that is behind now will need this value as well.
                watchedEvent.isWatchedWithPrevious |= watcher.options.wantsPrevious();
                if (watcher.isSynced && watcher.nextRevision <= revision && watcher.accepts(event)) {
                    addToBatch(watcher, watchedEvent, revision);
                }
            });
            if (watchedEvent.isWatchedWithPrevious
                    && events.size() == 1
                    && event.kv().version() > 0) {
                recentValues.offer(event.kv(), watchedEvent.previousHead());
            }
        }
        published = revision;
        for (Watcher watcher : watchersWithBatch) {
            if (!oversized.containsKey(watcher) && !watcher.stream.tryDeliver(watcher, revision)) {
                markUnsynced(watcher, revision);
            }
        }
        watchersWithBatch.clear();
        takeOversized().keySet().forEach(watcher -> publishPositions(watcher, revision, events, view));
    }

    private void publishPositions(Watcher watcher, long revision, List<Event> events, View view) {
        PositionBatch batch = new PositionBatch(watcher, view);
        for (int sub = 0; sub < events.size() && batch.hasRoom(); sub++) {
            batch.add(sub, events.get(sub));
        }
        if (batch.isTooLarge()) {
            watcher.stream.cancelOversized(watcher, revision);
        } else if (!batch.tryDeliver(revision)) {
            markUnsynced(watcher, revision);
        }
    }

    /**
     * Reads about {@code recordsMax} records of the history for unsynced watchers.
     *
     * @return whether there are unsynced watchers whose sinks are not full
     */
    public boolean catchUp(View view, int recordsMax) {
        cancelCompacted(view.compactRevision());
        if (unsynced.isEmpty()) {
            return false;
        }
        Watcher first = unsynced.iterator().next();
        long from = first.nextRevision;
        HistorySlice slice = new HistorySlice(from, recordsMax, view);
        long through = Math.min(view.revision(), published);
        if (from > through) {
            return false;
        }
        if (!view.scanChanges(from, through, slice)) {
            // A compaction is newer than this view. The next view shows which watchers to cancel.
            watchersWithBatch.forEach(Watcher::takeBatch);
            watchersWithBatch.clear();
            takeOversized();
            return false;
        }
        watchersWithBatch.clear();

        long end = slice.isLimitReached ? slice.main : through;
        for (Watcher watcher : List.copyOf(unsynced)) {
            if (watcher.nextRevision >= from && watcher.nextRevision <= end && !oversized.containsKey(watcher)) {
                advance(watcher, end, through);
            }
        }
        takeOversized().forEach((watcher, revision) -> catchUpWithPositions(watcher, revision, through, view));
        if (unsynced.remove(first)) {
            unsynced.add(first);
        }
        return !unsynced.isEmpty();
    }

    /** Sends the positions of the watcher's events through revision {@code end}. */
    private void catchUpWithPositions(Watcher watcher, long end, long through, View view) {
        PositionBatch batch = new PositionBatch(watcher, view);
        boolean isComplete = view.scanChanges(watcher.nextRevision, end, (main, sub, record) -> {
            batch.add(sub, HistorySlice.eventOf(record));
            return batch.hasRoom();
        });
        if (batch.isTooLarge()) {
            watcher.stream.cancelOversized(watcher, end);
        } else if (isComplete && batch.tryDeliver(through)) {
            advance(watcher, end, through);
        }
    }

    /** Watchers that have not received all published events. */
    public int slowWatcherCount() {
        int count = 0;
        for (StreamState stream : streams) {
            for (Watcher watcher : stream.watchers()) {
                count += watcher.isSynced ? 0 : 1;
            }
        }
        return count;
    }

    /** Called once per progress interval: sends progress to idle watchers that requested it. */
    public void sendProgress() {
        streams.forEach(StreamState::sendProgress);
    }

    /** Called for each change of users or roles, before any later revision is published. */
    public void cancelForbidden(AuthState rules) {
        for (StreamState stream : streams) {
            List.copyOf(stream.watchers()).forEach(watcher -> stream.cancelIfForbidden(watcher, rules));
        }
    }

    /** Called after an installed snapshot has replaced the state. Watchers continue from their next revision. */
    public void snapshotInstalled(View view) {
        cancelForbidden(view.authState());
        Invariant.check(
                view.revision() >= published,
                "an installed snapshot is not older than the published revision",
                published,
                view.revision());
        long publishedBefore = published;
        published = view.revision();
        for (StreamState stream : streams) {
            for (Watcher watcher : stream.watchers()) {
                long next =
                        watcher.isSynced ? Math.max(watcher.nextRevision, publishedBefore + 1) : watcher.nextRevision;
                if (next <= published) {
                    markUnsynced(watcher, next);
                }
            }
        }
    }

    /**
     * One client's watch stream. While its sink is full, responses to requests are queued in memory, so the owner
     * should read no further requests.
     */
    public interface Stream {
        /** @param view the newest state */
        void request(WatchRequest request, View view);

        /** Called when the sink accepts responses again after it returned false. */
        void onSinkReady();

        /** Ends the stream: its sink is not used any more. */
        void close();
    }

    /** The last published revision. */
    long publishedRevision() {
        return published;
    }

    /** The revision for response headers: the last applied one, even if it is not published yet. */
    long headerRevision(View view) {
        return Math.max(published, view.revision());
    }

    void add(Watcher watcher) {
        index.add(watcher);
        watcher.isSynced = watcher.nextRevision > published;
        if (!watcher.isSynced) {
            markUnsynced(watcher, watcher.nextRevision);
        }
    }

    void remove(Watcher watcher) {
        index.remove(watcher);
        unsynced.remove(watcher);
    }

    void streamClosed(StreamState stream) {
        streams.remove(stream);
    }

    /** Excludes the stream's watchers from {@link #catchUp} until the sink accepts responses again. */
    void streamBlocked(StreamState stream) {
        stream.watchers().forEach(unsynced::remove);
    }

    void streamUnblocked(StreamState stream) {
        for (Watcher watcher : stream.watchers()) {
            if (!watcher.isSynced) {
                unsynced.add(watcher);
            }
        }
    }

    private void markUnsynced(Watcher watcher, long nextRevision) {
        watcher.isSynced = false;
        watcher.nextRevision = nextRevision;
        if (!watcher.stream.isBlocked()) {
            unsynced.add(watcher);
        }
    }

    private void advance(Watcher watcher, long end, long through) {
        if (watcher.hasBatch() && !watcher.stream.tryDeliver(watcher, through)) {
            return;
        }
        watcher.nextRevision = end + 1;
        if (watcher.nextRevision > published) {
            watcher.isSynced = true;
            unsynced.remove(watcher);
        }
    }

    private void cancelCompacted(long compactRevision) {
        for (Watcher watcher : List.copyOf(unsynced)) {
            if (watcher.nextRevision < compactRevision && !watcher.stream.isBlocked()) {
                watcher.stream.cancelCompacted(watcher, compactRevision);
            }
        }
    }

    /** Ends the current batches, and discards those that were too large. */
    private Map<Watcher, Long> takeOversized() {
        heldBytes = 0;
        if (oversized.isEmpty()) {
            return Map.of();
        }
        Map<Watcher, Long> taken = new LinkedHashMap<>(oversized);
        oversized.clear();
        taken.keySet().forEach(Watcher::takeBatch);
        return taken;
    }

    private void addToBatch(Watcher watcher, LazyWatchedEvent watchedEvent, long revision) {
        if (!oversized.isEmpty() && oversized.containsKey(watcher)) {
            return;
        }
        if (watcher.stream.isBlocked()) {
            markUnsynced(watcher, revision);
            return;
        }
        if (!watcher.hasBatch()) {
            watchersWithBatch.add(watcher);
        }
        heldBytes += Long.BYTES;
        watcher.addToBatch(watchedEvent.forWatcher(watcher));
        if (isOversized(watcher, watchedEvent.view)) {
            oversized.put(watcher, revision);
        }
    }

    /** Events in memory are shared by their watchers, so they are preferred while there is room. */
    private boolean isOversized(Watcher watcher, View view) {
        long partBytes = Math.min(BYTES_PER_SLICE_MAX, view.partSizeBytes());
        long heldBytesMax = Math.min(HELD_PART_COUNT_MAX * partBytes, view.responseSizeBytesMax() / 8);
        return heldBytes > heldBytesMax && watcher.batchBytes() > partBytes;
    }

    /** An event and the previous state of its key, which is read at most once, and only if a watcher needs it. */
    private final class LazyWatchedEvent {
        private final Event event;
        private final View view;
        private @Nullable WatchedEvent withoutPrevious;
        private @Nullable WatchedEvent withPrevious;
        private boolean isWatchedWithPrevious;

        LazyWatchedEvent(Event event, View view) {
            this.event = event;
            this.view = view;
        }

        WatchedEvent forWatcher(Watcher watcher) {
            if (watcher.options.wantsPrevious() && !event.isCreate()) {
                if (withPrevious == null) {
                    withPrevious = new WatchedEvent(event, previous());
                    heldBytes += withPrevious.sizeBytes() + MESSAGE_BYTES_PER_EVENT;
                }
                return withPrevious;
            }
            if (withoutPrevious == null) {
                withoutPrevious = new WatchedEvent(event, null);
                heldBytes += withoutPrevious.sizeBytes() + MESSAGE_BYTES_PER_EVENT;
            }
            return withoutPrevious;
        }

        /** The state of the key before the event; null if the key did not exist or that revision is compacted. */
        private @Nullable MvccKeyValue previous() {
            MvccKeyValue indexed = readPrevious(RangeQuery.Projection.KEYS_ONLY);
            MvccKeyValue recent = indexed == null ? null : recentValues.take(indexed);
            return recent != null ? recent : readPrevious(RangeQuery.Projection.FULL);
        }

        /** As {@link #previous}, but the value may be missing. */
        @Nullable
        MvccKeyValue previousHead() {
            if (withPrevious != null) {
                return withPrevious.previous();
            }
            return event.isCreate() ? null : readPrevious(RangeQuery.Projection.KEYS_ONLY);
        }

        private @Nullable MvccKeyValue readPrevious(RangeQuery.Projection projection) {
            RangeQuery query = new RangeQuery(
                    KeyRange.single(event.kv().key()),
                    event.kv().modRevision() - 1,
                    0,
                    RangeQuery.Sort.BY_KEY,
                    RangeQuery.RevisionBounds.NONE,
                    projection);
            return view.range(query).result() instanceof Result.Range range
                            && !range.kvs().isEmpty()
                    ? range.kvs().get(0)
                    : null;
        }
    }

    /** Reads a part of the history once for all unsynced watchers whose next revision lies in it. */
    private final class HistorySlice implements StorageBackend.RecordVisitor {
        private final long from;
        private final int recordsMax;
        private final View view;
        private long main;
        private int revisions;
        private int records;
        private long batchedBytes;
        private boolean isLimitReached;

        HistorySlice(long from, int recordsMax, View view) {
            this.from = from;
            this.recordsMax = recordsMax;
            this.view = view;
        }

        @Override
        public boolean visit(long recordMain, int sub, MvccKeyValue record) {
            if (recordMain != main) {
                isLimitReached = revisions == REVISIONS_PER_BATCH_MAX
                        || records >= recordsMax
                        || batchedBytes >= BYTES_PER_SLICE_MAX;
                if (isLimitReached) {
                    return false;
                }
                main = recordMain;
                revisions++;
            }
            records++;
            Event event = eventOf(record);
            LazyWatchedEvent watchedEvent = new LazyWatchedEvent(event, view);
            index.forEach(record.key(), watcher -> {
                if (isIncluded(watcher) && watcher.accepts(event)) {
                    long bytesBefore = watcher.batchBytes();
                    addToBatch(watcher, watchedEvent, main);
                    batchedBytes += watcher.batchBytes() - bytesBefore;
                }
            });
            // A huge revision need not be read to its end if all its watchers will get only positions.
            return oversized.size() < unsynced.size() || !oversized.keySet().containsAll(unsynced);
        }

        private boolean isIncluded(Watcher watcher) {
            return !watcher.isSynced
                    && !watcher.stream.isBlocked()
                    && watcher.nextRevision >= from
                    && watcher.nextRevision <= main;
        }

        private static Event eventOf(MvccKeyValue record) {
            return EtcdRecordCodec.isTombstone(record)
                    ? new Event(true, new MvccKeyValue(record.key(), 0, record.modRevision(), 0, NO_VALUE, 0))
                    : new Event(false, record);
        }
    }
}
