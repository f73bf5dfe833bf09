package dev.binnacle.checker.model;

import dev.binnacle.history.History;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A lock with fencing tokens, and the resource that it protects. {@code acquire} returns a token greater than every
 * earlier one; {@code release token} releases the lock; {@code write token} is accepted only if the resource has seen
 * no greater token, and a refused write means that it has.
 */
public record FencedLock() implements Specification<FencedLock.State> {

    /**
     * The state of the lock and of the resource.
     *
     * @param holder the token that holds the lock, 0 if it is free
     * @param issued the greatest token issued
     * @param seen the greatest token that the resource has seen
     */
    public record State(long holder, long issued, long seen) {}

    private record Acquire(long token) implements Action<State> {
        @Override
        public @Nullable State apply(State state) {
            return state.holder == 0 && token > state.issued ? new State(token, token, state.seen) : null;
        }
    }

    private record Release(long token) implements Action<State> {
        @Override
        public State apply(State state) {
            // The release of an expired token has no effect and is not an error.
            return state.holder == token ? new State(0, state.issued, state.seen) : state;
        }
    }

    private record Write(long token, boolean admitted) implements Action<State> {
        @Override
        public @Nullable State apply(State state) {
            if (token < state.seen) {
                return admitted ? null : state;
            }
            return admitted ? new State(state.holder, state.issued, token) : null;
        }
    }

    @Override
    public String name() {
        return "fenced-lock";
    }

    @Override
    public String describe(State state) {
        String holder = state.holder == 0 ? "free" : "held under token " + state.holder;
        return holder + " (greatest token issued " + state.issued + ", seen " + state.seen + ")";
    }

    @Override
    public State initial() {
        return new State(0, 0, 0);
    }

    @Override
    public Specification<State> tailoredTo(History history) {
        return new OrderedTokens(history);
    }

    @Override
    public Optional<Action<State>> action(Shape shape) {
        boolean isOk = shape.outcome() == Outcome.OK;
        return switch (shape.function()) {
            // Without a response the client does not know its token and cannot use
            // it, so the call has no visible effect.
            case "acquire" -> isOk ? Optional.of(new Acquire(token(shape.result()))) : Optional.empty();
            case "release", "expire" ->
                shape.outcome() == Outcome.REFUSED
                        ? Optional.empty()
                        : Optional.of(new Release(token(shape.argument())));
            case "write" -> Optional.of(new Write(token(shape.argument()), shape.outcome() != Outcome.REFUSED));
            default -> throw unknownFunction(shape);
        };
    }

    private static long token(Object value) {
        if (Values.canonical(value) instanceof Long token && token > 0) {
            return token;
        }
        throw new IllegalArgumentException("a fencing token is a positive whole number, not " + value);
    }
}
