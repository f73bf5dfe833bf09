package dev.binnacle.checker.model;

import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Several registers with transactions {@code txn [[r k v] [w k v] ...]} (or {@code read} and {@code write} with such a
 * list), which are atomic. The result repeats the list with the values that were read.
 *
 * @param initialValue the value of each register at first
 */
public record MultiRegister(Object initialValue) implements Specification<Map<Object, Object>> {
    /** Registers that are absent at first. */
    public MultiRegister() {
        this(Nil.NIL);
    }

    @SuppressWarnings("ReferenceEquality") // the first change copies the state
    private record RegisterTransaction(List<MicroOperation> steps, boolean hasResult, Object initialValue)
            implements Action<Map<Object, Object>> {
        @Override
        public @Nullable Map<Object, Object> apply(Map<Object, Object> state) {
            Map<Object, Object> next = state;
            for (MicroOperation step : steps) {
                if (!step.isRead()) {
                    next = next == state ? new HashMap<>(state) : next;
                    next.put(step.key(), step.value());
                } else if (hasResult
                        && !next.getOrDefault(step.key(), initialValue).equals(step.value())) {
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
        return "multi-register";
    }

    @Override
    public Map<Object, Object> initial() {
        return Map.of();
    }

    @Override
    public Optional<Action<Map<Object, Object>>> action(Shape shape) {
        if (!List.of("txn", "read", "write").contains(shape.function())) {
            throw unknownFunction(shape);
        }
        boolean isOk = shape.outcome() == Outcome.OK;
        List<MicroOperation> steps = MicroOperation.of(shape, false);
        boolean isIrrelevant = !isOk && steps.stream().allMatch(MicroOperation::isRead);
        return shape.outcome() == Outcome.REFUSED || isIrrelevant
                ? Optional.empty()
                : Optional.of(new RegisterTransaction(steps, isOk, Values.canonical(initialValue)));
    }

    /** A transaction without reads cannot have a wrong result. */
    @Override
    public boolean observes(Shape shape) {
        return shape.outcome() == Outcome.OK
                && MicroOperation.of(shape, false).stream().anyMatch(MicroOperation::isRead);
    }

    @Override
    public String describe(Map<Object, Object> state) {
        return Shape.text(state);
    }
}
