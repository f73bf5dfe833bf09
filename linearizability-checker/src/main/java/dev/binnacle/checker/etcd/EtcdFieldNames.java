package dev.binnacle.checker.etcd;

import dev.binnacle.history.UnknownFields;
import dev.binnacle.history.UnknownFields.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The fields that each part of a line of {@link EtcdJsonLines} may have, to find those with a wrong name. */
final class EtcdFieldNames {
    /** The last five are the notes that campaigns write. */
    private static final Set<String> OF_REQUESTS =
            Set.copyOf(words("client f call return outcome key end value lease at"
                    + " limit serializable keysOnly countOnly compare success failure prevKv revision error kvs count deleted"
                    + " prev succeeded results responses more member workload intended err term"));

    private static final Set<String> OF_PARTS = Set.copyOf(words("f key end value lease limit keysOnly countOnly target"
            + " op kvs count deleted prev create mod version revision events progress compact type kv prevKv more"));

    private static final List<String> PARTS = words("kvs prev compare success failure results responses events kv");

    /** By the function of a request or step, or by the field that holds a part. */
    private static final Map<String, String> JUDGED = Map.ofEntries(
            Map.entry("put", "key value lease prevKv prev"),
            Map.entry("range", "key end at limit serializable keysOnly countOnly kvs count more"),
            Map.entry("delete", "key end prevKv deleted kvs"),
            Map.entry("txn", "compare success failure succeeded results"),
            Map.entry("grant", "lease"),
            Map.entry("revoke", "lease"),
            Map.entry("compact", "at"),
            Map.entry("watch", "key end at prevKv responses"),
            Map.entry("kv", "key value create mod version lease"),
            Map.entry("compare", "key end target op value"),
            Map.entry("results", "kvs count deleted prev more"),
            Map.entry("responses", "revision events progress compact"),
            Map.entry("events", "type kv create prev"));

    private static final Map<String, Class<?>> USUAL = Map.of(
            "value", Object.class,
            "revision", Number.class,
            "kvs", List.class,
            "compare", List.class,
            "responses", List.class,
            "events", List.class);

    private final UnknownFields unknown;
    private final Map<String, Kind> kinds = new HashMap<>();

    EtcdFieldNames(UnknownFields unknown) {
        this.unknown = unknown;
    }

    /** Notes the unknown fields of a request and of all its parts. */
    void add(Map<?, ?> request, boolean hasResponse, long line) {
        if (UnknownFields.occurIn(request, OF_REQUESTS)) {
            String function = function(request);
            unknown.add(request, OF_REQUESTS, kind(function, hasResponse && !function.equals("watch")), line);
        }
        addParts(request, line);
    }

    private void addParts(Map<?, ?> record, long line) {
        for (String name : PARTS) {
            Object value = record.get(name);
            for (Object part : value instanceof List<?> items ? items : value == null ? List.of() : List.of(value)) {
                if (part instanceof Map<?, ?> fields) {
                    if (UnknownFields.occurIn(fields, OF_PARTS)) {
                        unknown.add(fields, OF_PARTS, kind(partName(name, fields), false), line);
                    }
                    addParts(fields, line);
                }
            }
        }
    }

    private static String partName(String field, Map<?, ?> part) {
        return switch (field) {
            case "kvs", "prev" -> "kv";
            case "success", "failure" -> function(part);
            default -> field;
        };
    }

    private static String function(Map<?, ?> request) {
        String function = String.valueOf(request.get("f")).strip().toLowerCase(Locale.ROOT);
        return function.equals("get") ? "range" : function;
    }

    private Kind kind(String name, boolean hasRevision) {
        return kinds.computeIfAbsent(name + hasRevision, each -> {
            List<String> fields = words(JUDGED.getOrDefault(name, "f") + (hasRevision ? " revision error" : ""));
            Map<String, Class<?>> usual = new HashMap<>(USUAL);
            usual.keySet().retainAll(fields);
            return new Kind("'" + name + "'" + (hasRevision ? " with a response" : ""), fields, usual);
        });
    }

    private static List<String> words(String text) {
        return List.of(text.split(" ", -1));
    }
}
