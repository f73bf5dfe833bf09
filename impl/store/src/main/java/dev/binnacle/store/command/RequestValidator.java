package dev.binnacle.store.command;

import dev.binnacle.store.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Validates requests independently of the store's contents. The etcd API validates a request before it is proposed, so
 * that invalid requests never reach the log.
 *
 * @param txnOpsMax maximum number of compares or operations per branch, including nested ones (etcd {@code
 *     --max-txn-ops})
 */
public record RequestValidator(int txnOpsMax) {
    static final long LEASE_TTL_SECONDS_MAX = 9_000_000_000L;

    /** Why a request is invalid. The etcd API maps each constant to etcd's status code and text. */
    public enum RequestError {
        EMPTY_KEY,
        VALUE_PROVIDED,
        LEASE_PROVIDED,
        TOO_MANY_OPS,
        DUPLICATE_KEY,
        LEASE_TTL_TOO_LARGE
    }

    /** The first error in etcd's order of checks; empty if the operation is valid. */
    public Optional<RequestError> check(TxnOp operation) {
        return operation.accept(new TxnValidator(txnOpsMax));
    }

    /** @param ttlSeconds as requested by the client */
    public Optional<RequestError> checkLeaseTtl(long ttlSeconds) {
        return errorIf(ttlSeconds > LEASE_TTL_SECONDS_MAX, RequestError.LEASE_TTL_TOO_LARGE);
    }

    private static Optional<RequestError> errorIf(boolean isInvalid, RequestError error) {
        return isInvalid ? Optional.of(error) : Optional.empty();
    }

    /** Validates an operation; for a transaction, also that no branch changes a key twice. */
    private static final class TxnValidator extends OperationValidator {
        TxnValidator(int opsMax) {
            super(opsMax);
        }

        @Override
        public Optional<RequestError> onTxn(TxnOp.Txn txn) {
            Optional<RequestError> error = super.onTxn(txn);
            return error.isPresent()
                    ? error
                    : errorIf(hasDuplicate(txn.success()) || hasDuplicate(txn.failure()), RequestError.DUPLICATE_KEY);
        }

        private static boolean hasDuplicate(List<TxnOp> branch) {
            boolean isSingleOperation = branch.size() == 1 && !(branch.get(0) instanceof TxnOp.Txn);
            return !isSingleOperation && !new DuplicateKeyCheck().addBranch(branch);
        }
    }

    /**
     * Validates keys, flags and the number of operations. {@code opsMax} is the number left by the enclosing
     * transactions.
     */
    private static class OperationValidator implements TxnOp.Handler<Optional<RequestError>> {
        private final int opsMax;

        OperationValidator(int opsMax) {
            this.opsMax = opsMax;
        }

        @Override
        public Optional<RequestError> onRange(RangeQuery range) {
            return checkKey(range.keys().key());
        }

        @Override
        public Optional<RequestError> onPut(TxnOp.Put put) {
            if (put.key().length == 0) {
                return Optional.of(RequestError.EMPTY_KEY);
            }
            if (put.ignoresValue() && put.value().length > 0) {
                return Optional.of(RequestError.VALUE_PROVIDED);
            }
            return errorIf(put.ignoresLease() && put.lease() != 0, RequestError.LEASE_PROVIDED);
        }

        @Override
        public Optional<RequestError> onDeleteRange(TxnOp.DeleteRange delete) {
            return checkKey(delete.keys().key());
        }

        @Override
        public Optional<RequestError> onTxn(TxnOp.Txn txn) {
            int ops = Math.max(
                    txn.compares().size(),
                    Math.max(txn.success().size(), txn.failure().size()));
            if (ops > opsMax) {
                return Optional.of(RequestError.TOO_MANY_OPS);
            }
            for (Compare compare : txn.compares()) {
                if (compare.keys().key().length == 0) {
                    return Optional.of(RequestError.EMPTY_KEY);
                }
            }
            OperationValidator inner = new OperationValidator(opsMax - ops);
            Optional<RequestError> error = inner.firstError(txn.success());
            return error.isPresent() ? error : inner.firstError(txn.failure());
        }

        private Optional<RequestError> firstError(List<TxnOp> branch) {
            for (TxnOp operation : branch) {
                Optional<RequestError> error = operation.accept(this);
                if (error.isPresent()) {
                    return error;
                }
            }
            return Optional.empty();
        }

        private static Optional<RequestError> checkKey(byte[] key) {
            return errorIf(key.length == 0, RequestError.EMPTY_KEY);
        }
    }

    /**
     * Finds keys that one branch changes twice: two puts of a key, or a put and a delete that covers it. The two
     * branches of a transaction exclude each other, so both may change the same key.
     */
    private static final class DuplicateKeyCheck {
        private final SortedSet<byte[]> puts = new TreeSet<>(Arrays::compareUnsigned);
        private final List<KeyRange> deletes = new ArrayList<>();

        /**
         * Returns false at the first duplicate. As in etcd, the order is: deletes of this level, nested transactions,
         * puts.
         */
        private boolean addBranch(List<TxnOp> branch) {
            for (TxnOp operation : branch) {
                if (operation instanceof TxnOp.DeleteRange delete) {
                    deletes.add(delete.keys());
                }
            }
            for (TxnOp operation : branch) {
                if (operation instanceof TxnOp.Txn txn && !addBranch(txn)) {
                    return false;
                }
            }
            for (TxnOp operation : branch) {
                if (operation instanceof TxnOp.Put put && !add(put.key(), puts)) {
                    return false;
                }
            }
            return true;
        }

        private boolean addBranch(TxnOp.Txn txn) {
            DuplicateKeyCheck success = new DuplicateKeyCheck();
            DuplicateKeyCheck failure = new DuplicateKeyCheck();
            if (!success.addBranch(txn.success()) || !failure.addBranch(txn.failure())) {
                return false;
            }
            Set<byte[]> putsBefore = new TreeSet<>(puts);
            for (DuplicateKeyCheck branch : List.of(success, failure)) {
                for (byte[] key : branch.puts) {
                    if (!add(key, putsBefore)) {
                        return false;
                    }
                }
            }
            deletes.addAll(success.deletes);
            deletes.addAll(failure.deletes);
            return true;
        }

        /** Adds a put; returns false if a delete covers it or {@code otherPuts}, a subset of the puts, contains it. */
        private boolean add(byte[] key, Set<byte[]> otherPuts) {
            for (KeyRange delete : deletes) {
                if (covers(delete, key)) {
                    return false;
                }
            }
            return puts.add(key) || !otherPuts.contains(key);
        }

        /** As in etcd, an open-ended delete conflicts with no put; the two are executed in their order. */
        private static boolean covers(KeyRange delete, byte[] key) {
            return !delete.isOpenEnded() && delete.contains(key);
        }
    }
}
