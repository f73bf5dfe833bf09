package dev.binnacle.store;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * A queue in which owners take turns, so that one with many elements delays another by only one of them. Each operation
 * takes constant time. Not thread-safe.
 */
public final class Turns<T> {
    private final Map<Object, Set<T>> byOwner = new LinkedHashMap<>();
    private int size;

    /** An element that already waits keeps its place. */
    public void add(Object owner, T element) {
        size += byOwner.computeIfAbsent(owner, key -> new LinkedHashSet<>()).add(element) ? 1 : 0;
    }

    /** Removes the element, which ends the turn of its owner. Returns whether it has waited. */
    public boolean remove(Object owner, T element) {
        Set<T> elements = byOwner.get(owner);
        if (elements == null || !elements.remove(element)) {
            return false;
        }
        size--;
        byOwner.remove(owner);
        if (!elements.isEmpty()) {
            byOwner.put(owner, elements);
        }
        return true;
    }

    /** The element whose turn it is. The queue must not be empty. */
    public T first() {
        return byOwner.values().iterator().next().iterator().next();
    }

    /** The first element of each owner, in their turns. The queue must not change meanwhile. */
    public Iterable<T> firstOfEach() {
        return () -> new Iterator<>() {
            private final Iterator<Set<T>> owners = byOwner.values().iterator();

            @Override
            public boolean hasNext() {
                return owners.hasNext();
            }

            @Override
            public T next() {
                return owners.next().iterator().next();
            }
        };
    }

    public boolean isEmpty() {
        return size == 0;
    }

    /**
     * Whether the owner may add an element. It may have eight times what remains free, which leaves room for others.
     */
    public boolean hasRoom(Object owner, int sizeMax) {
        return size + byOwner.getOrDefault(owner, Set.of()).size() / 8 < sizeMax;
    }
}
