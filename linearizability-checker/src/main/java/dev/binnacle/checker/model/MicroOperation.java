package dev.binnacle.checker.model;

import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One step of a transaction: {@code [r key value]}, {@code [w key value]} or {@code [append key value]}.
 *
 * @param value what was read, written or appended; a list for the read of a list
 */
public record MicroOperation(boolean isRead, Object key, Object value) {
    /**
     * Returns the steps of a transaction, with the values that it read if it has a result.
     *
     * @param isList whether the keys hold lists and not registers
     * @throws IllegalArgumentException if the value is no list of steps of that model
     */
    public static List<MicroOperation> of(Shape shape, boolean isList) {
        boolean hasResult = shape.outcome() == Outcome.OK && shape.result() instanceof List<?>;
        Object value = hasResult ? shape.result() : shape.argument();
        if (value == Nil.NIL
                && shape.outcome() != Outcome.OK
                && shape.function().equals("read")) {
            return new ArrayList<>();
        }
        if (!(value instanceof List<?> items)) {
            throw new IllegalArgumentException("a transaction is a list of micro-operations, not " + Shape.text(value));
        }
        List<MicroOperation> steps = new ArrayList<>(items.size());
        for (Object item : items) {
            steps.add(of(item, isList));
        }
        return steps;
    }

    private static MicroOperation of(Object item, boolean isList) {
        String write = isList ? "append" : "w";
        if (!(item instanceof List<?> parts) || parts.size() != 3) {
            throw new IllegalArgumentException(
                    "a micro-operation is [r|" + write + " key value], not " + Shape.text(item));
        }
        String function = parts.get(0).toString().toLowerCase(Locale.ROOT);
        boolean isRead = function.equals("r") || function.equals("read");
        if (!isRead && !function.equals(write) && (isList || !function.equals("write"))) {
            throw new IllegalArgumentException("there is no micro-operation '" + parts.get(0) + "' on "
                    + (isList ? "lists" : "registers") + "; there are r and " + write);
        }
        Object value = Values.canonical(parts.get(2));
        if (isRead && isList && !(value instanceof List)) {
            if (value != Nil.NIL) {
                throw new IllegalArgumentException("the read of a list returns a list, not " + Shape.text(value));
            }
            value = List.of();
        }
        return new MicroOperation(isRead, Values.canonical(parts.get(1)), value);
    }

    /** Returns the same step with another value. */
    public MicroOperation with(Object other) {
        return new MicroOperation(isRead, key, other);
    }
}
