package dev.binnacle.checker.fastpath;

import dev.binnacle.checker.model.ElementAction;
import dev.binnacle.checker.model.ElementAction.Kind;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.History;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One pass over the events of a set. An observation is placed as soon as it is right. An element that nobody removes is
 * added as soon as no remaining observation lacks it. Neither step excludes an order, so the pass fails on such
 * elements only if there is none. The changes of removable elements are placed as late as possible, which is a guess.
 */
final class SetPass {
    /**
     * An operation.
     *
     * @param action {@code null} for a read
     * @param elements those of a read
     */
    record Step(int id, int callAt, int returnAt, @Nullable ElementAction action, Set<?> elements) {
        boolean is(Kind kind) {
            return action != null && action.kind() == kind;
        }

        boolean observes() {
            return !is(Kind.ADDS) && !is(Kind.REMOVES);
        }

        Object element() {
            return Objects.requireNonNull(action).element();
        }

        boolean concerns(Object element) {
            return action == null || action.element().equals(element);
        }

        /** Whether the element is in the set just after this step, which concerns it. */
        boolean wants(Object element) {
            return action == null ? elements.contains(element) : is(Kind.ADDS) || is(Kind.FINDS);
        }
    }

    private final List<Step> steps;
    private final Set<Object> removable;
    private final boolean judgesRemovable;
    private final int end;
    private final Set<Object> lasting = new HashSet<>(); // the present elements that nobody removes
    private final Set<Object> presentRemovable = new HashSet<>();
    private final Map<Object, Integer> readsWith = new HashMap<>(); // like the next two, of the remaining observations
    private final Map<Object, Integer> misses = new HashMap<>();
    private int reads;
    private final int[] lastingCount; // by read
    private final Set<Integer> openObservations = new LinkedHashSet<>();
    private final Set<Integer> openAdditions = new LinkedHashSet<>();
    private final Map<Object, List<Integer>> openChanges = new HashMap<>(); // by removable element
    private final boolean[] isPlaced;
    private final List<Integer> order = new ArrayList<>();

    /**
     * @param judgesRemovable otherwise the pass ignores everything about the removable elements
     * @param end the pass ignores the observations that return after this event
     */
    SetPass(List<Step> steps, Set<?> initial, Set<Object> removable, boolean judgesRemovable, int end) {
        this.steps = steps;
        this.removable = removable;
        this.judgesRemovable = judgesRemovable;
        this.end = end;
        this.isPlaced = new boolean[steps.size()];
        this.lastingCount = new int[steps.size()];
        initial.forEach(element -> (removable.contains(element) ? presentRemovable : lasting).add(element));
        for (int operation = 0; operation < steps.size(); operation++) {
            Step step = steps.get(operation);
            if (!isIgnored(step)) {
                count(step, 1);
                lastingCount[operation] = (int) step.elements.stream()
                        .filter(each -> !removable.contains(each))
                        .count();
            }
        }
    }

    private boolean isIgnored(Step step) {
        return (step.observes() && step.returnAt > end) || (!judgesRemovable && isOnRemovable(step));
    }

    private boolean isOnRemovable(Step step) {
        return step.action != null && !step.is(Kind.FINDS_TWICE) && removable.contains(step.element());
    }

    private void count(Step step, int change) {
        reads += step.action == null ? change : 0;
        step.elements.forEach(element -> readsWith.merge(element, change, Integer::sum));
        if (step.is(Kind.MISSES)) {
            misses.merge(step.element(), change, Integer::sum);
        }
    }

    /** Returns the index of the step that could not be placed by its return, or -1. */
    int run(int[] events, Budget budget) {
        for (int event : events) {
            budget.requireTime();
            int operation = History.operationOf(event);
            if (isIgnored(steps.get(operation)) || isPlaced[operation]) {
                continue;
            }
            if (!History.isReturn(event)) {
                call(operation);
            } else if (!placeAtReturn(operation)) {
                return operation;
            }
        }
        return -1;
    }

    int[] order() {
        return order.stream().mapToInt(operation -> steps.get(operation).id).toArray();
    }

