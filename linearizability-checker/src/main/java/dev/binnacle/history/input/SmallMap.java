package dev.binnacle.history.input;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A map for the values of a file, in two arrays. A history has millions of maps with a few fields, each read once; a
 * hash table would cost more than a comparison with every key. Large maps get one. Of several entries with the same key
 * the last one counts.
 */
public final class SmallMap<K> extends AbstractMap<K, Object> {
    private static final int COMPARED_MAX = 16;

    private Object[] keys = new Object[8];
    private Object[] values = new Object[8];
    private int size;
    private long keyBits; // most keys that the map lacks have a bit that is not set here
    private @Nullable Map<Object, Integer> indexes; // of a large map

    public void add(K key, Object value) {
        int known = index(key);
        if (known >= 0) {
            values[known] = value;
            return;
        }
        if (size == keys.length) {
            keys = Arrays.copyOf(keys, size * 2);
            values = Arrays.copyOf(values, size * 2);
        }
        keyBits |= bitOf(key);
        keys[size] = key;
        values[size++] = value;
        if (size > COMPARED_MAX) {
            addToIndex();
        }
    }

    private void addToIndex() {
        Map<Object, Integer> known = indexes;
        if (known == null) {
            known = new HashMap<>();
            indexes = known;
        }
        for (int index = known.size(); index < size; index++) {
            known.put(keys[index], index);
        }
    }

    private static long bitOf(@Nullable Object key) {
        return key instanceof String name ? 1L << name.hashCode() : 1;
    }

    private int index(@Nullable Object key) {
        return (keyBits & bitOf(key)) == 0 ? -1 : search(key);
    }

    @SuppressWarnings("ReferenceEquality") // the same object is the quick case
    private int search(@Nullable Object key) {
        if (indexes != null) {
            return indexes.getOrDefault(key, -1);
        }
        for (int index = 0; index < size; index++) {
            if (keys[index] == key) {
                return index;
            }
        }
        int hash = key instanceof String name ? name.hashCode() : 0; // which a string remembers
        for (int index = 0; index < size; index++) {
            if (keys[index] instanceof String name
                    ? name.hashCode() == hash && name.equals(key)
                    : keys[index].equals(key)) {
                return index;
            }
        }
        return -1;
    }

    /** Returns the key of an entry, in the order in which they were added. */
    public Object keyAt(int index) {
        return keys[index];
    }

    Object valueAt(int index) {
        return values[index];
    }

    @Override
    public @Nullable Object get(@Nullable Object key) {
        int index = index(key);
        return index < 0 ? null : values[index];
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return index(key) >= 0;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Set<Map.Entry<K, Object>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<K, Object>> iterator() {
                return IntStream.range(0, size).mapToObj(index -> entry(index)).iterator();
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    @SuppressWarnings("unchecked") // only add writes keys
    private Map.Entry<K, Object> entry(int index) {
        return Map.entry((K) keys[index], values[index]);
    }
}
