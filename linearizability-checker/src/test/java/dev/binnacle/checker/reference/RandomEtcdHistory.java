package dev.binnacle.checker.reference;

import dev.binnacle.checker.reference.EtcdReference.Call;
import dev.binnacle.checker.reference.EtcdReference.Delivery;
import dev.binnacle.checker.reference.EtcdReference.Event;
import dev.binnacle.checker.reference.EtcdReference.WatchCall;
import dev.binnacle.checker.reference.EtcdStore.Compare;
import dev.binnacle.checker.reference.EtcdStore.Request;
import dev.binnacle.checker.reference.EtcdStore.Response;
import dev.binnacle.checker.reference.EtcdStore.Result;
import dev.binnacle.checker.reference.EtcdStore.Step;
import dev.binnacle.checker.reference.EtcdStore.StoredKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Concurrent requests to a store with leases, compaction and watches, which may have a fault. */
final class RandomEtcdHistory {
    final List<Call> calls = new ArrayList<>();
    final List<WatchCall> watches = new ArrayList<>();

    private final Random random;
    private final boolean isLong;
    private final List<EtcdStore> past = new ArrayList<>(List.of(EtcdStore.EMPTY));
    private EtcdStore store = EtcdStore.EMPTY;
    private long newestLease = 1;

    /** @param faulty the number of the request that goes wrong; that of the watch follows the last request */
    RandomEtcdHistory(Random random, int count, double lost, int faulty) {
        this.random = random;
        this.isLong = count > 20;
        int spread = 1 + random.nextInt(40);
        for (int index = 0; index < count; index++) {
            if (!store.leases().isEmpty() && random.nextInt(10) == 0) {
                store = store.expire(pick(store.leases().stream().sorted().toList()));
            }
            long instant = 100 + 10L * index;
            add(
                    request(index),
                    instant - random.nextInt(spread),
                    instant + random.nextInt(spread),
                    random.nextDouble() < lost,
                    index == faulty);
            past.add(store);
        }
        if (faulty == count || random.nextInt(3) == 0) {
            addWatch(faulty == count);
        }
    }

    private void add(Request request, long call, long end, boolean isLost, boolean isFaulty) {
        boolean isSerializable = request.f().equals("range") && random.nextInt(4) == 0;
        int fault = isFaulty ? random.nextInt(5) : -1;
        EtcdStore answering =
                isSerializable || fault == 0 ? pick(past.subList(Math.max(0, past.size() - 4), past.size())) : store;
        Response response =
                (fault == 1 ? withAllLeases() : answering).apply(request).response();
        if (fault != 2 && (!isLost || random.nextBoolean())) {
            store = store.apply(request).after();
        }
        if (fault == 3) {
            response = response.error().isEmpty()
                    ? new Response(
                            Math.max(1, response.revision() + pick(List.of(-1, 1))),
                            "",
                            response.succeeded(),
                            response.results())
                    : new Response(0, pick(List.of("future", "compacted", "lease not found")), false, List.of());
        }
        long shift = fault == 4 ? pick(List.of(-30, 30)) : 0;
        calls.add(new Call(call + shift, end + shift, request, isSerializable, isLost ? null : response));
    }

    private EtcdStore withAllLeases() {
        return new EtcdStore(store.revisions(), Set.of(newestLease, newestLease + 1), -1);
    }

    private Request request(int index) {
        if (isLong && random.nextInt(10) == 0) {
            newestLease++;
        }
        long lease = newestLease + random.nextInt(4) / 3;
        long revision = Math.max(1, store.revision() + 1 - random.nextInt(4));
        List<Step> read = List.of(step("range", index));
        return switch (index == 0 && random.nextBoolean() ? 0 : random.nextInt(14)) {
            case 0, 1 -> new Request("grant", lease, List.of(), List.of(), List.of());
            case 2, 3 -> new Request("revoke", lease, List.of(), List.of(), List.of());
            case 4 -> new Request("compact", revision, List.of(), List.of(), List.of());
            case 5 -> new Request("range", revision, List.of(), read, List.of());
            case 6, 7 -> new Request("range", 0, List.of(), read, List.of());
            case 8 -> new Request("txn", 0, List.of(), List.of(step("delete", index)), List.of());
            case 9, 10 -> transaction(index);
            default -> new Request("txn", 0, List.of(), List.of(step("put", index)), List.of());
        };
    }

