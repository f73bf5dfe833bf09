package dev.binnacle.checker.model;

import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.Optional;

/**
 * A sequential specification: the initial state, and the action of each operation. It is stateless and has no side
 * effects. A new kind of object needs one small class; {@link Counter} is a good example.
 *
 * @param <S> the state; immutable, with {@code equals} and {@code hashCode}
 */
public interface Specification<S> {
    /** The name for the command line, for example {@code cas-register}. */
    String name();

    S initial();

    /**
     * Returns the possible effect of an operation; empty if the operation has neither an effect nor information, like a
     * read without a response. For an unknown outcome: the action with any result.
     *
     * @throws IllegalArgumentException if the object has no such function or the argument is invalid; the message is
     *     shown to the user
     */
    Optional<Action<S>> action(Shape shape);

    /**
     * The part of the object that this operation accesses, by default its key. Operations on different parts are
     * independent, so each part is checked separately (Horn and Kroening, P-compositionality). If a model of your own
     * does not override this method, all keys share one state if its actions use the key or an operation has none.
     */
    default Object part(Shape shape) {
        return Values.canonical(shape.key());
    }

    /**
     * Returns a specification with the same orders for this history that is easier to search, by default this one. Its
     * states are states of this specification too, or are not observed by any operation.
     */
    default Specification<S> tailoredTo(History history) {
        return this;
    }

    /**
     * Returns the history in which equal operations have different shapes if this specification, tailored to the
     * history, has different actions for them; by default the same history.
     */
    default History distinguish(History history) {
        return history;
    }

    /** Returns this specification with another initial state, for histories of a single part. */
    default Specification<S> startingWith(S state) {
        return new StartingWith<>(this, state);
    }

    /**
     * Whether the result of an operation could be wrong, unlike that of an unconditional write or of one without a
     * response.
     */
    default boolean observes(Shape shape) {
        Action<S> action =
                shape.outcome() == Outcome.UNKNOWN ? null : action(shape).orElse(null);
        if (action == null || action.effect() == Effect.OVERWRITES) {
            return false;
        }
        return action.effect() == Effect.OBSERVES || action instanceof Guarded<S> || shape.result() != Nil.NIL;
    }

    /**
     * The group of an operation whose members can be removed from a history together without making it a violation,
     * such as all operations with one element of a queue; {@link #WHOLE} if there is none. It shortens explanations.
     */
    default Object removableGroup(Shape shape) {
        return WHOLE;
    }

    /** The state as text for reports. */
    default String describe(S state) {
        return state.toString();
    }

    /** The exception for a function that the object does not have. */
    default IllegalArgumentException unknownFunction(Shape shape) {
        return new IllegalArgumentException("model " + name() + " has no function '" + shape.function()
                + "'; choose another with --model (see --models)");
    }

    /** The part of an object that cannot be divided. */
    Object WHOLE = Nil.NIL;
}
