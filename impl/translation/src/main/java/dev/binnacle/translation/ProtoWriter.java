package dev.binnacle.translation;

import com.google.protobuf.ByteString;
import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import java.util.function.Function;

/**
 * Turns requests of the checker's model into etcd's messages. Keys are UTF-8.
 *
 * @param values returns the bytes that a value of the history stands for
 */
public record ProtoWriter(Function<String, ByteString> values) {
    public static final ProtoWriter UTF_8 = new ProtoWriter(ByteString::copyFromUtf8);

    public RangeRequest range(EtcdRequest.Range range) {
        return get(range.asStep())
                .setRevision(range.at())
                .setSerializable(range.isSerializable())
                .build();
    }

    private static RangeRequest.Builder get(EtcdRequest.Get get) {
        EtcdRequest.Selection selection = get.selection();
        RangeRequest.Builder message = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(get.key()))
                .setRangeEnd(ByteString.copyFromUtf8(get.end()))
                .setLimit(get.limit())
                .setKeysOnly(get.content() == EtcdRequest.Content.KEYS_ONLY)
                .setCountOnly(get.content() == EtcdRequest.Content.COUNT_ONLY)
                .setMinModRevision(selection.modMin())
                .setMaxModRevision(selection.modMax())
                .setMinCreateRevision(selection.createMin())
                .setMaxCreateRevision(selection.createMax());
        EtcdRequest.Target target = selection.sortTarget();
        if (target != null) {
            message.setSortTarget(RangeRequest.SortTarget.valueOf(target.name()))
                    .setSortOrder(RangeRequest.SortOrder.ASCEND);
        }
        return selection.isDescending() ? message.setSortOrder(RangeRequest.SortOrder.DESCEND) : message;
    }

    public PutRequest put(EtcdRequest.Put put) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(put.key()))
                .setValue(values.apply(put.value()))
                .setLease(put.lease())
                .setPrevKv(put.wantsPrevious())
                .setIgnoreValue(put.keepsValue())
                .setIgnoreLease(put.keepsLease())
                .build();
    }

    public DeleteRangeRequest delete(EtcdRequest.Delete delete) {
        return DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(delete.key()))
                .setRangeEnd(ByteString.copyFromUtf8(delete.end()))
                .setPrevKv(delete.wantsPrevious())
                .build();
    }

    public TxnRequest txn(EtcdRequest.Txn txn) {
        TxnRequest.Builder message = TxnRequest.newBuilder();
        txn.compares().forEach(compare -> message.addCompare(compare(compare)));
        txn.success().forEach(step -> message.addSuccess(step(step, txn.isSerializable())));
        txn.failure().forEach(step -> message.addFailure(step(step, txn.isSerializable())));
        return message.build();
    }

    private RequestOp.Builder step(EtcdRequest.Step step, boolean isSerializable) {
        RequestOp.Builder message = RequestOp.newBuilder();
        if (step instanceof EtcdRequest.Put put) {
            return message.setRequestPut(put(put));
        }
        return step instanceof EtcdRequest.Delete delete
                ? message.setRequestDeleteRange(delete(delete))
                : message.setRequestRange(get((EtcdRequest.Get) step).setSerializable(isSerializable));
    }

    private Compare.Builder compare(EtcdRequest.Compare compare) {
        Compare.Builder message = Compare.newBuilder()
                .setKey(ByteString.copyFromUtf8(compare.key()))
                .setRangeEnd(ByteString.copyFromUtf8(compare.end()))
                .setTarget(Compare.CompareTarget.valueOf(compare.target().name()))
                .setResult(
                        switch (compare.relation()) {
                            case '=' -> Compare.CompareResult.EQUAL;
                            case '!' -> Compare.CompareResult.NOT_EQUAL;
                            case '<' -> Compare.CompareResult.LESS;
                            case '>' -> Compare.CompareResult.GREATER;
                            default ->
                                throw new IllegalArgumentException("unknown relation '" + compare.relation() + "'");
                        });
        return switch (compare.target()) {
            case CREATE -> message.setCreateRevision(compare.number());
            case MOD -> message.setModRevision(compare.number());
            case VERSION -> message.setVersion(compare.number());
            case LEASE -> message.setLease(compare.number());
            case VALUE -> message.setValue(values.apply(compare.text()));
        };
    }
}
