package dev.binnacle.checker.explain;

import dev.binnacle.checker.model.Action;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.history.Operation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds every state in which the object may have been while the failing operation was open: a search of all
 * configurations after each event, without any reduction.
 */
final class PossibleStates<S> {
    private static final int OPEN_MAX = 62;
    private static final int CONFIGURATIONS_MAX = 1 << 12;

    private final List<Operation> open = new ArrayList<>();
    private final List<Action<S>> actions = new ArrayList<>();
    private Set<Configuration<S>> frontier = new HashSet<>();

    private PossibleStates() {}

    /** Returns the states from all starts; empty if there are too many configurations. */
    static <S> Set<S> duringFailure(Window<S> window) {
        Set<S> states = new LinkedHashSet<>();
        for (S start : window.starts()) {
            Set<S> found = new PossibleStates<S>().search(window.operations(), window.specification(), start);
            if (found.isEmpty()) {
                return Set.of();
            }
            states.addAll(found);
        }
        return states;
    }

    private Set<S> search(List<Operation> operations, Specification<S> specification, S start) {
        frontier.add(new Configuration<>(0, start));
        for (Operation operation : operations) {
            Set<S> atFailure = processReturnsBefore(operation.callNs());
            if (atFailure != null) {
                return atFailure;
            }
            Optional<Action<S>> action = specification.action(operation.shape());
            if (action.isPresent()) {
                if (open.size() == OPEN_MAX) {
                    return Set.of();
                }
                open.add(operation);
                actions.add(action.get());
            }
        }
        Set<S> atFailure = processReturnsBefore(Operation.NEVER);
        return atFailure == null ? Set.of() : atFailure;
    }

    /** Returns {@code null} if an order of all operations that returned before the instant exists. */
    private @Nullable Set<S> processReturnsBefore(long instant) {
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
                return null;
            }
            Set<S> atFailure = processReturn(first);
            if (atFailure != null) {
                return atFailure;
            }
        }
    }

    private @Nullable Set<S> processReturn(int index) {
        Set<Configuration<S>> after = new HashSet<>();
        Set<Configuration<S>> seen = new HashSet<>(frontier);
        List<Configuration<S>> queue = new ArrayList<>(frontier);
        for (int at = 0; at < queue.size(); at++) {
            Configuration<S> configuration = queue.get(at);
            if ((configuration.applied() & (1L << index)) != 0) {
                after.add(new Configuration<>(without(configuration.applied(), index), configuration.state()));
                continue;
            }
            if (seen.size() > CONFIGURATIONS_MAX) {
                return Set.of();
            }
            for (int next = 0; next < open.size(); next++) {
                if ((configuration.applied() & (1L << next)) == 0) {
                    @Nullable S state = actions.get(next).apply(configuration.state());
                    if (state != null) {
                        Configuration<S> more = new Configuration<>(configuration.applied() | (1L << next), state);
                        if (seen.add(more)) {
                            queue.add(more);
                        }
                    }
                }
            }
        }
        if (after.isEmpty()) {
            Set<S> states = new LinkedHashSet<>();
            queue.forEach(configuration -> states.add(configuration.state()));
            return states;
        }
        open.remove(index);
        actions.remove(index);
        frontier = after;
        return null;
    }

    /** Removes the bit of a returned operation from a set. */
    private static long without(long set, int index) {
        long low = set & ((1L << index) - 1);
        return low | ((set >>> (index + 1)) << index);
    }
}
