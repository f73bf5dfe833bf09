package dev.binnacle.checker.explain;

import dev.binnacle.checker.model.Action;
import dev.binnacle.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Explains a violation of a model that declares nothing about its actions, so that no operation can be left out of the
 * core. The operations without the failing one have an order. The end of that order, with the state before it, shows
 * what the failing operation has missed.
 */
final class LastSteps<S> {
    /** The changes before the failing call that are searched for a state in which it would have been right. */
    private static final int EARLIER_MAX = 6;

    private final PartHistory<S> part;
    private final Operation failing;
    private final List<Operation> changes = new ArrayList<>(); // of the state, in the order
    private final List<S> states = new ArrayList<>(); // before each change
    private final List<Operation> concurrent = new ArrayList<>(); // what the order has after the failing call
    private int earlier; // the number of changes that must precede the failing operation

    private LastSteps(PartHistory<S> part, Operation failing) {
        this.part = part;
        this.failing = failing;
    }

    /** @param prefix the operations up to the return of the failing one */
    static <S> Optional<Excerpt<S>> of(PartHistory<S> part, Window<S> prefix, int failing) {
        LastSteps<S> steps = new LastSteps<>(part, part.until(failing, PartHistory.NEVER));
        List<Operation> others = prefix.operations().stream()
                .filter(operation -> operation.id() != part.id(failing))
                .toList();
        return prefix.with(others).findOrder().flatMap(order -> {
            steps.replay(order);
            return steps.excerpt(part.action(failing));
        });
    }

    private void replay(List<Operation> order) {
        S state = part.specification().initial();
        for (Operation operation : order) {
            Action<S> action = part.specification().action(operation.shape()).orElseThrow();
            S next = Objects.requireNonNull(action.apply(state));
            if (!next.equals(state)) {
                changes.add(operation);
                states.add(state);
            }
            concurrent.add(operation);
            if (operation.returnNs() < failing.callNs()) {
                earlier = changes.size();
                concurrent.clear();
            }
            state = next;
        }
        states.add(state);
    }

    private Optional<Excerpt<S>> excerpt(@Nullable Action<S> action) {
        int first = Math.max(0, earlier - 1);
        for (int index = Math.max(0, earlier - EARLIER_MAX); action != null && index < earlier; index++) {
            first = action.apply(states.get(index)) == null ? first : index;
        }
        S start = states.get(first);
        for (List<Operation> later :
                List.of(List.<Operation>of(), changes.subList(earlier, changes.size()), concurrent)) {
            List<Operation> operations = new ArrayList<>(changes.subList(first, earlier));
            operations.addAll(later);
            operations.add(failing);
            operations.sort(Comparator.comparingLong(Operation::callNs));
            Window<S> window = part.window(operations, start);
            if (window.isViolation()) {
                return Optional.of(new Excerpt<>(
                        window,
                        List.of("The list below begins in a state to which the earlier operations can lead. The search"
                                + " has also tried all other orders of them.")));
            }
        }
        return Optional.empty();
    }
}
