package dev.binnacle.spec.refinement;

import dev.binnacle.spec.bytecode.Frame;
import dev.binnacle.spec.bytecode.State;
import dev.binnacle.spec.bytecode.Value;
import dev.binnacle.spec.smt.Expr;
import dev.binnacle.spec.smt.Exprs;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/**
 * Where an expression of the proof stands.
 *
 * @param old the state at the start of the method
 * @param frame the call, for messages
 * @param depth the number of quantifiers around the expression
 * @param sign 1 if a formula is asserted here, -1 if it is denied, 0 if both
 */
record Scope(
        Map<String, Value> names,
        State state,
        State old,
        @Nullable Frame frame,
        int depth,
        int sign) {
    static Scope of(Map<String, Value> names, State state, @Nullable Frame frame) {
        return new Scope(names, state, frame == null ? state : frame.entry(), frame, 0, 1);
    }

    Scope withNames(Map<String, Value> others) {
        return new Scope(others, state, old, frame, depth, sign);
    }

    Scope with(String name, Value value) {
        Map<String, Value> more = new HashMap<>(names);
        more.put(name, value);
        return withNames(more);
    }

    Scope with(String name, Expr value) {
        return with(name, new Value.Scalar(value, Type.LONG_TYPE));
    }

    /** The variable of a quantifier that starts here. */
    Expr nextVariable() {
        return Exprs.variable(depth);
    }

    /** Inside a quantifier, whose variable has this name. */
    Scope binding(String name) {
        return new Scope(names, state, old, frame, depth + 1, sign).with(name, nextVariable());
    }

    Scope in(State other) {
        return new Scope(names, other, old, frame, depth, sign);
    }

    Scope signed(int factor) {
        return new Scope(names, state, old, frame, depth, sign * factor);
    }
}
