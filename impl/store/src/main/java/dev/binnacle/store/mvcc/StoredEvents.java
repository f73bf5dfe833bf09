package dev.binnacle.store.mvcc;

import dev.binnacle.store.CompactedException;
import dev.binnacle.store.FixedSizes;
import dev.binnacle.store.StoredKeys;
import dev.binnacle.store.storage.RecordHead;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Finds the positions of the events of one watch response, and of the previous states of their keys. It reads no value.
 * If few of the watched keys have changed, it merges their histories from the index, so the changes of other keys cost
 * nothing. Otherwise it scans the records in the order of their revisions. One thread uses it.
 */
public final class StoredEvents {
    /** As in etcd. */
    public static final int REVISION_COUNT_MAX = 1_000;

    /** The objects that an event becomes while its response is sent. */
    public static final int OVERHEAD_BYTES = 400;

    private final KeyReader keys;
    private final EventFilter filter;
    private final long from;
    private final long sizeBytesMax;
    private final RecordList changes;
    private final @Nullable RecordList previous;
    private long through;
    private long main;
    private long lastEventRevision;
    private int nextSub;
    private int revisionCount;
    private int recordCount;
    private boolean isComplete;

    private record NextChange(byte[] key, KeyHistory history, int index) {
        static final Comparator<NextChange> ORDER =
                Comparator.comparingLong(NextChange::main).thenComparingInt(NextChange::sub);

        long main() {
            return history.mainOf(index);
        }

        int sub() {
            return history.subOf(index);
        }
    }

    StoredEvents(KeyReader keys, EventFilter filter, long from, long through, long sizeBytesMax) {
        this.keys = keys;
        this.filter = filter;
        this.from = from;
        this.through = through;
        this.sizeBytesMax = sizeBytesMax;
        this.changes = new RecordList(keys.backend(), false);
        this.previous = filter.wantsPrevious() ? new RecordList(keys.backend(), false) : null;
    }

    /**
     * Visits about {@code recordsMax} records, and returns how many keys and records it has visited. A response has
     * only whole revisions, so a large revision needs several calls.
     *
     * @throws CompactedException if a compaction that is newer than the view has removed the first revision
     */
    public int collect(int recordsMax) {
        if (keys.isCompacted(from)) {
            throw new CompactedException();
        }
        int countBefore = recordCount;
        List<NextChange> changed = new ArrayList<>();
        isComplete = true;
        if (recordCount == 0 && findChangedKeys(changed, recordsMax)) {
            merge(changed, recordsMax);
        } else {
            scan(recordsMax);
        }
        return changed.size() + recordCount - countBefore;
    }

    /**
     * @param revisionMin no event precedes it
     * @param visitCount the keys and changes that the search has visited
     */
    public record FirstEvent(long revisionMin, int visitCount) {}

    /**
     * Looks for the first event in the index alone, and collects nothing. The result is exact unless that would take
     * more visits, or the first revision is compacted. Without any event, it names the revision after the last one.
     */
    public FirstEvent findFirst(int visitCountMax) {
        List<NextChange> changed = new ArrayList<>();
        if (from < keys.compactRevision() || !findChangedKeys(changed, visitCountMax)) {
            return new FirstEvent(from, changed.size());
        }
        long first = through + 1;
        int visitCount = changed.size();
        for (NextChange next : changed) {
            KeyHistory history = next.history;
            boolean hasOnlyPuts = history.version() >= history.size() - next.index;
            int end = hasOnlyPuts && !filter.wantsPuts() ? next.index : history.size();
            for (int index = next.index; index < end && history.mainOf(index) < first; index++) {
                if (filter.wants(history.isDeleteAt(index))) {
                    first = history.mainOf(index);
                } else if (++visitCount > visitCountMax) {
                    return new FirstEvent(from, visitCount);
                }
            }
        }
        return new FirstEvent(first, visitCount);
    }

    private boolean findChangedKeys(List<NextChange> changed, int countMax) {
        keys.tree()
                .visitChanged(
                        filter,
                        from,
                        (key, history) -> changed.add(new NextChange(key, history, history.indexAt(from - 1) + 1))
                                && changed.size() <= countMax);
        return changed.size() <= countMax;
    }

    private void merge(List<NextChange> changed, int recordsMax) {
        Queue<NextChange> queue = new PriorityQueue<>(NextChange.ORDER);
        queue.addAll(changed);
        while (!queue.isEmpty() && tryInclude(queue.element().main(), recordsMax)) {
            NextChange next = queue.remove();
            KeyHistory.Change change = next.history.changeAt(next.index);
            if (filter.wants(change.isDelete())) {
                if (!tryIncludeEvent()) {
                    return;
                }
                if (change.isDelete()) {
                    changes.addRecord(change.sub(), new RecordHead(next.key, 0, main, 0, 0, 0));
                } else {
                    changes.addPut(change);
                }
                addPrevious(next.key, change.createRevision());
            }
            if (next.index + 1 < next.history.size()) {
                queue.add(new NextChange(next.key, next.history, next.index + 1));
            }
        }
    }

    private void scan(int recordsMax) {
        long pauseCount = recordCount + 2L * recordsMax;
        keys.backend().scanKeys(Math.max(from, main), nextSub, through, (recordMain, sub, head) -> {
            nextSub = sub;
            isComplete = recordMain != main || recordCount < pauseCount;
            boolean isIncluded = isComplete && tryInclude(recordMain, recordsMax);
            if (isIncluded && filter.keys().contains(head.key()) && filter.wants(head.version() == 0)) {
                if (!tryIncludeEvent()) {
                    return false;
                }
                changes.addRecord(sub, head.version() == 0 ? new RecordHead(head.key(), 0, main, 0, 0, 0) : head);
                addPrevious(head.key(), head.createRevision());
            }
            return isIncluded;
        });
    }

    /** Returns false if the response ends before this record. */
    private boolean tryInclude(long recordMain, int recordsMax) {
        if (recordMain != main) {
            if (recordCount >= recordsMax || recordMain > through) {
                through = Math.min(through, recordMain - 1);
                return false;
            }
            main = recordMain;
        }
        recordCount++;
        return true;
    }

    /** A full response ends just before the next revision with an event, so that it covers as much as it can. */
    private boolean tryIncludeEvent() {
        if (main != lastEventRevision) {
            if (revisionCount == FixedSizes.choose(REVISION_COUNT_MAX, 3) || sizeBytes() >= sizeBytesMax) {
                through = main - 1;
                return false;
            }
            lastEventRevision = main;
            revisionCount++;
        }
        return true;
    }

    private void addPrevious(byte[] key, long createRevision) {
        if (previous != null) {
            KeyHistory.Change before = createRevision == main ? null : keys.putAt(key, main - 1);
            if (before == null) {
                previous.addAbsent();
            } else {
                previous.addPut(before);
            }
        }
    }

    public boolean isComplete() {
        return isComplete;
    }

    /** The last revision that a complete response covers. Until then, the revision that is being read. */
    public long through() {
        return isComplete ? through : main;
    }

    /** The memory that the events take if they are read at once. */
    public long sizeBytes() {
        return (long) changes.size() * OVERHEAD_BYTES
                + changes.messageSizeBytes()
                + (previous == null ? 0 : previous.messageSizeBytes());
    }

    /** The memory that the positions take. */
    public long heapBytes() {
        return changes.heapBytes() + (previous == null ? 0 : previous.heapBytes());
    }

    /** The state of the key after each event. */
    public StoredKeys changes() {
        return changes;
    }

    /** The state of the key before each event; null if they were not requested. */
    public @Nullable StoredKeys previous() {
        return previous;
    }
}
