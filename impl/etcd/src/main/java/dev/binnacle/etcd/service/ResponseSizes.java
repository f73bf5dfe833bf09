package dev.binnacle.etcd.service;

import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoredKeys;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.View;
import java.util.List;

/** The memory that a response will probably take, from the index alone. */
public final class ResponseSizes {
    /** In the units of {@link View#metered}. A write that would read more counts as a whole part. */
    private static final long WORK_MAX = 1 << 10;

    private ResponseSizes() {}

    /** Of a write, if nothing else changes its keys before it. */
    public static long ofWrite(TxnOp write, View view, Reservation call) {
        if (write instanceof TxnOp.Put put) {
            return put.wantsPrevious() ? of(write, view.inPositions()) : 0;
        }
        try {
            return Math.min(
                    of(write, view.metered(new ReadMeter(WORK_MAX, call)).inPositions()), view.partSizeBytes());
        } catch (ReadMeter.Ended e) {
            return view.partSizeBytes();
        }
    }

    private static long of(TxnOp operation, View view) {
        return switch (operation) {
            case TxnOp.Put put -> put.wantsPrevious() ? of(RangeQuery.single(put.key()), view) : 0;
            case TxnOp.DeleteRange delete -> delete.wantsPrevious() ? of(queryOf(delete), view) : 0;
            case RangeQuery query -> valueBytes(view.range(query).result());
            case TxnOp.Txn txn -> ofLikelyBranch(txn, view);
        };
    }

    /** An update of Kubernetes returns a value only if it fails, so it should not wait for the room of that. */
    private static long ofLikelyBranch(TxnOp.Txn txn, View view) {
        long successBytes = of(txn.success(), view);
        long failureBytes = of(txn.failure(), view);
        if (successBytes == failureBytes) {
            return successBytes;
        }
        Result compared = view.readOnlyTxn(new TxnOp.Txn(txn.compares(), List.of(), List.of()))
                .result();
        return compared instanceof Result.Txn outcome && outcome.succeeded() ? successBytes : failureBytes;
    }

    private static RangeQuery queryOf(TxnOp.DeleteRange delete) {
        return new RangeQuery(
                delete.keys(),
                0,
                0,
                RangeQuery.Sort.BY_KEY,
                RangeQuery.RevisionBounds.NONE,
                RangeQuery.Projection.FULL);
    }

    private static long of(List<TxnOp> branch, View view) {
        long sizeBytes = 0;
        long writtenBytes = 0; // the next read of the branch may return them
        for (TxnOp operation : branch) {
            sizeBytes += of(operation, view);
            if (operation instanceof TxnOp.Put put) {
                writtenBytes += put.value().length;
            } else if (operation instanceof RangeQuery) {
                sizeBytes += writtenBytes;
                writtenBytes = 0;
            }
        }
        return sizeBytes;
    }

    /** Of the keys of a read from {@link View#inPositions}, if they were read at once. */
    static long valueBytes(Result positions) {
        long sizeBytes = 0;
        if (positions instanceof Result.Txn txn) {
            for (Result.ResponseOp response : txn.responses()) {
                sizeBytes += valueBytes(response.result());
            }
        } else if (positions instanceof Result.Range range && range.storedKvs() != null) {
            StoredKeys keys = range.storedKvs();
            for (int index = 0; index < keys.size(); index++) {
                sizeBytes += Result.KEY_OVERHEAD_BYTES + keys.messageSizeBytes(index);
            }
        }
        return sizeBytes;
    }
}