    private void call(int operation) {
        Step step = steps.get(operation);
        if (step.observes()) {
            openObservations.add(operation);
        } else if (isOnRemovable(step)) {
            openChanges
                    .computeIfAbsent(step.element(), each -> new ArrayList<>())
                    .add(operation);
        } else if (mayAdd(step.element())) {
            place(operation);
        } else {
            openAdditions.add(operation);
        }
        placeSafeSteps();
    }

    private boolean placeAtReturn(int operation) {
        Step step = steps.get(operation);
        boolean isChange = !step.observes() && isOnRemovable(step);
        if (step.observes()) {
            placeWithChanges(operation);
        }
        for (int other : List.copyOf(openObservations)) {
            Step observation = steps.get(other);
            boolean isInTheWay = !isChange
                    || (observation.concerns(step.element())
                            && observation.wants(step.element()) != step.wants(step.element()));
            if (!isPlaced[operation] && !isPlaced[other] && isInTheWay) {
                placeWithChanges(other);
            }
        }
        if (!isPlaced[operation] && isChange) {
            place(operation);
            placeSafeSteps();
        } else if (!isPlaced[operation] && step.observes()) {
            placeWithChanges(operation);
        }
        return isPlaced[operation];
    }

    /** Places the observation after the open changes that it needs, if it has them all. */
    private void placeWithChanges(int operation) {
        if (!fitsLasting(operation)) {
            return;
        }
        List<Integer> needed = new ArrayList<>();
        for (Object element : wrongRemovable(steps.get(operation))) {
            Integer change = openChanges.getOrDefault(element, List.of()).stream()
                    .filter(each -> steps.get(each).wants(element) != presentRemovable.contains(element))
                    .min(Comparator.comparingInt(each -> steps.get(each).returnAt))
                    .orElse(null);
            if (change == null) {
                return;
            }
            needed.add(change);
        }
        needed.forEach(this::place);
        place(operation);
        placeAdditions();
        placeSafeSteps();
    }

    private void placeSafeSteps() {
        for (boolean hasPlaced = true; hasPlaced; ) {
            hasPlaced = false;
            for (int operation : List.copyOf(openObservations)) {
                if (fitsLasting(operation)
                        && wrongRemovable(steps.get(operation)).isEmpty()) {
                    place(operation);
                    hasPlaced = true;
                }
            }
            if (hasPlaced) {
                placeAdditions();
            }
        }
    }

    private void placeAdditions() {
        List.copyOf(openAdditions).stream()
                .filter(operation -> mayAdd(steps.get(operation).element()))
                .forEach(this::place);
    }

    private boolean mayAdd(Object element) {
        return lasting.contains(element)
                || (readsWith.getOrDefault(element, 0) == reads && misses.getOrDefault(element, 0) == 0);
    }

    private boolean fitsLasting(int operation) {
        Step step = steps.get(operation);
        if (step.action == null) {
            return lasting.size() == lastingCount[operation] && step.elements.containsAll(lasting);
        }
        return isOnRemovable(step)
                || (!step.is(Kind.FINDS_TWICE) && lasting.contains(step.element()) == step.is(Kind.FINDS));
    }

    private List<Object> wrongRemovable(Step step) {
        if (!judgesRemovable || (step.action != null && !isOnRemovable(step))) {
            return List.of();
        }
        return (step.action == null ? removable : Set.of(step.element()))
                .stream()
                        .filter(element -> step.wants(element) != presentRemovable.contains(element))
                        .toList();
    }

    private void place(int operation) {
        Step step = steps.get(operation);
        isPlaced[operation] = true;
        order.add(operation);
        if (step.observes()) {
            openObservations.remove(operation);
            count(step, -1);
        } else if (!isOnRemovable(step)) {
            openAdditions.remove(operation);
            lasting.add(step.element());
        } else {
            Objects.requireNonNull(openChanges.get(step.element())).remove(/* element */ (Integer) operation);
            presentRemovable.remove(step.element());
            if (step.is(Kind.ADDS)) {
                presentRemovable.add(step.element());
            }
        }
    }
}
