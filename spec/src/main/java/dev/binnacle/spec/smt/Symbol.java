package dev.binnacle.spec.smt;

import java.util.List;

/**
 * An unknown function from integers to an integer or a truth value. Without arguments it is an unknown value.
 *
 * @param min the least result; {@link Long#MIN_VALUE} for no limit
 * @param max the greatest result; {@link Long#MAX_VALUE} for no limit
 */
public record Symbol(String name, boolean isFormula, long min, long max) {
    public static Symbol integer(String name) {
        return new Symbol(name, false, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    public static Symbol predicate(String name) {
        return new Symbol(name, true, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    public Expr of(Expr... arguments) {
        return of(List.of(arguments));
    }

    public Expr of(List<Expr> arguments) {
        return Expr.create(Expr.Kind.APPLY, arguments, new long[0], this);
    }
}
