package dev.binnacle.store.mvcc;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/**
 * Sorts many keys three bytes at a time, most significant first. The bytes are packed into numbers together with the position of their key, so that a
 * comparison follows no reference.
 */
final class KeySort {
    private static final int DIGIT_BYTES = 3;

    /** A byte has 257 values: the lowest is the end of the key. */
    private static final int BITS_PER_BYTE = 9;

    /** Keys that are equal before {@code offset}. */
    private record EqualKeys(int from, int to, int offset) {}

    private KeySort() {}

    /** The positions of the keys in their unsigned order. The keys must be distinct. */
    static int[] order(List<byte[]> keys) {
        long[] packed = new long[keys.size()];
        Arrays.setAll(packed, position -> position);
        Deque<EqualKeys> unsorted = new ArrayDeque<>(List.of(new EqualKeys(0, packed.length, 0)));
        while (!unsorted.isEmpty()) {
            EqualKeys part = unsorted.pop();
            loadDigits(keys, packed, part);
            Arrays.sort(packed, part.from, part.to);
            findTies(packed, part, unsorted);
        }
        int[] order = new int[packed.length];
        Arrays.setAll(order, rank -> (int) packed[rank]);
        return order;
    }

    private static void loadDigits(List<byte[]> keys, long[] packed, EqualKeys part) {
        for (int i = part.from; i < part.to; i++) {
            int position = (int) packed[i];
            packed[i] = (digit(keys.get(position), part.offset) << Integer.SIZE) | position;
        }
    }

    private static long digit(byte[] key, int offset) {
        long digit = 0;
        for (int i = offset; i < offset + DIGIT_BYTES; i++) {
            digit = (digit << BITS_PER_BYTE) | (i < key.length ? Byte.toUnsignedInt(key[i]) + 1 : 0);
        }
        return digit;
    }

    private static void findTies(long[] packed, EqualKeys part, Deque<EqualKeys> unsorted) {
        int from = part.from;
        for (int i = from + 1; i <= part.to; i++) {
            if (i == part.to || (packed[i] >> Integer.SIZE) != (packed[from] >> Integer.SIZE)) {
                if (i - from > 1) {
                    unsorted.push(new EqualKeys(from, i, part.offset + DIGIT_BYTES));
                }
                from = i;
            }
        }
    }
}
