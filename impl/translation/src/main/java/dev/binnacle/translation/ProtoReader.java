package dev.binnacle.translation;

import com.google.protobuf.ByteString;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.EtcdResponse.Result;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.etcd.api.DeleteRangeResponse;
import dev.binnacle.etcd.api.Event;
import dev.binnacle.etcd.api.LeaseGrantResponse;
import dev.binnacle.etcd.api.PutResponse;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.api.ResponseOp;
import dev.binnacle.etcd.api.TxnResponse;
import dev.binnacle.etcd.api.WatchResponse;
import io.grpc.Status;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Turns etcd's responses, refusals and events into those of the checker's model.
 *
 * @param values returns the text that stands for a value in the history
 */
public record ProtoReader(Charset keyCharset, Function<ByteString, String> values) {
    /** One character for each byte, so that any keys and values keep their order. */
    public static final ProtoReader BINARY =
            new ProtoReader(StandardCharsets.ISO_8859_1, bytes -> bytes.toString(StandardCharsets.ISO_8859_1));

    public static final ProtoReader UTF_8 = new ProtoReader(StandardCharsets.UTF_8, ByteString::toStringUtf8);

    private static final Map<Status.Code, List<String>> REFUSALS = Map.of(
            Status.Code.OUT_OF_RANGE, List.of(EtcdResponse.COMPACTED, EtcdResponse.FUTURE),
            Status.Code.NOT_FOUND, List.of(EtcdResponse.LEASE_NOT_FOUND),
            Status.Code.FAILED_PRECONDITION, List.of(EtcdResponse.LEASE_EXISTS));

    /** Returns the error as a response if it depends on the state of the store. */
    public static Optional<EtcdResponse> refusal(Status status) {
        if (status.getCode() == Status.Code.INVALID_ARGUMENT
                && "etcdserver: key not found".equals(status.getDescription())) {
            return Optional.of(new EtcdResponse(KeyValue.UNSEEN, false, List.of(), EtcdResponse.KEY_NOT_FOUND));
        }
        return REFUSALS.getOrDefault(status.getCode(), List.of()).stream()
                .filter(String.valueOf(status.getDescription())::contains)
                .findFirst()
                .map(error -> new EtcdResponse(KeyValue.UNSEEN, false, List.of(), error));
    }

    /** Returns the response to a revocation or a compaction, which has only a header. */
    public EtcdResponse response(ResponseHeader header) {
        return response(header, true, List.of());
    }

    /** @param requested the id that the request named, or 0 */
    public EtcdResponse response(LeaseGrantResponse grant, long requested) {
        return grant.getID() == 0 || (requested != 0 && grant.getID() != requested)
                ? malformed("it names the lease " + grant.getID())
                : response(grant.getHeader());
    }

    public EtcdResponse response(RangeResponse range) {
        return response(range.getHeader(), true, List.of(result(range)));
    }

    public EtcdResponse response(PutResponse put) {
        return response(put.getHeader(), true, List.of(result(put)));
    }

    public EtcdResponse response(DeleteRangeResponse delete) {
        return response(delete.getHeader(), true, List.of(result(delete)));
    }

    public EtcdResponse response(TxnResponse txn) {
        return response(
                txn.getHeader(),
                txn.getSucceeded(),
                txn.getResponsesList().stream().map(this::result).toList());
    }

    /** Returns empty for a response that only confirms the creation or the cancellation of a watch. */
    public Optional<Watch.Response> response(WatchResponse response) {
        List<Watch.Event> events =
                response.getEventsList().stream().map(this::event).toList();
        boolean isEmpty = events.isEmpty() && response.getCompactRevision() == 0;
        return isEmpty && (response.getCreated() || response.getCanceled())
                ? Optional.empty()
                : Optional.of(new Watch.Response(
                        response.getHeader().getRevision(), events, isEmpty, response.getCompactRevision()));
    }

    static EtcdResponse response(ResponseHeader header, boolean succeeded, List<Result> results) {
        long revision = header.getRevision();
        return new EtcdResponse(
                revision,
                succeeded,
                results,
                revision > 0 ? "" : EtcdResponse.MALFORMED + "its header has the revision " + revision);
    }

    static EtcdResponse malformed(String reason) {
        return new EtcdResponse(KeyValue.UNSEEN, false, List.of(), EtcdResponse.MALFORMED + reason);
    }

    Result result(ResponseOp step) {
        return switch (step.getResponseCase()) {
            case RESPONSE_RANGE -> result(step.getResponseRange());
            case RESPONSE_PUT -> result(step.getResponsePut());
            case RESPONSE_DELETE_RANGE -> result(step.getResponseDeleteRange());
            case RESPONSE_TXN, RESPONSE_NOT_SET -> Result.NOTHING;
        };
    }

    private Result result(RangeResponse range) {
        return new Result(
                range.getKvsList().stream().map(this::keyValue).toList(),
                recorded(range.getCount()),
                0,
                null,
                range.getMore());
    }

    private Result result(PutResponse put) {
        return new Result(List.of(), KeyValue.UNSEEN, 0, put.hasPrevKv() ? keyValue(put.getPrevKv()) : null);
    }

    private Result result(DeleteRangeResponse delete) {
        return new Result(
                delete.getPrevKvsList().stream().map(this::keyValue).toList(),
                KeyValue.UNSEEN,
                delete.getDeleted(),
                null);
    }

    private Watch.Event event(Event event) {
        KeyValue key = keyValue(event.getKv());
        KeyValue previous = event.hasPrevKv() ? keyValue(event.getPrevKv()) : null;
        return event.getType() == Event.EventType.PUT
                ? new Watch.Event(true, key, key.create() == key.mod(), previous)
                : new Watch.Event(
                        false,
                        new KeyValue(key.key(), "", KeyValue.UNSEEN, key.mod(), KeyValue.UNSEEN, KeyValue.UNSEEN),
                        null,
                        previous);
    }

    public KeyValue keyValue(dev.binnacle.etcd.api.KeyValue key) {
        return new KeyValue(
                text(key.getKey()),
                values.apply(key.getValue()),
                recorded(key.getCreateRevision()),
                recorded(key.getModRevision()),
                recorded(key.getVersion()),
                key.getLease());
    }

    /** A store that sends -1 must not pass as if the number had not been recorded. */
    private static long recorded(long number) {
        return number == KeyValue.UNSEEN ? Long.MIN_VALUE : number;
    }

    public String text(ByteString key) {
        return key.toString(keyCharset);
    }
}
