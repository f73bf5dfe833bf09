package dev.binnacle.store.mvcc;

import dev.binnacle.store.FixedSizes;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/**
 * Sorts many keys with a radix sort, most significant byte first. The next seven bytes of each key are copied into a
 * number, so that most passes follow no reference.
 */
final class KeySort {
    private static final int WORD_BYTES = 7;
    private static final int INSERTION_COUNT_MAX = 24;

    /** A byte has 257 values: the lowest is the end of the key. */
    private static final int BITS_PER_BYTE = 9;

    private static final int DIGIT_MASK = (1 << BITS_PER_BYTE) - 1;

    private final List<byte[]> keys;
    private final int[] positions;
    private final long[] words;
    private final int[] sparePositions;
    private final long[] spareWords;
    private final int[] ends = new int[257];
    private final Deque<UnsortedRange> unsorted = new ArrayDeque<>();

    /** Keys that are equal before {@code offset}, where their words start. */
    private record UnsortedRange(int from, int to, int offset) {}

    private KeySort(List<byte[]> keys) {
        this.keys = keys;
        this.positions = new int[keys.size()];
        this.words = new long[keys.size()];
        this.sparePositions = new int[keys.size()];
        this.spareWords = new long[keys.size()];
        Arrays.setAll(positions, position -> position);
    }

    /** The positions of the keys in their unsigned order. The keys must be distinct. */
    static int[] order(List<byte[]> keys) {
        KeySort sort = new KeySort(keys);
        sort.loadWords(0, keys.size(), 0);
        while (!sort.unsorted.isEmpty()) {
            sort.refine(sort.unsorted.pop());
        }
        return sort.positions;
    }

    private void loadWords(int from, int to, int offset) {
        for (int i = from; i < to; i++) {
            words[i] = word(keys.get(positions[i]), offset);
        }
        unsorted.push(new UnsortedRange(from, to, offset));
    }

    private static long word(byte[] key, int offset) {
        long word = 0;
        for (int i = offset; i < offset + WORD_BYTES; i++) {
            word = (word << BITS_PER_BYTE) | (i < key.length ? Byte.toUnsignedInt(key[i]) + 1 : 0);
        }
        return word;
    }

    private void refine(UnsortedRange range) {
        if (range.to - range.from <= FixedSizes.choose(INSERTION_COUNT_MAX, 2)) {
            insertionSort(range);
            return;
        }
        long differentBits = differentBits(range);
        if (differentBits == 0) {
            loadWords(range.from, range.to, range.offset + WORD_BYTES);
        } else {
            int highestBit = Long.SIZE - 1 - Long.numberOfLeadingZeros(differentBits);
            int shift = highestBit - highestBit % BITS_PER_BYTE;
            countDigits(range, shift);
            split(range);
            distribute(range, shift);
        }
    }

    private long differentBits(UnsortedRange range) {
        long bits = 0;
        for (int i = range.from; i < range.to; i++) {
            bits |= words[i] ^ words[range.from];
        }
        return bits;
    }

    private void countDigits(UnsortedRange range, int shift) {
        Arrays.fill(ends, 0);
        for (int i = range.from; i < range.to; i++) {
            ends[(int) (words[i] >>> shift) & DIGIT_MASK]++;
        }
    }

    /** Replaces the count of each digit by the end of its part of the range. */
    private void split(UnsortedRange range) {
        int end = range.from;
        for (int digit = 0; end < range.to; digit++) {
            if (ends[digit] > 1) {
                unsorted.push(new UnsortedRange(end, end + ends[digit], range.offset));
            }
            end += ends[digit];
            ends[digit] = end;
        }
    }

    private void distribute(UnsortedRange range, int shift) {
        for (int i = range.to - 1; i >= range.from; i--) {
            int target = --ends[(int) (words[i] >>> shift) & DIGIT_MASK];
            spareWords[target] = words[i];
            sparePositions[target] = positions[i];
        }
        System.arraycopy(spareWords, range.from, words, range.from, range.to - range.from);
        System.arraycopy(sparePositions, range.from, positions, range.from, range.to - range.from);
    }

    private void insertionSort(UnsortedRange range) {
        for (int next = range.from + 1; next < range.to; next++) {
            long word = words[next];
            int position = positions[next];
            int slot = next;
            for (; slot > range.from && isAbove(slot - 1, word, position); slot--) {
                words[slot] = words[slot - 1];
                positions[slot] = positions[slot - 1];
            }
            words[slot] = word;
            positions[slot] = position;
        }
    }

    private boolean isAbove(int slot, long word, int position) {
        return words[slot] == word
                ? Arrays.compareUnsigned(keys.get(positions[slot]), keys.get(position)) > 0
                : words[slot] > word;
    }
}
