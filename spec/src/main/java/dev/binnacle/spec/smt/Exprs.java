package dev.binnacle.spec.smt;

import dev.binnacle.spec.smt.Expr.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Creates expressions, and computes what needs no solver: an expression of numbers is a number, true or false. */
public final class Exprs {
    public static final Expr TRUE = create(Kind.AND, List.of());
    public static final Expr FALSE = create(Kind.NOT, List.of(TRUE));
    public static final Expr ZERO = number(0);
    public static final Expr ONE = number(1);

    private Exprs() {}

    private static Expr create(Kind kind, List<Expr> parts, long... numbers) {
        return Expr.create(kind, parts, numbers, null);
    }

    // ---- integers

    public static Expr number(long value) {
        return create(Kind.NUMBER, List.of(), value);
    }

    public static Expr plus(Expr left, Expr right) {
        return new Sum().add(left, 1).add(right, 1).toExpr();
    }

    public static Expr minus(Expr left, Expr right) {
        return new Sum().add(left, 1).add(right, -1).toExpr();
    }

    public static Expr times(Expr value, long factor) {
        return new Sum().add(value, factor).toExpr();
    }

    /** Rounds down. The divisor is positive. */
    public static Expr quotient(Expr value, long divisor) {
        return value.isNumber()
                ? number(Math.floorDiv(value.value(), divisor))
                : create(Kind.QUOTIENT, List.of(value), divisor);
    }

    public static Expr min(Expr left, Expr right) {
        return choose(atMost(left, right), left, right);
    }

    public static Expr max(Expr left, Expr right) {
        return choose(atMost(left, right), right, left);
    }

    /** The number of formulas that are true. */
    public static Expr count(List<Expr> formulas) {
        Sum sum = new Sum();
        formulas.forEach(formula -> sum.add(choose(formula, ONE, ZERO), 1));
        return sum.toExpr();
    }

    /** One of two integers, or of two formulas. */
    public static Expr choose(Expr condition, Expr then, Expr otherwise) {
        if (condition.isTrue() || then.equals(otherwise)) {
            return then;
        } else if (condition.kind() == Kind.NOT) {
            return choose(condition.part(0), otherwise, then);
        } else if (then.isFormula()) {
            return or(and(condition, then), and(not(condition), otherwise));
        }
        return create(Kind.IF, List.of(condition, then, otherwise));
    }

    // ---- formulas

    public static Expr equal(Expr left, Expr right) {
        if (left.isFormula()) {
            return choose(left, right, not(right));
        }
        return left.fingerprint() < right.fingerprint()
                ? compare(Kind.EQUAL, left, right)
                : compare(Kind.EQUAL, right, left);
    }

    public static Expr atMost(Expr lower, Expr higher) {
        return compare(Kind.AT_MOST, lower, higher);
    }

    public static Expr less(Expr value, Expr bound) {
        return not(atMost(bound, value));
    }

    /** Whether {@code from <= value < to}. */
    public static Expr within(Expr from, Expr value, Expr to) {
        return and(atMost(from, value), less(value, to));
    }

    private static Expr compare(Kind kind, Expr left, Expr right) {
        if (left.isNumber() && right.isNumber()) {
            boolean holds = kind == Kind.EQUAL ? left.value() == right.value() : left.value() <= right.value();
            return holds ? TRUE : FALSE;
        } else if (right.isNumber() && isChoiceWithNumber(left)) {
            return choose(left.part(0), compare(kind, left.part(1), right), compare(kind, left.part(2), right));
        } else if (left.isNumber() && isChoiceWithNumber(right)) {
            return choose(right.part(0), compare(kind, left, right.part(1)), compare(kind, left, right.part(2)));
        }
        Expr difference = minus(left, right);
        return difference.isNumber() ? compare(kind, difference, ZERO) : create(kind, List.of(left, right));
    }

    private static boolean isChoiceWithNumber(Expr expr) {
        return expr.kind() == Kind.IF
                && (expr.part(1).isNumber() || expr.part(2).isNumber());
    }

    public static Expr not(Expr formula) {
        return formula.kind() == Kind.NOT ? formula.part(0) : create(Kind.NOT, List.of(formula));
    }

    public static Expr and(Expr... formulas) {
        return and(List.of(formulas));
    }

