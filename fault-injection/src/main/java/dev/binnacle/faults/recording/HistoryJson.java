package dev.binnacle.faults.recording;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.InitialState;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.etcd.Watch;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Writes requests, responses and watches in the format that the checker's {@code EtcdJsonLines} reads. */
final class HistoryJson {
    static final String HEADER = "{\"format\":\"binnacle-history\",\"version\":1,\"model\":\"etcd\"}";

    private HistoryJson() {}

    /** Returns the first line of the history of a store that starts in this state. */
    static String header(InitialState initial) {
        if (initial.equals(InitialState.EMPTY)) {
            return HEADER;
        }
        JsonObjectBuilder state = new JsonObjectBuilder()
                .number("revision", initial.revision())
                .list("kvs", initial.keys().stream().map(HistoryJson::keyValue).toList())
                .list("leases", initial.leases().stream().sorted().toList());
        return HEADER.substring(0, HEADER.length() - 1) + ",\"initial\":" + state + "}";
    }

    static void addRequest(JsonObjectBuilder line, EtcdRequest request) {
        switch (request) {
            case EtcdRequest.Range range -> {
                line.text("f", "range").text("key", range.key()).text("end", range.end());
                addUnlessZero(line, "at", range.at());
                addUnlessZero(line, "limit", range.limit());
                line.flag("serializable", range.isSerializable());
            }
            case EtcdRequest.Txn txn
            when isSingle(txn) -> step(line, txn.success().get(0));
            case EtcdRequest.Txn txn ->
                line.text("f", "txn")
                        .list(
                                "compare",
                                txn.compares().stream()
                                        .map(HistoryJson::compare)
                                        .toList())
                        .list(
                                "success",
                                txn.success().stream().map(HistoryJson::step).toList())
                        .list(
                                "failure",
                                txn.failure().stream().map(HistoryJson::step).toList());
            case EtcdRequest.Grant grant -> line.text("f", "grant").number("lease", grant.lease());
            case EtcdRequest.Revoke revoke -> line.text("f", "revoke").number("lease", revoke.lease());
            case EtcdRequest.Compact compact -> line.text("f", "compact").number("at", compact.at());
        }
    }

    /** Whether the transaction is a plain put or delete, which the format represents directly. */
    private static boolean isSingle(EtcdRequest.Txn txn) {
        return txn.compares().isEmpty()
                && txn.failure().isEmpty()
                && txn.success().size() == 1
                && !(txn.success().get(0) instanceof EtcdRequest.Get);
    }

    static void addResponse(JsonObjectBuilder line, EtcdRequest request, EtcdResponse response) {
        if (response.revision() != KeyValue.UNSEEN) {
            line.number("revision", response.revision());
        }
        line.text("error", response.error());
        if (!response.error().isEmpty()) {
            return;
        }
        if (request instanceof EtcdRequest.Txn txn && !isSingle(txn)) {
            line.value("succeeded", response.succeeded());
            line.value(
                    "results",
                    response.results().stream().map(HistoryJson::result).toList());
        } else if (!response.results().isEmpty()) {
            result(line, response.results().get(0));
        }
    }

    private static Map<String, Object> compare(EtcdRequest.Compare compare) {
        JsonObjectBuilder json = new JsonObjectBuilder()
                .text("key", compare.key())
                .text("target", compare.target().name().toLowerCase(Locale.ROOT))
                .text("op", String.valueOf(compare.relation()));
        return compare.target() == EtcdRequest.Target.VALUE
                ? json.value("value", compare.text()).build()
                : json.number("value", compare.number()).build();
    }

    private static Map<String, Object> step(EtcdRequest.Step step) {
        JsonObjectBuilder json = new JsonObjectBuilder();
        step(json, step);
        return json.build();
    }

    private static void step(JsonObjectBuilder line, EtcdRequest.Step step) {
        switch (step) {
            case EtcdRequest.Put put -> {
                line.text("f", "put").text("key", put.key()).value("value", put.value());
                addUnlessZero(line, "lease", put.lease());
                line.flag("prevKv", put.wantsPrevious());
            }
            case EtcdRequest.Delete delete ->
                line.text("f", "delete")
                        .text("key", delete.key())
                        .text("end", delete.end())
                        .flag("prevKv", delete.wantsPrevious());
            case EtcdRequest.Get get -> {
                line.text("f", "range").text("key", get.key()).text("end", get.end());
                addUnlessZero(line, "limit", get.limit());
            }
        }
    }

    private static Map<String, Object> result(EtcdResponse.Result result) {
        JsonObjectBuilder json = new JsonObjectBuilder();
        result(json, result);
        return json.build();
    }

    private static void result(JsonObjectBuilder line, EtcdResponse.Result result) {
        line.list("kvs", result.keyValues().stream().map(HistoryJson::keyValue).toList());
        if (result.count() != KeyValue.UNSEEN) {
            line.number("count", result.count());
        }
        if (result.more() != null) {
            line.value("more", result.more());
        }
        addUnlessZero(line, "deleted", result.deleted());
        if (result.previous() != null) {
            line.value("prev", keyValue(result.previous()));
        }
    }

    private static Map<String, Object> keyValue(KeyValue keyValue) {
        JsonObjectBuilder json =
                new JsonObjectBuilder().text("key", keyValue.key()).value("value", keyValue.value());
        addIfKnown(json, "create", keyValue.create());
        addIfKnown(json, "mod", keyValue.mod());
        addIfKnown(json, "version", keyValue.version());
        addIfKnown(json, "lease", keyValue.lease());
        return json.build();
    }

    static void addWatch(JsonObjectBuilder line, Watch watch) {
        line.text("f", "watch").text("key", watch.key()).text("end", watch.end());
        addUnlessZero(line, "at", watch.start());
        line.flag("prevKv", watch.wantsPrevious());
        List<Map<String, Object>> responses = watch.responses().stream()
                .map(response -> {
                    JsonObjectBuilder json = new JsonObjectBuilder()
                            .number("revision", response.revision())
                            .flag("progress", response.isProgress());
                    addUnlessZero(json, "compact", response.compacted());
                    return json.list(
                                    "events",
                                    response.events().stream()
                                            .map(HistoryJson::event)
                                            .toList())
                            .build();
                })
                .toList();
        line.list("responses", responses);
    }

    private static Map<String, Object> event(Watch.Event event) {
        JsonObjectBuilder json = new JsonObjectBuilder()
                .text("type", event.isPut() ? "put" : "delete")
                .value("kv", keyValue(event.keyValue()));
        if (event.isCreate() != null) {
            json.value("create", event.isCreate());
        }
        if (event.previous() != null) {
            json.value("prev", keyValue(event.previous()));
        }
        return json.build();
    }

    private static void addUnlessZero(JsonObjectBuilder json, String name, long value) {
        if (value != 0) {
            json.number(name, value);
        }
    }

    private static void addIfKnown(JsonObjectBuilder json, String name, long value) {
        if (value != KeyValue.UNSEEN) {
            json.number(name, value);
        }
    }
}
