package dev.binnacle.checker.model;

import java.util.AbstractSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set that shares its elements with the set that it has grown from, so that the replay of a long history
 * does not copy all of them for each addition.
 */
final class AppendedElements extends AbstractSet<Object> {
    private static final int COPIED_MAX = 64;

    private final Map<Object, Integer> ranks; // shared; this set has the elements with a rank below its size
    private final int size;

    private AppendedElements(Map<Object, Integer> ranks, int size) {
        this.ranks = ranks;
        this.size = size;
    }

    /** Returns the set with an element that it lacks. */
    static Set<Object> of(Set<Object> set, Object element) {
        if (set instanceof AppendedElements shared && shared.append(element)) {
            return new AppendedElements(shared.ranks, shared.size + 1);
        }
        if (set.size() < COPIED_MAX) {
            Set<Object> more = new HashSet<>(set);
            more.add(element);
            return more;
        }
        Map<Object, Integer> ranks = new ConcurrentHashMap<>(set.size() + 1);
        set.forEach(each -> ranks.put(each, 0));
        ranks.put(element, 0);
        return new AppendedElements(ranks, ranks.size());
    }

    /** Returns false if another set has grown from this one by another element. */
    private boolean append(Object element) {
        synchronized (ranks) {
            if (ranks.size() == size) {
                ranks.put(element, size);
            }
            return ranks.getOrDefault(element, -1) == size;
        }
    }

    @Override
    public boolean contains(@Nullable Object element) {
        return element != null && ranks.getOrDefault(element, size) < size;
    }

    @Override
    public Iterator<Object> iterator() {
        return ranks.keySet().stream().filter(this::contains).toList().iterator();
    }

    @Override
    public int size() {
        return size;
    }
}
