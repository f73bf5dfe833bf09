package dev.binnacle.checker.explain;

import dev.binnacle.checker.model.Action;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.history.Shape;
import java.util.Optional;

/**
 * A user's model for an explanation, which takes operations that were still open as having no result. The model need
 * not accept such operations if the history has none, so they keep the action of their recorded result.
 */
record RecordedActions<S>(Specification<S> model) implements Specification<S> {
    /** In place of the result of an operation that was still open. */
    record Later(Shape recorded) {}

    @Override
    public String name() {
        return model.name();
    }

    @Override
    public S initial() {
        return model.initial();
    }

    @Override
    public Optional<Action<S>> action(Shape shape) {
        return model.action(recorded(shape));
    }

    @Override
    public Object part(Shape shape) {
        return model.part(recorded(shape));
    }

    @Override
    public Object removableGroup(Shape shape) {
        return model.removableGroup(recorded(shape));
    }

    @Override
    public String describe(S state) {
        return model.describe(state);
    }

    static Shape recorded(Shape shape) {
        return shape.result() instanceof Later later ? later.recorded : shape;
    }
}