    private Request transaction(int index) {
        Compare compare = new Compare(key(), pick(List.of("mod", "mod", "version", "create", "value", "lease")), "");
        String value = random.nextBoolean() ? store.property(compare).replace("none", "0") : "" + random.nextInt(3);
        Step write = step(pick(List.of("put", "put", "delete")), index);
        List<Step> success = pick(List.of(
                List.of(write),
                List.of(write),
                List.of(write, step("range", index)),
                List.of(write, new Step("put", "z", "", "" + index, 0))));
        List<Step> failure =
                random.nextBoolean() ? List.of() : List.of(step(pick(List.of("put", "delete", "range")), index));
        return new Request("txn", 0, List.of(new Compare(compare.key(), compare.target(), value)), success, failure);
    }

    private Step step(String function, int index) {
        if (function.equals("put")) {
            String value = "" + (!isLong && random.nextInt(3) == 0 ? random.nextInt(2) : 10 + index);
            return new Step(function, key(), "", value, random.nextBoolean() ? 0 : newestLease + random.nextInt(4) / 3);
        }
        return random.nextInt(3) == 0 ? new Step(function, "a", "c", "", 0) : new Step(function, key(), "", "", 0);
    }

    private String key() {
        return pick(List.of("a", "b"));
    }

    void addWatch(boolean isFaulty) {
        Step range = isLong ? new Step("range", "\0", "~", "", 0) : step("range", 0);
        long start = isLong ? 1 : 1 + random.nextInt((int) store.revision());
        long progress = isLong ? store.revision() : start + random.nextInt((int) (store.revision() - start + 1));
        List<StoredKey> events = new ArrayList<>();
        LongStream.rangeClosed(start, progress).forEach(revision -> events.addAll(store.events(range, revision)));
        if (isFaulty && !events.isEmpty()) {
            int index = random.nextInt(events.size());
            StoredKey key = events.get(index);
            switch (random.nextInt(3)) {
                case 0 -> events.remove(index);
                case 1 -> events.add(index, key);
                default -> events.set(index, new StoredKey(key.key(), "1", key.mod(), key.mod(), 1, 0));
            }
        }
        List<Delivery> deliveries = new ArrayList<>();
        events.stream()
                .collect(Collectors.groupingBy(
                        StoredKey::mod, TreeMap::new, Collectors.mapping(this::event, Collectors.toList())))
                .forEach((revision, ofRevision) -> deliveries.add(new Delivery(revision, ofRevision, false, 0)));
        deliveries.add(new Delivery(progress, List.of(), true, 0));
        watches.add(new WatchCall(range, start, deliveries));
    }

