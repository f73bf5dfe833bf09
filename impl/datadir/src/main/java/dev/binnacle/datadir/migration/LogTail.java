package dev.binnacle.datadir.migration;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Invariant;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The newest entries of a log, and the position that they follow. */
final class LogTail {
    private static final int ENTRY_OVERHEAD_BYTES = 64;

    private final Deque<Entry> entries = new ArrayDeque<>();
    private SnapshotMeta start;
    private long heapBytes;

    LogTail(SnapshotMeta start) {
        this.start = start;
    }

    static long heapBytes(Entry entry) {
        return ENTRY_OVERHEAD_BYTES + (long) entry.payload().length;
    }

    void add(Entry entry) {
        Invariant.check(entry.index() == start.index() + entries.size() + 1, "the translated log has no gaps");
        entries.add(entry);
        heapBytes += heapBytes(entry);
    }

    /** Drops the oldest entries until the others fit, but none after {@code throughIndex}. */
    void shrinkTo(long heapBytesMax, long throughIndex) {
        while (heapBytes > heapBytesMax && start.index() < throughIndex) {
            Entry oldest = entries.remove();
            heapBytes -= heapBytes(oldest);
            Membership membership = oldest.kind() == EntryKind.CONFIGURATION
                    ? start.membership().with(ConfigurationChange.decode(oldest.payload()))
                    : start.membership();
            start = new SnapshotMeta(oldest.index(), oldest.term(), membership);
        }
    }

    SnapshotMeta start() {
        return start;
    }

    long lastTerm() {
        return entries.isEmpty() ? start.term() : entries.getLast().term();
    }

    List<Entry> entries() {
        return List.copyOf(entries);
    }
}
