package dev.binnacle.store.mvcc;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/** Sorts the rows of a {@link RecordList} without an object for each. Equal rows keep their order. */
final class RowOrder {
    /** The rank, and a place in each of two arrays. */
    static final int ROW_BYTES = 16;

    /** A byte has 257 values: the lowest is the end of the value. */
    private static final int BITS_PER_BYTE = 9;

    private static final int BYTES_PER_RANK = 4;

    /** Above the size of any record. It takes the bits of a rank that its bytes leave. */
    private static final int OFFSET_MAX = (1 << (Long.SIZE - 1 - BYTES_PER_RANK * BITS_PER_BYTE)) - 1;

    private final LongColumn ranks;
    private final int[] order;
    private final int[] spare;

    private record Run(int from, int to) {}

    /** The values of the rows. */
    interface Values {
        /** Announces that the rows {@code order[from]} through {@code order[to - 1]} are read next. */
        void expect(int[] order, int from, int to);

        /** The values of the first of these rows: as many as may be in memory together, and at least one. */
        List<byte[]> read(int[] order, int from, int to);
    }

    private record ValuedRow(int row, byte[] value) {}

    private RowOrder(LongColumn ranks) {
        this.ranks = ranks;
        this.order = new int[ranks.size()];
        this.spare = new int[ranks.size()];
        Arrays.setAll(order, row -> row);
    }

    /** The rows, ascending by their ranks. */
    static int[] byRank(LongColumn ranks) {
        RowOrder sorted = new RowOrder(ranks);
        sorted.mergeSort(0, ranks.size());
        return sorted.order;
    }

    /**
     * The rows by their values, of which only one batch is in memory at a time. A run that fits into a batch is sorted
     * there. For a longer one, a pass reads its values once, and ranks them by where and how they differ from the one
     * in its middle. Rows of equal rank are a new run. A long common prefix so costs no further pass.
     *
     * @param ranks has an element for each row, which is overwritten
     * @param countMax only this many rows at the beginning must be in order
     */
    static int[] byValue(LongColumn ranks, Values values, boolean isDescending, long countMax) {
        RowOrder sorted = new RowOrder(ranks);
        Deque<Run> unsorted = new ArrayDeque<>();
        unsorted.push(new Run(0, ranks.size()));
        while (!unsorted.isEmpty()) {
            Run run = unsorted.pop();
            if (run.to - run.from > 1
                    && run.from < countMax
                    && !sorted.sortOrRank(run, values, isDescending ? -1 : 1)) {
                sorted.mergeSort(run.from, run.to);
                sorted.addTies(run, unsorted);
            }
        }
        return sorted.order;
    }

    /** Returns whether the run is sorted. Otherwise its rows have new ranks. */
    private boolean sortOrRank(Run run, Values values, int sign) {
        values.expect(order, run.from, run.to);
        List<byte[]> batch = values.read(order, run.from, run.to);
        if (batch.size() == run.to - run.from) {
            sort(run.from, batch, sign);
            return true;
        }
        int middle = (run.from + run.to) >>> 1;
        byte[] pivot = values.read(order, middle, middle + 1).get(0);
        for (int place = run.from; place < run.to; ) {
            for (byte[] value : batch) {
                ranks.set(order[place++], sign * rankBeside(pivot, value));
            }
            batch = place < run.to ? values.read(order, place, run.to) : List.of();
        }
        return false;
    }

    private void sort(int from, List<byte[]> values, int sign) {
        ValuedRow[] rows = new ValuedRow[values.size()];
        Arrays.setAll(rows, i -> new ValuedRow(order[from + i], values.get(i)));
        Arrays.sort(rows, (one, other) -> sign * Arrays.compareUnsigned(one.value, other.value));
        for (int i = 0; i < rows.length; i++) {
            order[from + i] = rows[i].row;
        }
    }

    /** 0 for an equal value. The earlier a value differs from the pivot, the further it is from it. */
    private static long rankBeside(byte[] pivot, byte[] value) {
        int offset = Arrays.mismatch(pivot, value);
        if (offset < 0) {
            return 0;
        }
        long next = 0;
        for (int i = offset; i < offset + BYTES_PER_RANK; i++) {
            next = (next << BITS_PER_BYTE) | byteAt(value, i);
        }
        long distance = (long) (OFFSET_MAX - offset) << (BYTES_PER_RANK * BITS_PER_BYTE);
        return (byteAt(value, offset) < byteAt(pivot, offset) ? -distance : distance) + next;
    }

    private static int byteAt(byte[] value, int offset) {
        return offset < value.length ? Byte.toUnsignedInt(value[offset]) + 1 : 0;
    }

    private void addTies(Run run, Deque<Run> unsorted) {
        int start = run.from;
        for (int place = run.from + 1; place <= run.to; place++) {
            if (place == run.to || rankAt(place) != rankAt(start)) {
                if (place - start > 1 && rankAt(start) != 0) {
                    unsorted.push(new Run(start, place));
                }
                start = place;
            }
        }
    }

    private long rankAt(int place) {
        return ranks.get(order[place]);
    }

    private void mergeSort(int from, int to) {
        if (to - from < 2) {
            return;
        }
        int middle = (from + to) >>> 1;
        mergeSort(from, middle);
        mergeSort(middle, to);
        System.arraycopy(order, from, spare, from, middle - from);
        for (int left = from, right = middle, place = from; left < middle; place++) {
            boolean takesRight = right < to && rankAt(right) < ranks.get(spare[left]);
            order[place] = takesRight ? order[right++] : spare[left++];
        }
    }
}
