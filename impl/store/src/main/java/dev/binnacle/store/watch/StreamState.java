package dev.binnacle.store.watch;

import dev.binnacle.store.FixedSizes;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.mvcc.View;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The state of one client's watch stream: its watchers by id, and its sink. While the sink is full, responses to
 * requests are queued here in order. Events are not queued: their watchers become unsynced and read them from the
 * history later.
 *
 * <p>Each request is answered at once. Some clients resume after the header of the answer to a create request, so that
 * names the revision before the first event, or before the start if a short search in the index does not find it.
 */
final class StreamState implements WatchHub.Stream {
    private static final long NO_WATCH = -1;
    private static final byte[] LOWEST_KEY = {0};
    private static final int REMOVALS_PER_TURN = 64;

    /** The first of them is served next. */
    final WatcherList unsynced = new WatcherList();

    final WatchHub hub;

    private final WatchSink sink;
    private final Map<Long, Watcher> watchers = new LinkedHashMap<>();
    private final Deque<WatchResponse> pendingResponses = new ArrayDeque<>(1);

    /** The watchers that have asked for a start revision, the latest last. */
    private final NavigableSet<Watcher> byStart =
            new TreeSet<>(Comparator.<Watcher>comparingLong(watcher -> watcher.startRevision)
                    .thenComparingLong(watcher -> watcher.watchId));

    /** Meanwhile, the stream takes no turns. */
    private @Nullable WaitForRight waitForRight;

    private long nextWatchId;
    private boolean isSinkFull;
    private boolean isClosed;

    /** The next event of the watcher is one that its user may not read. */
    private record WaitForRight(Watcher watcher) {}

    StreamState(WatchHub hub, WatchSink sink) {
        this.hub = hub;
        this.sink = sink;
    }

    Collection<Watcher> watchers() {
        return watchers.values();
    }

    Object connection() {
        return sink.connection();
    }

    /** Whether a turn would get anything done. */
    boolean hasWork() {
        if (isClosed) {
            return !watchers.isEmpty();
        }
        return !isSinkFull && waitForRight == null && !unsynced.isEmpty();
    }

    /**
     * Returns the work.
     *
     * @param serve gives an unsynced watcher its next response, and returns the work
     */
    long takeTurn(ToLongFunction<Watcher> serve) {
        return isClosed ? removeSomeWatchers() : serve.applyAsLong(unsynced.first());
    }

    /** Whether a client that reads still lacks the events of this revision or of an earlier one. */
    boolean awaits(long revision) {
        return !isClosed
                && !unsynced.isEmpty()
                && (!isSinkFull || sink.isReading())
                && unsynced.anyMatch(watcher -> watcher.nextRevision <= revision);
    }

    @Override
    public void request(WatchRequest request, View view) {
        if (!isClosed) {
            request.accept(new RequestHandler(view));
        }
    }

    /** One method per type of request. */
    private final class RequestHandler implements WatchRequest.Handler {
        private final long revision;
        private final View view;

        RequestHandler(View view) {
            this.view = view;
            this.revision = hub.headerRevision(view);
        }

        @Override
        public void onCreate(WatchRequest.Create create) {
            create(create, revision, view);
        }

        @Override
        public void onRejectedCreate(WatchRequest.RejectedCreate rejected) {
            respond(new WatchResponse.Refused(
                    NO_WATCH, revision, new WatchResponse.RejectedByCaller(rejected.reason())));
        }

        @Override
        public void onCancel(WatchRequest.Cancel cancel) {
            Watcher watcher = watchers.get(cancel.watchId());
            if (watcher != null) {
                hub.skipToNextEvent(watcher, view);
                long delivered = Math.min(revision, deliveredRevision(watcher));
                remove(watcher);
                respond(new WatchResponse.Canceled(cancel.watchId(), delivered, 0));
            }
        }

        @Override
        public void onProgress(WatchRequest.Progress progress) {
            sendStreamProgress();
        }
    }

