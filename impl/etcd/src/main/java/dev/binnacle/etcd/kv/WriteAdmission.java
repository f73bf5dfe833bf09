package dev.binnacle.etcd.kv;

import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.InvalidRequestException;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.UnaryCall;
import dev.binnacle.store.Result;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.View;
import java.util.List;

/** Refuses puts for which the member has no room. As in etcd, this comes before the request is validated. */
public final class WriteAdmission {
    /** What etcd adds to the size of key and value when it checks the quota. */
    private static final long PUT_OVERHEAD_BYTES = 256;

    /** A value may grow by this much and still count as not larger: counters, times and names vary in length. */
    private static final int GROWTH_BYTES_MAX = 128;

    private WriteAdmission() {}

    public static long putCost(int keyBytes, int valueBytes) {
        return PUT_OVERHEAD_BYTES + keyBytes + valueBytes;
    }

    static void requireRoom(MemberApi member, UnaryCall<?> call, PutRequest put) throws InvalidRequestException {
        long costBytes = cost(put);
        if (!member.space().hasRoomFor(costBytes)
                && !(member.space().hasRoomToOverwrite(costBytes) && overwrites(member.view(), call, put))) {
            throw new InvalidRequestException(EtcdErrors.NO_SPACE);
        }
    }

    static void requireRoom(MemberApi member, UnaryCall<?> call, TxnRequest txn) throws InvalidRequestException {
        long costBytes = cost(txn);
        if (costBytes > 0
                && !member.space().hasRoomFor(costBytes)
                && !(member.space().hasRoomToOverwrite(costBytes) && onlyOverwrites(member.view(), call, txn))) {
            throw new InvalidRequestException(EtcdErrors.NO_SPACE);
        }
    }

    static long cost(PutRequest put) {
        return putCost(put.getKey().size(), put.getValue().size());
    }

    static long cost(TxnRequest txn) {
        return Math.max(cost(txn.getSuccessList()), cost(txn.getFailureList()));
    }

    private static long cost(List<RequestOp> branch) {
        long costBytes = 0;
        for (RequestOp op : branch) {
            costBytes += switch (op.getRequestCase()) {
                case REQUEST_PUT -> cost(op.getRequestPut());
                case REQUEST_TXN -> cost(op.getRequestTxn());
                case REQUEST_RANGE, REQUEST_DELETE_RANGE, REQUEST_NOT_SET -> 0;
            };
        }
        return costBytes;
    }

    private static boolean onlyOverwrites(View view, UnaryCall<?> call, TxnRequest txn) {
        return onlyOverwrites(view, call, txn.getSuccessList()) && onlyOverwrites(view, call, txn.getFailureList());
    }

    private static boolean onlyOverwrites(View view, UnaryCall<?> call, List<RequestOp> branch) {
        return branch.stream().allMatch(op -> switch (op.getRequestCase()) {
            case REQUEST_PUT -> overwrites(view, call, op.getRequestPut());
            case REQUEST_TXN -> onlyOverwrites(view, call, op.getRequestTxn());
            case REQUEST_RANGE, REQUEST_DELETE_RANGE, REQUEST_NOT_SET -> true;
        });
    }

    /** The answer tells nothing about a key that the caller may not write. */
    private static boolean overwrites(View view, UnaryCall<?> call, PutRequest put) {
        byte[] key = put.getKey().toByteArray();
        TxnOp.Put write = new TxnOp.Put(key, new byte[0], 0, false, false, false);
        if (call.checkPermission(view, write).isPresent()
                || !(view.range(RangeQuery.single(key)).result() instanceof Result.Range range)
                || range.kvs().isEmpty()) {
            return false;
        }
        int sizeBytes = range.kvs().get(0).value().length;
        // With ignore_value the store writes the old value again, which the size of the request does not show.
        return put.getIgnoreValue()
                ? sizeBytes <= GROWTH_BYTES_MAX
                : put.getValue().size() <= sizeBytes + GROWTH_BYTES_MAX;
    }
}
