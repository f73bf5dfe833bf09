package dev.binnacle.checker.model;

import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A list for each key, with transactions {@code txn [[append k v] [r k [v ...]] ...]}. Exact, but the search takes
 * exponential time in the concurrency; {@code dev.binnacle.checker.cycles} checks long histories of this kind.
 */
public record ListAppend() implements Specification<Map<Object, List<Object>>> {

    @SuppressWarnings("ReferenceEquality") // the first change copies the state
    private record ListTransaction(List<MicroOperation> steps, boolean hasResult)
            implements Action<Map<Object, List<Object>>> {
        @Override
        public @Nullable Map<Object, List<Object>> apply(Map<Object, List<Object>> state) {
            Map<Object, List<Object>> next = state;
            for (MicroOperation step : steps) {
                List<Object> list = next.getOrDefault(step.key(), List.of());
                if (!step.isRead()) {
                    next = next == state ? new HashMap<>(state) : next;
                    List<Object> longer = new ArrayList<>(list);
                    longer.add(step.value());
                    next.put(step.key(), List.copyOf(longer));
                } else if (hasResult && !list.equals(step.value())) {
                    return null;
                }
            }
            return next;
        }

        @Override
        public Effect effect() {
            return steps.stream().allMatch(MicroOperation::isRead) ? Effect.OBSERVES : Effect.CHANGES;
        }
    }

    @Override
    public String name() {
        return "list-append";
    }

    @Override
    public Map<Object, List<Object>> initial() {
        return Map.of();
    }

    @Override
    public Optional<Action<Map<Object, List<Object>>>> action(Shape shape) {
        if (!shape.function().equals("txn")) {
            throw unknownFunction(shape);
        }
        boolean isOk = shape.outcome() == Outcome.OK;
        List<MicroOperation> steps = MicroOperation.of(shape, true);
        boolean isIrrelevant = !isOk && steps.stream().allMatch(MicroOperation::isRead);
        return shape.outcome() == Outcome.REFUSED || isIrrelevant
                ? Optional.empty()
                : Optional.of(new ListTransaction(steps, isOk));
    }

    /** A transaction without reads cannot have a wrong result. */
    @Override
    public boolean observes(Shape shape) {
        return shape.outcome() == Outcome.OK
                && MicroOperation.of(shape, true).stream().anyMatch(MicroOperation::isRead);
    }

    @Override
    public String describe(Map<Object, List<Object>> state) {
        return Shape.text(state);
    }
}
