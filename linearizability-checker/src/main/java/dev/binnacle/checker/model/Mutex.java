package dev.binnacle.checker.model;

import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.Optional;

/**
 * A lock without owners: {@code acquire} requires it to be free, {@code release} to be held. A refused call carries no
 * information.
 */
public record Mutex() implements Specification<String> {
    private static final String FREE = "free";
    private static final String HELD = "held";

    @Override
    public String name() {
        return "mutex";
    }

    @Override
    public String initial() {
        return FREE;
    }

    @Override
    public Optional<Action<String>> action(Shape shape) {
        Optional<Action<String>> action = switch (shape.function()) {
            case "acquire", "lock" -> Optional.of(Guarded.move(FREE, HELD));
            case "release", "unlock" -> Optional.of(Guarded.move(HELD, FREE));
            default -> throw unknownFunction(shape);
        };
        return shape.outcome() == Outcome.REFUSED ? Optional.empty() : action;
    }
}
