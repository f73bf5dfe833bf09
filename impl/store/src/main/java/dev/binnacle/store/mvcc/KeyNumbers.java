package dev.binnacle.store.mvcc;

import dev.binnacle.store.FixedSizes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * Numbers distinct keys in the order of their arrival. A hash table without an object for each key, because a start
 * loads millions of them.
 */
final class KeyNumbers {
    /** Keys with more collisions go to a tree, so that no choice of keys makes the table slow. */
    private static final int PROBES_MAX = 32;

    private static final int INITIAL_CAPACITY = 64;
    private static final int SPREAD = 0x9E3779B9;

    private final int probesMax = FixedSizes.choose(PROBES_MAX, 2);
    private final ToIntFunction<byte[]> hashFunction;
    private final List<byte[]> keys = new ArrayList<>();
    private final Map<byte[], Integer> overflow = new TreeMap<>(Arrays::compareUnsigned);

    /** The hash in the upper half, the number + 1 in the lower; 0 if empty. */
    private long[] slots = new long[FixedSizes.choose(INITIAL_CAPACITY, 4)];

    KeyNumbers(ToIntFunction<byte[]> hashFunction) {
        this.hashFunction = hashFunction;
    }

    /** The keys by their numbers. */
    List<byte[]> keys() {
        return keys;
    }

    /** Frees the hash table. Afterwards only {@link #keys} may be called. */
    void finish() {
        slots = new long[0];
    }

    /** A new key gets the next number. */
    int numberOf(byte[] key) {
        int hash = hashFunction.applyAsInt(key) * SPREAD;
        for (int probe = 0; probe < probesMax && slots[position(hash, probe)] != 0; probe++) {
            long slot = slots[position(hash, probe)];
            if (hashIn(slot) == hash && Arrays.equals(keys.get(numberIn(slot)), key)) {
                return numberIn(slot);
            }
        }
        Integer number = overflow.isEmpty() ? null : overflow.get(key);
        return number == null ? add(key, hash) : number;
    }

    private int add(byte[] key, int hash) {
        keys.add(key);
        insert(((long) hash << Integer.SIZE) | keys.size());
        if (keys.size() > slots.length / 2) {
            long[] old = slots;
            slots = new long[2 * old.length];
            for (long slot : old) {
                if (slot != 0) {
                    insert(slot);
                }
            }
        }
        return keys.size() - 1;
    }

    private void insert(long slot) {
        for (int probe = 0; probe < probesMax; probe++) {
            int position = position(hashIn(slot), probe);
            if (slots[position] == 0) {
                slots[position] = slot;
                return;
            }
        }
        overflow.put(keys.get(numberIn(slot)), numberIn(slot));
    }

    private int position(int hash, int probe) {
        int mask = slots.length - 1;
        return ((hash >>> Integer.numberOfLeadingZeros(mask)) + probe) & mask;
    }

    private static int hashIn(long slot) {
        return (int) (slot >> Integer.SIZE);
    }

    private static int numberIn(long slot) {
        return (int) slot - 1;
    }
}
