package dev.binnacle.history;

import dev.binnacle.history.input.Numbers;
import dev.binnacle.history.input.Undecodable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the events of a Jepsen history, whatever it was written in: maps with {@code :process}, {@code :type},
 * {@code :f} and {@code :value}. {@code :fail} means that the operation did not happen, {@code :info} that its outcome
 * is unknown. Events of the nemesis are skipped, and so is everything that is not an event.
 *
 * <p>As in Elle, a history of transactions may list only their completions. It then has no real time: all transactions
 * overlap, and their calls have the order of the file.
 */
final class JepsenEvents {
    static final String COMPLETIONS_FORMAT = "jepsen-completions";

    /** Those of the models. */
    static final Set<String> FUNCTIONS = Set.of(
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
            "push",
            "pop",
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
            "broadcast",
            "read-init");

    private static final Set<String> MICRO_OPERATIONS = Set.of("append", "r", "w", "read", "write");
    private static final String[] JUDGED_FIELDS = {"type", "f", "key", "value"};
    private static final int KEYS_SHOWN_MAX = 6;

    private final HistoryBuilder builder = new HistoryBuilder();
    private final OpenCalls calls = new OpenCalls(builder);
    private final FunctionRenames renames;
    private final SkippedInput skipped = new SkippedInput();
    private final JepsenFailures failures = new JepsenFailures(builder, skipped);
    private final List<Completion> withoutCalls = new ArrayList<>();
    private int eventCount;
    private long lastPlace; // in place of a time: the line, but later for each event, also if the file has one line
    private boolean hasKeys; // a field :key, as in porcupine's key-value histories
    private boolean hasKeyValueFunctions;
    private final JepsenValues values = new JepsenValues();
    private boolean hasTime;
    private boolean lacksTime;
    private boolean hasUnusualNames; // of fields: with a namespace, or in another letter case
    private int nemesisEvents;
    private @Nullable Map<?, ?> other; // the first map that is not an event

    private record Completion(int operation, long line, Outcome outcome, Object result) {}

    JepsenEvents(FunctionRenames renames) {
        this.renames = renames;
    }

    /** Adds an event, or all events of a list or of a test map. */
    void add(Object value, long line) throws IOException {
        if (value instanceof Map<?, ?> map) {
            Object type = field(map, "type");
            if (type != Nil.NIL) {
                addEvent(map, word(type), line);
            } else if (field(map, "history") instanceof List<?> history) {
                add(history, line);
            } else if (isCallOfClient(map)) {
                throw new IOException("an operation without :type; there are :invoke :ok :fail :info");
            } else if (other == null) {
                other = map;
            }
        } else if (value instanceof List<?> list) {
            for (Object item : list) {
                add(item, line);
            }
        }
    }

    private boolean isCallOfClient(Map<?, ?> map) {
        return field(map, "f") != Nil.NIL
                && !isNemesis(field(map, "process"))
                && (field(map, "process") != Nil.NIL || builder.size() > 0);
    }

    private static boolean isNemesis(Object process) {
        return process instanceof String name && name.strip().equalsIgnoreCase("nemesis");
    }

    private void addEvent(Map<?, ?> event, String type, long line) throws IOException {
        int position = eventCount++;
        Object process = field(event, "process");
        if (isNemesis(process)) {
            nemesisEvents++;
            return;
        }
        Undecodable.refuse(process, line);
        for (String name : JUDGED_FIELDS) {
            Undecodable.refuse(field(event, name), line);
        }
        boolean isCall = type.equals("invoke");
        if (!withoutCalls.isEmpty() || (!isCall && builder.size() == 0 && isTransactionEvent(event))) {
            addWithoutCall(event, type, line);
            return;
        }
        int client = builder.client(process);
        lastPlace = Math.max(line, lastPlace + 1);
        long timeNs = lastPlace;
        if (field(event, "time") instanceof Long instant) {
            hasTime = true;
            timeNs = instant;
            skipped.addTime(isCall, instant);
        } else {
            lacksTime = true;
        }
        Object named = field(event, "f");
        Object function = named == Nil.NIL ? named : function(named.toString());
        if (calls.continuesDrain(client, type, function, field(event, "value"))) {
            return;
        }
        OpenCalls.Call call =
                isCall ? invoke(client, timeNs, function, event) : calls.take(client, function, field(event, "key"));
        Long index = Numbers.whole(field(event, "index"));
        builder.locate(call.operation(), !isCall, line, index == null ? position : index);
        if (Boolean.TRUE.equals(event.get("final?"))) {
            builder.markFinal(call.operation());
        }
        if (!isCall) {
            complete(call, timeNs, type, calls.result(client, field(event, "value")), event);
        }
    }

