package dev.binnacle.checker.signature;

import dev.binnacle.checker.model.MicroOperation;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The types of the values that a history writes, and the first operation that returns each type. An object returns
 * only what was written, so another type is a sign that the history means something else than the model.
 */
final class StoredTypes {
    private static final List<String> NAMES = List.of("a number", "text", "true or false", "a list", "a set", "a map");
    private static final int FIRST_COLLECTION = 3;
    private static final int SCALARS = (1 << FIRST_COLLECTION) - 1;

    private int written; // one bit for each type
    private final int[] firstReader = {-1, -1, -1, -1, -1, -1}; // by type

    StoredTypes(Object initial) {
        write(initial);
    }

    void addArgument(ValueShape shape, Object value) {
        switch (shape) {
            case VALUE, ELEMENT, SCALAR -> write(value);
            case CHANGE, VERSIONED_VALUE -> write(((List<?>) value).get(1));
            case VERSIONED_CHANGE -> addArgument(ValueShape.CHANGE, ((List<?>) value).get(1));
            case REGISTER_STEPS, LIST_STEPS -> addSteps(shape, value, -1);
            default -> {}
        }
    }

    void addResult(ValueShape shape, Object value, int operation) {
        switch (shape) {
            case VALUE -> read(value, operation);
            case VERSIONED_OR_NIL -> read(value instanceof List<?> pair ? pair.get(1) : value, operation);
            case COLLECTION, LIST -> {
                for (Object element : value instanceof Collection<?> elements ? elements : List.of()) {
                    read(element, operation);
                }
            }
            case REGISTER_STEPS, LIST_STEPS -> addSteps(shape, value, operation);
            default -> {}
        }
    }

    /** @param reader -1 for the steps of a call, whose reads have no values yet */
    private void addSteps(ValueShape shape, Object value, int reader) {
        for (MicroOperation step : Objects.requireNonNullElse(shape.steps(value), List.<MicroOperation>of())) {
            if (!step.isRead()) {
                write(step.value());
            } else if (reader >= 0) {
                addResult(shape == ValueShape.LIST_STEPS ? ValueShape.LIST : ValueShape.VALUE, step.value(), reader);
            }
        }
    }

    private void write(Object value) {
        written |= value == Nil.NIL ? 0 : 1 << type(value);
    }

    private void read(Object value, int operation) {
        if (value != Nil.NIL && firstReader[type(value)] < 0) {
            firstReader[type(value)] = operation;
        }
    }

    private static int type(Object value) {
        if (value instanceof Number || value instanceof Boolean) {
            return value instanceof Number ? 0 : 2;
        }
        if (value instanceof Collection) {
            return value instanceof Set ? 4 : 3;
        }
        return value instanceof Map ? 5 : 1;
    }

    /**
     * Returns a read of a type that no operation writes.
     *
     * @param comparesScalars whether numbers, text and truth values count as different types
     */
    Optional<Misfit> findUnwritten(History history, boolean comparesScalars) {
        for (int type = 0; type < firstReader.length; type++) {
            int operation = firstReader[type];
            boolean isScalar = type < FIRST_COLLECTION;
            int accepted = isScalar && !comparesScalars ? SCALARS : 1 << type;
            if (operation >= 0 && (written & accepted) == 0 && (written != 0 || !isScalar)) {
                return Optional.of(new Misfit(
                        operation,
                        true,
                        "'" + Signature.shorten(history.shape(operation).describe()) + "' shows " + NAMES.get(type)
                                + ", but no operation writes a value of that type"));
            }
        }
        return Optional.empty();
    }
}
