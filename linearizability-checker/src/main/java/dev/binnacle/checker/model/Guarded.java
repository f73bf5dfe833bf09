package dev.binnacle.checker.model;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An action that is one rule: in which states it is possible (all, only one, all but one) and which state follows. The
 * actions of registers and locks are of this kind. The search compiles them to integers and derives which states a
 * history can distinguish.
 *
 * @param when the kind of condition
 * @param state the state in the condition; unused for {@link When#ALWAYS}
 * @param next the next state, {@code null} if the state does not change
 */
public record Guarded<S>(
        When when, @Nullable S state, @Nullable S next) implements Action<S> {

    /** The states in which a guarded action is possible. */
    public enum When {
        ALWAYS,
        ONLY_IN,
        EXCEPT_IN
    }

    public Guarded {
        if (when != When.ALWAYS && state == null) {
            throw new IllegalArgumentException("a condition needs a state");
        }
        if (when == When.EXCEPT_IN && next != null) {
            throw new IllegalArgumentException("a refusal does not change the state");
        }
    }

    public static <S> Guarded<S> observe(S state) {
        return new Guarded<>(When.ONLY_IN, state, null);
    }

    public static <S> Guarded<S> observeNot(S state) {
        return new Guarded<>(When.EXCEPT_IN, state, null);
    }

    public static <S> Guarded<S> set(S next) {
        return new Guarded<>(When.ALWAYS, null, next);
    }

    public static <S> Guarded<S> move(S from, S to) {
        return from.equals(to) ? observe(from) : new Guarded<>(When.ONLY_IN, from, to);
    }

    // Not the generated methods, for the reason given in Shape.
    @Override
    public boolean equals(Object other) {
        return other instanceof Guarded<?> that
                && when == that.when
                && Objects.equals(state, that.state)
                && Objects.equals(next, that.next);
    }

    @Override
    public int hashCode() {
        return (when.ordinal() * 31 + Objects.hashCode(state)) * 31 + Objects.hashCode(next);
    }

    @Override
    public @Nullable S apply(S current) {
        boolean legal = switch (when) {
            case ALWAYS -> true;
            case ONLY_IN -> current.equals(state);
            case EXCEPT_IN -> !current.equals(state);
        };
        if (!legal) {
            return null;
        }
        return next == null ? current : next;
    }

    @Override
    public Effect effect() {
        if (next == null) {
            return Effect.OBSERVES;
        }
        return when == When.ALWAYS ? Effect.OVERWRITES : Effect.CHANGES;
    }
}
