package dev.binnacle.wal.log;

import dev.binnacle.wal.format.BufferSizes;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Where the entries of the log are in its segments. Entries that were written one after the other form a run, of which
 * only the first has a position here; a new run begins after {@link #RUN_BYTES}. One thread changes the positions, any
 * thread may read those of entries that are not replaced any more.
 */
final class EntryPositions {
    private static final int RUN_BYTES = 64 << 10;

    private final int runBytes = BufferSizes.choose(RUN_BYTES, 128);
    private final ConcurrentSkipListMap<Long, EntryPosition> runs = new ConcurrentSkipListMap<>(); // by first index
    private long lastIndex;
    private EntryPosition lastRun = new EntryPosition(0, 0);

    /** @param offset at or before the first byte of the entry, and after any earlier entry */
    private record EntryPosition(long segment, long offset) {}

    /**
     * Consecutive entries, all in one segment.
     *
     * @param offset at or before the first byte of the first one
     */
    record EntryRun(long segment, long offset, long lastIndex) {}

    /** The entry was written at this position, and replaces all entries from its index on. */
    void add(long index, long segment, long offset) {
        boolean isInLastRun =
                index == lastIndex + 1 && segment == lastRun.segment() && offset - lastRun.offset() < runBytes;
        lastIndex = index;
        if (!isInLastRun) {
            runs.tailMap(index).clear();
            lastRun = new EntryPosition(segment, offset);
            runs.put(index, lastRun);
        }
    }

    /** The segments up to this one were deleted. */
    void removeThrough(long segment) {
        runs.values().removeIf(run -> run.segment() <= segment);
    }

    /** Returns the run that has the entry at {@code index}, or null if the log begins after it. */
    @Nullable
    EntryRun runOf(long index) {
        Map.Entry<Long, EntryPosition> run = runs.floorEntry(index);
        if (run == null) {
            return null;
        }
        Long next = runs.higherKey(run.getKey());
        return new EntryRun(
                run.getValue().segment(), run.getValue().offset(), next == null ? Long.MAX_VALUE : next - 1);
    }
}
