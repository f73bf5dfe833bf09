package dev.binnacle.spec.bytecode;

import static dev.binnacle.spec.smt.Exprs.FALSE;
import static dev.binnacle.spec.smt.Exprs.ZERO;
import static dev.binnacle.spec.smt.Exprs.equal;
import static dev.binnacle.spec.smt.Exprs.not;
import static dev.binnacle.spec.smt.Exprs.within;

import dev.binnacle.spec.smt.Expr;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Makes a goal of each place where the code, or the JVM for it, would throw an exception. */
final class Exceptions {
    private static final String GOAL = "The code does not throw: ";

    private final Conditions conditions;
    private final Annotations annotations;
    private final Map<Value, String> texts = new HashMap<>();
    private final Set<Expr> nullable = new HashSet<>(Set.of(ZERO));

    Exceptions(Conditions conditions, Annotations annotations) {
        this.conditions = conditions;
        this.annotations = annotations;
    }

    /** The code throws unless the formula holds. */
    void check(State state, Expr formula, String message, Frame frame) {
        if (formula.isTrue() || annotations.assumesCheck(message, frame)) {
            conditions.assume(state, formula);
        } else {
            conditions.proveAtInstruction(state, formula, GOAL + message, frame);
        }
    }

    void onThrow(Value exception, State state, Frame frame) {
        check(state, FALSE, texts.getOrDefault(exception, "an exception"), frame);
    }

    /** Returns the string or exception, whose text names the goal if it is thrown. */
    Value withText(Value object, String text) {
        texts.put(object, text);
        return object;
    }

    /** As {@link #withText}, with the first text among the arguments from which the object is made. */
    Value withTextOf(Value object, List<Value> arguments, String otherwise) {
        return withText(
                object,
                arguments.stream()
                        .flatMap(each -> Stream.ofNullable(texts.get(each)))
                        .findFirst()
                        .orElse(otherwise));
    }

    void checkIndex(State state, Expr index, Expr length, Frame frame) {
        check(state, within(ZERO, index, length), "an index is out of bounds", frame);
    }

    /** The reference comes from an array, or from a field that is declared {@code @Nullable}. */
    void markNullable(Expr reference) {
        Heap.throughChoices(reference, one -> {
            nullable.add(one);
            return one;
        });
    }

    /** A reference that is neither marked nor made from the literal {@code null} is taken not to be null. */
    void checkNotNull(State state, Value value, Frame frame) {
        if (value instanceof Value.Scalar) {
            Expr isNull = Heap.throughChoices(value.expr(), one -> nullable.contains(one) ? equal(one, ZERO) : FALSE);
            check(state, not(isNull), "a reference is null", frame);
        }
    }
}
