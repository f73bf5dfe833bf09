package dev.binnacle.checker.model;

import dev.binnacle.history.Nil;
import dev.binnacle.history.Shape;
import dev.binnacle.history.input.Numbers;
import java.lang.reflect.Array;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Compares values as databases do: a number is the same whatever its type. The readers create only {@code Long};
 * programs may pass {@code Integer} as well.
 */
public final class Values {
    private Values() {}

    /** Returns the value with all whole numbers as {@code Long}, bytes as a buffer, and other arrays as lists. */
    public static Object canonical(Object value) {
        if (value instanceof Long || value instanceof String || value == Nil.NIL || value instanceof Boolean) {
            return value;
        }
        if (value instanceof Integer || value instanceof Short || value instanceof Byte) {
            return ((Number) value).longValue();
        }
        if (value instanceof Double || value instanceof Float) {
            return Numbers.of(((Number) value).doubleValue());
        }
        if (value instanceof BigInteger number) {
            return Numbers.of(number);
        }
        if (value instanceof byte[] bytes) {
            return ByteBuffer.wrap(bytes);
        }
        if (value.getClass().isArray()) {
            return IntStream.range(0, Array.getLength(value))
                    .mapToObj(index -> canonical(Objects.requireNonNullElse(Array.get(value, index), Nil.NIL)))
                    .toList();
        }
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> canonical = new HashMap<>();
            map.forEach((key, item) -> canonical.put(canonical(key), canonical(item)));
            return canonical;
        }
        return value instanceof Collection<?> collection ? canonical(collection) : value;
    }

    @SuppressWarnings("ReferenceEquality") // a canonical value is returned as it is
    private static Object canonical(Collection<?> collection) {
        boolean isCanonical = true;
        for (Object item : collection) {
            isCanonical &= canonical(item) == item;
        }
        if (isCanonical && collection instanceof List) {
            return collection;
        }
        List<Object> items = new ArrayList<>(collection.size());
        for (Object item : collection) {
            items.add(canonical(item));
        }
        return collection instanceof Set ? new HashSet<>(items) : List.copyOf(items);
    }

    /**
     * Returns the result of an operation that answers yes or no.
     *
     * @throws IllegalArgumentException if it is anything else
     */
    static boolean truth(Shape shape) {
        if (shape.result() instanceof Boolean answer) {
            return answer;
        }
        throw new IllegalArgumentException("'" + shape.call() + "' returns true or false, not " + shape.result());
    }
}
