package dev.binnacle.history;

import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Turns the values of a Java program into those of a history, which have no {@code null} and are equal if their content
 * is. Arrays with the same content become one copy. So they keep their type for a user's own model, and even that model
 * may compare them with {@code equals}. Buffers and the usual collections are copied, as they may be reused.
 */
final class RecordedValues {
    private final Map<Object, Object> arrays = new HashMap<>(); // by content
    private final Set<Class<?>> keyTypes = new HashSet<>(); // that are known to compare by content

    /** @throws IllegalArgumentException if equal keys would count as different objects */
    @SuppressWarnings("ReferenceEquality")
    Shape of(Shape shape) {
        Object key = of(shape.key());
        Object argument = of(shape.argument());
        Object result = of(shape.result());
        requireComparable(key);
        return key == shape.key() && argument == shape.argument() && result == shape.result()
                ? shape
                : new Shape(shape.function(), key, argument, result, shape.outcome());
    }

    Object of(@Nullable Object value) {
        if (value == null || value == Nil.NIL || value instanceof Long || value instanceof String) {
            return value == null ? Nil.NIL : value;
        }
        if (value instanceof Collection<?> items) {
            return collection(items);
        }
        if (value instanceof Map<?, ?> map) {
            return map(map);
        }
        if (value instanceof ByteBuffer buffer) {
            return ByteBuffer.allocate(buffer.remaining())
                    .put(buffer.duplicate())
                    .flip();
        }
        if (value instanceof Optional<?> optional) {
            return optional.map(this::of);
        }
        return value.getClass().isArray() ? array(value) : value;
    }

    @SuppressWarnings("ReferenceEquality")
    private Object collection(Collection<?> items) {
        boolean needsCopy = items instanceof ArrayList || items instanceof HashSet;
        List<Object> recorded = new ArrayList<>(items.size());
        for (Object item : items) {
            Object copy = of(item);
            needsCopy |= copy != item;
            recorded.add(copy);
        }
        return !needsCopy ? items : items instanceof Set ? new LinkedHashSet<>(recorded) : recorded;
    }

    @SuppressWarnings("ReferenceEquality")
    private Object map(Map<?, ?> map) {
        boolean needsCopy = map instanceof HashMap;
        Map<Object, Object> recorded = new LinkedHashMap<>();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            Object key = of(entry.getKey());
            Object value = of(entry.getValue());
            needsCopy |= key != entry.getKey() || value != entry.getValue();
            recorded.put(key, value);
        }
        return needsCopy ? recorded : map;
    }

    private Object array(Object array) {
        if (array instanceof byte[] bytes) {
            byte[] copy = bytes.clone();
            return arrays.computeIfAbsent(ByteBuffer.wrap(copy), content -> copy);
        }
        Object copy = Array.newInstance(array.getClass().getComponentType(), Array.getLength(array));
        List<Object> content = new ArrayList<>(List.of(array.getClass()));
        for (int index = 0; index < Array.getLength(array); index++) {
            Object item = Array.get(array, index);
            content.add(of(item));
            Array.set(copy, index, item != null && item.getClass().isArray() ? of(item) : item);
        }
        return arrays.computeIfAbsent(content, each -> copy);
    }

    private void requireComparable(Object key) {
        if (key instanceof Collection<?> parts) {
            parts.forEach(this::requireComparable);
        } else if (!(key == Nil.NIL
                        || key instanceof String
                        || key instanceof Number
                        || key.getClass().isArray())
                && !keyTypes.contains(key.getClass())) {
            if (!comparesContent(key.getClass())) {
                throw new IllegalArgumentException(
                        "keys of the type " + key.getClass().getName()
                                + " are compared by identity, so each operation could count as one on another object; give"
                                + " the type equals and hashCode, or record the key as a String or byte[]");
            }
            keyTypes.add(key.getClass());
        }
    }

    /** The generated {@code equals} of a record is final, and compares its arrays by identity. */
    private static boolean comparesContent(Class<?> type) {
        try {
            Method equals = type.getMethod("equals", Object.class);
            boolean isGenerated = type.isRecord() && Modifier.isFinal(equals.getModifiers());
            return isGenerated
                    ? Arrays.stream(type.getRecordComponents())
                            .noneMatch(component -> component.getType().isArray())
                    : equals.getDeclaringClass() != Object.class;
        } catch (NoSuchMethodException e) {
            throw new LinkageError("every class has equals", e);
        }
    }
}
