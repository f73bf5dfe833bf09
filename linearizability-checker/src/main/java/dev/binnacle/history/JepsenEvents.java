package dev.binnacle.history;

import dev.binnacle.history.input.Numbers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the events of a Jepsen history, whatever it was written in: maps with {@code :process}, {@code :type},
 * {@code :f} and {@code :value}. {@code :fail} means that the operation did not happen, {@code :info} that its outcome
 * is unknown. Events of the nemesis are skipped, and so is everything that is not an event.
 */
final class JepsenEvents {
    /** Those of the models. */
    private static final Set<String> FUNCTIONS = Set.of(
            "read",
            "write",
            "cas",
            "get",
            "put",
            "append",
            "txn",
            "add",
            "remove",
            "contains",
            "enqueue",
            "dequeue",
            "acquire",
            "release",
            "lock",
            "unlock",
            "inc",
            "increment",
            "dec",
            "decrement",
            "transfer",
            "grant",
            "revoke",
            "keepalive",
            "expire",
            "alive",
            "drain",
            "read-init");

    private static final Set<String> MICRO_OPERATIONS = Set.of("append", "r", "w", "read", "write");
    private static final int KEYS_SHOWN_MAX = 6;

    private final HistoryBuilder builder = new HistoryBuilder();
    private final OpenCalls calls = new OpenCalls(builder);
    private boolean hasKeys; // a field :key, as in porcupine's key-value histories
    private boolean hasKeyValueFunctions;
    private final JepsenValues values = new JepsenValues();
    private boolean hasClock;
    private boolean hasUnusualNames; // of fields: with a namespace, or in another letter case
    private int nemesisEvents;
    private @Nullable Map<?, ?> other; // the first map that is not an event

    /** Adds an event, or all events of a list or of a test map. */
    void add(Object value, long line) throws IOException {
        if (value instanceof Map<?, ?> map) {
            Object type = field(map, "type");
            if (type != Nil.NIL) {
                addEvent(map, word(type), line);
            } else if (field(map, "history") instanceof List<?> history) {
                add(history, line);
            } else if (other == null) {
                other = map;
            }
        } else if (value instanceof List<?> list) {
            for (Object item : list) {
                add(item, line);
            }
        }
    }

    private void addEvent(Map<?, ?> event, String type, long line) throws IOException {
        Object process = field(event, "process");
        if (process instanceof String name && name.strip().equalsIgnoreCase("nemesis")) {
            nemesisEvents++;
            return;
        }
        int client = builder.client(process);
        Object time = field(event, "time");
        hasClock |= time instanceof Long;
        long timeNs = time instanceof Long instant ? instant : line;
        boolean isCall = type.equals("invoke");
        OpenCalls.Call call = isCall ? invoke(client, timeNs, event) : calls.take(client);
        Long index = Numbers.whole(field(event, "index"));
        builder.locate(call.operation(), !isCall, line, index == null ? -1 : index);
        switch (type) {
            case "invoke" -> {}
            case "ok" -> {
                values.noteResult(call.function(), field(event, "value"));
                builder.complete(call.operation(), timeNs, Outcome.OK, field(event, "value"));
            }
            case "fail" -> completeFailed(call, timeNs);
            case "info" -> builder.complete(call.operation(), timeNs, Outcome.UNKNOWN, Nil.NIL);
            default -> throw new IOException("unknown :type '" + type + "'; there are :invoke :ok :fail :info");
        }
    }

    private OpenCalls.Call invoke(int client, long timeNs, Map<?, ?> event) throws IOException {
        Object value = field(event, "value");
        Object key = field(event, "key");
        String function = function(field(event, "f"), value);
        hasKeys |= key != Nil.NIL;
        hasKeyValueFunctions |= function.equals("get") || function.equals("append") || function.equals("put");
        values.noteCall(function, value);
        return calls.invoke(client, timeNs, new OpenCalls.Call(0, function, value), key);
    }

