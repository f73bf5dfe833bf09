package dev.binnacle.store.watch;

import dev.binnacle.store.Event;
import dev.binnacle.store.FixedSizes;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.StoredKeys;
import dev.binnacle.store.mvcc.EventFilter;
import dev.binnacle.store.mvcc.StoredEvents;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.watch.WatchResponse.WatchedEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the history for unsynced watchers, one response at a time. It keeps the latest batches, because watchers of the
 * same filter tend to fall behind together. Its methods return their work, in records.
 */
final class WatchHistory {
    /** Above this size, a response ends before the next revision. */
    static final int BATCH_BYTES_MAX = 512 << 10;

    private static final int KEPT_COUNT_MAX = 32;
    private static final byte[] NO_VALUE = {};

    private final WatchHub hub;
    private final RecentValues recentValues;
    private final Deque<Batch> kept = new ArrayDeque<>(); // the newest first
    private long keptBytes;
    private long compactRevision;
    private long keptRevision;

    /** The latest batch of positions. It can be large, so there is only this one, or else {@link #unfinished}. */
    private @Nullable Batch positions;

    private @Nullable Reading unfinished;

    private record Reading(Watcher watcher, long from, long to, StoredEvents stored) {
        boolean hasReachedEnd() {
            return stored.through() >= to;
        }
    }

    /**
     * All events of a filter in the revisions {@code from} through {@code through}. It keeps no view in memory.
     *
     * @param wasNewest whether it ends only because no later revision was published. A watcher that was created after
     *     a later one reads anew, so that the header of its response lets it resume from as late a revision as possible
     * @param large replaces {@code events} if they do not fit into the memory
     */
    private record Batch(
            EventFilter filter,
            long from,
            long through,
            boolean wasNewest,
            long sizeBytes,
            List<WatchedEvent> events,
            WatchResponse.@Nullable LargeEvents large) {
        boolean serves(Watcher watcher) {
            return from <= watcher.nextRevision
                    && watcher.nextRevision <= (large == null ? through : from)
                    && !(wasNewest && through < watcher.createdRevision)
                    && filter.compareTo(watcher.filter) == 0;
        }

        /** Null if the watcher has no events here. */
        WatchResponse.@Nullable WithEvents responseFor(Watcher watcher) {
            if (large != null) {
                return new WatchResponse.LargeEvents(watcher.watchId, through, large.changes(), large.previous());
            }
            int first = watcher.nextRevision == from ? 0 : events.size();
            while (first > 0 && events.get(first - 1).event().kv().modRevision() >= watcher.nextRevision) {
                first--;
            }
            // A view of the list would keep the earlier events in memory.
            List<WatchedEvent> own = first == 0 ? events : List.copyOf(events.subList(first, events.size()));
            return own.isEmpty() ? null : new WatchResponse.Events(watcher.watchId, through, own);
        }
    }

    WatchHistory(WatchHub hub, RecentValues recentValues) {
        this.hub = hub;
        this.recentValues = recentValues;
    }

    void clear() {
        kept.clear();
        keptBytes = 0;
        positions = null;
        unfinished = null;
    }

    /** Begins a slice: forgets what a compaction has outdated, and goes on with a large revision. */
    void resume(View view, int recordsMax) {
        Reading reading = unfinished;
        // A reading from before a compaction cannot use the history that is kept, so it must begin again.
        if (hub.compactRevision() != compactRevision || view.compactRevision() != keptRevision) {
            compactRevision = hub.compactRevision();
            keptRevision = view.compactRevision();
            clear();
            reading = reading != null && reading.from > compactRevision ? reading : null;
        }
        unfinished = null;
        if (reading != null && reading.watcher.isUnsynced() && reading.watcher.nextRevision == reading.from) {
            read(reading, view, recordsMax);
        }
    }

    /** Gives the watcher its next response, unless that has to wait for the reading of a large revision. */
    long serve(Watcher watcher, View view, int recordsMax) {
        long from = watcher.nextRevision;
        if (from < view.compactRevision()) {
            watcher.stream.cancelCompacted(watcher, hub.compactRevision());
            return 1;
        }
        if (positions != null && positions.serves(watcher)) {
            return deliver(positions, watcher);
        }
        for (Batch batch : kept) {
            if (batch.serves(watcher)) {
                return deliver(batch, watcher);
            }
        }
        if (unfinished != null && unfinished.from == from && unfinished.watcher.filter.compareTo(watcher.filter) == 0) {
            hub.place(watcher, from);
            return 1L + recordsMax / KEPT_COUNT_MAX;
        }
        long sizeBytesMax = Math.min(BATCH_BYTES_MAX, 1 + WatchHub.heldBytesMax(view) / 2);
        long to = hub.publishedRevision();
        return read(
                new Reading(watcher, from, to, view.events(watcher.filter, from, to, sizeBytesMax)), view, recordsMax);
    }

