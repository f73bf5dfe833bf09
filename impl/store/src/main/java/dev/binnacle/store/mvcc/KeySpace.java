package dev.binnacle.store.mvcc;

import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.ApplyResult;
import dev.binnacle.store.Invariant;
import dev.binnacle.store.Principal;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.auth.AuthStore;
import dev.binnacle.store.auth.PermissionCheck;
import dev.binnacle.store.cluster.Alarms;
import dev.binnacle.store.cluster.ClusterMembership;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state machine: the same commands in the same order produce the same state, results and events on every
 * member. One thread uses it; the {@link View}s that it returns are thread-safe.
 *
 * <p>An index in memory contains the keys and the revisions of their changes; the backend contains the values, ordered
 * by revision. Every write appends to the backend and updates the index; every read looks up revisions in the index.
 */
public final class KeySpace {
    private static final int COMPACTION_HASHES_MAX = 10;

    private final StorageBackend backend;
    private final KeySpaceState state;
    private final ClusterMembership membership;
    private final Alarms alarms;
    private final AuthStore auth;
    private final StoreView.ResponseLimits responseLimits;
    private final long hashedSizeBytesMax;
    private List<View.HashKv> compactionHashes = List.of();
    private long appliedIndex;
    private long appliedTerm;
    private long finishedCompactRevision;
    private long keptRevision;
    private @Nullable RevisionCompaction compaction;
    private @Nullable RevisionCompaction nextCompaction;
    private long removedRecordCount;

    private KeySpace(StorageBackend backend, StoreConfig config) {
        this.backend = backend;
        byte[] finished = backend.get(Table.META, KeyReader.FINISHED_COMPACT);
        this.finishedCompactRevision =
                finished == null ? KeyReader.NEVER_COMPACTED : EtcdRecordCodec.mainRevision(finished);
        this.state = new KeySpaceState(backend, finishedCompactRevision);
        this.membership = new ClusterMembership(backend);
        this.alarms = new Alarms(backend);
        this.responseLimits =
                new StoreView.ResponseLimits(config.responseSizeBytesMax(), config.partSizeBytes(), false, 0);
        this.hashedSizeBytesMax = config.hashedSizeBytesMax();
        this.auth = new AuthStore(backend);
        this.appliedIndex = backend.appliedIndex();
        this.appliedTerm = backend.appliedTerm();
        loadCompaction();
    }

    /** Loads the state from the backend. An empty backend is a store at revision 1. */
    public static KeySpace open(StorageBackend backend, StoreConfig config) {
        return new KeySpace(backend, config);
    }

    /** Resumes an unfinished compaction. It computes no hash, because some of its records are already removed. */
    private void loadCompaction() {
        long scheduled = KeyReader.scheduledCompactRevision(backend);
        state.compactRevision = Math.max(finishedCompactRevision, scheduled);
        keptRevision = state.compactRevision;
        state.revision = Math.max(state.revision, state.compactRevision);
        if (scheduled > finishedCompactRevision) {
            compaction = new RevisionCompaction(state, scheduled, finishedCompactRevision, false);
        }
    }

    /** Sets the first members of a new cluster, before any log entry is applied. */
    public void bootstrap(List<ClusterMember> members) {
        Invariant.check(appliedIndex == 0, "a new cluster has applied nothing", appliedIndex, 0);
        membership.bootstrap(members);
        backend.markApplied(appliedIndex, appliedTerm);
    }

    /**
     * Sets the first members of a restored cluster, and the log entry that its state counts as. It builds no index, but
     * it decodes the tables, so that invalid ones fail the restore and not the first start.
     */
    public static void bootstrapRestored(StorageBackend backend, List<ClusterMember> members, long index, long term) {
        var _ = List.of(ReplicatedLeases.load(backend), new Alarms(backend), new AuthStore(backend));
        new ClusterMembership(backend).bootstrap(members);
        backend.markApplied(index, term);
    }

    /** Applies the command of log entry {@code index}. Entries must be applied once and in order. */
    public ApplyResult apply(long index, long term, Command command) {
        ResponseBudget budget = new ResponseBudget(responseLimits.sizeBytesMax(), responseLimits.partSizeBytes(), 0);
        WriteTxn writeTxn = new WriteTxn(state, budget);
        Result result = checkPermission(command)
                .<Result>map(Result.Refused::new)
                .orElseGet(() -> command.accept(new Applier(index, writeTxn)));
        markApplied(index, term);
        return new ApplyResult(new StoreResponse(state.revision, budget.check(result)), writeTxn.events());
    }

