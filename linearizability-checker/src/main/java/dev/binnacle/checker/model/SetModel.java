package dev.binnacle.checker.model;

import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A set with {@code add v}, {@code remove v}, {@code contains v} (true or false) and {@code read}, which returns all
 * elements.
 */
public record SetModel() implements Specification<Set<Object>> {

    private record AddElement(Object element) implements Action<Set<Object>> {
        @Override
        public Set<Object> apply(Set<Object> state) {
            if (state.contains(element)) {
                return state;
            }
            Set<Object> more = new HashSet<>(state);
            more.add(element);
            return more;
        }
    }

    private record RemoveElement(Object element) implements Action<Set<Object>> {
        @Override
        public Set<Object> apply(Set<Object> state) {
            if (!state.contains(element)) {
                return state;
            }
            Set<Object> less = new HashSet<>(state);
            less.remove(element);
            return less;
        }
    }

    private record ContainsElement(Object element, boolean expected) implements Action<Set<Object>> {
        @Override
        public @Nullable Set<Object> apply(Set<Object> state) {
            return state.contains(element) == expected ? state : null;
        }

        @Override
        public Effect effect() {
            return Effect.OBSERVES;
        }
    }

    /** No set has an element twice. */
    private record ReadOfDuplicates() implements Action<Set<Object>> {
        @Override
        public @Nullable Set<Object> apply(Set<Object> state) {
            return null;
        }

        @Override
        public Effect effect() {
            return Effect.OBSERVES;
        }
    }

    @Override
    public String name() {
        return "set";
    }

    @Override
    public Set<Object> initial() {
        return Set.of();
    }

    @Override
    public Optional<Action<Set<Object>>> action(Shape shape) {
        boolean isOk = shape.outcome() == Outcome.OK;
        Optional<Action<Set<Object>>> action = switch (shape.function()) {
            case "add" -> Optional.of(new AddElement(Values.canonical(shape.argument())));
            case "remove" -> Optional.of(new RemoveElement(Values.canonical(shape.argument())));
            case "contains" ->
                isOk
                        ? Optional.of(new ContainsElement(Values.canonical(shape.argument()), Values.truth(shape)))
                        : Optional.empty();
            case "read" -> isOk ? Optional.of(read(shape.result())) : Optional.empty();
            default -> throw unknownFunction(shape);
        };
        return shape.outcome() == Outcome.REFUSED ? Optional.empty() : action;
    }

    private static Action<Set<Object>> read(Object result) {
        Set<Object> elements = elements(result);
        return result instanceof List<?> list && list.size() > elements.size()
                ? new ReadOfDuplicates()
                : Guarded.observe(elements);
    }

    private static Set<Object> elements(Object value) {
        if (value == Nil.NIL) {
            return Set.of();
        }
        if (value instanceof Collection<?> collection) {
            return new HashSet<>((Collection<?>) Values.canonical(collection));
        }
        throw new IllegalArgumentException("a read of a set returns a collection, not " + value);
    }

    @Override
    public String describe(Set<Object> state) {
        return Shape.text(state);
    }
}
