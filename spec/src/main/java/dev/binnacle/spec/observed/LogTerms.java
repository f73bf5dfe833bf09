package dev.binnacle.spec.observed;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/** The terms of a log's entries. It is immutable. The base is the last entry that a snapshot stands for, or 0. */
public final class LogTerms {
    /** The term of an entry that the log does not have. */
    public static final int ABSENT = -1;

    public static final LogTerms EMPTY = after(0, 0);

    private final NavigableMap<Integer, Integer> termFrom;
    private final int lastIndex;

    private LogTerms(NavigableMap<Integer, Integer> termFrom, int lastIndex) {
        this.termFrom = termFrom;
        this.lastIndex = lastIndex;
    }

    /** A log with only a base. */
    public static LogTerms after(int baseIndex, int baseTerm) {
        return new LogTerms(new TreeMap<>(Map.of(baseIndex, baseTerm)), baseIndex);
    }

    /** This log and at least one more entry. */
    public LogTerms plus(int count, int term) {
        NavigableMap<Integer, Integer> longer = termFrom;
        if (term != termAt(lastIndex)) {
            longer = new TreeMap<>(termFrom);
            longer.put(lastIndex + 1, term);
        }
        return new LogTerms(longer, lastIndex + count);
    }

    /** This log without the entries after the index. The base stays. */
    public LogTerms upTo(int index) {
        int last = Math.max(index, baseIndex());
        return last >= lastIndex ? this : new LogTerms(new TreeMap<>(termFrom.headMap(last, true)), last);
    }

    public int baseIndex() {
        return termFrom.firstKey();
    }

    public int lastIndex() {
        return lastIndex;
    }

    public int termAt(int index) {
        var run = termFrom.floorEntry(index);
        return run == null || index > lastIndex ? ABSENT : run.getValue();
    }

    /** The first and the last index of each term. A log whose terms ascend is equal to this one if it agrees there. */
    public List<Integer> edges() {
        List<Integer> indexes = new ArrayList<>();
        for (int first : termFrom.keySet()) {
            indexes.add(first);
            indexes.add(lastOfRun(first));
        }
        return indexes;
    }

    private int lastOfRun(int index) {
        Integer next = termFrom.higherKey(index);
        return next == null ? lastIndex : next - 1;
    }

    /** The first index, from the base on, at which the other log lacks this one's entry; or the one after the last. */
    public int firstMissingIn(LogTerms other) {
        int index = Math.min(Math.max(baseIndex(), other.baseIndex()), lastIndex + 1);
        while (index <= Math.min(lastIndex, other.lastIndex) && termAt(index) == other.termAt(index)) {
            index = Math.min(lastOfRun(index), other.lastOfRun(index)) + 1;
        }
        return index;
    }

    /** The entries from this index on as a trace writes them, such as {@code 3x2,1x4}. */
    public String runsFrom(int firstIndex) {
        var text = new StringJoiner(",").setEmptyValue("-");
        for (int index = firstIndex; index <= lastIndex; index = lastOfRun(index) + 1) {
            text.add((lastOfRun(index) - index + 1) + "x" + termAt(index));
        }
        return text.toString();
    }
}