    public static Expr and(List<Expr> formulas) {
        Set<Expr> parts = new LinkedHashSet<>(formulas);
        parts.remove(TRUE);
        for (Expr part : parts) {
            if (part.isFalse() || (part.kind() == Kind.NOT && parts.contains(part.part(0)))) {
                return FALSE;
            }
        }
        return parts.size() == 1 ? parts.iterator().next() : create(Kind.AND, new ArrayList<>(parts));
    }

    public static Expr or(Expr... formulas) {
        return or(List.of(formulas));
    }

    public static Expr or(List<Expr> formulas) {
        return not(and(formulas.stream().map(Exprs::not).toList()));
    }

    public static Expr implies(Expr premise, Expr conclusion) {
        return or(not(premise), conclusion);
    }

    /** The variable of a quantifier that is inside {@code depth} others. */
    public static Expr variable(int depth) {
        return create(Kind.VARIABLE, List.of(), depth);
    }

    /**
     * The body holds for all values of the variable.
     *
     * @param triggers applications of functions to the variable plus an offset. As a premise, the formula is used for
     *     the values at which a question applies these functions
     */
    public static Expr forAll(Expr variable, Expr body, List<Expr> triggers) {
        if (!body.mentions(variable)) {
            return body;
        }
        List<Expr> parts = new ArrayList<>(List.of(variable, body));
        parts.addAll(triggers);
        return create(Kind.FOR_ALL, parts);
    }

    // ---- substitution

    /** Replaces a variable, or an unknown value, by a closed expression. */
    public static Expr replace(Expr expr, Expr replaced, Expr replacement) {
        return replace(expr, replaced, new HashMap<>(Map.of(replaced, replacement)));
    }

    private static Expr replace(Expr expr, Expr replaced, Map<Expr, Expr> done) {
        if (replaced.kind() == Kind.VARIABLE && !expr.mentions(replaced)) {
            return expr;
        }
        Expr result = done.get(expr);
        if (result == null) {
            List<Expr> parts = new ArrayList<>();
            for (Expr part : expr.parts()) {
                parts.add(replace(part, replaced, done));
            }
            result = withParts(expr, parts);
            done.put(expr, result);
        }
        return result;
    }

    private static Expr withParts(Expr expr, List<Expr> parts) {
        return switch (expr.kind()) {
            case NUMBER, VARIABLE -> expr;
            case SUM -> {
                Sum sum = new Sum().add(ONE, expr.number(0));
                for (int i = 0; i < parts.size(); i++) {
                    sum.add(parts.get(i), expr.number(i + 1));
                }
                yield sum.toExpr();
            }
            case QUOTIENT -> quotient(parts.get(0), expr.number(0));
            case APPLY -> expr.symbol().of(parts);
            case IF -> choose(parts.get(0), parts.get(1), parts.get(2));
            case EQUAL -> equal(parts.get(0), parts.get(1));
            case AT_MOST -> atMost(parts.get(0), parts.get(1));
            case NOT -> not(parts.get(0));
            case AND -> and(parts);
            case FOR_ALL -> forAll(parts.get(0), parts.get(1), parts.subList(2, parts.size()));
        };
    }

    /** Collects equal parts of a sum, so that {@code (i - base) + base} is {@code i}. */
    private static final class Sum {
        private final Map<Expr, Long> factors = new LinkedHashMap<>();
        private long constant;

        Sum add(Expr expr, long factor) {
            if (expr.isFormula()) {
                throw new IllegalArgumentException("a formula stands where a number is expected");
            } else if (expr.isNumber() || expr.kind() == Kind.SUM) {
                constant = Math.addExact(constant, Math.multiplyExact(expr.number(0), factor));
                for (int i = 0; i < expr.parts().size(); i++) {
                    add(expr.part(i), Math.multiplyExact(expr.number(i + 1), factor));
                }
            } else {
                factors.merge(expr, factor, Math::addExact);
            }
            return this;
        }

        Expr toExpr() {
            factors.values().removeIf(factor -> factor == 0);
            List<Expr> parts = new ArrayList<>(factors.keySet());
            parts.sort(Comparator.comparingLong(Expr::fingerprint));
            long[] numbers = new long[parts.size() + 1];
            numbers[0] = constant;
            for (int i = 0; i < parts.size(); i++) {
                numbers[i + 1] = factors.getOrDefault(parts.get(i), 0L);
            }
            if (parts.size() == 1 && constant == 0 && numbers[1] == 1) {
                return parts.get(0);
            }
            return create(parts.isEmpty() ? Kind.NUMBER : Kind.SUM, parts, numbers);
        }
    }
}
