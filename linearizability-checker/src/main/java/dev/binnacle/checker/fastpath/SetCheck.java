package dev.binnacle.checker.fastpath;

import dev.binnacle.checker.model.Action;
import dev.binnacle.checker.model.ElementAction;
import dev.binnacle.checker.model.ElementAction.Kind;
import dev.binnacle.checker.model.Guarded;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.checker.search.PartVerdict;
import dev.binnacle.checker.search.SplitHistory;
import dev.binnacle.history.History;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Decides the history of a set without a search, which would try every subset of the additions without a response. The
 * decision is complete if no element is removed. Otherwise it finds the usual orders and violations, and leaves the
 * rest to the search.
 */
public final class SetCheck {
    private final int[] events;
    private final List<SetPass.Step> steps;
    private final Set<?> initial;
    private final Set<Object> removable = new HashSet<>();
    private final Budget budget;

    private SetCheck(int[] events, List<SetPass.Step> steps, Set<?> initial, Budget budget) {
        this.events = events;
        this.steps = steps;
        this.initial = initial;
        this.budget = budget;
        for (SetPass.Step step : steps) {
            if (step.is(Kind.REMOVES)) {
                removable.add(step.element());
            }
        }
    }

    /** Returns empty if the part is no set, or needs the search. */
    public static Optional<PartVerdict> check(SplitHistory<?> split, int part, Budget budget) {
        if (!(split.initial() instanceof Set<?> initial)) {
            return Optional.empty();
        }
        int[] ids = split.operations(part);
        int[] events = split.events(part);
        int[] positions = new int[2 * ids.length];
        Arrays.fill(positions, Integer.MAX_VALUE);
        for (int position = 0; position < events.length; position++) {
            positions[events[position]] = position;
        }
        List<SetPass.Step> steps = new ArrayList<>();
        for (int operation = 0; operation < ids.length; operation++) {
            Action<?> action = split.compiledHistory()
                    .action(split.compiledHistory().history().shapeIndex(ids[operation]));
            int call = positions[History.eventOf(operation, false)];
            int end = positions[History.eventOf(operation, true)];
            if (action instanceof ElementAction single) {
                steps.add(new SetPass.Step(ids[operation], call, end, single, Set.of()));
            } else if (action instanceof Guarded<?> rule
                    && rule.when() == Guarded.When.ONLY_IN
                    && rule.next() == null
                    && rule.state() instanceof Set<?> all) {
                steps.add(new SetPass.Step(ids[operation], call, end, null, all));
            } else {
                return Optional.empty();
            }
        }
        try {
            return new SetCheck(events, steps, initial, budget).decide(part);
        } catch (Budget.ExhaustedException e) {
            return Optional.empty();
        }
    }

    private Optional<PartVerdict> decide(int part) {
        SetPass pass = new SetPass(steps, initial, removable, true, events.length);
        int stuck = pass.run(events, budget);
        if (stuck < 0) {
            return Optional.of(new PartVerdict.Linearizable(part, pass.order()));
        }
        if (passesWithoutRemovable(events.length)) {
            SetPass.Step step = steps.get(stuck);
            return step.observes() && removable.stream().anyMatch(element -> isStale(step, element))
                    ? Optional.of(new PartVerdict.Violation(part, step.id()))
                    : Optional.empty();
        }
        int[] observations = IntStream.range(0, events.length)
                .filter(position -> History.isReturn(events[position])
                        && steps.get(History.operationOf(events[position])).observes())
                .toArray();
        int low = 0;
        int high = observations.length - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (passesWithoutRemovable(observations[middle])) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return Optional.of(new PartVerdict.Violation(
                part, steps.get(History.operationOf(events[observations[high]])).id()));
    }

    private boolean passesWithoutRemovable(int end) {
        return new SetPass(steps, initial, removable, false, end).run(events, budget) < 0;
    }

    /** Whether everything that could make the observation right about the element was undone before its call. */
    private boolean isStale(SetPass.Step observation, Object element) {
        if (!observation.concerns(element)) {
            return false;
        }
        boolean isWanted = observation.wants(element);
        long rightUntil = initial.contains(element) == isWanted ? -1 : -3; // the latest return of such a change
        long undoneFrom = -2; // the latest call of the opposite change
        for (SetPass.Step step : steps) {
            if (!step.observes() && step.element().equals(element)) {
                if (step.is(Kind.ADDS) == isWanted) {
                    rightUntil =
                            step.callAt() < observation.returnAt() ? Math.max(rightUntil, step.returnAt()) : rightUntil;
                } else if (step.returnAt() < observation.callAt()) {
                    undoneFrom = Math.max(undoneFrom, step.callAt());
                }
            }
        }
        return rightUntil < undoneFrom;
    }
}
