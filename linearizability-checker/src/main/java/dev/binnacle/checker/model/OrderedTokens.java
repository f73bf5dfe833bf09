package dev.binnacle.checker.model;

import dev.binnacle.checker.model.FencedLock.State;
import dev.binnacle.history.History;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A fenced lock for one history. Each token of the history must be issued before all greater ones, so the search need
 * not try an order that skips one.
 */
final class OrderedTokens implements Specification<State> {
    private final FencedLock lock = new FencedLock();
    private final Map<Shape, Long> previousTokens = new HashMap<>(); // by acquire

    private record AcquireAfter(long previous, Action<State> acquire) implements Action<State> {
        @Override
        public @Nullable State apply(State state) {
            return state.issued() >= previous ? acquire.apply(state) : null;
        }
    }

    OrderedTokens(History history) {
        Map<Object, NavigableMap<Long, Integer>> grants = new HashMap<>(); // by part and token
        for (int operation = 0; operation < history.size(); operation++) {
            Shape shape = history.shape(operation);
            if (isGranted(shape) && Values.canonical(shape.result()) instanceof Long token) {
                grants.computeIfAbsent(part(shape), _ -> new TreeMap<>()).putIfAbsent(token, operation);
            }
        }
        grants.values().forEach(byToken -> notePrevious(history, byToken));
    }

    /** A token that is asked for too late shows the violation itself, and the explanation needs it there. */
    private void notePrevious(History history, NavigableMap<Long, Integer> grants) {
        grants.forEach((token, operation) -> {
            Map.Entry<Long, Integer> lower = grants.lowerEntry(token);
            if (lower != null && history.callNs(lower.getValue()) < history.returnNs(operation)) {
                previousTokens.put(history.shape(operation), lower.getKey());
            }
        });
    }

    private static boolean isGranted(Shape shape) {
        return shape.function().equals("acquire") && shape.outcome() == Outcome.OK;
    }

    @Override
    public String name() {
        return lock.name();
    }

    @Override
    public State initial() {
        return lock.initial();
    }

    @Override
    public Optional<Action<State>> action(Shape shape) {
        Long previous = previousTokens.get(shape);
        return lock.action(shape).map(action -> previous == null ? action : new AcquireAfter(previous, action));
    }

    @Override
    public String describe(State state) {
        return lock.describe(state);
    }
}
