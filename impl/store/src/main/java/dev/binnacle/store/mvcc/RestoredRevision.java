package dev.binnacle.store.mvcc;

import dev.binnacle.statemachine.members.RestoreClock;
import dev.binnacle.store.cluster.ClusterMembership;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;

/**
 * The revision with which a cluster begins after a restore for running clients; see {@link RestoreClock}.
 *
 * <p>Members that are restored one by one cannot agree on a time. They get a provisional revision, which no client
 * sees, and their first leader replaces it.
 */
public final class RestoredRevision {
    private static final byte[] PROVISIONAL = EtcdRecordCodec.text("binnacleProvisionalRevisionV1");

    /** The bump that manuals give for "above all that clients have seen", and the best guess without a clock. */
    public static final long USUAL_BUMP = 1_000_000_000;

    /** No cluster reaches this revision by writes. */
    private static final long FROM_CLOCK_MIN = 1_000_000_000_000L;

    private RestoredRevision() {}

    /** Always above {@code revision}, the highest that is known to be used. */
    public static long after(long revision, long wallTimeMs) {
        return isAheadOfClock(revision, wallTimeMs) ? revision + USUAL_BUMP : RestoreClock.revisionAt(wallTimeMs);
    }

    public static boolean isFromClock(long revision) {
        return revision >= FROM_CLOCK_MIN;
    }

    /** Then {@link #after} may return a revision that an earlier restore has used. */
    public static boolean isAheadOfClock(long revision, long wallTimeMs) {
        return revision >= RestoreClock.revisionAt(wallTimeMs);
    }

    /** Whether the compacted revision is above every write, as only a restore leaves it. */
    public static boolean isAboveAllWrites(StorageBackend backend) {
        long compactRevision = KeyReader.scheduledCompactRevision(backend);
        boolean[] isAbove = {compactRevision > 1};
        if (isAbove[0]) {
            backend.scanKeys(
                    compactRevision, 0, Long.MAX_VALUE, (main, sub, head) -> isAbove[0] &= head.key().length == 0);
        }
        return isAbove[0];
    }

    /** A revision from the clock must not overtake it, unless the operator asks for a bump of that size. */
    public static long provisional(long revision, long bump) {
        return revision + (isFromClock(revision) && bump < FROM_CLOCK_MIN ? 1 : Math.max(1, bump));
    }

    /** The database must have no version of the cluster. */
    public static void markProvisional(StorageBackend backend) {
        backend.put(Table.CLUSTER, PROVISIONAL, new byte[] {1});
    }

    /** An earlier release ignores the mark, so it counts only until the cluster has a version and serves. */
    public static boolean isProvisional(StorageBackend backend) {
        return backend.get(Table.CLUSTER, PROVISIONAL) != null
                && new ClusterMembership(backend).versions().cluster().isEmpty();
    }

    static void markFinal(StorageBackend backend) {
        backend.delete(Table.CLUSTER, PROVISIONAL);
    }
}
