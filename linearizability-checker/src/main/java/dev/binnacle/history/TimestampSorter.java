package dev.binnacle.history;

/** Sorts rows by time without boxing: a stable merge sort of row numbers, fast if the input is nearly sorted. */
final class TimestampSorter {
    private TimestampSorter() {}

    /**
     * Returns the rows {@code 0} to {@code count - 1} in ascending order of {@code instants}; rows with equal times
     * keep their order.
     */
    static int[] sort(long[] instants, int count) {
        int[] rows = new int[count];
        for (int row = 0; row < count; row++) {
            rows[row] = row;
        }
        int[] other = new int[count];
        for (int width = 1; width < count; width *= 2) {
            for (int start = 0; start < count; start += 2 * width) {
                int middle = Math.min(start + width, count);
                int end = Math.min(start + 2 * width, count);
                merge(instants, rows, other, new int[] {start, middle, end});
            }
            int[] swap = rows;
            rows = other;
            other = swap;
        }
        return rows;
    }

    private static void merge(long[] instants, int[] from, int[] to, int[] bounds) {
        int left = bounds[0];
        int middle = bounds[1];
        int right = middle;
        int end = bounds[2];
        if (right == end || instants[from[middle - 1]] <= instants[from[middle]]) {
            System.arraycopy(from, left, to, left, end - left);
            return;
        }
        for (int target = left; target < end; target++) {
            boolean takeLeft = right == end || (left < middle && instants[from[left]] <= instants[from[right]]);
            to[target] = takeLeft ? from[left++] : from[right++];
        }
    }
}