    private void complete(OpenCalls.Call call, long timeNs, String type, Object result, Map<?, ?> event)
            throws IOException {
        switch (type) {
            case "ok" -> {
                Object value = renames.steps(call.function(), result);
                values.noteResult(call.function(), value);
                builder.complete(call.operation(), timeNs, Outcome.OK, value);
            }
            case "fail" -> failures.complete(call, timeNs, error(event), result);
            case "info" -> builder.complete(call.operation(), timeNs, Outcome.UNKNOWN, Nil.NIL);
            default -> throw unknownType(type);
        }
    }

    private static IOException unknownType(String type) {
        return new IOException("unknown :type '" + type + "'; there are :invoke :ok :fail :info");
    }

    private boolean isTransactionEvent(Map<?, ?> event) {
        Object named = field(event, "f");
        return named == Nil.NIL
                ? isTransaction(field(event, "value"))
                : function(named.toString()).equals("txn");
    }

    private void addWithoutCall(Map<?, ?> event, String type, long line) throws IOException {
        if (type.equals("invoke") || !isTransactionEvent(event)) {
            throw new IOException(
                    "line " + withoutCalls.get(0).line + " has a response without an open call, which is possible only"
                            + " if all events are completions of transactions");
        }
        Outcome outcome = switch (type) {
            case "ok" -> Outcome.OK;
            case "fail" -> Outcome.REFUSED;
            case "info" -> Outcome.UNKNOWN;
            default -> throw unknownType(type);
        };
        Object process = field(event, "process");
        Object steps = renames.steps("txn", field(event, "value"));
        values.noteCall("txn", steps);
        int client = builder.client(process == Nil.NIL ? "of transaction " + (builder.size() + 1) : process);
        int operation = builder.invoke(client, line, "txn", field(event, "key"), steps);
        builder.locate(operation, false, line, -1);
        builder.locate(operation, true, line, -1);
        withoutCalls.add(new Completion(operation, line, outcome, outcome == Outcome.OK ? steps : Nil.NIL));
    }

    /** A transaction may have no function, because Elle needs none. */
    private OpenCalls.Call invoke(int client, long timeNs, Object named, Map<?, ?> event) throws IOException {
        String function = named == Nil.NIL ? "txn" : named.toString();
        Object value = renames.steps(function, field(event, "value"));
        if (named == Nil.NIL && !isTransaction(value)) {
            throw new IOException("an operation without :f, whose value is not a transaction: " + Shape.text(value));
        }
        Object key = field(event, "key");
        hasKeys |= key != Nil.NIL;
        hasKeyValueFunctions |= function.equals("get") || function.equals("append") || function.equals("put");
        values.noteCall(function, value);
        return calls.invoke(client, timeNs, function, key, value);
    }

    private String function(String recorded) {
        String name = renames.function(recorded);
        return FUNCTIONS.contains(name) ? name : similarFunction(name);
    }

    private static boolean isTransaction(Object value) {
        return value instanceof List<?> steps
                && !steps.isEmpty()
                && steps.get(0) instanceof List<?> step
                && !step.isEmpty()
                && MICRO_OPERATIONS.contains(step.get(0).toString());
    }

    /** Returns the known function that {@code Write} or {@code ":write "} stands for, or the name as it is. */
    private static String similarFunction(String name) {
        String plain = name.strip().toLowerCase(Locale.ROOT);
        plain = plain.startsWith(":") ? plain.substring(1) : plain;
        return FUNCTIONS.contains(plain) ? plain : name;
    }

    /** Jepsen puts the cause of a failure into {@code :exception} if the client has thrown it. */
    private Object error(Map<?, ?> event) {
        Object error = field(event, "error");
        return error == Nil.NIL && field(event, "exception") != Nil.NIL ? "exception" : error;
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
        for (Completion each : withoutCalls) {
            builder.complete(each.operation, each.line, each.outcome, each.result);
        }
        builder.changeShapes(file, values);
        failures.finish();
        HistorySource source = HistorySource.of(
                        file.toString(),
                        hasKeys ? "porcupine-kv" : withoutCalls.isEmpty() ? format : COMPLETIONS_FORMAT)
                .withClock(hasTime && !lacksTime)
                .withOmissions(skipped.describe());
        return builder.build(hasKeys && hasKeyValueFunctions ? source.withModel("key-value") : source);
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
