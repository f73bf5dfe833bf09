package dev.binnacle.store.mvcc;

import dev.binnacle.store.Event;
import dev.binnacle.store.EventList;
import dev.binnacle.store.Invariant;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.storage.RecordHead;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Applies the changes of one command. All of them have the same new main revision and ascending sub revisions. The
 * store's revision is incremented by the first change, so a command without changes does not increment it.
 */
final class WriteTxn {
    private static final byte[] NO_VALUE = {};

    private final KeySpaceState state;
    private final ResponseBudget budget;
    private final long main;
    private final EventList events;

    WriteTxn(KeySpaceState state, ResponseBudget budget) {
        this.budget = budget;
        this.state = state;
        this.main = state.revision + 1;
        this.events = new EventList(main, sub -> state.backend.read(main, sub));
    }

    List<Event> events() {
        return events;
    }

    Result put(TxnOp.Put put) {
        StoreError error = errorOf(put);
        return error != null ? new Result.Refused(error) : execute(put);
    }

    Result deleteRange(TxnOp.DeleteRange delete) {
        return execute(delete);
    }

    /** Executes all operations or none: it checks everything that can fail before the first change. */
    Result txn(TxnOp.Txn txn) {
        KeyReader before = state.reader();
        TxnBranch branch = TxnBranch.select(txn, before::holds);
        StoreError error = branch.firstError(this::errorOf, before::errorInTxn);
        return error != null ? new Result.Refused(error) : execute(branch);
    }

    /** Revokes the lease and deletes its keys in ascending order. */
    Result revoke(long leaseId) {
        if (!state.leases.exists(leaseId)) {
            return new Result.Refused(StoreError.LEASE_NOT_FOUND);
        }
        List<byte[]> leaseKeys = state.leases.keys(leaseId);
        state.leases.forgetKeys(leaseId);
        for (byte[] key : leaseKeys) {
            delete(key);
        }
        state.leases.remove(leaseId); // last, because a backend can write an entry in parts while it only appends
        return new Result.Done();
    }

    private @Nullable StoreError errorOf(TxnOp.Put put) {
        if (put.lease() != 0 && !state.leases.exists(put.lease())) {
            return StoreError.LEASE_NOT_FOUND;
        }
        boolean needsKey = put.ignoresValue() || put.ignoresLease();
        return needsKey && !state.reader().isPresent(put.key()) ? StoreError.KEY_NOT_FOUND : null;
    }

    private Result.Txn execute(TxnBranch branch) {
        List<Result.ResponseOp> responses = new ArrayList<>(branch.operations().size());
        Executor executor = new Executor(branch.nested().iterator());
        for (TxnOp operation : branch.operations()) {
            Result result = operation.accept(executor);
            // As in etcd, the response of a nested transaction has an empty header.
            responses.add(new Result.ResponseOp(result instanceof Result.Txn ? 0 : state.revision, result));
        }
        return new Result.Txn(branch.succeeded(), responses);
    }

    /** Executes the operations of one branch. {@code nested} contains the selected branches of its transactions. */
    private final class Executor implements TxnOp.Handler<Result> {
        private final Iterator<TxnBranch> nested;

        Executor(Iterator<TxnBranch> nested) {
            this.nested = nested;
        }

        @Override
        public Result onRange(RangeQuery range) {
            return state.reader().range(range, budget);
        }

        @Override
        public Result onPut(TxnOp.Put put) {
            return execute(put);
        }

        @Override
        public Result onDeleteRange(TxnOp.DeleteRange delete) {
            return execute(delete);
        }

        @Override
        public Result onTxn(TxnOp.Txn txn) {
            return execute(nested.next());
        }
    }

    private Result.Put execute(TxnOp.Put put) {
        RecordList storedPrevious = put.wantsPrevious() && !budget.mayReadAtOnce() ? deferPrevious(put.key()) : null;
        boolean readsPrevious = put.wantsPrevious() && storedPrevious == null;
        boolean needsPrevious = readsPrevious || put.ignoresValue();
        MvccKeyValue previous = needsPrevious ? state.reader().newest(put.key()) : null;
        byte[] value = put.ignoresValue() ? valueOf(previous) : put.value();
        KeyHistory before = state.tree.get(put.key());
        long leaseBefore = before == null ? 0 : before.lease();
        long lease = put.ignoresLease() ? leaseBefore : put.lease();
        int sub = events.size();

        long createRevision = before == null || before.isDeleted() ? main : before.createRevision();
        long version = before == null ? 1 : before.version() + 1;
        MvccKeyValue kv = new MvccKeyValue(put.key(), createRevision, main, version, value, lease);
        int sizeBytes = RecordHead.of(kv).messageSizeBytes();
        KeyHistory after = before == null
                ? KeyHistory.startingWith(new KeyHistory.Change(main, sub, main, 1, sizeBytes), lease)
                : before.put(main, sub, lease, sizeBytes);
        state.setHistory(put.key(), before, after);
        if (lease != leaseBefore) {
            state.leases.move(state.tree.ownKey(put.key()), leaseBefore, lease);
        }

        append(kv);
        events.addPut(kv, put.ignoresValue());
        return new Result.Put(
                readsPrevious && previous != null && budget.add(previous) ? previous : null, storedPrevious);
    }

    /** The position of the newest state of the key, or null if the key does not exist. */
    private @Nullable RecordList deferPrevious(byte[] key) {
        KeyHistory.Change change = state.reader().putAt(key, state.revision);
        if (change == null) {
            return null;
        }
        RecordList previous = new RecordList(state.backend, false);
        previous.addPut(change);
        return budget.tryDefer(previous) ? previous : null;
    }

    /** The key existed before the transaction, but an earlier operation of the transaction may have deleted it. */
    private static byte[] valueOf(@Nullable MvccKeyValue previous) {
        return previous == null ? NO_VALUE : previous.value();
    }

    private Result.DeleteRange execute(TxnOp.DeleteRange delete) {
        KeyReader reader = state.reader();
        RangeQuery query = new RangeQuery(
                delete.keys(),
                0,
                0,
                RangeQuery.Sort.BY_KEY,
                RangeQuery.RevisionBounds.NONE,
                RangeQuery.Projection.FULL);
        Result.Range previous = delete.wantsPrevious() ? reader.range(query, budget) : null;
        List<byte[]> keys = reader.presentKeys(delete.keys());
        keys.forEach(this::delete);
        return previous == null
                ? new Result.DeleteRange(keys.size(), List.of())
                : new Result.DeleteRange(keys.size(), previous.kvs(), previous.storedKvs());
    }

    private void delete(byte[] key) {
        KeyHistory before = Objects.requireNonNull(state.tree.get(key));
        state.setHistory(key, before, before.delete(main, events.size()));
        state.leases.move(key, before.lease(), 0);
        append(new MvccKeyValue(key, 0, main, 0, NO_VALUE, 0));
        events.addDelete(key);
    }

    private void append(MvccKeyValue kv) {
        Invariant.check(
                state.revision == (events.isEmpty() ? main - 1 : main),
                "a command creates at most one revision",
                state.revision,
                main);
        state.backend.append(main, events.size(), kv);
        state.recordCount++;
        state.newRecordCount++;
        state.revision = main;
    }
}
