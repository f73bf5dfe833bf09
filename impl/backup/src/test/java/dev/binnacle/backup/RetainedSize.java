package dev.binnacle.backup;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Estimates the memory that an object keeps. Unlike the used heap, it does not depend on the collector. */
final class RetainedSize {
    private static final int OBJECT_BYTES = 48;

    private RetainedSize() {}

    /** It follows the fields of the backup's classes and the contents of collections, but no object of a test. */
    static long bytesOf(Object root) {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Object> waiting = new ArrayDeque<>(List.of(root));
        long sizeBytes = 0;
        while (!waiting.isEmpty()) {
            Object next = waiting.remove();
            if (seen.add(next)) {
                sizeBytes += OBJECT_BYTES + (next instanceof byte[] bytes ? bytes.length : 0);
                waiting.addAll(referencesOf(next));
            }
        }
        return sizeBytes;
    }

    private static List<Object> referencesOf(Object object) {
        List<Object> references = new ArrayList<>();
        if (object instanceof Collection<?> collection) {
            references.addAll(collection);
        } else if (object instanceof Map<?, ?> map) {
            references.addAll(map.keySet());
            references.addAll(map.values());
        } else if (object instanceof ByteBuffer buffer) {
            references.add(new byte[buffer.capacity()]);
        } else if (object.getClass().getPackageName().startsWith("dev.binnacle.backup.")) {
            for (Field field : object.getClass().getDeclaredFields()) {
                if (!field.getType().isPrimitive() && !Modifier.isStatic(field.getModifiers())) {
                    valueOf(field, object).ifPresent(references::add);
                }
            }
        }
        return references;
    }

    private static Optional<Object> valueOf(Field field, Object object) {
        try {
            field.setAccessible(true);
            return Optional.ofNullable(field.get(object));
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot read " + field, e);
        }
    }
}
