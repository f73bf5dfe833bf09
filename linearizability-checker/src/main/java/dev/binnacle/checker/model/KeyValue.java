package dev.binnacle.checker.model;

import dev.binnacle.history.Shape;
import java.util.Optional;

/**
 * An earlier name, kept for programs that use it.
 *
 * @deprecated use {@link KeyValueModel}
 */
@Deprecated
public record KeyValue() implements Specification<String> {
    private static final KeyValueModel MODEL = new KeyValueModel();

    @Override
    public String name() {
        return MODEL.name();
    }

    @Override
    public String initial() {
        return MODEL.initial();
    }

    @Override
    public Optional<Action<String>> action(Shape shape) {
        return MODEL.action(shape);
    }
}
