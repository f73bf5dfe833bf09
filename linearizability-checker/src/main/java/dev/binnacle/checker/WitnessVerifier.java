package dev.binnacle.checker;

import dev.binnacle.checker.model.Action;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.history.History;
import dev.binnacle.history.Operation;
import dev.binnacle.history.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Verifies verdicts without code of the search: an order by replaying it, a violation by trying every order of its
 * core. Short enough to be reviewed as a whole; its result does not depend on any reduction.
 */
public final class WitnessVerifier<S> {
    /** The largest core whose orders are all tried. */
    public static final int CORE_MAX = 40;

    private static final int VISITS_MAX = 1 << 20;

    private final History history;
    private final Specification<S> specification;
    private final List<@Nullable Action<S>> actionOfShape = new ArrayList<>();
    private final int[] positionOfCall;
    private final int[] positionOfReturn;
    private final boolean[] isPlaced;

    /** Creates a verifier for all parts of a history. Several threads may use it if each checks other parts. */
    public WitnessVerifier(History history, Specification<S> specification) {
        this.history = history;
        this.specification = specification;
        for (int index = 0; index < history.shapes().size(); index++) {
            actionOfShape.add(specification.action(history.shapes().get(index)).orElse(null));
        }
        positionOfCall = new int[history.size()];
        positionOfReturn = new int[history.size()];
        isPlaced = new boolean[history.size()];
        Arrays.fill(positionOfReturn, Integer.MAX_VALUE);
        for (int position = 0; position < history.eventCount(); position++) {
            int event = history.event(position);
            (History.isReturn(event) ? positionOfReturn : positionOfCall)[History.operationOf(event)] = position;
        }
    }

    /**
     * Whether the order is legal, see {@link #acceptsOrder(int[])}, and contains every operation of the part that
     * returned.
     */
    public boolean acceptsOrder(int[] part, int[] order) {
        if (!acceptsOrder(order)) {
            return false;
        }
        for (int operation : part) {
            if (!isPlaced[operation] && positionOfReturn[operation] != Integer.MAX_VALUE) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether the accepted orders explain the whole history: they contain every operation that returned with
     * information.
     */
    public boolean isComplete() {
        for (int operation = 0; operation < isPlaced.length; operation++) {
            if (!isPlaced[operation]
                    && positionOfReturn[operation] != Integer.MAX_VALUE
                    && actionOfShape.get(history.shapeIndex(operation)) != null) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether the order of operations of a part is legal: each operation occurs at most once, none precedes an
     * operation that returned before its call, and each is possible in the state that the previous ones lead to.
     */
    public boolean acceptsOrder(int[] order) {
        S state = specification.initial();
        int latestCall = -1;
        for (int operation : order) {
            Action<S> action = actionOfShape.get(history.shapeIndex(operation));
            latestCall = Math.max(latestCall, positionOfCall[operation]);
            if (isPlaced[operation] || action == null || positionOfReturn[operation] < latestCall) {
                return false;
            }
            isPlaced[operation] = true;
            @Nullable S next = action.apply(state);
            if (next == null) {
                return false;
            }
            state = next;
        }
        return true;
    }

    /**
     * Whether no order of these operations is legal. Tries all of them. Returns empty if there are more than {@link
     * #CORE_MAX} operations or too many orders.
     */
    public static <S> Optional<Boolean> refutesAll(List<Operation> core, Specification<S> specification) {
        if (core.size() > CORE_MAX) {
            return Optional.empty();
        }
        ExhaustiveSearch<S> search = new ExhaustiveSearch<>(core, specification);
        boolean isLinearizable = search.isLinearizable(0, specification.initial());
        return search.visited.size() >= VISITS_MAX ? Optional.empty() : Optional.of(!isLinearizable);
    }

    /** A depth-first search of all orders, which visits each pair of applied operations and state once. */
    private static final class ExhaustiveSearch<S> {
        private record Visit<S>(long applied, S state) {
            // Not the generated methods, for the reason given in Shape.
            @Override
            public boolean equals(Object other) {
                return other instanceof Visit<?> that && applied == that.applied && state.equals(that.state);
            }

            @Override
            public int hashCode() {
                return Long.hashCode(applied) * 31 + state.hashCode();
            }
        }

        private final List<Operation> operations;
        private final List<@Nullable Action<S>> actions = new ArrayList<>();
        private final Set<Visit<S>> visited = new HashSet<>();

        ExhaustiveSearch(List<Operation> operations, Specification<S> specification) {
            this.operations = operations;
            for (Operation operation : operations) {
                actions.add(specification.action(operation.shape()).orElse(null));
            }
        }

        boolean isLinearizable(long applied, S state) {
            long earliestReturn = Operation.NEVER;
            boolean allReturned = true;
            for (int index = 0; index < operations.size(); index++) {
                Operation operation = operations.get(index);
                if ((applied & (1L << index)) == 0 && actions.get(index) != null && !isUnknown(operation)) {
                    earliestReturn = Math.min(earliestReturn, operation.returnNs());
                    allReturned = false;
                }
            }
            if (allReturned) {
                return true;
            }
            if (visited.size() >= VISITS_MAX || !visited.add(new Visit<>(applied, state))) {
                return false;
            }
            for (int index = 0; index < operations.size(); index++) {
                Action<S> action = actions.get(index);
                boolean isNext =
                        (applied & (1L << index)) == 0 && operations.get(index).callNs() <= earliestReturn;
                @Nullable S next = isNext && action != null ? action.apply(state) : null;
                if (next != null && isLinearizable(applied | (1L << index), next)) {
                    return true;
                }
            }
            return false;
        }

        private static boolean isUnknown(Operation operation) {
            return operation.shape().outcome() == Outcome.UNKNOWN || operation.returnNs() == Operation.NEVER;
        }
    }
}
