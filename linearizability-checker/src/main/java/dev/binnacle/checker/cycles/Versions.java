package dev.binnacle.checker.cycles;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The writes of one key, and what the reads show of their order. Transactions are indexes into their list. */
final class Versions {
    /** The writer of the initial value. */
    static final int INITIAL = -1;

    /**
     * The step that wrote a value.
     *
     * @param number of earlier writes of this key in the same transaction
     * @param isFinal whether the transaction did not write the key again
     */
    record Write(int transaction, int step, int number, boolean isFinal) {}

    /** A read of the initial value or of the final write of another transaction. */
    record Read(int reader, int step, int source) {}

    final Object key;
    final Map<Object, Write> writeOf = new LinkedHashMap<>(); // by value, in the order of calls
    final List<Read> reads = new ArrayList<>();

    /** The longest list that was read. It shows the order of the appends. */
    List<?> longest = List.of();

    int longestReader;

    /** Whether the reads of the list contradict each other. */
    boolean isIncompatible;

    private final List<Integer> writers = new ArrayList<>();
    private final Map<Integer, Integer> ranks = new HashMap<>();
    private int orderedCount;

    Versions(Object key) {
        this.key = key;
    }

    /** Lists the writers that committed: first those of the longest list in its order, then all others. */
    void orderWriters(boolean[] isCommitted) {
        for (Object element : longest) {
            addWriter(writeOf.get(element), isCommitted);
        }
        orderedCount = writers.size();
        writeOf.values().forEach(write -> addWriter(write, isCommitted));
    }

    private void addWriter(@Nullable Write write, boolean[] isCommitted) {
        if (write != null
                && isCommitted[write.transaction]
                && ranks.putIfAbsent(write.transaction, writers.size()) == null) {
            writers.add(write.transaction);
        }
    }

    List<Integer> writers() {
        return writers;
    }

    boolean isWrittenBy(int transaction) {
        return ranks.containsKey(transaction);
    }

    /** Whether the reads show that the writer's version follows that of the source. */
    boolean isKnownToFollow(int writer, int source) {
        return rank(source) < orderedCount && rank(writer) > rank(source);
    }

    /** Returns the writers that are known to follow the source, without those that follow from them. */
    List<Integer> knownSuccessors(int source) {
        int next = rank(source) + 1;
        if (next < orderedCount) {
            return writers.subList(next, next + 1);
        }
        return next == orderedCount && !isIncompatible ? writers.subList(next, writers.size()) : List.of();
    }

    private int rank(int writer) {
        return writer == INITIAL ? -1 : ranks.getOrDefault(writer, writers.size());
    }
}
