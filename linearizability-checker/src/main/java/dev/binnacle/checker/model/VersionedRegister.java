package dev.binnacle.checker.model;

import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A register that counts its changes, as in Jepsen's test of etcd: {@code write [version v]}, {@code cas [version
 * [from to]]}, and {@code read}, which returns {@code [version v]}. A change returns the version that it created, and
 * the first version is 1. A version of nil matches every version.
 */
record VersionedRegister() implements Specification<VersionedRegister.State> {
    record State(long version, Object value) {}

    /** @param version the version afterwards, or nil */
    private record Access(Object version, Guarded<Object> rule, boolean isChange) implements Action<State> {
        @Override
        public @Nullable State apply(State state) {
            Object value = rule.apply(state.value);
            long after = state.version + (isChange ? 1 : 0);
            return value == null || (version != Nil.NIL && !version.equals(after)) ? null : new State(after, value);
        }

        @Override
        public Effect effect() {
            return isChange ? Effect.CHANGES : Effect.OBSERVES;
        }
    }

    @Override
    public String name() {
        return "versioned-register";
    }

    @Override
    public State initial() {
        return new State(0, Nil.NIL);
    }

    @Override
    public Optional<Action<State>> action(Shape shape) {
        boolean isRefused = shape.outcome() == Outcome.REFUSED;
        Object version = pair(shape.result() instanceof List ? shape.result() : shape.argument())
                .get(0);
        Object value = pair(shape.argument()).get(1);
        return switch (shape.function()) {
            case "read" -> shape.outcome() == Outcome.OK ? Optional.of(read(pair(shape.result()))) : Optional.empty();
            case "write" -> isRefused ? Optional.empty() : Optional.of(new Access(version, Guarded.set(value), true));
            case "cas" ->
                Optional.of(
                        isRefused
                                ? new Access(
                                        Nil.NIL, Guarded.observeNot(pair(value).get(0)), false)
                                : new Access(
                                        version,
                                        Guarded.move(
                                                pair(value).get(0), pair(value).get(1)),
                                        true));
            default -> throw unknownFunction(shape);
        };
    }

    /** A read that returned a version and a value is a single rule, at which an explanation can begin. */
    private static Action<State> read(List<?> result) {
        return result.get(0) instanceof Long version
                ? Guarded.observe(new State(version, result.get(1)))
                : new Access(Nil.NIL, Guarded.observe(result.get(1)), false);
    }

    private static List<?> pair(Object value) {
        if (value != Nil.NIL && !(value instanceof List<?> list && list.size() == 2)) {
            throw new IllegalArgumentException("a versioned register needs a pair, not " + Shape.text(value));
        }
        return Values.canonical(value) instanceof List<?> pair ? pair : List.of(Nil.NIL, Nil.NIL);
    }

    @Override
    public String describe(State state) {
        return Shape.text(List.of(state.version, state.value));
    }
}
