package dev.binnacle.spec.bytecode;

import static dev.binnacle.spec.smt.Exprs.FALSE;
import static dev.binnacle.spec.smt.Exprs.TRUE;
import static dev.binnacle.spec.smt.Exprs.and;
import static dev.binnacle.spec.smt.Exprs.implies;

import dev.binnacle.spec.smt.Expr;
import java.util.ArrayList;
import java.util.BitSet;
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
        /** A goal of a second execution, which may assume the other goals. */
        LEMMA,
        /** The path has the premises of a lemma, and must be possible. */
        PREMISE,
        /** The path must be possible. If it is not, the goals after it are true for no reason. */
        REACHED
    }

    /**
     * A condition.
     *
     * @param trace the lines of Java that lead to it
     * @param variables those of Java at these lines
     */
    public record Condition(
            Kind kind, String name, Expr formula, State state, List<String> trace, Map<String, Value> variables) {
        /** The formula holds if the code gets here. */
        public Expr onPath() {
            return implies(and(state.path()), formula);
        }
    }

    private final List<Condition> all = new ArrayList<>();
    private final Map<Expr, List<Integer>> byFormula = new HashMap<>();
    private boolean skipsGoals;

    /** Another execution proves the goals. Only those that exclude a path are kept, as premises. */
    public void skipGoals() {
        skipsGoals = true;
    }

    public List<Condition> all() {
        return all;
    }

    /** The conditions that say something about the state of this one. Others seldom help to prove it. */
    public List<Condition> premisesOf(Condition condition) {
        return condition.state().premises.stream().mapToObj(all::get).toList();
    }

    public void assume(State state, Expr formula) {
        add(Kind.ASSUMPTION, "", formula, state, null);
    }

    /** Assumes a formula about the present state. Conditions with this name about earlier states are now outdated. */
    public void renew(State state, Expr formula, String name) {
        BitSet current = new BitSet();
        state.premises.stream().filter(i -> !all.get(i).name().equals(name)).forEach(current::set);
        state.premises = current;
        add(Kind.ASSUMPTION, name, formula, state, null);
    }

    public void prove(State state, Expr formula, String name, @Nullable Frame frame) {
        if (!skipsGoals || formula.isFalse()) {
            add(Kind.GOAL, name, formula, state, frame);
        }
    }

    /** A goal about the current instruction of the frame. An execution that skips the goals assumes it. */
    void proveAtInstruction(State state, Expr formula, String name, Frame frame) {
        if (skipsGoals) {
            assume(state, formula);
        } else {
            add(Kind.GOAL, name, formula, state, frame, frame.variables(state));
        }
    }

    public void reach(State state, String name) {
        all.add(new Condition(Kind.REACHED, name, TRUE, state.copy(), List.of(), Map.of()));
    }

    public void proveLemma(State state, Expr formula, String name, @Nullable Frame frame) {
        add(Kind.LEMMA, name, formula, state, frame);
    }

    public void reachPremise(State state, String name) {
        all.add(new Condition(Kind.PREMISE, name, TRUE, state.copy(), List.of(), Map.of()));
    }

    /** Leaves out the executions that get here. */
    public void exclude(State state) {
        assume(state, FALSE);
        state.path.add(FALSE);
    }

    private void add(Kind kind, String name, Expr formula, State state, @Nullable Frame frame) {
        add(kind, name, formula, state, frame, Map.of());
    }

    private void add(Kind kind, String name, Expr formula, State state, @Nullable Frame frame, Map<String, Value> own) {
        if (formula.isTrue() || state.isImpossible()) {
            return;
        }
        List<Integer> same = byFormula.computeIfAbsent(formula, any -> new ArrayList<>());
        int position = same.stream()
                .filter(earlier -> state.path.containsAll(all.get(earlier).state().path))
                .findFirst()
                .orElse(all.size());
        if (position == all.size()) {
            List<String> trace = frame == null ? List.of() : frame.trace();
            all.add(new Condition(
                    kind, name, formula, state.copy(), trace, frame == null ? own : frame.withCallers(own)));
            same.add(position);
        }
        state.premises = (BitSet) state.premises.clone();
        state.premises.set(position);
    }

    /** Forgets all conditions but the first ones. */
    void keepFirst(int count) {
        while (all.size() > count) {
            Condition last = all.removeLast();
            List<Integer> same = byFormula.get(last.formula());
            if (same != null && last.kind() != Kind.REACHED) {
                same.removeLast();
            }
        }
    }
}
