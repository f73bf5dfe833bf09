package dev.binnacle.checker.sequential;

import dev.binnacle.checker.model.Action;
import dev.binnacle.checker.model.Guarded;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.History;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A user's model as a register, whose values are the numbers of the model's states. It exists if the actions of a
 * history reach few states, and if trying each action in each of them shows that it is a single rule.
 */
final class StateTable<S> implements Specification<Object> {
    private static final int STATES_MAX = 20_000;
    private static final long WORK_MAX = 100_000_000;
    private static final Long UNREACHABLE = -1L;

    private final Specification<S> model;
    private final List<S> states = new ArrayList<>();
    private final Map<S, Long> numbers = new HashMap<>();
    private final Map<Shape, Tally<S>> tallies = new HashMap<>();

    /** What an action has done in the states so far. */
    private static final class Tally<S> {
        final Action<S> action;
        int possible;
        int impossible;
        long lastPossible = UNREACHABLE;
        long lastImpossible;
        long next;
        boolean keepsState = true;
        boolean hasOneNext = true;

        Tally(Action<S> action) {
            this.action = action;
        }

        void add(long from, long to) {
            hasOneNext &= possible++ == 0 || to == next;
            keepsState &= from == to;
            lastPossible = from;
            next = to;
        }

        boolean isRule() {
            return possible <= 1 || (impossible == 0 && hasOneNext) || (impossible <= 1 && keepsState);
        }

        Optional<Action<Object>> rule() {
            if (possible <= 1) {
                return Optional.of(Guarded.move(lastPossible, possible == 0 ? lastPossible : next));
            }
            if (keepsState) {
                return impossible == 0 ? Optional.empty() : Optional.of(Guarded.observeNot(lastImpossible));
            }
            return Optional.of(Guarded.set(next));
        }
    }

    private StateTable(Specification<S> model) {
        this.model = model;
    }

    static <S> Optional<Specification<Object>> of(History history, Specification<S> model, Budget budget) {
        StateTable<S> table = new StateTable<>(model);
        for (Shape shape : history.shapes()) {
            model.action(shape).ifPresent(action -> table.tallies.put(shape, new Tally<>(action)));
        }
        try {
            return table.explore(budget) ? Optional.of(table) : Optional.empty();
        } catch (RuntimeException e) {
            return Optional.empty(); // the model need not accept states that no order of the history reaches
        }
    }

    private boolean explore(Budget budget) {
        number(model.initial());
        for (int from = 0; from < states.size(); from++) {
            budget.requireTimeNow();
            for (Tally<S> tally : tallies.values()) {
                S next = tally.action.apply(states.get(from));
                if (next == null) {
                    tally.impossible++;
                    tally.lastImpossible = from;
                } else {
                    tally.add(from, number(next));
                }
                if (!tally.isRule() || states.size() > Math.min(STATES_MAX, WORK_MAX / tallies.size())) {
                    return false;
                }
            }
        }
        return true;
    }

    private long number(S state) {
        return numbers.computeIfAbsent(state, each -> {
            states.add(each);
            return states.size() - 1L;
        });
    }

    @Override
    public String name() {
        return model.name();
    }

    @Override
    public Object initial() {
        return 0L;
    }

    @Override
    public Object part(Shape shape) {
        return model.part(shape);
    }

    @Override
    public Optional<Action<Object>> action(Shape shape) {
        Tally<S> tally = tallies.get(shape);
        return tally == null || (tally.keepsState && shape.outcome() == Outcome.UNKNOWN)
                ? Optional.empty()
                : tally.rule();
    }
}
