package dev.binnacle.simulation.explore;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A 64-bit hash of an object graph. It includes private fields of our own types, so that states with different future
 * behaviour get different hashes. Fields that count time between timeouts (named {@code ...Ticks}) are excluded,
 * because an exploration lets timeouts happen at any time; so are random generators, which have no effect there.
 */
final class StateFingerprint {
    private static final String OWN_PACKAGES = "dev.binnacle.";
    private static final Set<String> EXCLUDED_TYPES = Set.of("SplitMix64", "RaftConfig");
    private static final Map<Class<?>, Field[]> FIELDS = new ConcurrentHashMap<>();

    private final IdentityHashMap<Object, Integer> seen = new IdentityHashMap<>();
    private long hash = 0xCBF29CE484222325L;

    private StateFingerprint() {}

    static long of(Object... roots) {
        StateFingerprint stateHash = new StateFingerprint();
        for (Object root : roots) {
            stateHash.add(root);
        }
        return stateHash.hash;
    }

    private void mix(long value) {
        hash = (hash ^ value) * 0x9E3779B97F4A7C15L;
        hash ^= hash >>> 29;
    }

    private void add(@Nullable Object value) {
        if (value == null) {
            mix(1);
        } else if (value instanceof Number || value instanceof Boolean || value instanceof String) {
            mix(value.hashCode() + 2L);
        } else if (value instanceof Enum<?> constant) {
            mix(constant.ordinal() + 3L);
        } else if (value instanceof Set<?> set) {
            addUnordered(set);
        } else if (value instanceof Collection<?> collection) {
            mix(collection.size() + 4L);
            collection.forEach(this::add);
        } else if (value instanceof Map<?, ?> map) {
            addUnordered(map.entrySet());
        } else if (value instanceof Map.Entry<?, ?> entry) {
            add(entry.getKey());
            add(entry.getValue());
        } else if (value.getClass().isArray()) {
            addArray(value);
        } else {
            addObject(value);
        }
    }

    private void addUnordered(Set<?> elements) {
        long sum = elements.size();
        for (Object element : elements) {
            sum += of(element);
        }
        mix(sum);
    }

    private void addArray(Object array) {
        int length = Array.getLength(array);
        mix(length);
        for (int i = 0; i < length; i++) {
            add(Array.get(array, i));
        }
    }

    private void addObject(Object object) {
        Class<?> type = object.getClass();
        boolean isOwnType = type.getName().startsWith(OWN_PACKAGES) && !type.isHidden();
        if (!isOwnType || EXCLUDED_TYPES.contains(type.getSimpleName())) {
            return;
        }
        Integer before = seen.putIfAbsent(object, seen.size());
        if (before != null) {
            mix(before);
            return;
        }
        mix(type.getSimpleName().hashCode());
        for (Field field : FIELDS.computeIfAbsent(type, StateFingerprint::fieldsOf)) {
            try {
                add(field.get(object));
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("the fields of own types are accessible", e);
            }
        }
    }

    private static Field[] fieldsOf(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> each = type; each != null && each != Object.class; each = each.getSuperclass()) {
            for (Field field : each.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.getName().endsWith("Ticks")) {
                    field.setAccessible(true);
                    fields.add(field);
                }
            }
        }
        return fields.toArray(new Field[0]);
    }
}
