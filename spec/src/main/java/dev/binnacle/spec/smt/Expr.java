package dev.binnacle.spec.smt;

import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * An integer or a formula; {@link Exprs} creates them. Expressions with the same structure are one object, so that
 * comparing them takes no time, and common parts are stored once.
 */
public final class Expr {
    /** What an expression consists of. */
    enum Kind {
        /** {@code numbers[0]}. */
        NUMBER,
        /** {@code numbers[0]} plus each part times the number after it. */
        SUM,
        /** The part divided by {@code numbers[0]}, rounded down. */
        QUOTIENT,
        APPLY,
        /** The variable of the quantifier at depth {@code numbers[0]}. */
        VARIABLE,
        IF,
        EQUAL,
        AT_MOST,
        NOT,
        /** Without parts it is true. */
        AND,
        /** The parts are the variable, the body, and the triggers. */
        FOR_ALL
    }

    /** The structure of an expression. Its parts are compared by identity. */
    private record Shape(
            Kind kind,
            List<Expr> parts,
            List<Long> numbers,
            @Nullable Symbol symbol) {}

    private static final Map<Shape, WeakReference<Expr>> ALL = new WeakHashMap<>();

    private final Shape shape;
    private final long fingerprint;
    private final long freeVariables;
    private final boolean hasQuantifier;
    private final double magnitudeMax;

    private Expr(Shape shape) {
        this.shape = shape;
        long hash = shape.kind().ordinal() + 31L * Objects.hashCode(shape.symbol());
        long free = shape.kind() == Kind.VARIABLE ? 1L << shape.numbers().get(0) : 0;
        boolean isQuantified = shape.kind() == Kind.FOR_ALL;
        for (Expr part : shape.parts()) {
            isQuantified |= part.hasQuantifier;
            hash = mix(hash, part.fingerprint);
            free |= part.freeVariables;
        }
        for (long number : shape.numbers()) {
            hash = mix(hash, number);
        }
        this.fingerprint = hash;
        this.hasQuantifier = isQuantified;
        this.freeVariables = shape.kind() == Kind.FOR_ALL ? free & ~part(0).freeVariables : free;
        this.magnitudeMax = magnitudeMaxOf(shape);
    }

    private static double magnitudeMaxOf(Shape shape) {
        List<Expr> parts = shape.parts();
        return switch (shape.kind()) {
            case NUMBER, SUM -> {
                double sum = Math.abs(shape.numbers().get(0).doubleValue());
                for (int i = 0; i < parts.size(); i++) {
                    sum += parts.get(i).magnitudeMax
                            * Math.abs(shape.numbers().get(i + 1).doubleValue());
                }
                yield sum;
            }
            case IF -> Math.max(parts.get(1).magnitudeMax, parts.get(2).magnitudeMax);
            default -> Double.POSITIVE_INFINITY;
        };
    }

    /** Whether its form alone shows that the value is within the range of an int, as for a count of a few things. */
    public boolean fitsInt() {
        return magnitudeMax <= Integer.MAX_VALUE;
    }

    private static long mix(long hash, long value) {
        long product = (Long.rotateLeft(hash, 23) + value + 1) * 0x9E3779B97F4A7C15L;
        return product ^ (product >>> 29);
    }

    static Expr create(Kind kind, List<Expr> parts, long[] numbers, @Nullable Symbol symbol) {
        Long[] boxed = new Long[numbers.length];
        Arrays.setAll(boxed, i -> numbers[i]);
        var shape = new Shape(kind, List.copyOf(parts), List.of(boxed), symbol);
        synchronized (ALL) {
            WeakReference<Expr> reference = ALL.get(shape);
            Expr expr = reference == null ? null : reference.get();
            if (expr == null) {
                expr = new Expr(shape);
                ALL.remove(shape);
                ALL.put(shape, new WeakReference<>(expr));
            }
            return expr;
        }
    }

    Kind kind() {
        return shape.kind();
    }

    List<Expr> parts() {
        return shape.parts();
    }

    Expr part(int position) {
        return shape.parts().get(position);
    }

    long number(int position) {
        return shape.numbers().get(position);
    }

    Symbol symbol() {
        return Objects.requireNonNull(shape.symbol());
    }

    /** Depends only on the structure, so that an order by it is the same in every run. */
    long fingerprint() {
        return fingerprint;
    }

    boolean mentions(Expr variable) {
        return (freeVariables & variable.freeVariables) != 0;
    }

    boolean hasQuantifier() {
        return hasQuantifier;
    }

    /** Whether it has no variable of a quantifier outside itself. */
    public boolean isClosed() {
        return freeVariables == 0;
    }

    public boolean isNumber() {
        return kind() == Kind.NUMBER;
    }

    /** The value of a number. */
    public long value() {
        if (!isNumber()) {
            throw new IllegalStateException("not a number, but " + kind());
        }
        return number(0);
    }

    public boolean isTrue() {
        return kind() == Kind.AND && parts().isEmpty();
    }

    public boolean isFalse() {
        return kind() == Kind.NOT && part(0).isTrue();
    }

    public boolean isFormula() {
        return switch (kind()) {
            case NUMBER, SUM, QUOTIENT, VARIABLE, IF -> false;
            case APPLY -> symbol().isFormula();
            case EQUAL, AT_MOST, NOT, AND, FOR_ALL -> true;
        };
    }

    /** For a choice between two integers: the condition and both integers. Otherwise nothing. */
    public List<Expr> choice() {
        return kind() == Kind.IF ? parts() : List.of();
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(fingerprint);
    }
}
