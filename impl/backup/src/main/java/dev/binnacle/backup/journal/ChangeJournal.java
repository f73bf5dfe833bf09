package dev.binnacle.backup.journal;

import dev.binnacle.backend.file.Revision;
import dev.binnacle.backup.format.EffectVisitor;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TableChange;
import dev.binnacle.store.FixedSizes;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.StorageBackend;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The changes since the newest point that is known to be in the backup. Records stay in the database, so the journal
 * has only what cannot be read there later: changes of tables, the times of points, and the records that a compaction
 * has removed. When these exceed the limit, it forgets some. Thread-safe; no method waits for a disk under the
 * lock.
 */
public final class ChangeJournal {
    private static final int ITEM_OVERHEAD_BYTES = 150;
    private static final int POINTS_MAX = 1 << 16;
    private static final long POINT_DISTANCE_MS = 10;
    private static final int READ_BYTES_MAX = 1 << 20;

    private final long sizeBytesMax;
    private final Deque<TableChange> tableChanges = new ArrayDeque<>();
    private final NavigableMap<Revision, MvccKeyValue> keptRecords = new TreeMap<>();
    private final Deque<Applied> points = new ArrayDeque<>();
    private @Nullable StorageBackend database;
    private @Nullable Point newest;
    private long sizeBytes;
    private long pointSinceMs;
    private long resetCount;

    // It has all changes after this index and this revision.
    private long startIndex;
    private long startRevision;

    /** A point, and when it was added on the monotonic clock. */
    private record Applied(Point point, long atMs) {}

    /** Compares the time of a point with another clock. */
    public interface TimeCheck {
        /** Returns the point as it is shipped. */
        Point check(Point point, long monotonicMs);
    }

    /** What a file of changes is made of. */
    private record Pending(List<Applied> points, Deque<TableChange> tableChanges, long resetCount) {}

    public ChangeJournal(long sizeBytesMax) {
        this.sizeBytesMax = sizeBytesMax;
    }

    // ---- the thread that applies changes

    /** @param records has those after {@code revision}; null if all records are passed to {@link #keep} */
    public synchronized void reset(long index, long revision, @Nullable StorageBackend records) {
        tableChanges.clear();
        keptRecords.clear();
        points.clear();
        sizeBytes = 0;
        resetCount++;
        startIndex = index;
        startRevision = revision;
        database = records;
        newest = null;
    }

    /** Whether the record must be passed to {@link #keep} before it is removed from the database. */
    public synchronized boolean needs(long revision) {
        return revision >= startRevision;
    }

    public synchronized void keep(int sub, MvccKeyValue record) {
        if (keptRecords.put(new Revision(record.modRevision(), sub), record) == null) {
            sizeBytes += sizeOf(record);
        }
        while (sizeBytes > sizeBytesMax && database != null && !keptRecords.isEmpty()) {
            // The oldest are most likely in the backup already.
            startRevision = Math.max(startRevision, keptRecords.firstKey().main() + 1);
            dropRecordsBefore(startRevision);
        }
    }

    public synchronized void add(TableChange change) {
        tableChanges.add(change);
        sizeBytes += ITEM_OVERHEAD_BYTES + change.sizeBytes();
        if (sizeBytes > sizeBytesMax && database != null) {
            startIndex = change.index();
            dropTableChangesThrough(startIndex);
        }
    }

    /** All changes through this point were passed on. Of points that are close in time, only the last is kept. */
    public synchronized void add(Point point, long monotonicMs) {
        if (newest != null && point.index() <= newest.index()) {
            return;
        }
        if (!points.isEmpty()
                && Math.abs(point.timeMs() - pointSinceMs) < POINT_DISTANCE_MS
                && points.getLast().point.timing() == point.timing()) {
            points.removeLast();
        } else {
            pointSinceMs = point.timeMs();
        }
        if (points.size() >= POINTS_MAX) {
            for (int remaining = POINTS_MAX / 2; remaining > 0; remaining--) {
                points.remove();
                Applied second = points.remove();
                points.add(new Applied(second.point.with(Point.Timing.LATE), second.atMs));
            }
        }
        points.add(new Applied(point, monotonicMs));
        newest = point;
    }

    /** Whether it should be shipped or released soon, so that it forgets nothing. */
    public synchronized boolean isHalfFull() {
        return sizeBytes > sizeBytesMax / 2 || points.size() > POINTS_MAX / 2;
    }

    /** Without a database, the journal forgets nothing, and its writer must pause while this is true. */
    public synchronized boolean isFull() {
        return sizeBytes > sizeBytesMax;
    }

    synchronized long startIndex() {
        return startIndex;
    }

    // ---- the thread that ships them

    public synchronized @Nullable Point newest() {
        return newest;
    }

    /** When the oldest change was made that is not released, on the monotonic clock; empty if there is none. */
    public synchronized OptionalLong oldestAtMs() {
        return points.isEmpty() ? OptionalLong.empty() : OptionalLong.of(points.element().atMs);
    }

    /** Of the oldest point that is not released; {@link Long#MAX_VALUE} if there is none. */
    public synchronized long oldestIndex() {
        return points.isEmpty() ? Long.MAX_VALUE : points.element().point.index();
    }

    public synchronized boolean hasChangesAfter(Point point) {
        return point.index() >= startIndex && point.revision() >= startRevision;
    }

    /** The backup has everything through this point. */
    public synchronized void release(Point point) {
        startIndex = Math.max(startIndex, point.index());
        startRevision = Math.max(startRevision, point.revision());
        dropTableChangesThrough(startIndex);
        dropRecordsBefore(startRevision);
        while (!points.isEmpty() && points.element().point.index() <= point.index()) {
            points.remove();
        }
    }

