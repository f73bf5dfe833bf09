package dev.binnacle.testing.recording;

import com.google.protobuf.ByteString;
import com.google.protobuf.Parser;
import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.EtcdResponse.Result;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.DeleteRangeResponse;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.PutResponse;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.api.ResponseOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.TxnResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Translates answered key-value calls for the checker, if its model has all their options. */
final class ModelMapper {
    private ModelMapper() {}

    /** A request with its response. */
    record Exchange(int client, long callNs, long returnNs, EtcdRequest request, EtcdResponse response) {}

    /** One character for each byte, so that texts are ordered as the keys are. */
    static String text(ByteString bytes) {
        return bytes.toString(StandardCharsets.ISO_8859_1);
    }

    static Optional<Exchange> exchange(RecordedCall call) {
        return switch (call.method) {
            case "KV/Range" ->
                exchange(
                        call,
                        RangeRequest.parser(),
                        ModelMapper::range,
                        RangeResponse.parser(),
                        response -> single(response.getHeader(), result(response)));
            case "KV/Put" ->
                exchange(
                        call,
                        PutRequest.parser(),
                        put -> step(put).map(EtcdRequest::single),
                        PutResponse.parser(),
                        response -> single(response.getHeader(), result(response)));
            case "KV/DeleteRange" ->
                exchange(
                        call,
                        DeleteRangeRequest.parser(),
                        delete -> Optional.of(EtcdRequest.single(step(delete))),
                        DeleteRangeResponse.parser(),
                        response -> single(response.getHeader(), result(response)));
            case "KV/Txn" ->
                exchange(call, TxnRequest.parser(), ModelMapper::txn, TxnResponse.parser(), ModelMapper::response);
            default -> Optional.empty();
        };
    }

    private static <Q, R> Optional<Exchange> exchange(
            RecordedCall call,
            Parser<Q> requestParser,
            Function<Q, Optional<? extends EtcdRequest>> toRequest,
            Parser<R> responseParser,
            Function<R, EtcdResponse> toResponse) {
        List<R> responses = call.responses(responseParser);
        if (responses.isEmpty()) {
            return Optional.empty();
        }
        return toRequest
                .apply(call.requests(requestParser).get(0))
                .map(request -> new Exchange(
                        call.connection, call.callNs, call.returnNs(), request, toResponse.apply(responses.get(0))));
    }

    private static Optional<EtcdRequest.Range> range(RangeRequest range) {
        boolean isByKey = range.getSortTarget() == RangeRequest.SortTarget.KEY
                && range.getSortOrder() != RangeRequest.SortOrder.DESCEND;
        boolean isFiltered = (range.getMinModRevision()
                        | range.getMaxModRevision()
                        | range.getMinCreateRevision()
                        | range.getMaxCreateRevision())
                != 0;
        if ((!isByKey && !range.getCountOnly()) || isFiltered) {
            return Optional.empty();
        }
        return Optional.of(new EtcdRequest.Range(
                text(range.getKey()),
                text(range.getRangeEnd()),
                Math.max(0, range.getRevision()),
                range.getLimit(),
                range.getSerializable(),
                content(range)));
    }

    private static EtcdRequest.Content content(RangeRequest range) {
        if (range.getCountOnly()) {
            return EtcdRequest.Content.COUNT_ONLY;
        }
        return range.getKeysOnly() ? EtcdRequest.Content.KEYS_ONLY : EtcdRequest.Content.KEYS_AND_VALUES;
    }

    private static Optional<EtcdRequest.Txn> txn(TxnRequest txn) {
        List<RequestOp> all = Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                .toList();
        boolean isSerializable =
                all.stream().allMatch(each -> each.getRequestRange().getSerializable());
        List<EtcdRequest.Step> steps =
                all.stream().flatMap(each -> step(each).stream()).toList();
        List<EtcdRequest.Compare> compares = txn.getCompareList().stream()
                .flatMap(each -> compare(each).stream())
                .toList();
        if (isSerializable || steps.size() < all.size() || compares.size() < txn.getCompareCount()) {
            return Optional.empty();
        }
        return Optional.of(new EtcdRequest.Txn(
                compares, steps.subList(0, txn.getSuccessCount()), steps.subList(txn.getSuccessCount(), steps.size())));
    }

