package dev.binnacle.spec.bytecode;

import static dev.binnacle.spec.smt.Exprs.and;
import static dev.binnacle.spec.smt.Exprs.implies;

import dev.binnacle.spec.smt.Expr;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What an execution assumes and what must be proved, in order. A goal may use everything before it. */
public final class Conditions {
    /** What a condition is for. */
    public enum Kind {
        ASSUMPTION,
        GOAL,
        /** The formula must be possible. If it is not, the goals after it are true for no reason. */
        REACHED
    }

    /**
     * A condition.
     *
     * @param trace the lines of Java that lead to it
     */
    public record Condition(Kind kind, String name, Expr formula, State state, List<String> trace) {
        /** The formula holds if the code gets here. */
        public Expr onPath() {
            return implies(and(state.path()), formula);
        }
    }

    private final List<Condition> all = new ArrayList<>();
    private final Map<Expr, List<Condition>> byFormula = new HashMap<>();

    public List<Condition> all() {
        return all;
    }

    public void assume(State state, Expr formula) {
        add(Kind.ASSUMPTION, "", formula, state, null);
    }

    public void prove(State state, Expr formula, String name, @Nullable Frame frame) {
        add(Kind.GOAL, name, formula, state, frame);
    }

    public void reach(State state, String name) {
        all.add(new Condition(Kind.REACHED, name, and(state.path()), state.copy(), List.of()));
    }

    private void add(Kind kind, String name, Expr formula, State state, @Nullable Frame frame) {
        boolean isKnown = formula.isTrue()
                || state.isImpossible()
                || byFormula.getOrDefault(formula, List.of()).stream()
                        .anyMatch(earlier -> state.path.containsAll(earlier.state().path));
        if (!isKnown) {
            var condition = new Condition(kind, name, formula, state.copy(), frame == null ? List.of() : frame.trace());
            all.add(condition);
            byFormula.computeIfAbsent(formula, any -> new ArrayList<>()).add(condition);
        }
    }

    /** Forgets all conditions but the first ones. */
    void keepFirst(int count) {
        while (all.size() > count) {
            Condition last = all.remove(all.size() - 1);
            List<Condition> same = byFormula.get(last.formula());
            if (same != null && last.kind() != Kind.REACHED) {
                same.remove(same.size() - 1);
            }
        }
    }
}