    /** A transaction may have no function, because Elle needs none. */
    private static String function(Object function, Object value) throws IOException {
        if (function != Nil.NIL) {
            String name = function.toString();
            return FUNCTIONS.contains(name) ? name : similarFunction(name);
        }
        boolean isTransaction = value instanceof List<?> steps
                && !steps.isEmpty()
                && steps.get(0) instanceof List<?> step
                && !step.isEmpty()
                && MICRO_OPERATIONS.contains(step.get(0).toString());
        if (!isTransaction) {
            throw new IOException("an operation without :f, whose value is not a transaction: " + value);
        }
        return "txn";
    }

    /** Returns the known function that {@code Write} or {@code ":write "} stands for, or the name as it is. */
    private static String similarFunction(String name) {
        String plain = name.strip().toLowerCase(Locale.ROOT);
        plain = plain.startsWith(":") ? plain.substring(1) : plain;
        return FUNCTIONS.contains(plain) ? plain : name;
    }

    /** A failed transaction is kept, because no read may return its writes. Other failures carry no information. */
    private void completeFailed(OpenCalls.Call call, long timeNs) {
        if (call.function().equals("txn")) {
            builder.complete(call.operation(), timeNs, Outcome.REFUSED, Nil.NIL);
        } else {
            builder.drop(call.operation());
        }
    }

    /**
     * Returns the history.
     *
     * @throws MalformedHistoryException if no client called an operation; the message says what the file has instead
     */
    History build(Path file, String format) throws MalformedHistoryException {
        if (builder.size() == 0) {
            throw new MalformedHistoryException(file, 0, describeContent(file));
        }
        builder.changeShapes(file, values);
        HistorySource source = HistorySource.of(file.toString(), hasKeys ? "porcupine-kv" : format)
                .withClock(hasClock);
        History history = builder.build(hasKeys && hasKeyValueFunctions ? source.withModel("key-value") : source);
        return hasKeys ? history : history.withoutReadsOfNil();
    }

    private String describeContent(Path file) {
        Map<?, ?> found = other;
        if (nemesisEvents > 0) {
            return "no client called an operation; all " + nemesisEvents + " events are of the nemesis";
        }
        if (found == null) {
            return "no operation found; expected maps with :process, :type, :f and :value";
        }
        StringBuilder keys = new StringBuilder();
        int count = 0;
        for (Object key : found.keySet()) {
            keys.append(count == 0 ? "" : ", ").append(count < KEYS_SHOWN_MAX ? key : "...");
            if (++count > KEYS_SHOWN_MAX) {
                break;
            }
        }
        String kind = field(found, "valid?") != Nil.NIL
                ? "these are the results of a Jepsen test"
                : field(found, "nodes") != Nil.NIL ? "this is the map of a Jepsen test" : "no operation found";
        Path sibling = file.resolveSibling("history.edn");
        return kind + ", a map with " + keys
                + (!sibling.equals(file) && Files.exists(sibling) ? "; the history is in " + sibling : "");
    }

    private static String word(Object value) {
        String word = value.toString();
        return switch (word) {
            case "invoke", "ok", "fail", "info" -> word;
            default -> {
                String plain = word.strip().toLowerCase(Locale.ROOT);
                yield plain.startsWith(":") ? plain.substring(1) : plain;
            }
        };
    }

    private Object field(Map<?, ?> event, String name) {
        Object value = event.get(name);
        if (value != null) {
            return value;
        }
        hasUnusualNames |= name.equals("type");
        return hasUnusualNames ? fieldOfSimilarName(event, name) : Nil.NIL;
    }

    /** Finds {@code :jepsen.history/process} and {@code "Process "}. */
    private static Object fieldOfSimilarName(Map<?, ?> event, String name) {
        for (Map.Entry<?, ?> entry : event.entrySet()) {
            String key = entry.getKey().toString().strip();
            if (key.substring(key.lastIndexOf('/') + 1).equalsIgnoreCase(name)) {
                return entry.getValue();
            }
        }
        return Nil.NIL;
    }
}
