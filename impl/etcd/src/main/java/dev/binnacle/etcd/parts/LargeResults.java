package dev.binnacle.etcd.parts;

import dev.binnacle.etcd.api.DeleteRangeResponse;
import dev.binnacle.etcd.api.PutResponse;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.api.ResponseOp;
import dev.binnacle.etcd.api.TxnResponse;
import dev.binnacle.etcd.parts.LargeMessage.Field;
import dev.binnacle.etcd.service.ResponseMapper;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoredKeys;
import java.util.List;
import java.util.Objects;

/** As {@link ResponseMapper}, for results that have {@link StoredKeys}. It opens these. */
final class LargeResults {
    private static final Field KVS = new Field(RangeResponse.KVS_FIELD_NUMBER, "kvs", true);
    private static final Field PREV_KV = new Field(PutResponse.PREV_KV_FIELD_NUMBER, "prev_kv", false);
    private static final Field PREV_KVS = new Field(DeleteRangeResponse.PREV_KVS_FIELD_NUMBER, "prev_kvs", true);
    private static final Field RESPONSES = new Field(TxnResponse.RESPONSES_FIELD_NUMBER, "responses", true);
    private static final Field RANGE = new Field(ResponseOp.RESPONSE_RANGE_FIELD_NUMBER, "response_range", false);
    private static final Field PUT = new Field(ResponseOp.RESPONSE_PUT_FIELD_NUMBER, "response_put", false);
    private static final Field DELETE_RANGE =
            new Field(ResponseOp.RESPONSE_DELETE_RANGE_FIELD_NUMBER, "response_delete_range", false);
    private static final Field TXN = new Field(ResponseOp.RESPONSE_TXN_FIELD_NUMBER, "response_txn", false);

    private LargeResults() {}

    static LargeMessage messageOf(ResponseHeader header, Result result) {
        return switch (result) {
            case Result.Range range ->
                new LargeMessage(
                        RangeResponse.newBuilder().setHeader(header).build(),
                        KVS,
                        List.of(),
                        StoredElements.ofKeys(Objects.requireNonNull(range.storedKvs())),
                        RangeResponse.newBuilder()
                                .setMore(range.hasMore())
                                .setCount(range.count())
                                .build());
            case Result.Put put ->
                LargeMessage.of(
                        PutResponse.newBuilder().setHeader(header).build(),
                        PREV_KV,
                        StoredElements.ofKeys(Objects.requireNonNull(put.storedPrevious())));
            case Result.DeleteRange delete ->
                LargeMessage.of(
                        DeleteRangeResponse.newBuilder()
                                .setHeader(header)
                                .setDeleted(delete.deletedCount())
                                .build(),
                        PREV_KVS,
                        StoredElements.ofKeys(Objects.requireNonNull(delete.storedPrevious())));
            case Result.Txn txn ->
                LargeMessage.of(
                        TxnResponse.newBuilder()
                                .setHeader(header)
                                .setSucceeded(txn.succeeded())
                                .build(),
                        RESPONSES,
                        txn.responses().stream().map(LargeResults::messageOf).toList());
            case Result.LeaseGrant _, Result.Alarms _, Result.Token _, Result.Done _, Result.Refused _ ->
                throw notOfKeys(result);
        };
    }

    private static LargeMessage messageOf(Result.ResponseOp step) {
        if (!step.result().hasStoredKeys()) {
            return LargeMessage.ofSmall(ResponseMapper.responseOp(step));
        }
        ResponseHeader header =
                ResponseHeader.newBuilder().setRevision(step.revision()).build();
        return LargeMessage.of(
                ResponseOp.getDefaultInstance(), fieldOf(step.result()), List.of(messageOf(header, step.result())));
    }

    private static Field fieldOf(Result result) {
        return switch (result) {
            case Result.Range _ -> RANGE;
            case Result.Put _ -> PUT;
            case Result.DeleteRange _ -> DELETE_RANGE;
            case Result.Txn _ -> TXN;
            case Result.LeaseGrant _, Result.Alarms _, Result.Token _, Result.Done _, Result.Refused _ ->
                throw notOfKeys(result);
        };
    }

    private static IllegalArgumentException notOfKeys(Result result) {
        return new IllegalArgumentException(
                "not the result of an operation on keys: " + result.getClass().getSimpleName());
    }
}