    private void dropTableChangesThrough(long index) {
        while (!tableChanges.isEmpty() && tableChanges.element().index() <= index) {
            sizeBytes -= ITEM_OVERHEAD_BYTES + tableChanges.remove().sizeBytes();
        }
    }

    private void dropRecordsBefore(long revision) {
        Map<Revision, MvccKeyValue> dropped = keptRecords.headMap(new Revision(revision, 0));
        dropped.values().forEach(record -> sizeBytes -= sizeOf(record));
        dropped.clear();
    }

    private static long sizeOf(MvccKeyValue record) {
        return (long) ITEM_OVERHEAD_BYTES + record.key().length + record.value().length;
    }

    /** The first record of a revision, or null if it is gone. */
    public @Nullable MvccKeyValue firstRecordOf(long revision) {
        return read(new Revision(revision, 0));
    }

    /** A record is kept before it is removed, so this order finds it in one of the two places. */
    private @Nullable MvccKeyValue read(Revision at) {
        StorageBackend records = database();
        MvccKeyValue stored = records == null ? null : records.read(at.main(), at.sub());
        return stored != null ? stored : kept(at, at.next()).get(at);
    }

    private synchronized @Nullable StorageBackend database() {
        return database;
    }

    private synchronized NavigableMap<Revision, MvccKeyValue> kept(Revision from, Revision before) {
        return new TreeMap<>(keptRecords.subMap(from, before));
    }

    /**
     * Passes on the changes after {@code from}, point by point, until there are no more or {@code isEnough}. A
     * point at which the clock steps back is passed on alone, so that the names of files show the step.
     *
     * @param throughIndex no later point is passed on
     * @return the last point
     * @throws IOException also if the journal has forgotten some of them in the meantime
     */
    public Point copy(Point from, long throughIndex, TimeCheck times, EffectVisitor target, BooleanSupplier isEnough)
            throws IOException {
        Pending pending = pendingAfter(from, throughIndex);
        RecordQueue records = new RecordQueue(
                from.revision(),
                pending.points.isEmpty() ? 0 : pending.points.getLast().point.revision());
        Point reached = from;
        for (Applied applied : pending.points) {
            Point point = times.check(applied.point, applied.atMs);
            boolean stepsBack = point.stepsBackFrom(reached);
            if (stepsBack && reached.index() > from.index()) {
                break;
            }
            records.passOn(point.revision(), target);
            while (!pending.tableChanges.isEmpty()
                    && pending.tableChanges.element().index() <= point.index()) {
                target.onTableChange(pending.tableChanges.remove());
            }
            target.onPoint(point);
            reached = point;
            if (stepsBack || isEnough.getAsBoolean()) {
                break;
            }
        }
        requireComplete(from, pending, records.revision == reached.revision());
        return reached;
    }

    private synchronized Pending pendingAfter(Point from, long throughIndex) {
        return new Pending(
                points.stream()
                        .filter(each -> each.point.index() > from.index() && each.point.index() <= throughIndex)
                        .toList(),
                tableChanges.stream()
                        .filter(change -> change.index() > from.index())
                        .collect(Collectors.toCollection(ArrayDeque::new)),
                resetCount);
    }

    private synchronized void requireComplete(Point from, Pending pending, boolean hadRecords) throws IOException {
        if (!hadRecords && pending.resetCount == resetCount) {
            startRevision = Math.max(startRevision, from.revision() + 1);
        }
        if (pending.resetCount != resetCount || !hasChangesAfter(from)) {
            throw new IOException("this member no longer has the changes after " + from.describe());
        }
    }

    /** Reads records in pieces, so that no read of the database stays open while the target is slow. */
    private final class RecordQueue {
        private final long throughRevision;
        private final NavigableMap<Revision, MvccKeyValue> waiting = new TreeMap<>();
        private Revision unread;
        private long revision; // all through this one were passed on without a hole

        RecordQueue(long afterRevision, long throughRevision) {
            this.throughRevision = throughRevision;
            this.revision = afterRevision;
            this.unread = new Revision(afterRevision + 1, 0);
        }

        void passOn(long through, EffectVisitor target) throws IOException {
            while (waiting.isEmpty()
                    ? unread.main() <= through
                    : waiting.firstKey().main() <= through) {
                Map.Entry<Revision, MvccKeyValue> next = waiting.pollFirstEntry();
                if (next == null) {
                    readPiece();
                } else {
                    revision += next.getKey().main() == revision + 1
                                    && next.getKey().sub() == 0
                            ? 1
                            : 0;
                    target.onRecord(next.getKey().sub(), next.getValue());
                }
            }
        }

        private void readPiece() {
            long[] pieceBytes = {0};
            if (unread.sub() > 0) { // a scan begins only at the start of a revision
                while (unread.sub() > 0 && pieceBytes[0] < readBytesMax()) {
                    MvccKeyValue record = read(unread);
                    if (record != null) {
                        waiting.put(unread, record);
                        pieceBytes[0] += sizeOf(record);
                    }
                    unread = record == null ? new Revision(unread.main() + 1, 0) : unread.next();
                }
                return;
            }
            StorageBackend records = database();
            if (records != null) {
                records.scan(unread.main(), throughRevision, (main, sub, record) -> {
                    waiting.put(new Revision(main, sub), record);
                    pieceBytes[0] += sizeOf(record);
                    return pieceBytes[0] < readBytesMax();
                });
            }
            Revision end = pieceBytes[0] < readBytesMax()
                    ? new Revision(throughRevision + 1, 0)
                    : waiting.lastKey().next();
            waiting.putAll(kept(unread, end));
            unread = end;
        }
    }

    private static int readBytesMax() {
        return FixedSizes.choose(READ_BYTES_MAX, 1);
    }
}
