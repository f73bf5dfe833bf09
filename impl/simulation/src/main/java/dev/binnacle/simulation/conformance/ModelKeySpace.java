package dev.binnacle.simulation.conformance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.DeleteRangeResponse;
import dev.binnacle.etcd.api.Event;
import dev.binnacle.etcd.api.KeyValue;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.PutResponse;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.api.ResponseOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.TxnResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** etcd's keys and leases, written for clarity and not for speed. It forgets nothing at a compaction. */
final class ModelKeySpace {
    static final String COMPACTED = "required revision has been compacted";
    static final String FUTURE = "required revision is a future revision";
    static final String NO_LEASE = "requested lease not found";
    static final String NO_SPACE = "database space exceeded";

    /** All versions of each key. A tombstone has the version 0. */
    private final NavigableMap<String, List<KeyValue>> versions = new TreeMap<>();

    private final List<Event> events = new ArrayList<>();
    private final Map<Long, Long> ttlsByLease = new TreeMap<>();
    private long revision = 1;
    private long compactRevision = -1;

    static ResponseHeader headerAt(long revision) {
        return ResponseHeader.newBuilder().setRevision(revision).build();
    }

    ResponseHeader header() {
        return headerAt(revision);
    }

    long revision() {
        return revision;
    }

    long compactRevision() {
        return compactRevision;
    }

    /** All changes in their order, each with the previous version of its key. */
    List<Event> events() {
        return events;
    }

    Map<Long, Long> ttlsByLease() {
        return ttlsByLease;
    }

    // ---- reads

    List<KeyValue> keysAt(KeyInterval keys, long at) {
        List<KeyValue> found = new ArrayList<>();
        if (!keys.isEmpty()) {
            for (List<KeyValue> all : versions.subMap(keys.start(), keys.end()).values()) {
                all.stream()
                        .filter(version -> version.getModRevision() <= at)
                        .reduce((older, newer) -> newer)
                        .filter(version -> version.getVersion() > 0)
                        .ifPresent(found::add);
            }
        }
        return found;
    }

    List<KeyValue> allKeysAt(long at) {
        return keysAt(KeyInterval.of(ClientSession.bytes("\0"), ClientSession.bytes("\0")), at);
    }

    Optional<KeyValue> get(ByteString key) {
        return keysAt(KeyInterval.of(key), revision).stream().findFirst();
    }

    List<ByteString> keysOf(long lease) {
        return lease == 0
                ? List.of()
                : allKeysAt(revision).stream()
                        .filter(key -> key.getLease() == lease)
                        .map(KeyValue::getKey)
                        .toList();
    }

    void requireReadable(long at) {
        ExpectedError.throwIf(at > revision, FUTURE);
        ExpectedError.throwIf(at > 0 && at < compactRevision, COMPACTED);
    }

    RangeResponse range(RangeRequest request) {
        requireReadable(request.getRevision());
        List<KeyValue> all = keysAt(
                KeyInterval.of(request.getKey(), request.getRangeEnd()),
                request.getRevision() > 0 ? request.getRevision() : revision);
        RangeResponse.Builder response =
                RangeResponse.newBuilder().setHeader(header()).setCount(all.size());
        if (request.getCountOnly()) {
            return response.build();
        }
        List<KeyValue> selected = all.stream()
                .filter(key -> isWithin(key.getModRevision(), request.getMinModRevision(), request.getMaxModRevision()))
                .filter(key -> isWithin(
                        key.getCreateRevision(), request.getMinCreateRevision(), request.getMaxCreateRevision()))
                .sorted(orderOf(request))
                .toList();
        long limit = request.getLimit() > 0 ? request.getLimit() : Long.MAX_VALUE;
        selected.stream().limit(limit).map(key -> projected(key, request)).forEach(response::addKvs);
        return response.setMore(selected.size() > limit).build();
    }

