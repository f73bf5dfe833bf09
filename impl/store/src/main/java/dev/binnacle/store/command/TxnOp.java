package dev.binnacle.store.command;

import dev.binnacle.store.KeyRange;
import java.util.List;

/** An operation of a transaction (etcd {@code RequestOp}). Puts, deletes and transactions are also commands. */
public sealed interface TxnOp permits RangeQuery, TxnOp.Put, TxnOp.DeleteRange, TxnOp.Txn {

    /** Calls the handler's method for this type of operation. */
    <R> R accept(Handler<R> handler);

    /** One method per type of operation. */
    interface Handler<R> {
        R onRange(RangeQuery range);

        R onPut(Put put);

        R onDeleteRange(DeleteRange delete);

        R onTxn(Txn txn);
    }

    /**
     * Sets a key (etcd {@code PutRequest}). {@code lease} 0 detaches the key from its lease, unless {@code
     * ignoresLease}.
     */
    record Put(byte[] key, byte[] value, long lease, boolean wantsPrevious, boolean ignoresValue, boolean ignoresLease)
            implements TxnOp, Command {
        @Override
        public <R> R accept(TxnOp.Handler<R> handler) {
            return handler.onPut(this);
        }

        @Override
        public <R> R accept(Command.Handler<R> handler) {
            return handler.onPut(this);
        }
    }

    /** Deletes keys (etcd {@code DeleteRangeRequest}). */
    record DeleteRange(KeyRange keys, boolean wantsPrevious) implements TxnOp, Command {
        @Override
        public <R> R accept(TxnOp.Handler<R> handler) {
            return handler.onDeleteRange(this);
        }

        @Override
        public <R> R accept(Command.Handler<R> handler) {
            return handler.onDeleteRange(this);
        }
    }

    /** Executes {@code success} if all compares hold, otherwise {@code failure} (etcd {@code TxnRequest}). */
    record Txn(List<Compare> compares, List<TxnOp> success, List<TxnOp> failure) implements TxnOp, Command {
        public Txn {
            compares = List.copyOf(compares);
            success = List.copyOf(success);
            failure = List.copyOf(failure);
        }

        @Override
        public <R> R accept(TxnOp.Handler<R> handler) {
            return handler.onTxn(this);
        }

        @Override
        public <R> R accept(Command.Handler<R> handler) {
            return handler.onTxn(this);
        }

        /** Whether both branches contain only reads. As in etcd, a nested transaction counts as a write. */
        public boolean isReadOnly() {
            return isReadOnly(success) && isReadOnly(failure);
        }

        private static boolean isReadOnly(List<TxnOp> branch) {
            for (TxnOp operation : branch) {
                if (!(operation instanceof RangeQuery)) {
                    return false;
                }
            }
            return true;
        }

        /** Whether a branch, also of a nested transaction, contains a put and thus needs disk space. */
        public boolean hasPuts() {
            return hasPuts(success) || hasPuts(failure);
        }

        private static boolean hasPuts(List<TxnOp> branch) {
            for (TxnOp operation : branch) {
                if (operation instanceof Put || (operation instanceof Txn txn && txn.hasPuts())) {
                    return true;
                }
            }
            return false;
        }
    }
}
