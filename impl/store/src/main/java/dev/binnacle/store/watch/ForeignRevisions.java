package dev.binnacle.store.watch;

import dev.binnacle.store.mvcc.RestoredRevision;

/**
 * Tells the revisions that belong to another history of this store. A restore raises the revision by far more than
 * clients write, so a client that has seen the restored store is that far ahead once the restore is undone.
 */
final class ForeignRevisions {
    /** Two restores that are a second apart differ by this much. No revision that is nearer is foreign. */
    static final long DISTANCE_MIN = 100_000;

    /** A hundredth of the usual bump, for revisions that no clock has given. */
    private static final long BUMPED_DISTANCE_MIN = RestoredRevision.USUAL_BUMP / 100;

    /** No restore gets this far. The gRPC proxy of etcd watches from beyond, only to learn that the leader is lost. */
    private static final long REVISION_MAX = Long.MAX_VALUE / 2;

    private ForeignRevisions() {}

    /** Proves nothing unless {@code current} is the revision of the cluster, and not that of a member that lags. */
    static boolean isFarAhead(long revision, long current) {
        long distanceMin = RestoredRevision.isFromClock(revision) ? DISTANCE_MIN : BUMPED_DISTANCE_MIN;
        return revision <= REVISION_MAX && revision - current > distanceMin;
    }
}
