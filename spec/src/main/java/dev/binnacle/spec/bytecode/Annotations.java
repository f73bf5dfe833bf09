package dev.binnacle.spec.bytecode;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a proof adds to the code. */
public interface Annotations {
    /**
     * Executes a call, or replaces it by what is known about it.
     *
     * @param state the state of the caller, whose memory the call changes
     */
    Value call(Executor executor, Method method, List<Value> arguments, State state, @Nullable Frame caller);

    /** The invariant of a loop. Without one, the loop is executed as often as it can run. */
    Optional<LoopInvariant> loop(Frame frame, int number);

    /** Whether this {@code Consumer} is the one that gets the outputs. The executor does not know what others do. */
    boolean takesOutputs(Value consumer);

    /** Whether the ints of a method are taken not to overflow. Elsewhere, an overflow gives any value. */
    default boolean excludesOverflow(Method method) {
        return false;
    }

    /** Whether the exception with this message is taken not to happen here. Any other one is a goal. */
    default boolean assumesCheck(String message, Frame frame) {
        return false;
    }

    /** The code passes an object to the {@code Consumer} of the outputs. */
    void output(Value output, State state, Frame frame);

    /** What holds whenever a loop tests its condition. */
    interface LoopInvariant {
        /** Before the loop. */
        void enter(State state);

        void prove(State state);

        void assume(State state);

        /** After the invariant is assumed, and before the condition is tested. */
        void beginRound(State state);

        /** After a round that leads to another one. */
        void endRound(State start, State end);
    }
}
