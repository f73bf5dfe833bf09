package dev.binnacle.simulation.conformance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import java.util.List;
import java.util.stream.Stream;

/** The requests that etcd refuses whatever its state. Each method throws the first {@link ExpectedError}. */
final class RequestRules {
    static final int STEP_COUNT_MAX = 128;

    private RequestRules() {}

    static void requireKey(ByteString key) {
        ExpectedError.throwIf(key.isEmpty(), "key is not provided");
    }

    static void check(RangeRequest range) {
        requireKey(range.getKey());
        ExpectedError.throwIf(
                range.getSortOrder() == RangeRequest.SortOrder.UNRECOGNIZED
                        || range.getSortTarget() == RangeRequest.SortTarget.UNRECOGNIZED,
                "invalid sort option");
    }

    static void check(PutRequest put) {
        requireKey(put.getKey());
        ExpectedError.throwIf(put.getIgnoreValue() && !put.getValue().isEmpty(), "value is provided");
        ExpectedError.throwIf(put.getIgnoreLease() && put.getLease() != 0, "lease is provided");
    }

    static void check(TxnRequest txn) {
        checkSteps(txn, STEP_COUNT_MAX);
        requireNoDuplicates(txn);
    }

    private static void checkSteps(TxnRequest txn, int countMax) {
        int count = Math.max(txn.getCompareCount(), Math.max(txn.getSuccessCount(), txn.getFailureCount()));
        ExpectedError.throwIf(count > countMax, "too many operations");
        txn.getCompareList().forEach(compare -> requireKey(compare.getKey()));
        stepsOf(txn).forEach(step -> {
            switch (step.getRequestCase()) {
                case REQUEST_RANGE -> check(step.getRequestRange());
                case REQUEST_NOT_SET -> throw new ExpectedError("key not found");
                case REQUEST_PUT -> check(step.getRequestPut());
                case REQUEST_TXN -> checkSteps(step.getRequestTxn(), countMax - count);
                default -> requireKey(step.getRequestDeleteRange().getKey());
            }
        });
    }

    private static void requireNoDuplicates(TxnRequest txn) {
        for (List<RequestOp> branch : List.of(txn.getSuccessList(), txn.getFailureList())) {
            List<List<RequestOp>> steps =
                    branch.stream().map(step -> flatten(step).toList()).toList();
            for (int one = 0; one < steps.size(); one++) {
                for (int other = 0; other < steps.size(); other++) {
                    // etcd does not compare the puts of a nested transaction with the deletes of a later one.
                    boolean isOverlooked = one < other
                            && branch.get(one).hasRequestTxn()
                            && branch.get(other).hasRequestTxn();
                    ExpectedError.throwIf(
                            one != other && !isOverlooked && conflict(steps.get(one), steps.get(other)),
                            "duplicate key");
                }
            }
            branch.stream().filter(RequestOp::hasRequestTxn).forEach(step -> requireNoDuplicates(step.getRequestTxn()));
        }
    }

    private static boolean conflict(List<RequestOp> ones, List<RequestOp> others) {
        for (RequestOp one : ones) {
            for (RequestOp other : others) {
                if (one.hasRequestPut() && changes(other, one.getRequestPut().getKey())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** In etcd, a delete without an end conflicts with no put. */
    private static boolean changes(RequestOp step, ByteString key) {
        if (!step.hasRequestDeleteRange()) {
            return step.hasRequestPut() && step.getRequestPut().getKey().equals(key);
        }
        DeleteRangeRequest delete = step.getRequestDeleteRange();
        KeyInterval keys = KeyInterval.of(delete.getKey(), delete.getRangeEnd());
        return !keys.isOpenEnded() && keys.contains(key.toString(ISO_8859_1));
    }

    /** Those of both branches. */
    static Stream<RequestOp> stepsOf(TxnRequest txn) {
        return Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream());
    }

    static Stream<RequestOp> flatten(RequestOp step) {
        return step.hasRequestTxn() ? stepsOf(step.getRequestTxn()).flatMap(RequestRules::flatten) : Stream.of(step);
    }
}
