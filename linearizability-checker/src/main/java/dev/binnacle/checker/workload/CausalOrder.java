package dev.binnacle.checker.workload;

import dev.binnacle.checker.model.Values;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.History;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The causal order of operations on registers, as vector clocks, given the write that each read saw. A write without a
 * response counts only if it was read, and the later operations of its client do not depend on it.
 */
final class CausalOrder {
    static final int NONE = -1;

    /** The source of a read whose write is not chosen yet. Such a read is not checked. */
    static final int OPEN = -2;

    private static final long CLOCK_ENTRIES_MAX = 1L << 27;

    private final History history;
    private final Budget budget;
    private final int[] source; // by operation: the write that a read returned
    private final List<List<Integer>> chains =
            new ArrayList<>(); // of each client, and of each write without a response
    private final int[] chainOf; // by operation, like the following arrays; NONE if it does not count
    private final int[] rank; // its position in its chain
    private final int[] previous; // the last operation of its client with a response
    private final int[][] clocks; // how many operations of each chain precede it, with itself

    CausalOrder(History history, int[] source, Budget budget) {
        this.history = history;
        this.budget = budget;
        this.source = source;
        this.chainOf = new int[history.size()];
        this.rank = new int[history.size()];
        this.previous = new int[history.size()];
        this.clocks = new int[history.size()][];
        Set<Integer> seen = Arrays.stream(source).boxed().collect(Collectors.toSet());
        Map<Integer, Integer> lastOfClient = new HashMap<>();
        for (int operation = 0; operation < history.size(); operation++) {
            boolean isOk = history.shape(operation).outcome() == Outcome.OK;
            previous[operation] = lastOfClient.getOrDefault(history.client(operation), NONE);
            chainOf[operation] = isOk && previous[operation] != NONE
                    ? chainOf[previous[operation]]
                    : isOk || seen.contains(operation) ? chains.size() : NONE;
            if (chainOf[operation] == chains.size()) {
                chains.add(new ArrayList<>());
            }
            if (chainOf[operation] != NONE) {
                rank[operation] = chains.get(chainOf[operation]).size();
                chains.get(chainOf[operation]).add(operation);
            }
            if (isOk) {
                lastOfClient.put(history.client(operation), operation);
            }
        }
    }

    /** Returns what the operation wrote or may have written, or null. */
    static @Nullable Object valueWritten(Shape shape) {
        return shape.outcome() == Outcome.REFUSED
                ? null
                : switch (shape.function()) {
                    case "write", "w", "put" -> shape.argument();
                    case "cas", "compare-and-set" ->
                        Boolean.FALSE.equals(shape.result()) ? null : ((List<?>) shape.argument()).get(1);
                    default -> null;
                };
    }

    /**
     * Returns what the operation is known to have read, or null. A cas that succeeded has read the value it expected.
     */
    static @Nullable Object valueRead(Shape shape) {
        return shape.outcome() != Outcome.OK
                ? null
                : switch (shape.function()) {
                    case "write", "w", "put" -> null;
                    case "cas", "compare-and-set" ->
                        Boolean.FALSE.equals(shape.result()) ? null : ((List<?>) shape.argument()).get(0);
                    default -> shape.result();
                };
    }

    Optional<WorkloadResult> findViolation() {
        if ((long) history.size() * chains.size() > CLOCK_ENTRIES_MAX) {
            throw new IllegalArgumentException("the history has too many clients for this check: " + chains.size());
        }
        computeClocks();
        for (int operation = 0; operation < history.size(); operation++) {
            if (chainOf[operation] != NONE && clocks[operation] == null) {
                return Optional.of(cycleBefore(operation));
            }
        }
        for (int operation = 0; operation < history.size(); operation++) {
            int newer = source[operation] == OPEN || valueRead(history.shape(operation)) == null
                    ? NONE
                    : replacement(operation);
            if (newer != NONE) {
                String sentence = returned(operation) + ", but it depends on " + describe(history, newer)
                        + ", which replaced that value.";
                return Optional.of(WorkloadResult.violation(List.of(sentence), List.of(newer, operation)));
            }
        }
        return Optional.empty();
    }

    /** Follows predecessors without a clock until they repeat, and then to a read whose write is on that cycle. */
    private WorkloadResult cycleBefore(int operation) {
        BitSet visited = new BitSet();
        int read = operation;
        while (!visited.get(read) || !lacksClock(source[read])) {
            visited.set(read);
            read = lacksClock(source[read]) ? source[read] : previous[read];
        }
        return WorkloadResult.violation(
                List.of(returned(read) + ", but that write depends on this read."), List.of(source[read], read));
    }

    private boolean lacksClock(int operation) {
        return operation >= 0 && clocks[operation] == null;
    }

    private String returned(int read) {
        return describe(history, read)
                + verb(history.shape(read))
                + (source[read] == NONE
                        ? "the initial value " + Shape.text(Objects.requireNonNull(valueRead(history.shape(read))))
                        : "the value of " + describe(history, source[read]));
    }

    static String verb(Shape read) {
        return valueWritten(read) == null ? " returned " : " found ";
    }

    static String describe(History history, int operation) {
        return "'" + history.shape(operation).call() + "' by " + Workload.subject(history, operation);
    }

    /** Operations on a cycle, and those after one, get no clock. */
    private void computeClocks() {
        int[] waitingFor = new int[history.size()];
        Map<Integer, List<Integer>> successors = new HashMap<>();
        Deque<Integer> ready = new ArrayDeque<>();
        for (List<Integer> chain : chains) {
            for (int operation : chain) {
                for (int before : predecessors(operation)) {
                    waitingFor[operation]++;
                    successors
                            .computeIfAbsent(before, each -> new ArrayList<>(2))
                            .add(operation);
                }
                if (waitingFor[operation] == 0) {
                    ready.add(operation);
                }
            }
        }
        while (!ready.isEmpty()) {
            int operation = ready.remove();
            budget.requireTime();
            int[] clock = new int[chains.size()];
            for (int before : predecessors(operation)) {
                Arrays.setAll(clock, chain -> Math.max(clock[chain], clocks[before][chain]));
            }
            clock[chainOf[operation]] = rank[operation] + 1;
            clocks[operation] = clock;
            for (int next : successors.getOrDefault(operation, List.of())) {
                if (--waitingFor[next] == 0) {
                    ready.add(next);
                }
            }
        }
    }

    private int[] predecessors(int operation) {
        return IntStream.of(previous[operation], source[operation])
                .filter(each -> each >= 0)
                .toArray();
    }

    /** Returns a write that precedes the read and follows the write of its value. */
    private int replacement(int read) {
        Object key = Values.canonical(history.shape(read).key());
        for (int chain = 0; chain < chains.size(); chain++) {
            for (int at = clocks[read][chain] - 1; at >= 0; at--) {
                budget.requireTime();
                int write = chains.get(chain).get(at);
                if (source[read] != NONE && clocks[write][chainOf[source[read]]] <= rank[source[read]]) {
                    break; // neither this operation nor an earlier one follows the write that was read
                }
                Shape shape = history.shape(write);
                if (write != source[read]
                        && write != read
                        && valueWritten(shape) != null
                        && Values.canonical(shape.key()).equals(key)) {
                    return write;
                }
            }
        }
        return NONE;
    }
}
