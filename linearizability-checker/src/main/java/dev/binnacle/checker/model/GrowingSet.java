package dev.binnacle.checker.model;

import dev.binnacle.history.Shape;
import java.util.Optional;
import java.util.Set;

/**
 * An earlier name, kept for programs that use it.
 *
 * @deprecated use {@link SetModel}
 */
@Deprecated
public record GrowingSet() implements Specification<Set<Object>> {
    private static final SetModel MODEL = new SetModel();

    @Override
    public String name() {
        return MODEL.name();
    }

    @Override
    public Set<Object> initial() {
        return MODEL.initial();
    }

    @Override
    public Optional<Action<Set<Object>>> action(Shape shape) {
        return MODEL.action(shape);
    }
}