    private Event event(StoredKey key) {
        StoredKey before = store.keysAt(key.mod() - 1).get(key.key());
        return new Event(key, before == null, random.nextBoolean() ? before : null);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns the JSON lines with the state after the first requests in place of them. */
    String jsonLinesFrom(int first) {
        EtcdStore start = past.get(first);
        Map<String, Object> initial = Map.of(
                "revision",
                start.revision(),
                "leases",
                List.copyOf(start.leases()),
                "kvs",
                start.keysAt(start.revision()).values().stream()
                        .map(RandomEtcdHistory::json)
                        .toList());
        return Notation.json(Map.of("format", "binnacle-history", "version", 1, "model", "etcd", "initial", initial))
                + "\n" + jsonLines().lines().skip(1L + first).collect(Collectors.joining("\n"));
    }

    /** Returns the history as Binnacle's JSON lines. */
    String jsonLines() {
        return jsonLines("");
    }

    /** @param content {@code keysOnly} or {@code countOnly} for what the ranges return; empty for keys and values */
    String jsonLines(String content) {
        List<Object> lines =
                new ArrayList<>(List.of(Map.of("format", "binnacle-history", "version", 1, "model", "etcd")));
        calls.forEach(call -> lines.add(withOnly(content, call, json(call, lines.size()))));
        watches.forEach(watch -> lines.add(json(watch)));
        return lines.stream().map(line -> Notation.json(line) + "\n").collect(Collectors.joining());
    }

    private static Map<String, Object> withOnly(String content, Call call, Map<String, Object> line) {
        Response response = call.response();
        if (!content.isEmpty()
                && call.request().f().equals("range")
                && response != null
                && response.error().isEmpty()) {
            List<StoredKey> keys = response.results().get(0).keys();
            line.putAll(Map.of(
                    content,
                    true,
                    "count",
                    keys.size(),
                    "kvs",
                    content.equals("countOnly")
                            ? List.of()
                            : keys.stream()
                                    .map(key -> json(new StoredKey(
                                            key.key(), "", key.create(), key.mod(), key.version(), key.lease())))
                                    .toList()));
        }
        return line;
    }

    private static Map<String, Object> json(Call call, int client) {
        Request request = call.request();
        Response response = call.response();
        Map<String, Object> line = new TreeMap<>(
                request.f().equals("range") ? json(request.success().get(0)) : Map.of());
        line.putAll(Map.of(
                "client", client, "call", call.call(), "f", request.f(), "outcome", response == null ? "info" : "ok"));
        line.putAll(
                switch (request.f()) {
                    case "txn" ->
                        Map.of(
                                "success",
                                request.success().stream()
                                        .map(RandomEtcdHistory::json)
                                        .toList(),
                                "failure",
                                request.failure().stream()
                                        .map(RandomEtcdHistory::json)
                                        .toList(),
                                "compare",
                                request.compares().stream()
                                        .map(each -> Map.of(
                                                "key",
                                                each.key(),
                                                "target",
                                                each.target(),
                                                "op",
                                                "=",
                                                "value",
                                                each.target().equals("value")
                                                        ? each.value()
                                                        : (Object) Long.valueOf(each.value())))
                                        .toList());
                    case "grant", "revoke" -> Map.of("lease", request.number());
                    default -> Map.of("at", request.number(), "serializable", call.isSerializable());
                });
        if (response != null) {
            List<Map<String, Object>> results =
                    response.results().stream().map(RandomEtcdHistory::json).toList();
            line.put("return", call.end());
            line.putAll(
                    response.error().isEmpty()
                            ? Map.of(
                                    "revision",
                                    response.revision(),
                                    "succeeded",
                                    response.succeeded(),
                                    "results",
                                    results)
                            : Map.of("error", response.error()));
            line.putAll(request.f().equals("range") && !results.isEmpty() ? results.get(0) : Map.of());
        }
        return line;
    }

    private static Map<String, Object> json(WatchCall watch) {
        List<Object> responses = watch.deliveries().stream()
                .<Object>map(each -> Map.of(
                        "revision",
                        each.revision(),
                        "progress",
                        each.isProgress(),
                        "compact",
                        each.compacted(),
                        "events",
                        each.events().stream().map(RandomEtcdHistory::json).toList()))
                .toList();
        return Map.of(
                "client",
                0,
                "call",
                0,
                "outcome",
                "ok",
                "f",
                "watch",
                "key",
                watch.range().key(),
                "end",
                watch.range().end(),
                "at",
                watch.start(),
                "responses",
                responses);
    }

    private static Map<String, Object> json(Event event) {
        Map<String, Object> fields = new TreeMap<>(Map.of(
                "type",
                event.key().version() == 0 ? "delete" : "put",
                "kv",
                json(event.key()),
                "create",
                event.isCreate()));
        StoredKey previous = event.previous();
        fields.putAll(previous == null ? Map.of() : Map.of("prev", json(previous)));
        return fields;
    }

    private static Map<String, Object> json(Step step) {
        return Map.of(
                "f", step.f(), "key", step.key(), "end", step.end(), "value", step.value(), "lease", step.lease());
    }

    private static Map<String, Object> json(Result result) {
        return Map.of("kvs", result.keys().stream().map(RandomEtcdHistory::json).toList(), "deleted", result.deleted());
    }

    private static Map<String, Object> json(StoredKey key) {
        return Map.of(
                "key",
                key.key(),
                "value",
                key.value(),
                "create",
                key.create(),
                "mod",
                key.mod(),
                "version",
                key.version(),
                "lease",
                key.lease());
    }
}
