package dev.binnacle.store.watch;

import dev.binnacle.store.CompactedException;
import dev.binnacle.store.Event;
import dev.binnacle.store.FixedSizes;
import dev.binnacle.store.Invariant;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Turns;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoredEvents;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.watch.WatchResponse.WatchedEvent;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * All watches of one member. Only the applying thread uses it.
 *
 * <p>A synced watcher receives the events of each revision when it is published. It becomes unsynced if its client's
 * sink is full, or if publishing has used up its memory or its slice of work. It then costs nothing until its turn in
 * {@link #catchUp}, which takes connections, their streams and their watchers in turn. Every response contains whole
 * revisions, so a client has always received everything through some revision.
 */
public final class WatchHub {
    /** Between two calls of {@link #catchUp}. The unit is about the work of reading one small record. */
    static final int PUBLISHING_WORK_MAX = 16_384;

    /** Beyond the slice, so that a small write with few watchers is not delayed by the writes before it. */
    private static final int WORK_PER_REVISION_MIN = 64;

    /** The visits of the index with which all requests between two calls of {@link #catchUp} look for their events. */
    static final int SEARCH_VISITS_MAX = 8_192;

    /** Beyond that, so that a watch of a few keys gets the same answer beside any other requests. */
    static final int SEARCH_VISITS_MIN = 64;

    private static final int HELD_PART_COUNT_MAX = 32;
    private static final int READ_BYTES_PER_WORK = 2048;
    private static final int SENT_EVENTS_PER_WORK = 32;
    private static final long RECENT_BYTES_MAX = 64L << 20;

    private final int publishingWorkMax = FixedSizes.choose(PUBLISHING_WORK_MAX, WORK_PER_REVISION_MIN + 2);
    private final IntervalTree synced = new IntervalTree();

    /** The watchers that start after the next revision, by their start. */
    private final NavigableMap<Long, WatcherList> future = new TreeMap<>();

    private final Set<StreamState> streams = new LinkedHashSet<>();
    private final Turns<StreamState> turns = new Turns<>();
    private final List<WatcherGroup> groupsOfEvent = new ArrayList<>();
    private final List<WatcherGroup> groupsOfRevision = new ArrayList<>();
    private final RecentValues recentValues;
    private final WatchHistory history;
    private int unsyncedCount;
    private int unsyncedWithPreviousCount;
    private long heldBytes; // by the revision that is being published
    private long publishingWork;
    private int searchVisitCount;
    private long published;
    private volatile long offeredRevision; // to all synced watchers
    private AuthState rules;
    private Consumer<Runnable> afterGracePeriod = Runnable::run;
    private Runnable onFarStart = () -> {};
    private long compactRevision;

    /**
     * @param view the newest state
     * @param nowNs affects only which previous values are read from memory
     */
    public WatchHub(View view, LongSupplier nowNs) {
        this.recentValues = new RecentValues(Math.min(RECENT_BYTES_MAX, view.responseSizeBytesMax() / 8), nowNs);
        this.history = new WatchHistory(this, recentValues);
        this.published = view.revision();
        this.offeredRevision = published;
        this.rules = view.authState();
    }

    /**
     * Lets a watch whose user lacks the right to its next event wait for that right, instead of ending at once.
     *
     * @param timer runs a task on the applying thread when the wait is over
     */
    public void setGracePeriod(Consumer<Runnable> timer) {
        afterGracePeriod = timer;
    }

    /** @param listener runs whenever {@link #farStarts} may have grown */
    public void onFarStart(Runnable listener) {
        onFarStart = listener;
    }

    /** The start revisions of watchers that are so far ahead that they may belong to another history. */
    public List<Long> farStarts() {
        return future.tailMap(published + ForeignRevisions.DISTANCE_MIN, false).keySet().stream()
                .filter(start -> ForeignRevisions.isFarAhead(start, published))
                .toList();
    }

    /**
     * Cancels the watchers with those of these start revisions that are still far ahead.
     *
     * @param clusterRevision that of a linearizable read, which began after {@link #farStarts} had returned them
     */
    public void endForeignWatches(List<Long> starts, long clusterRevision) {
        for (long start : starts) {
            WatcherList waiting = future.get(start);
            if (waiting != null && ForeignRevisions.isFarAhead(start, clusterRevision)) {
                waiting.forEach(watcher -> watcher.stream.cancelForeign(watcher, clusterRevision));
            }
        }
    }

    /** The memory for the events that all watchers share before their sinks have accepted them. */
    static long heldBytesMax(View view) {
        long partBytes = Math.min(WatchHistory.BATCH_BYTES_MAX, view.partSizeBytes());
        return Math.min(HELD_PART_COUNT_MAX * partBytes, view.responseSizeBytesMax() / 8);
    }

    static long workOfReading(long sizeBytes) {
        return sizeBytes / READ_BYTES_PER_WORK;
    }

    static long workOfSending(int eventCount) {
        return 1L + eventCount / SENT_EVENTS_PER_WORK;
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
        published = revision;
        heldBytes = 0;
        publishingWork = Math.min(publishingWork, publishingWorkMax - WORK_PER_REVISION_MIN);
        for (Event event : events) {
            WatchedEvent withPrevious = addToGroups(event, view);
            // A watcher that is behind now may need this value as well.
            if (events.size() == 1 && !event.isDelete() && (withPrevious != null || unsyncedWithPreviousCount > 0)) {
                recentValues.offer(
                        event.kv(),
                        withPrevious != null ? withPrevious.previous() : RecentValues.indexedPrevious(event, view));
            }
        }
        groupsOfRevision.forEach(this::deliver);
        groupsOfRevision.clear();
        offeredRevision = revision;
        WatcherList starting = future.isEmpty() ? null : future.get(revision + 1);
        if (starting != null) {
            starting.forEach(watcher -> place(watcher, revision + 1));
        }
    }

    /** Returns the event with the previous state of its key, if a watcher has needed that. */
    private @Nullable WatchedEvent addToGroups(Event event, View view) {
        synced.forEach(event.kv().key(), groupsOfEvent::add);
        boolean hasMemory = heldBytes <= heldBytesMax(view);
        WatchedEvent plain = null;
        WatchedEvent withPrevious = null;
        for (WatcherGroup group : groupsOfEvent) {
            if (++publishingWork > publishingWorkMax || !hasMemory) {
                group.forEach(watcher -> place(watcher, published));
            } else if (group.filter.wants(event.isDelete()) && group.filter.wantsPrevious()) {
                withPrevious = withPrevious != null ? withPrevious : hold(event, recentValues.previousOf(event, view));
                add(group, withPrevious);
            } else if (group.filter.wants(event.isDelete())) {
                plain = plain != null ? plain : hold(event, null);
                add(group, plain);
            }
        }
        groupsOfEvent.clear();
        return withPrevious;
    }

    private WatchedEvent hold(Event event, @Nullable MvccKeyValue previous) {
        WatchedEvent watched = new WatchedEvent(event, previous);
        heldBytes += watched.sizeBytes() + StoredEvents.OVERHEAD_BYTES;
        publishingWork += previous == null ? 0 : workOfReading(previous.value().length);
        return watched;
    }

    private void add(WatcherGroup group, WatchedEvent event) {
        if (group.events.isEmpty()) {
            group.events = new ArrayList<>(1);
            groupsOfRevision.add(group);
        }
        group.events.add(event);
    }

    private void deliver(WatcherGroup group) {
        List<WatchedEvent> events = group.events;
        group.events = List.of();
        group.forEach(watcher -> {
            publishingWork += workOfSending(events.size());
            if (publishingWork > publishingWorkMax
                    || !watcher.mayGet(published) // it is cancelled in its turn
                    || !watcher.stream.tryDeliver(
                            watcher, new WatchResponse.Events(watcher.watchId, published, events))) {
                place(watcher, published);
            }
        });
    }

    /**
     * Does one slice of the work that is left: about that of reading {@code recordsMax} records. Call it after each
     * batch of revisions, and after each call of a stream.
     *
     * @return whether more can be done with this view
     */
    public boolean catchUp(View view, int recordsMax) {
        return catchUp(view, view.compactRevision(), recordsMax);
    }

    /** As above. Watchers that a compaction has overtaken go on with the history that is still kept. */
    public boolean catchUp(View newest, long keptRevision, int recordsMax) {
        View view = newest.withHistoryFrom(keptRevision);
        compactRevision = newest.compactRevision();
        publishingWork = 0;
        searchVisitCount = 0;
        if (view.revision() < published) {
            return false;
        }
        try {
            history.resume(view, recordsMax);
            for (long work = 0; work < recordsMax && !turns.isEmpty(); ) {
                StreamState stream = turns.first();
                work += stream.takeTurn(watcher -> history.serve(watcher, view, recordsMax));
                turns.remove(stream.connection(), stream);
                schedule(stream);
            }
        } catch (CompactedException e) {
            return false; // the next view shows which watchers to cancel
        }
        if (unsyncedCount == 0) {
            history.clear();
        }
        return !turns.isEmpty();
    }

    /**
     * Whether the next step of a compaction would take events from a client that reads. The member works in slices and
     * turns, and its own delay must not cancel a watch.
     */
    public boolean needsHistoryOf(KeySpace store) {
        long revision = store.nextKeptRevision();
        return revision > store.keptRevision()
                && unsyncedCount > 0
                && streams.stream().anyMatch(stream -> stream.awaits(revision));
    }

    /** Watchers that have not received all published events. */
    public int slowWatcherCount() {
        return unsyncedCount;
    }

    /** Called once per progress interval: sends progress to idle watchers that requested it. */
    public void sendProgress() {
        streams.forEach(StreamState::sendProgress);
    }

    /**
     * Called for each change of users or roles, before any later revision is published. It ends no watch: one that has
     * lost its right ends instead of getting a later event, unless the right is back by then.
     */
    public void rulesChanged(AuthState newRules) {
        rules = newRules;
        streams.forEach(stream -> stream.judge(newRules));
    }

    /** Called after an installed snapshot has replaced the state. Watchers continue from their next revision. */
    public void snapshotInstalled(View view) {
        rulesChanged(view.authState());
        Invariant.check(
                view.revision() >= published,
                "an installed snapshot is not older than the published revision",
                published,
                view.revision());
        long firstMissed = published + 1;
        published = view.revision();
        history.clear();
        for (StreamState stream : streams) {
            for (Watcher watcher : stream.watchers()) {
                place(watcher, watcher.list instanceof WatcherGroup ? firstMissed : watcher.nextRevision);
            }
        }
        offeredRevision = published;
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

    /** From here a client can watch again. */
    long compactRevision() {
        return compactRevision;
    }

    /** The last published revision. */
    long publishedRevision() {
        return published;
    }

    /** The last revision whose events the sinks of all synced watchers have accepted. Any thread. */
    long offeredRevision() {
        return offeredRevision;
    }

    AuthState rules() {
        return rules;
    }

    void afterGracePeriod(Runnable task) {
        afterGracePeriod.accept(task);
    }

    /** The revision for response headers: the last applied one, even if it is not published yet. */
    long headerRevision(View view) {
        return Math.max(published, view.revision());
    }

    /** Moves an unsynced watcher past the revisions in which it has no events, if a short search can tell them. */
    void skipToNextEvent(Watcher watcher, View view) {
        if (watcher.isUnsynced() && view.revision() >= published) {
            StoredEvents.FirstEvent first = view.events(watcher.filter, watcher.nextRevision, published, 1)
                    .findFirst(Math.max(SEARCH_VISITS_MIN, SEARCH_VISITS_MAX - searchVisitCount));
            searchVisitCount = Math.min(SEARCH_VISITS_MAX, searchVisitCount + first.visitCount());
            place(watcher, first.revisionMin());
        }
    }

    /** Moves the watcher to the end of the list for its next revision. */
    void place(Watcher watcher, long nextRevision) {
        remove(watcher);
        watcher.nextRevision = nextRevision;
        watcher.offeredRevision = nextRevision == published + 1 ? Watcher.SYNCED : nextRevision - 1;
        if (nextRevision <= published) {
            watcher.stream.unsynced.add(watcher);
            countUnsynced(watcher, 1);
        } else if (nextRevision == published + 1) {
            synced.add(watcher);
        } else {
            future.computeIfAbsent(nextRevision, start -> new WatcherList()).add(watcher);
            if (ForeignRevisions.isFarAhead(nextRevision, published)) {
                onFarStart.run();
            }
        }
        schedule(watcher.stream);
    }

    void remove(Watcher watcher) {
        WatcherList list = watcher.list;
        if (list == null) {
            return;
        }
        list.remove(watcher);
        if (list == watcher.stream.unsynced) {
            countUnsynced(watcher, -1);
        } else if (list.isEmpty() && list instanceof WatcherGroup group) {
            synced.remove(group);
        } else if (list.isEmpty()) {
            future.remove(watcher.nextRevision);
        }
    }

    private void countUnsynced(Watcher watcher, int change) {
        unsyncedCount += change;
        unsyncedWithPreviousCount += watcher.filter.wantsPrevious() ? change : 0;
    }

    /** Must follow each change of {@link StreamState#hasWork}. */
    void schedule(StreamState stream) {
        if (stream.hasWork()) {
            turns.add(stream.connection(), stream);
        } else {
            turns.remove(stream.connection(), stream);
        }
    }

    void streamClosed(StreamState stream) {
        streams.remove(stream);
    }
}
