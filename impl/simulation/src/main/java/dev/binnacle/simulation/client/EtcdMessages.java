package dev.binnacle.simulation.client;

import static dev.binnacle.simulation.client.Calls.bytes;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.DeleteRangeResponse;
import dev.binnacle.etcd.api.Event;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.PutResponse;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.TxnResponse;
import io.grpc.Status;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts the requests of the checker's model to etcd's messages, and etcd's responses back. */
final class EtcdMessages {
    private static final List<String> REFUSALS = List.of(
            EtcdResponse.COMPACTED, EtcdResponse.FUTURE, EtcdResponse.LEASE_NOT_FOUND, EtcdResponse.LEASE_EXISTS);

    private EtcdMessages() {}

    static RangeRequest of(EtcdRequest.Range range) {
        return RangeRequest.newBuilder()
                .setKey(bytes(range.key()))
                .setRangeEnd(bytes(range.end()))
                .setRevision(range.at())
                .setLimit(range.limit())
                .setSerializable(range.isSerializable())
                .build();
    }

    static PutRequest of(EtcdRequest.Put put) {
        return PutRequest.newBuilder()
                .setKey(bytes(put.key()))
                .setValue(bytes(put.value()))
                .setLease(put.lease())
                .setPrevKv(true)
                .build();
    }

    static DeleteRangeRequest of(EtcdRequest.Delete delete) {
        return DeleteRangeRequest.newBuilder()
                .setKey(bytes(delete.key()))
                .setRangeEnd(bytes(delete.end()))
                .setPrevKv(true)
                .build();
    }

    static TxnRequest of(EtcdRequest.Txn txn) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        txn.compares().forEach(compare -> request.addCompare(of(compare)));
        txn.success().forEach(step -> request.addSuccess(operationOf(step)));
        txn.failure().forEach(step -> request.addFailure(operationOf(step)));
        return request.build();
    }

    private static RequestOp operationOf(EtcdRequest.Step step) {
        RequestOp.Builder operation = RequestOp.newBuilder();
        if (step instanceof EtcdRequest.Put put) {
            operation.setRequestPut(of(put));
        } else if (step instanceof EtcdRequest.Delete delete) {
            operation.setRequestDeleteRange(of(delete));
        } else if (step instanceof EtcdRequest.Get get) {
            operation.setRequestRange(of(new EtcdRequest.Range(get.key(), get.end(), 0, get.limit(), false)));
        }
        return operation.build();
    }

    private static Compare of(EtcdRequest.Compare compare) {
        Compare.Builder message = Compare.newBuilder()
                .setKey(bytes(compare.key()))
                .setTarget(Compare.CompareTarget.valueOf(compare.target().name()))
                .setResult(
                        switch (compare.relation()) {
                            case '>' -> Compare.CompareResult.GREATER;
                            case '<' -> Compare.CompareResult.LESS;
                            case '!' -> Compare.CompareResult.NOT_EQUAL;
                            default -> Compare.CompareResult.EQUAL;
                        });
        return (switch (compare.target()) {
                    case CREATE -> message.setCreateRevision(compare.number());
                    case MOD -> message.setModRevision(compare.number());
                    case VERSION -> message.setVersion(compare.number());
                    case LEASE -> message.setLease(compare.number());
                    case VALUE -> message.setValue(bytes(compare.text()));
                })
                .build();
    }

    /** Null unless the model says when this error occurs. */
    static @Nullable EtcdResponse refusalOf(Status status) {
        return REFUSALS.stream()
                .filter(text -> Calls.says(status, text))
                .findFirst()
                .map(text -> new EtcdResponse(0, false, List.of(), text))
                .orElse(null);
    }

    static EtcdResponse responseOf(ResponseHeader header, EtcdResponse.Result... results) {
        return new EtcdResponse(header.getRevision(), true, List.of(results), "");
    }

    static EtcdResponse responseOf(TxnResponse txn) {
        List<EtcdResponse.Result> results = txn.getResponsesList().stream()
                .map(step -> switch (step.getResponseCase()) {
                    case RESPONSE_RANGE -> resultOf(step.getResponseRange());
                    case RESPONSE_PUT -> resultOf(step.getResponsePut());
                    case RESPONSE_DELETE_RANGE -> resultOf(step.getResponseDeleteRange());
                    case RESPONSE_TXN, RESPONSE_NOT_SET -> EtcdResponse.Result.NOTHING;
                })
                .toList();
        return new EtcdResponse(txn.getHeader().getRevision(), txn.getSucceeded(), results, "");
    }

    static EtcdResponse.Result resultOf(RangeResponse range) {
        return new EtcdResponse.Result(
                range.getKvsList().stream().map(EtcdMessages::keyOf).toList(), range.getCount(), 0, null);
    }

    static EtcdResponse.Result resultOf(PutResponse put) {
        return new EtcdResponse.Result(List.of(), KeyValue.UNSEEN, 0, put.hasPrevKv() ? keyOf(put.getPrevKv()) : null);
    }

    static EtcdResponse.Result resultOf(DeleteRangeResponse delete) {
        return new EtcdResponse.Result(List.of(), KeyValue.UNSEEN, delete.getDeleted(), null);
    }

    static Watch.Event eventOf(Event event) {
        boolean isPut = event.getType() == Event.EventType.PUT;
        return new Watch.Event(
                isPut,
                keyOf(event.getKv()),
                isPut ? (Boolean) (event.getKv().getVersion() == 1) : null,
                event.hasPrevKv() ? keyOf(event.getPrevKv()) : null);
    }

    private static KeyValue keyOf(dev.binnacle.etcd.api.KeyValue key) {
        return new KeyValue(
                key.getKey().toStringUtf8(),
                key.getValue().toStringUtf8(),
                key.getCreateRevision(),
                key.getModRevision(),
                key.getVersion(),
                key.getLease());
    }
}