    private static KeyValue projected(KeyValue key, RangeRequest request) {
        return request.getKeysOnly() ? key.toBuilder().clearValue().build() : key;
    }

    private static boolean isWithin(long value, long min, long max) {
        return value >= min && (max == 0 || value <= max);
    }

    private static Comparator<KeyValue> orderOf(RangeRequest request) {
        Comparator<KeyValue> ascending = switch (request.getSortTarget()) {
            case VERSION -> Comparator.comparingLong(KeyValue::getVersion);
            case CREATE -> Comparator.comparingLong(KeyValue::getCreateRevision);
            case MOD -> Comparator.comparingLong(KeyValue::getModRevision);
            case VALUE -> Comparator.comparing(key -> key.getValue().toString(ISO_8859_1));
            default -> Comparator.comparing(key -> key.getKey().toString(ISO_8859_1));
        };
        return request.getSortOrder() == RangeRequest.SortOrder.DESCEND ? ascending.reversed() : ascending;
    }

    private boolean holds(Compare compare, long at) {
        List<KeyValue> keys = keysAt(KeyInterval.of(compare.getKey(), compare.getRangeEnd()), at);
        if (keys.isEmpty()) {
            return compare.getTarget() != Compare.CompareTarget.VALUE && holds(compare, KeyValue.getDefaultInstance());
        }
        return keys.stream().allMatch(key -> holds(compare, key));
    }

    private static boolean holds(Compare compare, KeyValue key) {
        int order = switch (compare.getTarget()) {
            case VERSION -> Long.compare(key.getVersion(), compare.getVersion());
            case CREATE -> Long.compare(key.getCreateRevision(), compare.getCreateRevision());
            case MOD -> Long.compare(key.getModRevision(), compare.getModRevision());
            case UNRECOGNIZED -> 0;
            case LEASE -> Long.compare(key.getLease(), compare.getLease());
            default ->
                key.getValue().toString(ISO_8859_1).compareTo(compare.getValue().toString(ISO_8859_1));
        };
        return switch (compare.getResult()) {
            case GREATER -> order > 0;
            case LESS -> order < 0;
            case NOT_EQUAL -> order != 0;
            case EQUAL -> order == 0;
            case UNRECOGNIZED -> true;
        };
    }

    // ---- writes

    PutResponse put(PutRequest request) {
        requirePossible(request);
        return put(request, revision + 1);
    }

    DeleteRangeResponse delete(DeleteRangeRequest request) {
        return delete(request, revision + 1);
    }

    /** All compares see the state before the transaction, and it changes nothing if one of its steps is refused. */
    TxnResponse txn(TxnRequest request) {
        requirePossible(request);
        return txn(request, revision).setHeader(header()).build();
    }

    private boolean succeeds(TxnRequest txn, long before) {
        return txn.getCompareList().stream().allMatch(compare -> holds(compare, before));
    }

    private void requirePossible(TxnRequest txn) {
        for (RequestOp step : succeeds(txn, revision) ? txn.getSuccessList() : txn.getFailureList()) {
            switch (step.getRequestCase()) {
                case REQUEST_RANGE -> {
                    long at = step.getRequestRange().getRevision();
                    requireReadable(at);
                    ExpectedError.throwIf(at < 0 && at < compactRevision, COMPACTED); // unlike a range on its own
                }
                case REQUEST_PUT -> requirePossible(step.getRequestPut());
                case REQUEST_TXN -> requirePossible(step.getRequestTxn());
                default -> {}
            }
        }
    }

    private void requirePossible(PutRequest put) {
        ExpectedError.throwIf(put.getLease() != 0 && !ttlsByLease.containsKey(put.getLease()), NO_LEASE);
        ExpectedError.throwIf(
                (put.getIgnoreValue() || put.getIgnoreLease())
                        && get(put.getKey()).isEmpty(),
                "key not found");
    }

