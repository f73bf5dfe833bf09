package dev.binnacle.etcd.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.DeleteRangeResponse;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.TxnResponse;
import dev.binnacle.etcd.grpc.TransportCall;
import dev.binnacle.statemachine.request.RequestWaits;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes etcd's log line for a slow call. It has no values of keys, and nothing of requests that may have passwords.
 */
final class SlowCallLog {
    private static final Logger LOG = LoggerFactory.getLogger(SlowCallLog.class);
    private static final int UNKNOWN = -1;
    private static final int CONTENT_CHARS_MAX = 1_000;

    private SlowCallLog() {}

    /** @param response null if the call failed; without its keys if it is sent in parts */
    static void write(
            TransportCall<?, ?> call,
            @Nullable Object request,
            @Nullable Object response,
            long responseSizeBytes,
            long durationNs,
            RequestWaits waits) {
        boolean isKnown = request instanceof RangeRequest
                || request instanceof PutRequest
                || request instanceof DeleteRangeRequest
                || request instanceof TxnRequest;
        LOG.atWarn()
                .addKeyValue("start time", Instant.now().minusNanos(durationNs))
                .addKeyValue("time spent", TimeUnit.NANOSECONDS.toMillis(durationNs) + "ms")
                .addKeyValue("waited for disk", waits.diskMs() + "ms")
                .addKeyValue("waited for peers", waits.peersMs() + "ms")
                .addKeyValue("waited for store", waits.storeMs() + "ms")
                .addKeyValue("paused", waits.pausedMs() + "ms")
                .addKeyValue("remote", call.origin().remote())
                .addKeyValue("response type", "/" + call.method().getFullMethodName())
                .addKeyValue("request count", isKnown ? requestCount(request, response) : UNKNOWN)
                .addKeyValue("request size", isKnown ? sizeOf(request) : UNKNOWN)
                .addKeyValue("response count", isKnown ? responseCount(response) : UNKNOWN)
                .addKeyValue("response size", isKnown ? responseSizeBytes : UNKNOWN)
                .addKeyValue("request content", isKnown ? content(request) : "")
                .log("request stats");
    }

    private static int requestCount(@Nullable Object request, @Nullable Object response) {
        if (request instanceof TxnRequest txn) {
            boolean succeeded = response instanceof TxnResponse result && result.getSucceeded();
            return succeeded ? txn.getSuccessCount() : txn.getFailureCount();
        }
        return request instanceof PutRequest ? 1 : 0;
    }

    private static long responseCount(@Nullable Object response) {
        if (response instanceof RangeResponse range) {
            return range.getCount();
        }
        return response instanceof DeleteRangeResponse delete ? delete.getDeleted() : 0;
    }

    static int sizeOf(@Nullable Object message) {
        return message instanceof Message sized ? sized.getSerializedSize() : 0;
    }

    private static String content(@Nullable Object request) {
        Message shown = request instanceof PutRequest put
                ? withoutValue(put)
                : request instanceof TxnRequest txn ? withoutValues(txn) : (Message) request;
        String text = TextFormat.printer().emittingSingleLine(true).printToString(shown);
        return text.length() > CONTENT_CHARS_MAX ? text.substring(0, CONTENT_CHARS_MAX) + "..." : text;
    }

    private static PutRequest withoutValue(PutRequest put) {
        return put.toBuilder().clearValue().build();
    }

    private static TxnRequest withoutValues(TxnRequest txn) {
        TxnRequest.Builder shown = txn.toBuilder().clearCompare().clearSuccess().clearFailure();
        for (Compare compare : txn.getCompareList()) {
            shown.addCompare(
                    compare.hasValue()
                            ? compare.toBuilder().setValue(ByteString.EMPTY).build()
                            : compare);
        }
        return shown.addAllSuccess(withoutValues(txn.getSuccessList()))
                .addAllFailure(withoutValues(txn.getFailureList()))
                .build();
    }

    private static List<RequestOp> withoutValues(List<RequestOp> operations) {
        return operations.stream().map(SlowCallLog::withoutValues).toList();
    }

    private static RequestOp withoutValues(RequestOp operation) {
        return switch (operation.getRequestCase()) {
            case REQUEST_PUT ->
                RequestOp.newBuilder()
                        .setRequestPut(withoutValue(operation.getRequestPut()))
                        .build();
            case REQUEST_TXN ->
                RequestOp.newBuilder()
                        .setRequestTxn(withoutValues(operation.getRequestTxn()))
                        .build();
            default -> operation;
        };
    }
}