    private Optional<StoreError> checkPermission(Command command) {
        if (!auth.state().isEnabled()) {
            return Optional.empty();
        }
        Principal principal = command instanceof Command.Authenticated authenticated
                ? authenticated.principal()
                : Principal.ANONYMOUS;
        return command.accept(new PermissionCheck(auth.state(), principal, state.leases::keys));
    }

    /** Marks a log entry as applied; for an entry without a command, such as a new leader's no-op, this is all. */
    public void markApplied(long index, long term) {
        Invariant.check(index > appliedIndex, "log entries are applied in order", appliedIndex, index);
        Invariant.check(term >= appliedTerm, "the terms of log entries do not decrease", appliedTerm, term);
        appliedIndex = index;
        appliedTerm = term;
        backend.markApplied(index, term);
    }

    /** Index of the last applied log entry, 0 at first. */
    public long appliedIndex() {
        return appliedIndex;
    }

    public long appliedTerm() {
        return appliedTerm;
    }

    /** The current users and roles. The object is the same until they change. */
    public AuthState authState() {
        return auth.state();
    }

    /** The current state, created in constant time. Create one for each applied batch. */
    public View view() {
        KeyReader reader = new KeyReader(state.tree.copy(), backend, state.revision, state.compactRevision);
        StoreView.Cluster cluster = new StoreView.Cluster(
                alarms.raised(), membership.members(), membership.removed(), membership.versions(), auth.state());
        return new StoreView(
                reader, state.leases.copy(), cluster, compactionHashes, appliedIndex, heapBytes(), responseLimits);
    }

    /**
     * Removes compacted records from the backend: visits up to {@code recordsMax} records in revision order. Has no
     * effect if no compaction is in progress.
     *
     * @return whether the compaction is still in progress
     */
    public boolean compactStep(int recordsMax) {
        RevisionCompaction current = compaction;
        if (current == null) {
            return false;
        }
        keptRevision = current.revision();
        long removedBefore = current.removedCount();
        boolean hasMore = current.removeSuperseded(recordsMax);
        removedRecordCount += current.removedCount() - removedBefore;
        if (!hasMore) {
            finish(current);
        }
        // Marks the last entry again, so that the removals become durable without another log entry.
        backend.markApplied(appliedIndex, appliedTerm);
        return compaction != null;
    }

    /**
     * At least as many records as the compactions in progress have yet to visit, apart from those of one revision that
     * each visits again. It also counts the records after their revisions. 0 if none is in progress.
     */
    public long compactionRecordCountMax() {
        return compaction == null ? 0 : compaction.recordCountMax();
    }

    /** The memory that the index of the keys and the leases take, approximately. */
    public long heapBytes() {
        return state.heapBytes();
    }

    /** Records that compactions have removed since this object was created. */
    public long removedRecordCount() {
        return removedRecordCount;
    }

    /** The oldest revision of which no compaction has removed anything yet, -1 before the first removal. */
    public long keptRevision() {
        return keptRevision;
    }

    /** What {@link #keptRevision} will be after the next {@link #compactStep}. */
    public long nextKeptRevision() {
        return compaction == null ? keptRevision : compaction.revision();
    }

    /** Revision of the last finished compaction, -1 before the first. */
    public long finishedCompactRevision() {
        return finishedCompactRevision;
    }

    private void finish(RevisionCompaction finished) {
        finishedCompactRevision = finished.revision();
        backend.put(Table.META, KeyReader.FINISHED_COMPACT, EtcdRecordCodec.revisionKey(finished.revision(), 0, false));
        View.HashKv hash = finished.hash();
        if (hash != null) {
            List<View.HashKv> newest = new ArrayList<>(compactionHashes);
            newest.add(0, hash);
            compactionHashes = List.copyOf(newest.subList(0, Math.min(newest.size(), COMPACTION_HASHES_MAX)));
        }
        compaction = nextCompaction;
        nextCompaction = null;
    }

