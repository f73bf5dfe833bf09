package dev.binnacle.store.mvcc;

import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Principal;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.auth.SortedKeys;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.storage.StorageBackend;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The store as of one applied log entry; immutable and thread-safe. Reads of a revision that is compacted later return
 * {@link StoreError#COMPACTED}.
 */
public interface View {
    long revision();

    /** Oldest readable revision, -1 before the first compaction. */
    long compactRevision();

    long appliedIndex();

    /** The memory that the keys of one response may take. */
    long responseSizeBytesMax();

    /** The same view with an eighth of the limit for a response, for reads that run on several threads at once. */
    View forConcurrentReads();

    /** The memory for the keys and values that a response reads at once. */
    long partSizeBytes();

    /** The same view, but a result of more than {@link #partSizeBytes} has {@link dev.binnacle.store.StoredKeys}. */
    default View inParts() {
        return inParts(0);
    }

    /** @param spareBytes a sort by value may keep so much of what it has read in its result, to read it only once */
    View inParts(long spareBytes);

    /** The same view, but every result with keys has {@link dev.binnacle.store.StoredKeys}, which know their sizes. */
    View inPositions();

    /**
     * The same view, with the compacted revisions whose removal has not begun. Only for the applying thread, and only
     * until {@link KeySpace#keptRevision} changes.
     */
    View withHistoryFrom(long keptRevision);

    /**
     * The first events of the revisions {@code from} through {@code through}, which are still to be collected.
     *
     * @param sizeBytesMax positive; above this size they end before the next revision
     */
    StoredEvents events(EventFilter filter, long from, long through, long sizeBytesMax);

    /**
     * The same view, whose reads report their work as they go. The unit is the visit of one key in the index. The meter
     * may end a read with an exception.
     */
    View metered(IntConsumer meter);

    /** The memory that the index of the keys and the leases take, approximately. */
    long heapBytes();

    /** Reads a range; the result is a {@link Result.Range} or {@link Result.Refused}. */
    StoreResponse range(RangeQuery query);

    /**
     * What the index knows of a key at a revision: neither its value nor its lease. It reads no record.
     *
     * @return null if the key did not exist then, or if that revision is compacted
     */
    @Nullable
    MvccKeyValue indexedAt(byte[] key, long revision);

    /**
     * Executes a transaction that contains only reads; the result is a {@link Result.Txn} or {@link Result.Refused}.
     */
    StoreResponse readOnlyTxn(TxnOp.Txn txn);

    /**
     * Visits the changes of the revisions {@code fromRevision} through {@code throughRevision} in order, until the
     * visitor returns false.
     *
     * @return false if {@code fromRevision} is compacted, possibly during the call: the visited changes may then be
     *     incomplete
     */
    boolean scanChanges(long fromRevision, long throughRevision, StorageBackend.RecordVisitor visitor);

    /** @param revision through which to hash; 0 for the newest */
    HashKv hashKv(long revision);

    /** The hashes that the last compactions have computed, the newest first. */
    List<HashKv> compactionHashes();

    List<Alarm> alarms();

    /** Ascending by unsigned id. */
    List<ClusterMember> members();

    boolean isRemovedMember(long memberId);

    /** The cluster version, as in {@code 3.7.0}; empty until it is set. */
    String clusterVersion();

    /** Target version of a downgrade, as in {@code 3.6.0}; empty if there is none. */
    String downgradeTarget();

    /** All leases with their keys. */
    List<LeaseInfo> leases();

    /** The lease with this id, or null. */
    @Nullable
    LeaseInfo lease(long leaseId);

    /** An unknown lease has no keys. */
    SortedKeys keysOfLease(long leaseId);

    AuthState authState();

    /** The error if the principal may not execute the operation, otherwise empty. */
    Optional<StoreError> checkPermission(Principal principal, TxnOp operation);

    /**
     * The response to HashKV.
     *
     * @param error COMPACTED or FUTURE_REVISION, null if {@code hash} is valid
     */
    record HashKv(
            int hash,
            long compactRevision,
            long hashRevision,
            @Nullable StoreError error) {}

    /** @param remainingTtlSeconds from the last checkpoint, 0 for none */
    record LeaseInfo(long leaseId, long grantedTtlSeconds, long remainingTtlSeconds, List<byte[]> keys) {}
}
