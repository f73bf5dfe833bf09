package dev.binnacle.checker.explain;

import dev.binnacle.checker.model.Action;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.history.History;
import dev.binnacle.history.Operation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the longest legal orders of a small core, to explain why no complete one exists. */
final class LongestOrders<S> {
    private static final int OPERATIONS_MAX = 24;
    private static final int VISITS_MAX = 1 << 14;
    private static final int KEPT_MAX = 3;

    private final History history;
    private final List<Operation> core;
    private final Specification<S> specification;
    private final List<@Nullable Action<S>> actions = new ArrayList<>();
    private final Set<Configuration<S>> visits = new HashSet<>();
    private final List<String> path = new ArrayList<>();
    private final List<Attempt> longest = new ArrayList<>();
    private int longestLength = -1;

    private LongestOrders(List<Operation> core, Specification<S> specification, History history) {
        this.history = history;
        this.core = core;
        this.specification = specification;
        for (Operation operation : core) {
            actions.add(specification.action(operation.shape()).orElse(null));
        }
    }

    static <S> List<Attempt> of(List<Operation> core, Specification<S> specification, History history) {
        if (core.size() > OPERATIONS_MAX) {
            return List.of();
        }
        LongestOrders<S> search = new LongestOrders<>(core, specification, history);
        search.explore(0, specification.initial());
        return List.copyOf(search.longest);
    }

    private void explore(long applied, S state) {
        if (visits.size() >= VISITS_MAX || !visits.add(new Configuration<>(applied, state))) {
            return;
        }
        long earliestReturn = Operation.NEVER;
        for (int index = 0; index < core.size(); index++) {
            if ((applied & (1L << index)) == 0) {
                earliestReturn = Math.min(earliestReturn, core.get(index).returnNs());
            }
        }
        List<String> blocked = new ArrayList<>();
        boolean isStuck = true;
        for (int index = 0; index < core.size(); index++) {
            Action<S> action = actions.get(index);
            Operation operation = core.get(index);
            if ((applied & (1L << index)) == 0 && action != null && operation.callNs() <= earliestReturn) {
                @Nullable S next = action.apply(state);
                if (next == null) {
                    blocked.add(
                            describe(operation) + " is not possible: the state is " + specification.describe(state));
                } else {
                    isStuck = false;
                    path.add(describe(operation) + "; the state is " + specification.describe(next));
                    explore(applied | (1L << index), next);
                    path.removeLast();
                }
            }
        }
        if (isStuck) {
            addIfLongest(blocked);
        }
    }

    private void addIfLongest(List<String> blocked) {
        if (path.size() > longestLength) {
            longestLength = path.size();
            longest.clear();
        }
        if (path.size() == longestLength && longest.size() < KEPT_MAX) {
            longest.add(new Attempt(path, blocked));
        }
    }

    private String describe(Operation operation) {
        return history.clientName(operation.id()) + ": "
                + history.shape(operation.id()).describe();
    }
}
