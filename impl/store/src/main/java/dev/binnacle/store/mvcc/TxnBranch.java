package dev.binnacle.store.mvcc;

import dev.binnacle.store.StoreError;
import dev.binnacle.store.command.Compare;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The branch of a transaction that is executed. It is selected before anything is executed, also for nested
 * transactions: as in etcd, their compares use the state before the outermost transaction.
 *
 * @param nested selected branches of the transactions in {@code operations}, in order
 */
record TxnBranch(boolean succeeded, List<TxnOp> operations, List<TxnBranch> nested) {

    static TxnBranch select(TxnOp.Txn txn, Predicate<Compare> holds) {
        boolean succeeded = true;
        for (Compare compare : txn.compares()) {
            succeeded = succeeded && holds.test(compare);
        }
        List<TxnOp> operations = succeeded ? txn.success() : txn.failure();
        List<TxnBranch> nested = new ArrayList<>();
        for (TxnOp operation : operations) {
            if (operation instanceof TxnOp.Txn inner) {
                nested.add(select(inner, holds));
            }
        }
        return new TxnBranch(succeeded, operations, nested);
    }

    /** Returns the error of an operation, or null. */
    interface Check<T> {
        @Nullable
        StoreError errorOf(T operation);
    }

    /** The first error of a put or range in this branch and its nested branches, or null. */
    @Nullable
    StoreError firstError(Check<TxnOp.Put> puts, Check<RangeQuery> ranges) {
        int inner = 0;
        for (TxnOp operation : operations) {
            StoreError error = switch (operation) {
                case TxnOp.Put put -> puts.errorOf(put);
                case RangeQuery range -> ranges.errorOf(range);
                case TxnOp.Txn _ -> nested.get(inner++).firstError(puts, ranges);
                case TxnOp.DeleteRange _ -> null;
            };
            if (error != null) {
                return error;
            }
        }
        return null;
    }
}
