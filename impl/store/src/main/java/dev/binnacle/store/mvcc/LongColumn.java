package dev.binnacle.store.mvcc;

import dev.binnacle.store.FixedSizes;
import java.util.Arrays;

/** A list of numbers in pages, so that it grows without a copy and needs no large free range in the heap. */
final class LongColumn {
    private static final int PAGE_BITS = 12;

    private final int pageBits = FixedSizes.choose(PAGE_BITS, 2);
    private long[][] pages = {new long[1]};
    private int size;

    void add(long number) {
        int page = size >>> pageBits;
        if (page == pages.length) {
            pages = Arrays.copyOf(pages, page + 1);
            pages[page] = new long[1 << pageBits];
        } else if (page == 0 && size == pages[0].length) {
            pages[0] = Arrays.copyOf(pages[0], 4 * size);
        }
        set(size++, number);
    }

    long get(int index) {
        return pages[index >>> pageBits][offsetOf(index)];
    }

    void set(int index, long number) {
        pages[index >>> pageBits][offsetOf(index)] = number;
    }

    private int offsetOf(int index) {
        return index & ((1 << pageBits) - 1);
    }

    int size() {
        return size;
    }
}
