package dev.binnacle.checker.model;

import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.Optional;

/**
 * One lease for each key, with {@code grant}, {@code keepalive}, {@code revoke}, {@code expire} and {@code alive} (true
 * or false). {@code expire} is recorded as a call of unknown outcome at the earliest time at which the lease can
 * expire. A lease can be granted once.
 */
public record LeaseTable() implements Specification<String> {
    private static final String NOT_GRANTED = "not granted";
    private static final String ALIVE = "alive";
    private static final String ENDED = "gone";

    @Override
    public String name() {
        return "lease";
    }

    @Override
    public String initial() {
        return NOT_GRANTED;
    }

    @Override
    public Optional<Action<String>> action(Shape shape) {
        return switch (shape.function()) {
            case "grant" ->
                shape.outcome() == Outcome.REFUSED
                        ? Optional.of(Guarded.observeNot(NOT_GRANTED))
                        : Optional.of(Guarded.move(NOT_GRANTED, ALIVE));
            case "revoke", "expire" ->
                shape.outcome() == Outcome.REFUSED
                        ? Optional.of(Guarded.observeNot(ALIVE))
                        : Optional.of(Guarded.move(ALIVE, ENDED));
            case "keepalive" -> observation(shape, shape.outcome() == Outcome.OK);
            case "alive" -> observation(shape, shape.outcome() == Outcome.OK && Values.truth(shape));
            default -> throw unknownFunction(shape);
        };
    }

    private static Optional<Action<String>> observation(Shape shape, boolean isAlive) {
        if (shape.outcome() == Outcome.UNKNOWN) {
            return Optional.empty();
        }
        return Optional.of(isAlive ? Guarded.observe(ALIVE) : Guarded.observeNot(ALIVE));
    }
}
