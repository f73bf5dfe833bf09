package dev.binnacle.store.mvcc;

import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.CompactedException;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Principal;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.auth.PermissionCheck;
import dev.binnacle.store.auth.SortedKeys;
import dev.binnacle.store.cluster.ClusterMembership;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.View.LeaseInfo;
import dev.binnacle.store.storage.StorageBackend;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** An immutable {@link View} that consists of copied trees and immutable lists. */
record StoreView(
        KeyReader keys,
        ReplicatedLeases replicatedLeases,
        Cluster cluster,
        List<HashKv> compactionHashes,
        long appliedIndex,
        long heapBytes,
        ResponseLimits limits)
        implements View {
    /** See {@link StoreConfig}. */
    record ResponseLimits(long sizeBytesMax, long partSizeBytes, boolean readsInParts, long spareBytes) {
        ResponseBudget newBudget() {
            return new ResponseBudget(sizeBytesMax, readsInParts ? partSizeBytes : Long.MAX_VALUE, spareBytes);
        }
    }

    /** The state other than keys and leases. */
    record Cluster(
            List<Alarm> alarms,
            List<ClusterMember> members,
            Set<Long> removed,
            ClusterMembership.Versions versions,
            AuthState authState) {}

    @Override
    public long revision() {
        return keys.revision();
    }

    @Override
    public long compactRevision() {
        return keys.compactRevision();
    }

    @Override
    public View forConcurrentReads() {
        return with(new ResponseLimits(
                limits.sizeBytesMax / 8, limits.partSizeBytes, limits.readsInParts, limits.spareBytes));
    }

    @Override
    public View inParts(long spareBytes) {
        return with(new ResponseLimits(limits.sizeBytesMax, limits.partSizeBytes, true, spareBytes));
    }

    @Override
    public View inPositions() {
        return with(new ResponseLimits(limits.sizeBytesMax, 0, true, 0));
    }

    private View with(ResponseLimits other) {
        return new StoreView(keys, replicatedLeases, cluster, compactionHashes, appliedIndex, heapBytes, other);
    }

    @Override
    public long responseSizeBytesMax() {
        return limits.sizeBytesMax;
    }

    @Override
    public long partSizeBytes() {
        return limits.partSizeBytes;
    }

    @Override
    public StoredEvents events(EventFilter filter, long from, long through, long sizeBytesMax) {
        return new StoredEvents(keys, filter, from, through, sizeBytesMax);
    }

    @Override
    public View withHistoryFrom(long keptRevision) {
        if (keptRevision >= compactRevision()) {
            return this;
        }
        KeyReader kept = new KeyReader(keys.tree(), keys.backend(), revision(), keptRevision, keys.meter(), true);
        return new StoreView(kept, replicatedLeases, cluster, compactionHashes, appliedIndex, heapBytes, limits);
    }

    @Override
    public View metered(IntConsumer meter) {
        KeyReader metered = new KeyReader(
                keys.tree(), keys.backend(), revision(), compactRevision(), meter, keys.readsKeptHistory());
        return new StoreView(metered, replicatedLeases, cluster, compactionHashes, appliedIndex, heapBytes, limits);
    }

    @Override
    public StoreResponse range(RangeQuery query) {
        StoreError error = keys.errorOf(query);
        if (error != null) {
            return refused(error);
        }
        try {
            ResponseBudget budget = limits.newBudget();
            return new StoreResponse(revision(), budget.check(keys.range(query, budget)));
        } catch (CompactedException e) {
            return refused(StoreError.COMPACTED);
        }
    }

    @Override
    public @Nullable MvccKeyValue indexedAt(byte[] key, long revision) {
        KeyHistory.Change put = keys.putAt(key, revision);
        return put == null
                ? null
                : new MvccKeyValue(key, put.createRevision(), put.main(), put.version(), new byte[0], 0);
    }

    @Override
    public StoreResponse readOnlyTxn(TxnOp.Txn txn) {
        if (!txn.isReadOnly()) {
            throw new IllegalArgumentException(
                    "a view executes only read-only transactions; propose this one through the log");
        }
        try {
            TxnBranch branch = TxnBranch.select(txn, keys::holds);
            StoreError error = branch.firstError(put -> null, keys::errorInTxn);
            if (error != null) {
                return refused(error);
            }
            ResponseBudget budget = limits.newBudget();
            List<Result.ResponseOp> responses =
                    new ArrayList<>(branch.operations().size());
            for (TxnOp operation : branch.operations()) {
                responses.add(new Result.ResponseOp(revision(), keys.range((RangeQuery) operation, budget)));
            }
            return new StoreResponse(revision(), budget.check(new Result.Txn(branch.succeeded(), responses)));
        } catch (CompactedException e) {
            return refused(StoreError.COMPACTED);
        }
    }

    @Override
    public boolean scanChanges(long fromRevision, long throughRevision, StorageBackend.RecordVisitor visitor) {
        if (fromRevision < compactRevision()) {
            return false;
        }
        keys.backend().scan(fromRevision, Math.min(throughRevision, revision()), visitor);
        return !keys.isCompacted(fromRevision);
    }

    @Override
    public HashKv hashKv(long revision) {
        for (HashKv compactionHash : compactionHashes) {
            // 0 requests the newest revision, but a store can also be compacted to revision 0.
            if (revision > 0 && compactionHash.hashRevision() == revision) {
                return compactionHash;
            }
        }
        long at = revision == 0 ? revision() : revision;
        if (at > revision()) {
            return new HashKv(0, compactRevision(), at, StoreError.FUTURE_REVISION);
        }
        if (at < 0) { // etcd does not refuse a negative revision: it returns the hash of no records
            return new HashKv(new KeyHash(keys.tree(), at, compactRevision()).value(), compactRevision(), at, null);
        }
        if (at < compactRevision()) {
            return new HashKv(0, compactRevision(), at, StoreError.COMPACTED);
        }
        return hashAt(at, compactRevision(), compactRevision() > 0 && !keys.isCompacting());
    }

    /**
     * Starts again if a compaction has removed records in the meantime.
     *
     * @param expectsIndexedRecords whether the backend probably has no record that the index lacks
     */
    private HashKv hashAt(long at, long compacted, boolean expectsIndexedRecords) {
        KeyHash hash = new KeyHash(keys.tree(), at, compacted);
        if (expectsIndexedRecords) {
            hash.surveyIndex();
        }
        keys.backend().scanInParts(at, hash::newPart, part -> {
            keys.meter().accept(part.work());
            hash.append(part);
        });
        long compactedNow = KeyReader.scheduledCompactRevision(keys.backend());
        if (compactedNow > at) {
            return new HashKv(0, compactedNow, at, StoreError.COMPACTED);
        }
        return compactedNow > compacted || !hash.isRight()
                ? hashAt(at, Math.max(compacted, compactedNow), false)
                : new HashKv(hash.value(), compacted, at, null);
    }

    @Override
    public List<Alarm> alarms() {
        return cluster.alarms;
    }

    @Override
    public List<ClusterMember> members() {
        return cluster.members;
    }

    @Override
    public boolean isRemovedMember(long memberId) {
        return cluster.removed.contains(memberId);
    }

    @Override
    public String clusterVersion() {
        return cluster.versions.cluster();
    }

    @Override
    public String downgradeTarget() {
        return cluster.versions.downgradeTarget();
    }

    @Override
    public List<LeaseInfo> leases() {
        return replicatedLeases.infos();
    }

    @Override
    public @Nullable LeaseInfo lease(long leaseId) {
        return replicatedLeases.info(leaseId);
    }

    @Override
    public AuthState authState() {
        return cluster.authState;
    }

    @Override
    public Optional<StoreError> checkPermission(Principal principal, TxnOp operation) {
        return cluster.authState.isEnabled()
                ? operation.accept(new PermissionCheck(cluster.authState, principal, replicatedLeases::keys))
                : Optional.empty();
    }

    private StoreResponse refused(StoreError error) {
        return new StoreResponse(revision(), new Result.Refused(error));
    }

    @Override
    public SortedKeys keysOfLease(long leaseId) {
        return from -> replicatedLeases.ceilingKey(leaseId, from);
    }
}
