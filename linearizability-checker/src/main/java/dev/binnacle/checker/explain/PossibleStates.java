package dev.binnacle.checker.explain;

import dev.binnacle.checker.model.Action;
import dev.binnacle.history.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the states that the object had while the failing operation was open, in any order of the other operations: a
 * search of all configurations after each event, without any reduction.
 */
final class PossibleStates<S> {
    private static final int OPEN_MAX = 62;
    private static final int CONFIGURATIONS_MAX = 1 << 12;
    private static final int STATES_MAX = 6;

    private final List<Operation> open = new ArrayList<>();
    private final List<Action<S>> actions = new ArrayList<>();

    /** Each configuration with the states since the call of the failing operation, on all ways to it. */
    private Map<Configuration<S>, Set<S>> frontier = new LinkedHashMap<>();

    private boolean isFailingOpen;

    private PossibleStates() {}

    /**
     * Returns empty if there are too many states or configurations, or if the other operations have no order.
     *
     * @param prefix the operations from the start up to the return of the failing one
     */
    static <S> Set<S> whileOpen(Window<S> prefix, int failing) {
        PossibleStates<S> search = new PossibleStates<>();
        search.frontier.put(new Configuration<>(0, prefix.starts().get(0)), Set.of());
        for (Operation operation : prefix.operations()) {
            search.processReturnsBefore(operation.callNs());
            if (search.frontier.isEmpty() || search.open.size() == OPEN_MAX) {
                return Set.of();
            }
            Optional<Action<S>> action = prefix.specification().action(operation.shape());
            if (operation.id() == failing) {
                search.isFailingOpen = true;
                search.frontier.replaceAll(
                        (configuration, none) -> new LinkedHashSet<>(List.of(configuration.state())));
            } else if (action.isPresent()) {
                search.open.add(operation);
                search.actions.add(action.get());
            }
        }
        search.processReturnsBefore(Operation.NEVER);
        Set<S> states = new LinkedHashSet<>();
        search.reachable(0).values().forEach(states::addAll);
        return states.size() > STATES_MAX ? Set.of() : states;
    }

    private void processReturnsBefore(long instant) {
        while (true) {
            int first = -1;
            for (int index = 0; index < open.size(); index++) {
                long returned = open.get(index).returnNs();
                if (returned < instant
                        && (first < 0 || returned < open.get(first).returnNs())) {
                    first = index;
                }
            }
            if (first < 0) {
                return;
            }
            processReturn(first);
        }
    }

    private void processReturn(int index) {
        Map<Configuration<S>, Set<S>> after = new LinkedHashMap<>();
        for (Map.Entry<Configuration<S>, Set<S>> each : reachable(1L << index).entrySet()) {
            long applied = each.getKey().applied();
            if ((applied & (1L << index)) != 0) {
                after.put(
                        new Configuration<>(
                                without(applied, index), each.getKey().state()),
                        each.getValue());
            }
        }
        open.remove(index);
        actions.remove(index);
        frontier = after;
    }

    /** Applies open operations in every order, until the one in {@code goal}. Empty if there are too many orders. */
    private Map<Configuration<S>, Set<S>> reachable(long goal) {
        Map<Configuration<S>, Set<S>> reached = new LinkedHashMap<>(frontier);
        Deque<Configuration<S>> queue = new ArrayDeque<>(frontier.keySet());
        while (!queue.isEmpty()) {
            Configuration<S> from = queue.remove();
            for (int next = 0; next < open.size() && (from.applied() & goal) == 0; next++) {
                @Nullable
                S state =
                        (from.applied() & (1L << next)) == 0 ? actions.get(next).apply(from.state()) : null;
                if (state != null) {
                    Configuration<S> target = new Configuration<>(from.applied() | (1L << next), state);
                    if (extend(reached, from, target)) {
                        queue.add(target);
                    }
                }
            }
            if (reached.size() > CONFIGURATIONS_MAX
                    || reached.getOrDefault(from, Set.of()).size() > STATES_MAX) {
                return new LinkedHashMap<>();
            }
        }
        return reached;
    }

    /** Returns whether the target is new, or has a state on its ways that it did not have. */
    private boolean extend(Map<Configuration<S>, Set<S>> reached, Configuration<S> from, Configuration<S> target) {
        if (!isFailingOpen) {
            return reached.putIfAbsent(target, Set.of()) == null;
        }
        Set<S> states = reached.computeIfAbsent(target, each -> new LinkedHashSet<>());
        boolean hasGrown = states.addAll(reached.getOrDefault(from, Set.of()));
        return states.add(target.state()) || hasGrown;
    }

    /** Removes the bit of a returned operation from a set. */
    private static long without(long set, int index) {
        long low = set & ((1L << index) - 1);
        return low | ((set >>> (index + 1)) << index);
    }
}