    private static Optional<EtcdRequest.Step> step(RequestOp step) {
        return switch (step.getRequestCase()) {
            case REQUEST_RANGE ->
                range(step.getRequestRange())
                        .filter(range -> range.at() == 0)
                        .map(range -> new EtcdRequest.Get(range.key(), range.end(), range.limit(), range.content()));
            case REQUEST_PUT -> step(step.getRequestPut());
            case REQUEST_DELETE_RANGE -> Optional.of(step(step.getRequestDeleteRange()));
            case REQUEST_TXN, REQUEST_NOT_SET -> Optional.empty();
        };
    }

    private static Optional<EtcdRequest.Step> step(PutRequest put) {
        return put.getIgnoreValue() || put.getIgnoreLease()
                ? Optional.empty()
                : Optional.of(new EtcdRequest.Put(text(put.getKey()), text(put.getValue()), put.getLease()));
    }

    private static EtcdRequest.Step step(DeleteRangeRequest delete) {
        return new EtcdRequest.Delete(text(delete.getKey()), text(delete.getRangeEnd()));
    }

    private static Optional<EtcdRequest.Compare> compare(Compare compare) {
        if (!compare.getRangeEnd().isEmpty()
                || compare.getResult() == Compare.CompareResult.UNRECOGNIZED
                || compare.getTarget() == Compare.CompareTarget.UNRECOGNIZED) {
            return Optional.empty();
        }
        char relation = switch (compare.getResult()) {
            case GREATER -> '>';
            case LESS -> '<';
            case NOT_EQUAL -> '!';
            default -> '=';
        };
        EtcdRequest.Target target =
                EtcdRequest.Target.valueOf(compare.getTarget().name());
        long number = switch (target) {
            case CREATE -> compare.getCreateRevision();
            case MOD -> compare.getModRevision();
            case VERSION -> compare.getVersion();
            case LEASE -> compare.getLease();
            case VALUE -> 0;
        };
        return Optional.of(
                new EtcdRequest.Compare(text(compare.getKey()), target, relation, number, text(compare.getValue())));
    }

    private static EtcdResponse single(ResponseHeader header, Result result) {
        return new EtcdResponse(header.getRevision(), true, List.of(result), "");
    }

    private static EtcdResponse response(TxnResponse txn) {
        List<Result> results =
                txn.getResponsesList().stream().map(ModelMapper::result).toList();
        return new EtcdResponse(txn.getHeader().getRevision(), txn.getSucceeded(), results, "");
    }

    private static Result result(ResponseOp step) {
        return switch (step.getResponseCase()) {
            case RESPONSE_RANGE -> result(step.getResponseRange());
            case RESPONSE_PUT -> result(step.getResponsePut());
            case RESPONSE_DELETE_RANGE -> result(step.getResponseDeleteRange());
            case RESPONSE_TXN, RESPONSE_NOT_SET -> Result.NOTHING;
        };
    }

    private static Result result(RangeResponse range) {
        return new Result(range.getKvsList().stream().map(ModelMapper::keyValue).toList(), range.getCount(), 0, null);
    }

    private static Result result(PutResponse put) {
        return new Result(List.of(), KeyValue.UNSEEN, 0, put.hasPrevKv() ? keyValue(put.getPrevKv()) : null);
    }

    private static Result result(DeleteRangeResponse delete) {
        return new Result(List.of(), KeyValue.UNSEEN, delete.getDeleted(), null);
    }

    static KeyValue keyValue(dev.binnacle.etcd.api.KeyValue key) {
        return new KeyValue(
                text(key.getKey()),
                text(key.getValue()),
                key.getCreateRevision(),
                key.getModRevision(),
                key.getVersion(),
                key.getLease());
    }
}
