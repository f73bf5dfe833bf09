package dev.binnacle.checker.sequential;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.model.Action;
import dev.binnacle.checker.model.Effect;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.History;
import dev.binnacle.history.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * A depth-first search for an order that keeps the order of each client, for any specification. An operation without a
 * response may follow the earlier ones of its client at any distance, or be left out.
 *
 * <p>Real systems stay near real time, and a wrong choice shows as a client that cannot go on. So the first rounds
 * place no change that was called long after the oldest operation that waits, and take every step that leaves the
 * state as it is for a read. Only the last round proves a violation.
 */
final class SessionSearch<S> {
    private static final int FIRST_LEAD = 8;
    private static final int LEAD_GROWTH = 4;
    private static final long ROUND_STEPS_MIN = 100_000;
    private static final long ROUND_STEPS_PER_OPERATION = 200;
    /** The states that are remembered have at most this many entries together. */
    private static final int VISITED_ENTRIES_MAX = 1 << 23;

    private static final int ENTRY_OVERHEAD = 8;

    /** @param predecessor the operation of its client before it, or -1 */
    record Blocked<S>(int operation, int predecessor, S state) {}

    /** A place in the order, with the operations that are yet to be tried there. */
    private final class Choice {
        final Deque<Integer> untried;
        int operation = -1;
        S replaced = states.get(0);

        Choice(Deque<Integer> untried) {
            this.untried = untried;
        }
    }

    private final History history;
    private final Map<Integer, Action<S>> actions = new HashMap<>();
    private final int[] part; // by operation, like the next two
    private final int[] predecessor;
    private final List<List<Integer>> successors = new ArrayList<>();
    private final List<S> states = new ArrayList<>(); // by part
    private final TreeSet<Integer> ready = new TreeSet<>(); // operations whose predecessor is placed
    private final Set<List<Object>> visited = new HashSet<>();
    private long visitedEntries;
    private int requiredLeft;
    private int fewestLeft = Integer.MAX_VALUE;
    private List<Blocked<S>> deadEnd = List.of();

    SessionSearch(History history, Specification<S> model) {
        this.history = history;
        this.part = new int[history.size()];
        this.predecessor = new int[history.size()];
        Map<Object, Integer> parts = new HashMap<>();
        Map<Integer, Integer> lastOfClient = new HashMap<>();
        for (int operation = 0; operation < history.size(); operation++) {
            successors.add(new ArrayList<>(1));
            Action<S> action = model.action(history.shape(operation)).orElse(null);
            if (action == null || (!isRequired(operation) && action.effect() == Effect.OBSERVES)) {
                continue;
            }
            actions.put(operation, action);
            part[operation] = parts.computeIfAbsent(model.part(history.shape(operation)), each -> {
                states.add(model.initial());
                return states.size() - 1;
            });
            predecessor[operation] = lastOfClient.getOrDefault(history.client(operation), -1);
            (predecessor[operation] < 0 ? ready : successors.get(predecessor[operation])).add(operation);
            if (isRequired(operation)) {
                lastOfClient.put(history.client(operation), operation);
                requiredLeft++;
            }
        }
    }

    private boolean isRequired(int operation) {
        return history.shape(operation).outcome() != Outcome.UNKNOWN;
    }

    /** After a violation: the next operations of the clients at the end of the longest order. */
    List<Blocked<S>> deadEnd() {
        return deadEnd;
    }

    Verdict search(Budget budget) {
        long steps = ROUND_STEPS_MIN + ROUND_STEPS_PER_OPERATION * history.size();
        for (int lead = FIRST_LEAD; lead < history.size(); lead *= LEAD_GROWTH) {
            if (search(lead, budget.withSteps(steps, 0)) == Verdict.LINEARIZABLE) {
                return Verdict.LINEARIZABLE;
            }
        }
        return search(history.size(), budget);
    }

    private Verdict search(int lead, Budget budget) {
        visited.clear();
        visitedEntries = 0;
        fewestLeft = Integer.MAX_VALUE;
        Deque<Choice> path = new ArrayDeque<>();
        if (requiredLeft > 0) {
            path.push(new Choice(candidates(lead)));
        }
        while (requiredLeft > 0) {
            if (path.isEmpty() || budget.isExhausted()) {
                path.forEach(this::undo);
                return path.isEmpty() ? Verdict.VIOLATION : Verdict.UNDECIDED;
            }
            Choice choice = path.element();
            undo(choice);
            if (choice.untried.isEmpty()) {
                path.pop();
            } else {
                place(choice, choice.untried.remove());
                path.push(new Choice(candidates(lead)));
            }
        }
        return Verdict.LINEARIZABLE;
    }

    /** First come the operations that leave the state as it is, and last those without a response. */
    private Deque<Integer> candidates(int lead) {
        Deque<Integer> candidates = new ArrayDeque<>();
        List<Integer> optional = new ArrayList<>();
        int oldest = Integer.MAX_VALUE;
        for (int operation : ready) {
            oldest = isRequired(operation) ? Math.min(oldest, operation) : oldest;
            Action<S> action = Objects.requireNonNull(actions.get(operation));
            S state = states.get(part[operation]);
            S next = action.apply(state);
            boolean seemsRead = lead < history.size() && state.equals(next) && isRequired(operation);
            if (seemsRead || (next != null && action.effect() == Effect.OBSERVES)) {
                return new ArrayDeque<>(List.of(operation));
            }
            if (state.equals(next) && isRequired(operation)) {
                candidates.addFirst(operation);
            } else if (next != null && !state.equals(next) && operation - oldest <= lead) {
                (isRequired(operation) ? candidates : optional).add(operation);
            }
        }
        if (candidates.isEmpty() && requiredLeft < fewestLeft) {
            fewestLeft = requiredLeft;
            deadEnd = ready.stream()
                    .filter(this::isRequired)
                    .map(operation -> new Blocked<>(operation, predecessor[operation], states.get(part[operation])))
                    .toList();
        }
        candidates.addAll(optional);
        return isNew() ? candidates : new ArrayDeque<>();
    }

    /** Whether the search is in this state for the first time. The ready operations determine which are placed. */
    private boolean isNew() {
        List<Object> state = new ArrayList<>(ready);
        state.addAll(states);
        if (visitedEntries >= VISITED_ENTRIES_MAX) {
            return !visited.contains(state);
        }
        boolean isAdded = visited.add(state);
        visitedEntries += isAdded ? state.size() + ENTRY_OVERHEAD : 0;
        return isAdded;
    }

    private void place(Choice choice, int operation) {
        choice.operation = operation;
        choice.replaced = states.get(part[operation]);
        Action<S> action = Objects.requireNonNull(actions.get(operation));
        states.set(part[operation], Objects.requireNonNull(action.apply(choice.replaced)));
        requiredLeft -= isRequired(operation) ? 1 : 0;
        ready.remove(operation);
        ready.addAll(successors.get(operation));
    }

    private void undo(Choice choice) {
        int operation = choice.operation;
        if (operation >= 0) {
            states.set(part[operation], choice.replaced);
            requiredLeft += isRequired(operation) ? 1 : 0;
            successors.get(operation).forEach(ready::remove);
            ready.add(operation);
            choice.operation = -1;
        }
    }
}
