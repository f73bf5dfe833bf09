package dev.binnacle.checker.broker;

import static dev.binnacle.checker.broker.Sighting.NO_OFFSET;

import dev.binnacle.checker.model.Values;
import dev.binnacle.history.FailedCall;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the clients have done with one queue or log, however the history spells it. Lists are in the order of calls. */
final class Calls {
    /**
     * @param from the first offset that was asked for; negative if that is not known
     * @param continues whether the consumer has had the offset before that one, and expects no earlier one
     */
    record Fetch(int call, long from, boolean continues, List<Sighting> entries) {}

    /** Those that may have had an effect, like the acknowledgements. */
    final List<Sighting> sends = new ArrayList<>();

    final Map<Object, FailedCall> failedSends = new HashMap<>();
    final List<Sighting> acks = new ArrayList<>();
    final List<Sighting> receipts = new ArrayList<>();
    final List<Integer> emptyReceives = new ArrayList<>();
    final List<Integer> unansweredReceives = new ArrayList<>();
    final List<Integer> drains = new ArrayList<>();
    final List<Integer> unansweredDrains = new ArrayList<>();
    final List<Fetch> fetches = new ArrayList<>();

    private final Object key;

    Calls(Object key) {
        this.key = key;
    }

    static Collection<Calls> byKey(History history) {
        Map<Object, Calls> byKey = new LinkedHashMap<>();
        for (int call = 0; call < history.size(); call++) {
            Shape shape = history.shape(call);
            byKey.computeIfAbsent(Values.canonical(shape.key()), Calls::new).add(call, shape);
        }
        for (FailedCall failed : history.failedCalls()) {
            Calls calls = byKey.get(Values.canonical(failed.shape().key()));
            if (calls != null
                    && List.of(Brokers.SEND, "enqueue").contains(failed.shape().function())) {
                calls.failedSends.put(calls.message(failed.shape().argument()), failed);
            }
        }
        return byKey.values();
    }

    /** A message is known by its value and, if there are several queues or logs, by its key. */
    Object message(Object value) {
        return key == Nil.NIL ? Values.canonical(value) : List.of(key, Values.canonical(value));
    }

    static long offset(Object value) {
        return Values.canonical(value) instanceof Long offset ? offset : NO_OFFSET;
    }

    /** @param pairs each of an offset and a message */
    List<Sighting> entries(int call, Object pairs) {
        List<Sighting> entries = new ArrayList<>();
        for (Object each : pairs instanceof List<?> list ? list : List.of()) {
            List<?> pair = (List<?>) each;
            entries.add(new Sighting(message(pair.getLast()), call, offset(pair.getFirst())));
        }
        return entries;
    }

    private void add(int call, Shape shape) {
        switch (shape.function()) {
            case Brokers.SEND, "enqueue" ->
                sends.add(new Sighting(message(shape.argument()), call, offset(shape.result())));
            case Brokers.ACK -> acks.add(new Sighting(message(shape.argument()), call, NO_OFFSET));
            case Brokers.RECEIVE, "dequeue" -> addReceive(call, shape);
            case "drain" -> addDrain(call, shape);
            case Brokers.DRAINED -> {
                if (shape.outcome() == Outcome.OK) {
                    drains.add(call);
                }
            }
            case Brokers.FETCH -> {
                if (shape.outcome() == Outcome.OK) {
                    fetches.add(new Fetch(call, offset(shape.argument()), false, entries(call, shape.result())));
                }
            }
            default -> throw new IllegalArgumentException("a broker has no function '" + shape.function() + "'");
        }
    }

    private void addReceive(int call, Shape shape) {
        if (shape.outcome() == Outcome.UNKNOWN) {
            unansweredReceives.add(call);
        } else if (shape.outcome() == Outcome.OK && shape.result() != Nil.NIL) {
            receipts.add(new Sighting(message(shape.result()), call, NO_OFFSET));
        } else {
            emptyReceives.add(call);
        }
    }

    private void addDrain(int call, Shape shape) {
        if (shape.outcome() == Outcome.UNKNOWN) {
            unansweredDrains.add(call);
        } else if (shape.outcome() == Outcome.OK) {
            drains.add(call);
            long place = 0;
            for (Object each : shape.result() instanceof Collection<?> all ? all : List.of()) {
                receipts.add(new Sighting(message(each), call, shape.result() instanceof List ? place++ : NO_OFFSET));
            }
        }
    }
}
