package dev.binnacle.checker.fastpath;

import dev.binnacle.checker.compiled.CompiledPart;
import dev.binnacle.checker.compiled.GuardedSpecification;
import dev.binnacle.checker.configuration.SearchPath;
import dev.binnacle.checker.search.SearchResult;
import dev.binnacle.history.History;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Inserts failed compare-and-sets into an order of all other operations. Each goes to the first place at which the
 * value differs from the expected one, after all operations that had returned at its call. Correct only if every value
 * is written at most once, because a value then does not return.
 */
final class FailedCasPlacement {
    private static final int NONE = -1;

    private final CompiledPart part;
    private final GuardedSpecification<?> specification;
    private final int[] order;
    // by operation: how many operations of the order precede it; NONE if it is not in the order
    private final int[] positionOf;
    private final int[] stateAfter; // by number of operations applied
    // by number of operations applied: how many are applied when the state next differs; NONE if it never does
    private final int[] nextChange;

    private FailedCasPlacement(CompiledPart part, GuardedSpecification<?> specification, int[] order) {
        this.part = part;
        this.specification = specification;
        this.order = order;
        this.positionOf = new int[part.size()];
        this.stateAfter = new int[order.length + 1];
        this.nextChange = new int[order.length + 1];
        Arrays.fill(positionOf, NONE);
        stateAfter[0] = specification.initialState();
        for (int index = 0; index < order.length; index++) {
            positionOf[order[index]] = index;
            stateAfter[index + 1] = specification.step(stateAfter[index], part.action(order[index]));
        }
        nextChange[order.length] = NONE;
        for (int index = order.length - 1; index >= 0; index--) {
            nextChange[index] = stateAfter[index] == stateAfter[index + 1] ? nextChange[index + 1] : index + 1;
        }
    }

    /**
     * The order with the failed operations inserted; empty if one of them fits nowhere. Another order of the rest may
     * still admit it.
     */
    static Optional<SearchResult> insertFailed(CompiledPart part, GuardedSpecification<?> specification, int[] order) {
        FailedCasPlacement placement = new FailedCasPlacement(part, specification, order);
        return placement.placeAll() ? Optional.of(new SearchResult.Linearizable(placement.path())) : Optional.empty();
    }

    private boolean placeAll() {
        int earliest = 0; // the earliest place for an operation called now
        for (int event : part.events()) {
            int operation = History.operationOf(event);
            boolean isFailed = isFailedCas(operation);
            if (History.isReturn(event)) {
                earliest = Math.max(earliest, positionOf[operation] + (isFailed ? 0 : 1));
            } else if (isFailed) {
                boolean mustWait = stateAfter[earliest] == specification.guard(part.action(operation));
                positionOf[operation] = mustWait ? nextChange[earliest] : earliest;
                if (positionOf[operation] == NONE) {
                    return false;
                }
            } else if (positionOf[operation] != NONE && positionOf[operation] < earliest) {
                return false;
            }
        }
        return true;
    }

    private boolean isFailedCas(int operation) {
        return specification.isGuardNegated(part.action(operation));
    }

    private @Nullable SearchPath path() {
        // the failed operations of each place in order of calls, as linked lists
        int[] firstAt = new int[order.length + 1];
        int[] next = new int[part.size()];
        Arrays.fill(firstAt, NONE);
        for (int operation = part.size() - 1; operation >= 0; operation--) {
            if (isFailedCas(operation)) {
                next[operation] = firstAt[positionOf[operation]];
                firstAt[positionOf[operation]] = operation;
            }
        }
        SearchPath path = null;
        for (int index = 0; index <= order.length; index++) {
            for (int failed = firstAt[index]; failed != NONE; failed = next[failed]) {
                path = new SearchPath(path, failed);
            }
            path = index < order.length ? new SearchPath(path, order[index]) : path;
        }
        return path;
    }
}
