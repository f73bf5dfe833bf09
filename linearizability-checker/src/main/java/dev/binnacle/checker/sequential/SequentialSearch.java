package dev.binnacle.checker.sequential;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.model.Guarded;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.History;
import dev.binnacle.history.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A depth-first search for an order of operations on registers that keeps the order of each client. An operation
 * without a response may follow the earlier ones of its client at any distance, or be left out.
 *
 * <p>An observation that is possible is placed at once, since it changes nothing. A write is not tried if it destroys
 * a value that an operation still needs and none can write again.
 */
final class SequentialSearch {
    private static final int NONE = -1;
    /** The states that are remembered have at most this many numbers together, which take less than 100 MB. */
    private static final int VISITED_NUMBERS_MAX = 1 << 22;

    private static final int ENTRY_OVERHEAD = 4;

    private final History history;
    private final int[] register; // by operation, like the following arrays
    private final int[] condition; // the version that it needs or, if refused, excludes; a version is a key and a value
    private final int[] written;
    private final boolean[] isRefusal;
    private final List<List<Integer>> successors = new ArrayList<>();
    private final Map<List<Object>, Integer> versions = new HashMap<>();
    private final int[] current; // by register: its version
    private final int[] readersLeft; // by version: operations with a response that need it
    private final int[] writersLeft;
    private final TreeSet<Integer> ready = new TreeSet<>(); // operations whose predecessor is placed
    private final int registerCount;
    private long visitedNumbers;
    private final Set<List<Object>> visited = new HashSet<>();
    private int requiredLeft;

    /** A place in the order, with the operations that are yet to be tried there. */
    private static final class Choice {
        final Deque<Integer> untried;
        int operation = NONE;
        int replaced;

        Choice(Deque<Integer> untried) {
            this.untried = untried;
        }
    }

    /** @param history has only operations with an action */
    SequentialSearch(History history, Specification<Object> model) {
        int size = history.size();
        this.history = history;
        this.register = new int[size];
        this.condition = new int[size];
        this.written = new int[size];
        this.isRefusal = new boolean[size];
        this.current = new int[size];
        this.readersLeft = new int[3 * size];
        this.writersLeft = new int[3 * size];
        Map<Object, Integer> registers = new HashMap<>();
        Map<Integer, Integer> lastOfClient = new HashMap<>();
        for (int operation = 0; operation < size; operation++) {
            Object key = model.part(history.shape(operation));
            Guarded<Object> rule =
                    (Guarded<Object>) model.action(history.shape(operation)).orElseThrow();
            registers.putIfAbsent(key, registers.size());
            register[operation] = registers.getOrDefault(key, NONE);
            current[register[operation]] = version(key, model.initial());
            condition[operation] = version(key, rule.state());
            written[operation] = version(key, rule.next());
            isRefusal[operation] = rule.when() == Guarded.When.EXCEPT_IN;
            count(operation, 1);
            successors.add(new ArrayList<>(1));
            Integer before = lastOfClient.get(history.client(operation));
            (before == null ? ready : successors.get(before)).add(operation);
            if (isRequired(operation)) {
                lastOfClient.put(history.client(operation), operation);
            }
        }
        this.registerCount = registers.size();
    }

    private int version(Object key, @Nullable Object value) {
        return value == null ? NONE : versions.computeIfAbsent(List.of(key, value), each -> versions.size());
    }

    private boolean isRequired(int operation) {
        return history.shape(operation).outcome() != Outcome.UNKNOWN;
    }

    private boolean needsVersion(int operation) {
        return condition[operation] != NONE && !isRefusal[operation] && isRequired(operation);
    }

    private void count(int operation, int change) {
        requiredLeft += isRequired(operation) ? change : 0;
        if (needsVersion(operation)) {
            readersLeft[condition[operation]] += change;
        }
        if (written[operation] != NONE) {
            writersLeft[written[operation]] += change;
        }
    }

    Verdict search(Budget budget) {
        for (int operation = 0; operation < history.size(); operation++) {
            if (needsVersion(operation) && !isPossible(operation) && writersLeft[condition[operation]] == 0) {
                return Verdict.VIOLATION;
            }
        }
        Deque<Choice> path = new ArrayDeque<>(List.of(new Choice(candidates())));
        while (requiredLeft > 0) {
            if (path.isEmpty() || budget.isExhausted()) {
                return path.isEmpty() ? Verdict.VIOLATION : Verdict.UNDECIDED;
            }
            Choice choice = path.element();
            undo(choice);
            if (choice.untried.isEmpty()) {
                path.pop();
            } else if (place(choice, choice.untried.remove())) {
                path.push(new Choice(candidates()));
            }
        }
        return Verdict.LINEARIZABLE;
    }

    private boolean isPossible(int operation) {
        return condition[operation] == NONE
                || (condition[operation] == current[register[operation]]) != isRefusal[operation];
    }

    /** Returns the operations to try next, first the writes for which another operation waits. */
    private Deque<Integer> candidates() {
        Set<Integer> awaited = new HashSet<>();
        for (int operation : ready) {
            if (written[operation] == NONE && isPossible(operation)) {
                return new ArrayDeque<>(List.of(operation));
            }
            awaited.add(needsVersion(operation) ? condition[operation] : NONE);
        }
        Deque<Integer> first = new ArrayDeque<>();
        List<Integer> others = new ArrayList<>();
        for (int operation : isNew() ? ready : Set.<Integer>of()) {
            if (isPossible(operation)) {
                (awaited.contains(written[operation]) ? first : others).add(operation);
            }
        }
        others.sort(Comparator.comparing(operation -> !isRequired(operation)));
        first.addAll(others);
        return first;
    }

    /** Whether the search is in this state for the first time. The ready operations determine which are placed. */
    private boolean isNew() {
        List<Object> state = new ArrayList<>(ready);
        for (int each = 0; each < registerCount; each++) {
            state.add(current[each]);
        }
        if (visitedNumbers >= VISITED_NUMBERS_MAX) {
            return !visited.contains(state);
        }
        boolean isAdded = visited.add(state);
        visitedNumbers += isAdded ? state.size() + ENTRY_OVERHEAD : 0;
        return isAdded;
    }

    /** Returns whether the rest may still have an order. */
    private boolean place(Choice choice, int operation) {
        int replaced = current[register[operation]];
        choice.operation = operation;
        choice.replaced = replaced;
        count(operation, -1);
        ready.remove(operation);
        ready.addAll(successors.get(operation));
        current[register[operation]] = written[operation] == NONE ? replaced : written[operation];
        return current[register[operation]] == replaced || readersLeft[replaced] == 0 || writersLeft[replaced] > 0;
    }

    private void undo(Choice choice) {
        int operation = choice.operation;
        if (operation != NONE) {
            current[register[operation]] = choice.replaced;
            successors.get(operation).forEach(ready::remove);
            ready.add(operation);
            count(operation, 1);
            choice.operation = NONE;
        }
    }
}
