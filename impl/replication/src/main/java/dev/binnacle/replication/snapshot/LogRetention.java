package dev.binnacle.replication.snapshot;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The entries that the log keeps for the followers that receive a snapshot. Thread-safe. */
final class LogRetention {
    private final long durationNs;
    private final Map<Long, RetainedEntries> retained = new ConcurrentHashMap<>(); // by follower

    private record RetainedEntries(long afterIndex, long untilNs) {}

    /** @param durationNs for which a transfer may make no progress */
    LogRetention(long durationNs) {
        this.durationNs = durationNs;
    }

    void onSnapshotOpened(long followerId, long index, long nowNs) {
        retained.put(followerId, new RetainedEntries(index, nowNs + durationNs));
    }

    /** The first chunk is not progress: a follower without disk space requests it again and again. */
    void onChunkRequested(long followerId, long index, long offset, long nowNs) {
        if (offset > 0) {
            retained.put(followerId, new RetainedEntries(index, nowNs + durationNs));
        }
    }

    /** {@link Long#MAX_VALUE} if no entry must be kept. */
    long retainedAfterIndex(long nowNs) {
        retained.values().removeIf(entries -> entries.untilNs - nowNs <= 0);
        return retained.values().stream()
                .mapToLong(RetainedEntries::afterIndex)
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
