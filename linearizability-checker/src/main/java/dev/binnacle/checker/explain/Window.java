package dev.binnacle.checker.explain;

import dev.binnacle.checker.CheckResult;
import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.WitnessVerifier;
import dev.binnacle.checker.model.Guarded;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.parallel.ParallelCheck;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.checker.search.PartVerdict;
import dev.binnacle.history.History;
import dev.binnacle.history.HistoryBuilder;
import dev.binnacle.history.HistorySource;
import dev.binnacle.history.Operation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Some operations of a part and all states in which the object may have been before them. If no order of the operations
 * is possible from any of these states, then none is possible for the whole part: the window allows everything that the
 * part allows.
 *
 * @param operations in the order of calls
 * @param starts at least one
 * @param isAnywhere whether the starts are all states that were possible; states that no operation names have one
 *     representative
 */
record Window<S>(
        Specification<S> specification, List<Operation> operations, List<S> starts, boolean isAnywhere, Budget time) {
    private static final long STEPS_MIN = 200_000;
    private static final long STEPS_PER_OPERATION = 100;

    Window {
        operations = List.copyOf(operations);
        starts = List.copyOf(starts);
    }

    Window<S> with(List<Operation> others) {
        return new Window<>(specification, others, starts, isAnywhere, time);
    }

    /** Returns what was known of the operations at an event. */
    Window<S> until(int end) {
        List<Operation> known = new ArrayList<>();
        for (Operation operation : operations) {
            if (operation.callNs() < end) {
                known.add(
                        operation.returnNs() <= end ? operation : PartHistory.withoutResult(operation, specification));
            }
        }
        return with(known);
    }

    Specification<S> from(S start) {
        return specification.startingWith(start);
    }

    /** Whether the search proves that no order exists. It takes the same number of steps in every run. */
    boolean isViolation() {
        History history = asHistory();
        for (S start : starts) {
            if (ParallelCheck.verdict(history, from(start), stepsMax(), time) != Verdict.VIOLATION) {
                return false;
            }
        }
        return true;
    }

    /** Returns an order of the operations from the first of the states, if the search finds one. */
    Optional<List<Operation>> findOrder() {
        CheckResult<S> result = ParallelCheck.check(asHistory(), from(starts.get(0)), stepsMax(), time);
        return result.isValid()
                ? Optional.of(result.parts().stream()
                        .flatMapToInt(part -> IntStream.of(((PartVerdict.Linearizable) part).order()))
                        .mapToObj(operations::get)
                        .toList())
                : Optional.empty();
    }

    private History asHistory() {
        HistoryBuilder builder = new HistoryBuilder();
        for (Operation operation : operations) {
            builder.add(operation.client(), operation.callNs(), operation.returnNs(), operation.shape());
        }
        return builder.build(HistorySource.of("window", "window"));
    }

    private long stepsMax() {
        return STEPS_MIN + STEPS_PER_OPERATION * operations.size();
    }

    /** Whether a search of all orders, without any reduction, confirms the violation. False if there are too many. */
    boolean isRefutedExhaustively() {
        for (S start : starts) {
            time.requireTimeNow();
            if (!WitnessVerifier.refutesAll(operations, from(start)).orElse(false)) {
                return false;
            }
        }
        return true;
    }

    /** Whether no order exists from any state at all, and not only from those that were possible. */
    boolean isViolationFromEveryState() {
        if (!isAnywhere) {
            return false;
        }
        Set<S> named = new LinkedHashSet<>();
        boolean fitsOtherStates = false;
        for (Operation operation : operations) {
            if (specification.action(operation.shape()).orElse(null) instanceof Guarded<S> rule
                    && rule.state() != null) {
                named.add(rule.state());
                fitsOtherStates |= rule.when() == Guarded.When.EXCEPT_IN;
            }
        }
        boolean hasOtherState = !named.containsAll(starts);
        starts.forEach(named::remove);
        return (hasOtherState || !fitsOtherStates)
                && (named.isEmpty()
                        || new Window<>(specification, operations, List.copyOf(named), true, time).isViolation());
    }

    /** Returns the longest legal orders, from each state. */
    List<Attempt> attempts(int max, History history) {
        List<Attempt> attempts = new ArrayList<>();
        for (S start : starts) {
            for (Attempt attempt : LongestOrders.of(operations, from(start), history)) {
                if (attempts.size() < max) {
                    attempts.add(attempt);
                }
            }
        }
        return attempts;
    }

    /** The states before the operations as text; empty if all that were possible are meant. */
    String describeStarts() {
        if (isAnywhere) {
            return "";
        }
        List<String> descriptions = new ArrayList<>();
        for (S start : starts) {
            descriptions.add(specification.describe(start));
        }
        return String.join(" or ", descriptions);
    }
}
