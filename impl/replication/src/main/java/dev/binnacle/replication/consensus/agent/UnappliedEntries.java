package dev.binnacle.replication.consensus.agent;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.Invariant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The size of the committed entries that the state machine has not applied yet. Consensus thread only. */
final class UnappliedEntries {
    private final Deque<EntryBatch> batches = new ArrayDeque<>();
    private final long sizeBytesMax;
    private long sizeBytes;

    private record EntryBatch(long lastIndex, long sizeBytes) {}

    UnappliedEntries(long sizeBytesMax) {
        this.sizeBytesMax = sizeBytesMax;
    }

    void add(List<Entry> entries) {
        long batchBytes = 0;
        for (Entry entry : entries) {
            batchBytes += entry.sizeBytes();
        }
        batches.add(new EntryBatch(entries.getLast().index(), batchBytes));
        sizeBytes += batchBytes;
    }

    /** The state machine has applied the log up to {@code appliedIndex}. */
    void removeThrough(long appliedIndex) {
        EntryBatch first = batches.peek();
        while (first != null && first.lastIndex() <= appliedIndex) {
            batches.remove();
            sizeBytes -= first.sizeBytes();
            Invariant.check(batches.isEmpty() == (sizeBytes == 0), "exactly the unapplied entries are counted");
            first = batches.peek();
        }
    }

    /** Whether the state machine is too far behind. */
    boolean isFull() {
        return sizeBytes > sizeBytesMax;
    }
}
