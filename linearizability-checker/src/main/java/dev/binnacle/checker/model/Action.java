package dev.binnacle.checker.model;

import org.jspecify.annotations.Nullable;

/**
 * The possible effect of one operation, given the result that its client received. The search treats equal actions as
 * interchangeable, so actions are values; records suit best.
 *
 * @param <S> the state; immutable, with {@code equals} and {@code hashCode}
 */
@FunctionalInterface
public interface Action<S> {
    /**
     * Returns the next state, or {@code null} if the operation cannot have its result in this state. Has no side
     * effects.
     */
    @Nullable
    S apply(S state);

    /** {@link Effect#CHANGES} is always correct; a more specific effect makes the search faster. */
    default Effect effect() {
        return Effect.CHANGES;
    }
}