    private TxnResponse.Builder txn(TxnRequest txn, long before) {
        boolean succeeds = succeeds(txn, before);
        TxnResponse.Builder response = TxnResponse.newBuilder().setSucceeded(succeeds);
        for (RequestOp step : succeeds ? txn.getSuccessList() : txn.getFailureList()) {
            ResponseOp.Builder result = ResponseOp.newBuilder();
            switch (step.getRequestCase()) {
                case REQUEST_RANGE -> result.setResponseRange(range(step.getRequestRange()));
                case REQUEST_PUT -> result.setResponsePut(put(step.getRequestPut(), before + 1));
                case REQUEST_TXN ->
                    result.setResponseTxn(txn(step.getRequestTxn(), before).setHeader(headerAt(0)));
                default -> result.setResponseDeleteRange(delete(step.getRequestDeleteRange(), before + 1));
            }
            response.addResponses(result);
        }
        return response;
    }

    private PutResponse put(PutRequest request, long at) {
        Optional<KeyValue> previous = get(request.getKey());
        KeyValue old = previous.orElse(KeyValue.getDefaultInstance());
        record(KeyValue.newBuilder()
                .setKey(request.getKey())
                .setValue(request.getIgnoreValue() ? old.getValue() : request.getValue())
                .setLease(request.getIgnoreLease() ? old.getLease() : request.getLease())
                .setCreateRevision(previous.isPresent() ? old.getCreateRevision() : at)
                .setModRevision(at)
                .setVersion(old.getVersion() + 1)
                .build());
        PutResponse.Builder response = PutResponse.newBuilder().setHeader(header());
        previous.filter(key -> request.getPrevKv()).ifPresent(response::setPrevKv);
        return response.build();
    }

    private DeleteRangeResponse delete(DeleteRangeRequest request, long at) {
        List<KeyValue> deleted = keysAt(KeyInterval.of(request.getKey(), request.getRangeEnd()), revision);
        deleted.forEach(key -> delete(key.getKey(), at));
        return DeleteRangeResponse.newBuilder()
                .setHeader(header())
                .setDeleted(deleted.size())
                .addAllPrevKvs(request.getPrevKv() ? deleted : List.of())
                .build();
    }

    void delete(ByteString key, long at) {
        record(KeyValue.newBuilder().setKey(key).setModRevision(at).build());
    }

    /** The previous version in an event is that of the revision before. */
    private void record(KeyValue version) {
        Event.Builder event = Event.newBuilder()
                .setType(version.getVersion() == 0 ? Event.EventType.DELETE : Event.EventType.PUT)
                .setKv(version);
        if (version.getCreateRevision() != version.getModRevision()) {
            keysAt(KeyInterval.of(version.getKey()), version.getModRevision() - 1)
                    .forEach(event::setPrevKv);
        }
        events.add(event.build());
        versions.computeIfAbsent(version.getKey().toString(ISO_8859_1), key -> new ArrayList<>())
                .add(version);
        revision = version.getModRevision();
    }

    void revoke(long lease) {
        ExpectedError.throwIf(ttlsByLease.remove(lease) == null, NO_LEASE);
        long at = revision + 1;
        keysOf(lease).forEach(key -> delete(key, at));
    }

    boolean changesAKeyTwice(long at) {
        Set<ByteString> changed = new HashSet<>();
        return events.stream()
                .map(Event::getKv)
                .anyMatch(key -> key.getModRevision() == at && !changed.add(key.getKey()));
    }

    void compact(long at) {
        ExpectedError.throwIf(at <= compactRevision, COMPACTED);
        ExpectedError.throwIf(at > revision, FUTURE);
        compactRevision = at;
    }

    /** The versions that reads and watches from the compact revision on need. */
    long neededVersionCount() {
        return events.stream()
                        .filter(event -> event.getKv().getModRevision() >= compactRevision)
                        .count()
                + allKeysAt(compactRevision).stream()
                        .filter(key -> key.getModRevision() < compactRevision)
                        .count();
    }
}
