package dev.binnacle.store.auth;

import dev.binnacle.store.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A set of keys as ascending intervals that neither overlap nor touch: adjacent ranges are merged. */
final class KeyRangeSet {
    /** An end above every key. No key is empty, so the value is unambiguous. */
    private static final byte[] NO_END = {};

    private final List<KeyInterval> merged;

    private record KeyInterval(byte[] start, byte[] end) {}

    private KeyRangeSet(List<KeyInterval> merged) {
        this.merged = merged;
    }

    static KeyRangeSet of(List<KeyRange> ranges) {
        List<KeyInterval> merged = new ArrayList<>();
        List<KeyRange> ascending = ranges.stream()
                .sorted(Comparator.comparing(KeyRange::key, Arrays::compareUnsigned))
                .toList();
        for (KeyRange range : ascending) {
            KeyInterval last = merged.isEmpty() ? null : merged.getLast();
            byte[] end = endOf(range);
            if (last == null || compareEnds(last.end, range.key()) < 0) {
                merged.add(new KeyInterval(range.key(), end));
            } else if (compareEnds(last.end, end) < 0) {
                merged.set(merged.size() - 1, new KeyInterval(last.start, end));
            }
        }
        return new KeyRangeSet(List.copyOf(merged));
    }

    /** Whether the set contains every key of the range; for an empty range, whether it contains its start. */
    boolean contains(KeyRange range) {
        byte[] end = endOfIntervalWith(range.key());
        return end != null && compareEnds(end, endOf(range)) >= 0;
    }

    /** Looks at one key for each interval, however many keys that has. */
    boolean containsAll(SortedKeys keys) {
        byte[] key = keys.ceiling(KeyRange.all().key());
        while (key != null) {
            byte[] end = endOfIntervalWith(key);
            if (end == null) {
                return false;
            }
            key = end.length == 0 ? null : keys.ceiling(end);
        }
        return true;
    }

    private byte @Nullable [] endOfIntervalWith(byte[] key) {
        int low = 0;
        int high = merged.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(merged.get(middle).start, key) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        if (low == 0) {
            return null;
        }
        byte[] end = merged.get(low - 1).end;
        return compareEnds(end, key) > 0 ? end : null;
    }

    /** The exclusive end of the range. */
    private static byte[] endOf(KeyRange range) {
        if (range.isOpenEnded()) {
            return NO_END;
        }
        return range.isSingleKey() ? Arrays.copyOf(range.key(), range.key().length + 1) : range.end();
    }

    private static int compareEnds(byte[] left, byte[] right) {
        return left.length == 0 || right.length == 0
                ? Integer.compare(right.length, left.length)
                : Arrays.compareUnsigned(left, right);
    }
}
