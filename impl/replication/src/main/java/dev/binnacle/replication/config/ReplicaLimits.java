package dev.binnacle.replication.config;

import dev.binnacle.raft.RaftConfig;

/**
 * What the commands of clients may take in the memory of replication. Beyond a limit requests are refused, followers
 * read the log from disk, and a leader waits for a follower.
 *
 * @param queuedCountMax requests that wait for the core, for the state machine, or in one waiting list; a power of two.
 *     Twice as many proposals may be pending
 * @param unappliedSizeBytesMax entries of the log that are not applied yet, from the clients of all members
 * @param logSizeBytesMax entries of the log in memory
 * @param inflightSizeBytesMax entries on their way to one follower
 * @param ringSizeBytes the ring buffer to the log, outside the heap; a power of two
 */
public record ReplicaLimits(
        int queuedCountMax,
        long unappliedSizeBytesMax,
        long logSizeBytesMax,
        long inflightSizeBytesMax,
        int ringSizeBytes) {
    /**
     * Committed entries that may wait to be applied while proposals are accepted: etcd's maxGapBetweenApplyAndCommit.
     */
    public int unappliedCountMax() {
        return Math.min(5_000, queuedCountMax);
    }

    /** Entries between two compactions of the log. A start loads those after the last one. */
    public long compactionIntervalBytes() {
        return logSizeBytesMax / 4;
    }

    public RaftConfig.Limits raftLimits() {
        RaftConfig.Limits defaults = RaftConfig.Limits.DEFAULT;
        return new RaftConfig.Limits(
                defaults.appendSizeBytesMax(),
                defaults.inflightCountMax(),
                inflightSizeBytesMax,
                defaults.snapshotChunkSizeBytesMax(),
                unappliedSizeBytesMax,
                logSizeBytesMax);
    }
}
