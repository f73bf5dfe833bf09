package dev.binnacle.checker.model;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An action of {@link SetModel} on one element. A read of all elements is a {@link Guarded} observation. */
public record ElementAction(Kind kind, Object element) implements Action<Set<Object>> {
    /** What the action does with its element. */
    public enum Kind {
        ADDS,
        REMOVES,
        FINDS,
        MISSES,
        /** Is never possible, as no set has an element twice. */
        FINDS_TWICE
    }

    @Override
    public @Nullable Set<Object> apply(Set<Object> state) {
        boolean isPresent = state.contains(element);
        return switch (kind) {
            case ADDS -> isPresent ? state : AppendedElements.of(state, element);
            case REMOVES -> isPresent ? without(state) : state;
            case FINDS -> isPresent ? state : null;
            case MISSES -> isPresent ? null : state;
            case FINDS_TWICE -> null;
        };
    }

    private Set<Object> without(Set<Object> state) {
        Set<Object> less = new HashSet<>(state);
        less.remove(element);
        return less;
    }

    @Override
    public Effect effect() {
        return kind == Kind.ADDS || kind == Kind.REMOVES ? Effect.CHANGES : Effect.OBSERVES;
    }
}
