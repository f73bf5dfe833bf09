package dev.binnacle.checker.broker;

import static dev.binnacle.checker.broker.Sighting.NO_OFFSET;

import dev.binnacle.history.FailedCall;
import dev.binnacle.history.History;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads Maelstrom's workload {@code kafka}, whose calls are lists of steps: {@code [send key message]} returns {@code
 * [send key [offset message]]}, and {@code [poll]} returns {@code [poll {key [[offset message] ...]}]}. A poll names no
 * offset. It goes on after the last poll of its client, unless the client has been assigned keys since then.
 */
final class KafkaCalls {
    private final Map<String, Calls> byKey = new LinkedHashMap<>(); // as text, because JSON has no other keys
    private final Map<Integer, Map<String, Long>> nextOffsets = new HashMap<>(); // by client and key
    private final Set<Integer> subscribers = new HashSet<>(); // whose keys the broker may reassign at any time

    private KafkaCalls() {}

    static Collection<Calls> byKey(History history) {
        KafkaCalls read = new KafkaCalls();
        for (int call = 0; call < history.size(); call++) {
            read.add(call, history.client(call), history.shape(call));
        }
        history.failedCalls().forEach(read::addFailed);
        return read.byKey.values();
    }

    private Calls log(Object key) {
        return byKey.computeIfAbsent(key.toString(), Calls::new);
    }

    private void add(int call, int client, Shape shape) {
        switch (shape.function()) {
            case "send" -> addSends(call, shape);
            case "poll" -> addPolls(call, client, shape);
            case "subscribe" -> subscribers.add(client);
            case "assign", "crash" -> {
                subscribers.remove(client);
                nextOffsets.remove(client);
            }
            default -> {} // it asks only for a diagnosis
        }
    }

    private void addSends(int call, Shape shape) {
        List<?> called = steps(shape.argument());
        List<?> completed = steps(shape.result());
        for (int index = 0; index < called.size(); index++) {
            if (called.get(index) instanceof List<?> step && step.size() == 3) {
                long offset = index < completed.size()
                                && completed.get(index) instanceof List<?> done
                                && done.getLast() instanceof List<?> pair
                        ? Calls.offset(pair.getFirst())
                        : NO_OFFSET;
                Calls log = log(step.get(1));
                log.sends.add(new Sighting(log.message(step.getLast()), call, offset));
            }
        }
    }

    private void addPolls(int call, int client, Shape shape) {
        if (shape.outcome() != Outcome.OK || subscribers.contains(client)) {
            nextOffsets.remove(client);
        }
        for (Object each : steps(shape.result())) {
            if (each instanceof List<?> step && step.getLast() instanceof Map<?, ?> polled) {
                polled.forEach((key, pairs) -> addFetch(call, client, key.toString(), pairs));
            }
        }
    }

    private void addFetch(int call, int client, String key, Object pairs) {
        List<Sighting> entries = log(key).entries(call, pairs);
        if (!entries.isEmpty()) {
            Long from = nextOffsets
                    .computeIfAbsent(client, _ -> new HashMap<>())
                    .put(key, entries.getLast().offset() + 1);
            log(key).fetches.add(new Calls.Fetch(call, from == null ? NO_OFFSET : from, from != null, entries));
        }
    }

    private void addFailed(FailedCall failed) {
        for (Object each : steps(failed.shape().argument())) {
            if (each instanceof List<?> step && step.size() == 3) {
                Calls log = log(step.get(1));
                log.failedSends.put(log.message(step.getLast()), failed);
            }
        }
    }

    private static List<?> steps(Object value) {
        return value instanceof List<?> steps ? steps : List.of();
    }
}
