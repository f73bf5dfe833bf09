package dev.binnacle.node.snapshot;

import org.jspecify.annotations.Nullable;

/** The entries that the log keeps for a follower that receives a snapshot. Thread-safe. */
final class LogRetention {
    private final long durationNs;
    private volatile @Nullable RetainedEntries retained;

    private record RetainedEntries(long afterIndex, long untilNs) {}

    /** @param durationNs for which a transfer may make no progress */
    LogRetention(long durationNs) {
        this.durationNs = durationNs;
    }

    void onSnapshotOpened(long index, long nowNs) {
        retained = new RetainedEntries(index, nowNs + durationNs);
    }

    /** The first chunk is not progress: a follower without disk space requests it again and again. */
    void onChunkRequested(long index, long offset, long nowNs) {
        if (offset > 0) {
            retained = new RetainedEntries(index, nowNs + durationNs);
        }
    }

    /** {@link Long#MAX_VALUE} if no entry must be kept. */
    long retainedAfterIndex(long nowNs) {
        RetainedEntries current = retained;
        return current != null && current.untilNs - nowNs > 0 ? current.afterIndex : Long.MAX_VALUE;
    }
}
