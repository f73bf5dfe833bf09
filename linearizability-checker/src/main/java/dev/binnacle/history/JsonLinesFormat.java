package dev.binnacle.history;

import dev.binnacle.history.input.Numbers;
import dev.binnacle.history.input.Undecodable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads Binnacle's own format, JSON lines. The first line is the header, {@code
 * {"format":"binnacle-history","version":1}}, with {@code model}, {@code initial} and {@code consistency} as
 * options. Each other line is an operation with its interval, {@code
 * {"client":1,"f":"write","key":"x","value":4,"call":10,"return":25,"outcome":"ok"}}, with a {@code result} if the
 * operation returned one; or each is an event as in Jepsen, {@code
 * {"client":1,"type":"invoke","f":"write","value":4,"time":10}}, then {@code ok}, {@code fail} or {@code info}. A file
 * has only one of the two kinds.
 *
 * <p>Outcomes: {@code ok}; {@code refused}, if the condition of the operation did not hold; {@code fail}, if the
 * operation certainly did not happen; {@code info}, if its outcome is unknown. Times are nanoseconds of one clock.
 * {@code "final":true} marks a read that follows the time to converge. A line {@code
 * {"fault":"kill n1","start":10,"end":25}} is for the page. {@code {"undecided":"reason"}} keeps the history from
 * passing, and {@code {"facts":{"nodes":3}}} adds to {@link HistorySource.Notes#facts}.
 */
final class JsonLinesFormat {
    static final int VERSION = 1;

    private static final Set<String> INTERVAL_FIELDS =
            Set.of("client", "f", "key", "value", "result", "final", "call", "return", "outcome");
    private static final Set<String> EVENT_FIELDS =
            Set.of("client", "f", "key", "value", "result", "final", "type", "time");

    private final HistoryBuilder builder = new HistoryBuilder();
    private final OpenCalls calls = new OpenCalls(builder);

    private final SkippedInput skipped = new SkippedInput();
    private final List<HistorySource.Fault> faults = new ArrayList<>();
    private final List<String> doubts = new ArrayList<>();
    private final Map<String, Object> facts = new HashMap<>();
    private final FunctionRenames renames;
    private boolean hasIntervals;

    private JsonLinesFormat(FunctionRenames renames) {
        this.renames = renames;
    }

    /**
     * Reads JSON lines or one JSON array: this format, with or without its header, or Jepsen's events.
     *
     * @param firstLine the number of the first line of the stream
     */
    static History read(Path file, InputStream in, long firstLine, FunctionRenames renames)
            throws IOException, MalformedHistoryException {
        JsonReader reader = new JsonReader(in, firstLine);
        try {
            reader.enterArray();
            Object first = reader.next().orElse(Nil.NIL);
            boolean isRecord = first instanceof Map<?, ?> map && map.containsKey("client") && map.containsKey("call");
            if (isRecord || (first instanceof Map<?, ?> map && "binnacle-history".equals(map.get("format")))) {
                return new JsonLinesFormat(renames).read(file, reader, (Map<?, ?>) first, isRecord);
            }
            JepsenEvents events = new JepsenEvents(renames);
            for (Optional<Object> event = Optional.of(first); event.isPresent(); event = reader.next()) {
                events.add(event.get(), reader.line());
            }
            return events.build(file, "jepsen-json");
        } catch (IOException e) {
            throw new MalformedHistoryException(file, reader.line(), e);
        }
    }

    private History read(Path file, JsonReader reader, Map<?, ?> first, boolean isRecord)
            throws IOException, MalformedHistoryException {
        Undecodable.refuse(field(first, "initial"), reader.line());
        HistorySource source =
                isRecord ? HistorySource.of(file.toString(), "binnacle-jsonl").withClock(true) : header(file, first);
        if (isRecord) {
            readRecord(first, reader.line());
        }
        for (Optional<Object> record = reader.next(); record.isPresent(); record = reader.next()) {
            if (!(record.get() instanceof Map<?, ?> map)) {
                throw new IOException("expected an object, found " + record.get());
            }
            readRecord(map, reader.line());
        }
        if (builder.size() == 0) {
            throw new MalformedHistoryException(file, 0, "the file has a header, but no operation");
        }
        String consistency = isRecord || field(first, "consistency") == Nil.NIL ? "" : text(first, "consistency");
        doubts.addAll(skipped.doubts());
        return builder.build(source.withOmissions(skipped.describe())
                .withNotes(new HistorySource.Notes(consistency, faults, doubts, false, facts)));
    }

    private static HistorySource header(Path file, Map<?, ?> header) throws IOException {
        if (!Long.valueOf(VERSION).equals(Numbers.whole(field(header, "version")))) {
            throw new IOException(
                    "version " + header.get("version") + " is not supported; this reader supports " + VERSION);
        }
        Object model = field(header, "model");
        return HistorySource.of(file.toString(), "binnacle-jsonl")
                .withModel(model == Nil.NIL ? "" : model.toString())
                .withInitial(field(header, "initial"))
                .withClock(true);
    }

    private void readRecord(Map<?, ?> record, long line) throws IOException {
        Object name = field(record, "client");
        if (name == Nil.NIL) {
            if (record.containsKey("client") || record.containsKey("f") || record.containsKey("outcome")) {
                throw new IOException("the operation has no \"client\"");
            }
            readNote(record);
            return;
        }
        Undecodable.refuse(record, line);
        int client = builder.client(name);
        boolean isInterval = record.containsKey("call");
        if (builder.size() > 0 && isInterval != hasIntervals) {
            throw new IOException(
                    "the file mixes operations that have \"call\" with events that have none; use one kind");
        }
        hasIntervals = isInterval;
        Set<String> defined = isInterval ? INTERVAL_FIELDS : EVENT_FIELDS;
        if (UnknownFields.occurIn(record, defined)) {
            skipped.unknownFields().add(record, defined, kind(record, isInterval), line);
        }
        int operation = isInterval ? readInterval(client, record, line) : readEvent(client, record, line);
        if (Boolean.TRUE.equals(record.get("final"))) {
            builder.markFinal(operation);
        }
    }

    /** Any other note is skipped. */
    private void readNote(Map<?, ?> note) {
        if (note.get("fault") instanceof String text
                && note.get("start") instanceof Long startNs
                && note.get("end") instanceof Long endNs) {
            faults.add(new HistorySource.Fault(text, startNs, Math.max(startNs, endNs)));
        } else if (note.get("undecided") instanceof String reason) {
            doubts.add(reason);
        } else if (note.get("facts") instanceof Map<?, ?> more) {
            more.forEach((name, value) -> facts.put(name.toString(), value));
        }
    }

    private UnknownFields.Kind kind(Map<?, ?> record, boolean isInterval) {
        String function = renames.function(field(record, "f").toString()).toLowerCase(Locale.ROOT);
        String type = field(record, isInterval ? "outcome" : "type").toString().toLowerCase(Locale.ROOT);
        boolean isCall = isInterval ? !type.equals("fail") : type.equals("invoke");
        List<String> fields = new ArrayList<>(isCall ? List.of("key", "final") : List.of());
        Map<String, Class<?>> usual = new HashMap<>();
        if (isCall && !JepsenValues.returnsValue(function)) {
            fields.add("value");
        }
        if (isCall && JepsenValues.takesValue(function)) {
            usual.put("value", Object.class);
        }
        if (type.equals("ok")) {
            fields.add("result");
            usual.putAll(JepsenValues.returnsValue(function) ? Map.of("result", Object.class) : Map.of());
        }
        return new UnknownFields.Kind("'" + function + "' (" + type + ")", fields, usual);
    }

    /** Returns the number of the operation, -1 if it is left out. */
    private int readInterval(int client, Map<?, ?> record, long line) throws IOException {
        String function = renames.function(text(record, "f"));
        Optional<Outcome> outcome = outcome(text(record, "outcome"), function);
        if (outcome.isEmpty()) {
            var failed = new Shape(function, field(record, "key"), field(record, "value"), Nil.NIL, Outcome.UNKNOWN);
            long callNs = record.get("call") instanceof Long atNs ? atNs : Long.MIN_VALUE; // it needs no time
            builder.addFailed(new FailedCall(client, callNs, (int) line, failed));
            skipped.addFailed();
            return -1;
        }
        long call = instant(record, "call");
        boolean isOpenFailure =
                !record.containsKey("return") && text(record, "outcome").equalsIgnoreCase("fail");
        long returned =
                outcome.get() == Outcome.UNKNOWN ? Operation.NEVER : isOpenFailure ? call : instant(record, "return");
        if (returned < call) {
            throw new IOException("the operation returns at " + returned + ", before its call at " + call);
        }
        boolean isKnown = outcome.get() != Outcome.UNKNOWN;
        Shape shape = new Shape(
                function,
                field(record, "key"),
                renames.steps(function, field(record, "value")),
                isKnown ? renames.steps(function, field(record, "result")) : Nil.NIL,
                outcome.get());
        int operation = builder.add(client, call, returned, shape);
        builder.locate(operation, false, line, -1);
        builder.locate(operation, true, line, -1);
        return operation;
    }

    private int readEvent(int client, Map<?, ?> record, long line) throws IOException {
        String type = text(record, "type");
        long timeNs = instant(record, "time");
        boolean isCall = type.equalsIgnoreCase("invoke");
        skipped.addTime(isCall, timeNs);
        Object named = isCall || field(record, "f") != Nil.NIL ? renames.function(text(record, "f")) : Nil.NIL;
        Object key = field(record, "key");
        OpenCalls.Call call = isCall
                ? calls.invoke(
                        client, timeNs, named.toString(), key, renames.steps(named.toString(), field(record, "value")))
                : calls.take(client, named, key);
        builder.locate(call.operation(), !isCall, line, -1);
        if (!isCall) {
            complete(call, timeNs, outcome(type, call.function()), record);
        }
        return call.operation();
    }

    private void complete(OpenCalls.Call call, long timeNs, Optional<Outcome> outcome, Map<?, ?> record)
            throws IOException {
        if (outcome.isEmpty()) {
            builder.drop(call.operation());
            skipped.addFailed();
            return;
        }
        Object value = renames.steps(call.function(), field(record, "value"));
        Object result = renames.steps(call.function(), field(record, "result"));
        if (outcome.get() == Outcome.OK
                && value != Nil.NIL
                && !value.equals(call.argument())
                && !value.equals(result)) {
            throw new IOException(
                    "the \"value\" of this completion is " + Shape.text(value) + ", but that of its call is "
                            + Shape.text(call.argument()) + "; what an operation returned belongs in \"result\"");
        }
        builder.complete(call.operation(), timeNs, outcome.get(), outcome.get() == Outcome.UNKNOWN ? Nil.NIL : result);
    }

    /** A failed transaction is kept, because no read may return its writes. Other failures carry no information. */
    private static Optional<Outcome> outcome(String word, Object function) throws IOException {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "ok" -> Optional.of(Outcome.OK);
            case "refused" -> Optional.of(Outcome.REFUSED);
            case "info" -> Optional.of(Outcome.UNKNOWN);
            case "fail" -> function.equals("txn") ? Optional.of(Outcome.REFUSED) : Optional.empty();
            default ->
                throw new IOException(
                        "unknown outcome \"" + word + "\"; there are " + List.of("ok", "refused", "fail", "info"));
        };
    }

    private static Object field(Map<?, ?> record, String name) {
        Object value = record.get(name);
        return value == null ? Nil.NIL : value;
    }

    private static String text(Map<?, ?> record, String name) throws IOException {
        Object value = field(record, name);
        if (value instanceof String text) {
            return text.strip();
        }
        throw new IOException("\"" + name + "\" must be a string, not " + value);
    }

    private static long instant(Map<?, ?> record, String name) throws IOException {
        Object value = field(record, name);
        Long instant = Numbers.whole(value);
        if (instant != null) {
            return instant;
        }
        throw new IOException("\"" + name + "\" must be a whole number of nanoseconds, not " + value);
    }
}
