package dev.binnacle.checker.revisions;

import java.util.Arrays;

/**
 * Revisions in ascending order. Queries mostly come in the order of the history, so each search starts at the result of
 * the last one.
 */
final class SortedRevisions {
    private long[] values = new long[8];
    private int size;
    private int lastIndex; // the last result

    void add(long revision) {
        if (size == values.length) {
            values = Arrays.copyOf(values, 2 * size);
        }
        values[size++] = revision;
    }

    /** Must be called after revisions were added out of order. */
    void sort() {
        Arrays.sort(values, 0, size);
    }

    int size() {
        return size;
    }

    long get(int index) {
        return values[index];
    }

    /** Returns the index of the first revision after {@code revision}, {@link #size} if there is none. */
    int firstAfter(long revision) {
        int low = lastIndex; // all entries before it are at most the revision
        int high = lastIndex; // this entry and all after it are greater than the revision
        for (int step = 1; low > 0 && values[low - 1] > revision; step *= 2) {
            high = low - 1;
            low = Math.max(0, high - step);
        }
        for (int step = 1; high < size && values[high] <= revision; step *= 2) {
            low = high + 1;
            high = Math.min(size, low + step);
        }
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (values[middle] <= revision) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        lastIndex = low;
        return low;
    }
}