    private long read(Reading reading, View view, int recordsMax) {
        Watcher watcher = reading.watcher;
        long work = 1L + reading.stored.collect(recordsMax);
        if (reading.stored.heapBytes() > view.responseSizeBytesMax()) {
            watcher.stream.cancelOversized(watcher, reading.stored.through());
        } else if (reading.stored.isComplete()) {
            Batch batch = keep(reading, view);
            work += WatchHub.workOfReading(batch.sizeBytes) + deliver(batch, watcher);
        } else {
            hub.place(watcher, reading.from);
            positions = null;
            unfinished = unfinished == null ? reading : unfinished; // a second one begins again in a later turn
        }
        return work;
    }

    private Batch keep(Reading reading, View view) {
        StoredEvents stored = reading.stored;
        EventFilter filter = reading.watcher.filter;
        long heldBytesMax = WatchHub.heldBytesMax(view);
        if (stored.sizeBytes() > Math.max(heldBytesMax, Math.min(BATCH_BYTES_MAX, view.partSizeBytes()))) {
            var large = new WatchResponse.LargeEvents(0, 0, stored.changes(), stored.previous());
            positions = new Batch(filter, reading.from, stored.through(), reading.hasReachedEnd(), 0, List.of(), large);
            return positions;
        }
        keptBytes += stored.sizeBytes();
        while (!kept.isEmpty() && (keptBytes > heldBytesMax || kept.size() == FixedSizes.choose(KEPT_COUNT_MAX, 2))) {
            keptBytes -= kept.removeLast().sizeBytes;
        }
        List<WatchedEvent> events = readEvents(stored, view);
        kept.addFirst(new Batch(
                filter, reading.from, stored.through(), reading.hasReachedEnd(), stored.sizeBytes(), events, null));
        return kept.getFirst();
    }

    private List<WatchedEvent> readEvents(StoredEvents stored, View view) {
        List<Event> events = stored.changes().read(0, stored.changes().size()).stream()
                .map(WatchHistory::eventOf)
                .toList();
        StoredKeys positions = stored.previous();
        if (positions == null) {
            return events.stream().map(event -> new WatchedEvent(event, null)).toList();
        }
        List<@Nullable MvccKeyValue> previous = readPrevious(events, positions, view);
        return IntStream.range(0, events.size())
                .mapToObj(index -> new WatchedEvent(events.get(index), previous.get(index)))
                .toList();
    }

    /** The states that exist and are not in memory are read together, as far as they follow each other. */
    private List<@Nullable MvccKeyValue> readPrevious(List<Event> events, StoredKeys positions, View view) {
        List<@Nullable MvccKeyValue> states = new ArrayList<>(events.size());
        for (int index = 0; index < events.size(); index++) {
            boolean exists = positions.messageSizeBytes(index) > 0;
            MvccKeyValue recent = exists ? recentValues.takePreviousOf(events.get(index), view) : null;
            if (!exists || recent != null) {
                states.addAll(positions.read(states.size(), index));
                states.add(recent);
            }
        }
        states.addAll(positions.read(states.size(), events.size()));
        return states;
    }

    private static Event eventOf(MvccKeyValue record) {
        return EtcdRecordCodec.isTombstone(record)
                ? new Event(true, new MvccKeyValue(record.key(), 0, record.modRevision(), 0, NO_VALUE, 0))
                : new Event(false, record);
    }

    /** A watcher whose response is refused stays the next one of its stream. */
    private long deliver(Batch batch, Watcher watcher) {
        WatchResponse.WithEvents response = batch.responseFor(watcher);
        if (response == null || watcher.stream.tryDeliver(watcher, response)) {
            hub.place(watcher, batch.through + 1);
        }
        return WatchHub.workOfSending(
                batch.large == null
                        ? batch.events.size()
                        : batch.large.changes().size());
    }
}