    @Override
    public void onSinkReady() {
        if (isClosed || !isSinkFull) {
            return;
        }
        isSinkFull = false;
        while (!pendingResponses.isEmpty() && !isSinkFull) {
            isSinkFull = !sink.offer(pendingResponses.element());
            if (!isSinkFull) {
                pendingResponses.remove();
            }
        }
        hub.schedule(this);
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            pendingResponses.clear();
            isSinkFull = true;
            removeSomeWatchers();
        }
    }

    /** A closed stream loses its watchers in turns. Returns the work. */
    private int removeSomeWatchers() {
        int countMax = FixedSizes.choose(REMOVALS_PER_TURN, 1);
        for (int count = 0; count < countMax && !watchers.isEmpty(); count++) {
            remove(watchers.values().iterator().next());
        }
        if (watchers.isEmpty()) {
            hub.streamClosed(this);
        }
        hub.schedule(this);
        return REMOVALS_PER_TURN;
    }

    /** Returns false if the sink is full, or if the watcher may not get these events. */
    boolean tryDeliver(Watcher watcher, WatchResponse.WithEvents response) {
        if (!watcher.mayGet(response.lastEventRevision())) {
            hub.place(watcher, response.firstEventRevision());
            awaitRight(watcher);
            return false;
        }
        if (isSinkFull || !sink.offer(response)) {
            markBlocked();
            return false;
        }
        watcher.hasSentEvents = true;
        if (!sink.hasRoom()) {
            markBlocked();
        }
        return true;
    }

    /**
     * Tools change a permission by revoking it and granting another. If the stream ended in between, its client could
     * not open any of these watches again. No grant helps a client that must log in, so its stream ends at once.
     */
    private void awaitRight(Watcher watcher) {
        if (!watcher.owner.isUser(hub.rules())) {
            cancelForbidden(watcher);
        } else if (waitForRight == null) {
            WaitForRight wait = new WaitForRight(watcher);
            waitForRight = wait;
            hub.schedule(this);
            hub.afterGracePeriod(() -> endWait(wait));
        }
    }

    @SuppressWarnings("ReferenceEquality") // a later wait of the same watcher has its own timer
    private void endWait(WaitForRight wait) {
        if (waitForRight == wait && !isClosed) {
            cancelForbidden(wait.watcher);
        }
    }

    private void cancelForbidden(Watcher watcher) {
        long delivered = deliveredRevision(watcher);
        remove(watcher);
        respond(new WatchResponse.Canceled(watcher.watchId, delivered, 0, true));
    }

    /** Judges all watchers by new users and roles. */
    void judge(AuthState rules) {
        watchers.values().forEach(watcher -> watcher.judge(rules, hub.publishedRevision()));
        if (waitForRight != null && waitForRight.watcher.owner.mayRead(rules)) {
            waitForRight = null;
            hub.schedule(this);
        }
    }

    /** Cancels a watcher whose next revision is compacted. */
    void cancelCompacted(Watcher watcher, long compactRevision) {
        remove(watcher);
        respond(new WatchResponse.Canceled(watcher.watchId, 0, compactRevision));
    }

    /** Cancels a watcher that waits for a revision of another history. Clients recover as from a compaction. */
    void cancelForeign(Watcher watcher, long revision) {
        remove(watcher);
        respond(new WatchResponse.Canceled(watcher.watchId, 0, revision, false, true));
    }

    /**
     * Cancels a watcher for whose events of {@code revision} there is no memory. Clients recover as from a compaction.
     */
    void cancelOversized(Watcher watcher, long revision) {
        long delivered = deliveredRevision(watcher);
        remove(watcher);
        respond(new WatchResponse.Canceled(watcher.watchId, delivered, revision + 1));
    }

    /** The watcher lacks no event through this revision. The first revision of a store has no events. */
    private long deliveredRevision(Watcher watcher) {
        return watcher.list instanceof WatcherGroup ? hub.publishedRevision() : Math.max(1, watcher.nextRevision - 1);
    }

    /** Sends progress to watchers that requested it and have received no events since the last call. */
    void sendProgress() {
        for (Watcher watcher : watchers.values()) {
            if (watcher.wantsProgress && !watcher.hasSentEvents && !isSinkFull && isCurrent(watcher)) {
                respond(new WatchResponse.Progress(watcher.watchId, hub.publishedRevision()));
            }
            watcher.hasSentEvents = false;
        }
    }

    /**
     * Sends one response for all watchers if all are up to date, otherwise none: as with etcd, the client repeats the
     * request.
     */
    private void sendStreamProgress() {
        boolean areCurrent = unsynced.isEmpty() && (byStart.isEmpty() || isCurrent(byStart.last()));
        if (!isSinkFull && !watchers.isEmpty() && areCurrent) {
            respond(new WatchResponse.Progress(NO_WATCH, hub.publishedRevision()));
        }
    }

    /** Whether the watcher has received everything through the published revision and starts no later than that. */
    private boolean isCurrent(Watcher watcher) {
        return !watcher.isUnsynced() && hub.publishedRevision() >= watcher.startRevision;
    }

    private void create(WatchRequest.Create create, long revision, View view) {
        KeyRange keys = create.keys().key().length > 0
                ? create.keys()
                : new KeyRange(LOWEST_KEY, create.keys().end());
        WatchResponse.InvalidWatch error = errorOf(create, keys);
        if (error != null) {
            respond(new WatchResponse.Refused(NO_WATCH, revision, error));
            return;
        }
        Watcher watcher = new Watcher(this, assignId(create.watchId()), create, keys);
        if (watcher.startRevision > 0) {
            byStart.add(watcher);
        }
        watchers.put(watcher.watchId, watcher);
        create.owner().onCreated(watcher);
        hub.place(watcher, create.startRevision() == 0 ? revision + 1 : create.startRevision());
        hub.skipToNextEvent(watcher, view);
        long resumable = Math.min(revision, watcher.nextRevision - 1);
        respond(new WatchResponse.Created(watcher.watchId, Math.max(1, resumable))); // JSON would omit the revision 0
        // History that is kept after a compaction is only for the watchers that it was kept for.
        if (watcher.nextRevision < view.compactRevision()) {
            cancelCompacted(watcher, view.compactRevision());
        } else {
            watcher.judge(view.authState(), 0);
        }
    }

    private WatchResponse.@Nullable InvalidWatch errorOf(WatchRequest.Create create, KeyRange keys) {
        if (create.startRevision() < 0) {
            return WatchResponse.InvalidWatch.NEGATIVE_REVISION;
        }
        boolean isRange = !keys.isSingleKey() && !keys.isOpenEnded();
        if (isRange && !keys.endsAfter(keys.key())) {
            return WatchResponse.InvalidWatch.EMPTY_RANGE;
        }
        return create.watchId() != 0 && watchers.containsKey(create.watchId())
                ? WatchResponse.InvalidWatch.DUPLICATE_ID
                : null;
    }

    private long assignId(long requestedId) {
        if (requestedId != 0) {
            return requestedId;
        }
        while (watchers.containsKey(nextWatchId)) {
            nextWatchId++;
        }
        return nextWatchId++;
    }

    private void remove(Watcher watcher) {
        watcher.offeredRevision = deliveredRevision(watcher);
        if (waitForRight != null && waitForRight.watcher == watcher) {
            waitForRight = null;
        }
        watchers.remove(watcher.watchId);
        byStart.remove(watcher);
        hub.remove(watcher);
        hub.schedule(this);
    }

    /** Sends a response, or queues it behind earlier ones while the sink is full. */
    private void respond(WatchResponse response) {
        if (isSinkFull || !sink.offer(response)) {
            pendingResponses.add(response);
            markBlocked();
        }
    }

    private void markBlocked() {
        isSinkFull = true;
        hub.schedule(this);
    }
}