    private Result compact(long revision) {
        if (revision <= state.compactRevision) {
            return new Result.Refused(StoreError.COMPACTED);
        }
        if (revision > state.revision) {
            return new Result.Refused(StoreError.FUTURE_REVISION);
        }
        // Only the newest requested compaction is kept: it includes the earlier ones.
        if (compaction == null) {
            boolean isHashed = backend.size().usedBytes() <= hashedSizeBytesMax;
            compaction = new RevisionCompaction(state, revision, state.compactRevision, isHashed);
        } else {
            nextCompaction = new RevisionCompaction(state, revision, compaction.revision(), false);
        }
        state.compactRevision = revision;
        backend.put(Table.META, KeyReader.SCHEDULED_COMPACT, EtcdRecordCodec.revisionKey(revision, 0, false));
        return new Result.Done();
    }

    /** The compacted revision makes the new one durable; see {@link #loadCompaction}. */
    private Result raiseRevision(long revision) {
        if (revision <= state.revision || !RestoredRevision.isProvisional(backend)) {
            return new Result.Refused(StoreError.COMPACTED);
        }
        RestoredRevision.markFinal(backend);
        state.revision = revision;
        return compact(revision);
    }

    private Result grant(Command.LeaseGrant grant) {
        if (state.leases.exists(grant.leaseId())) {
            return new Result.Refused(StoreError.LEASE_EXISTS);
        }
        state.leases.grant(grant.leaseId(), grant.ttlSeconds());
        return new Result.LeaseGrant(grant.leaseId(), grant.ttlSeconds());
    }

    /** An active CORRUPT alarm refuses every command on keys and leases; NOSPACE refuses those that need disk space. */
    private Result refuseIfAlarmed(boolean needsSpace, Supplier<Result> action) {
        if (alarms.has(Alarm.Kind.CORRUPT)) {
            return new Result.Refused(StoreError.CORRUPT);
        }
        if (needsSpace && alarms.has(Alarm.Kind.NOSPACE)) {
            return new Result.Refused(StoreError.NO_SPACE);
        }
        return action.get();
    }

    /** One method per type of command. */
    private final class Applier implements Command.Handler<Result> {
        private final long index;
        private final WriteTxn writeTxn;

        Applier(long index, WriteTxn writeTxn) {
            this.index = index;
            this.writeTxn = writeTxn;
        }

        @Override
        public Result onPut(TxnOp.Put put) {
            return refuseIfAlarmed(true, () -> writeTxn.put(put));
        }

        @Override
        public Result onDeleteRange(TxnOp.DeleteRange delete) {
            return refuseIfAlarmed(false, () -> writeTxn.deleteRange(delete));
        }

        @Override
        public Result onTxn(TxnOp.Txn txn) {
            return refuseIfAlarmed(txn.hasPuts(), () -> writeTxn.txn(txn));
        }

        @Override
        public Result onCompact(Command.Compact compact) {
            return refuseIfAlarmed(false, () -> compact(compact.revision()));
        }

        @Override
        public Result onRaiseRevision(Command.RaiseRevision raise) {
            return raiseRevision(raise.revision());
        }

        @Override
        public Result onLeaseGrant(Command.LeaseGrant grant) {
            return refuseIfAlarmed(true, () -> grant(grant));
        }

        @Override
        public Result onLeaseRevoke(Command.LeaseRevoke revoke) {
            return refuseIfAlarmed(false, () -> writeTxn.revoke(revoke.leaseId()));
        }

        @Override
        public Result onLeaseCheckpoint(Command.LeaseCheckpoint checkpoint) {
            state.leases.checkpoint(checkpoint);
            return new Result.Done();
        }

        @Override
        public Result onAlarmChange(Command.AlarmChange change) {
            return alarms.change(change);
        }

        @Override
        public Result onSetClusterVersion(Command.SetClusterVersion set) {
            return membership.setClusterVersion(set.version());
        }

        @Override
        public Result onSetDowngradeTarget(Command.SetDowngradeTarget set) {
            return membership.setDowngradeTarget(set.version());
        }

        @Override
        public Result onChangeMembers(Command.ChangeMembers command) {
            return membership.apply(command.change());
        }

        @Override
        public Result onAuthenticated(Command.Authenticated authenticated) {
            return authenticated.unwrapped().accept(this);
        }

        @Override
        public Result onAuth(AuthCommand command) {
            return auth.apply(index, command);
        }
    }
}
