package dev.binnacle.backend;

import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.backend.file.Revision;

/**
 * The end of a log entry among the buffered writes. A commit always ends at a boundary. The counters include all writes
 * since the backend was opened, so the difference of two boundaries describes the writes between them.
 *
 * <p>A large entry has further boundaries within it, which repeat the position and the last record of the entry before.
 */
final class EntryBoundary extends BufferedWrite {
    private final long sequence;
    private final AppliedPosition applied;
    private final Revision lastRecord;
    private final long writeCount;
    private final long sizeBytes;
    private final long appendedBytes;

    /** The boundary that represents the contents of the opened database. */
    static EntryBoundary initial(StoredState state) {
        return new EntryBoundary(0, state.applied(), state.lastRecord(), 0, 0, 0);
    }

    EntryBoundary(
            long sequence,
            AppliedPosition applied,
            Revision lastRecord,
            long writeCount,
            long sizeBytes,
            long appendedBytes) {
        this.sequence = sequence;
        this.applied = applied;
        this.lastRecord = lastRecord;
        this.writeCount = writeCount;
        this.sizeBytes = sizeBytes;
        this.appendedBytes = appendedBytes;
    }

    AppliedPosition applied() {
        return applied;
    }

    /** Of the complete entries. */
    Revision lastRecord() {
        return lastRecord;
    }

    long sequence() {
        return sequence;
    }

    long sizeBytes() {
        return sizeBytes;
    }

    /** The stored size of the appended records. */
    long appendedBytes() {
        return appendedBytes;
    }

    boolean isAfter(EntryBoundary other) {
        return sequence > other.sequence;
    }

    long writesSince(EntryBoundary earlier) {
        return writeCount - earlier.writeCount;
    }

    long bytesSince(EntryBoundary earlier) {
        return sizeBytes - earlier.sizeBytes;
    }

    @Override
    void writeTo(Commit commit) {
        // A commit stores only the last boundary of a group.
    }

    @Override
    void evictFrom(WriteBuffer buffer) {
        // The maps for readers contain no boundaries.
    }
}
