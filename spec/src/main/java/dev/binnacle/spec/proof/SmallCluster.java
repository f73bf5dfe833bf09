package dev.binnacle.spec.proof;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Model;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import dev.binnacle.spec.logic.Action;
import dev.binnacle.spec.logic.Conjunct;
import dev.binnacle.spec.logic.Effect;
import dev.binnacle.spec.logic.Formula;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.logic.SExpression;
import dev.binnacle.spec.logic.Term.Variable;
import dev.binnacle.spec.logic.Vocabulary;
import dev.binnacle.spec.replay.FactTable.Fact;
import dev.binnacle.spec.replay.Interpretation;
import dev.binnacle.spec.replay.ModelInterpreter;
import dev.binnacle.spec.replay.StateTable;
import dev.binnacle.spec.replay.ValueNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/**
 * A cluster with few servers, terms and entries, in which a counterexample is searched: a state that satisfies the
 * invariant, and a step after which a formula is false. It has the fewest values, and no fact that could be left out.
 */
final class SmallCluster implements AutoCloseable {
    private final Context context = new Context();
    private final ProofModel model;
    private final SExpression worldText;
    private final Interpretation interpretation;
    private final Interpretation initialState;
    private final Grounder grounder;
    private final Solver solver;

    /** Prepares the search in a cluster with these sizes, terms and configurations. */
    SmallCluster(ProofModel model, SExpression interpretation) {
        this.model = model;
        this.worldText = interpretation;
        this.interpretation = Interpretation.parse(model.vocabulary(), interpretation);
        this.initialState =
                new ModelInterpreter(model, Interpretation.parse(model.vocabulary(), interpretation)).state();
        this.grounder = new Grounder(context, this.interpretation);
        this.solver = context.mkSolver();
        model.invariant().forEach(conjunct -> add(grounder.forAll(conjunct.formula())));
    }

    @SuppressWarnings("unchecked") // a generic array for the formulas
    private void add(Collection<BoolExpr> formulas) {
        solver.add(formulas.toArray(BoolExpr[]::new));
    }

    /** Describes a counterexample; empty if there is none in this cluster. */
    String describe(Action action, Conjunct conjunct) {
        solver.push();
        action.parameters().forEach(parameter -> add(grounder.addUnknown(parameter)));
        action.guards().forEach(guard -> add(grounder.forAll(guard)));
        Effect.of(action, model.vocabulary()).values().forEach(effect -> add(grounder.forAll(effect)));
        boolean isLemma = action.lemmas().contains(conjunct); // it is about the parameters, before the step
        Set<String> changed = isLemma ? Set.of() : action.changedRelations();
        Map<Variable, Variable> violating = new LinkedHashMap<>();
        for (Variable variable : conjunct.formula().freeVariables()) {
            if (!isLemma || !action.parameters().contains(variable)) {
                violating.put(variable, new Variable("violating " + variable.name(), variable.sort()));
            }
        }
        violating.values().forEach(variable -> add(grounder.addUnknown(variable)));
        Formula after = Effect.after(conjunct.formula(), changed).replace(violating);
        add(grounder.forAll(new Formula.Not(after)));
        String description = "";
        if (solver.check() == Status.SATISFIABLE) {
            excludeHighValues();
            solver.check();
            Model smallest = withFewestFacts(solver.getModel());
            description = describe(smallest, action, conjunct, violating);
        }
        solver.pop();
        return description;
    }

    /**
     * Tries for each term, index, entry, and so on, from the highest down, whether there is a counterexample without
     * it.
     */
    private void excludeHighValues() {
        for (String sort : model.vocabulary().sorts()) {
            boolean isExcluded = !Set.of("server", "quorum").contains(sort); // these belong to the cluster
            for (int value = interpretation.size(sort) - 1; value > 0 && isExcluded; value--) {
                List<BoolExpr> isAbsent =
                        factsWith(sort, value).stream().map(context::mkNot).toList();
                isExcluded = solver.check(isAbsent.toArray(BoolExpr[]::new)) == Status.SATISFIABLE;
                if (isExcluded) {
                    add(isAbsent);
                }
            }
        }
    }

    private List<BoolExpr> factsWith(String sort, int value) {
        List<BoolExpr> facts = new ArrayList<>();
        for (Vocabulary.Relation relation : model.vocabulary().relations().values()) {
            for (Fact columns : relation.sorts().contains(sort) ? tuples(relation.sorts()) : List.<Fact>of()) {
                for (int i = 0; i < relation.sorts().size(); i++) {
                    if (relation.sorts().get(i).equals(sort) && columns.column(i) == value) {
                        facts.add(grounder.fact(relation.name(), columns));
                    }
                }
            }
        }
        return facts;
    }

    /** Tries for each fact whether there is a counterexample without it. */
    private Model withFewestFacts(Model first) {
        Model smallest = first;
        for (Vocabulary.Relation relation : model.vocabulary().relations().values()) {
            for (Fact columns : tuples(relation.sorts())) {
                BoolExpr fact = grounder.fact(relation.name(), columns);
                BoolExpr isAbsent = context.mkNot(fact);
                if (!smallest.eval(fact, true).isTrue()) {
                    add(List.of(isAbsent));
                } else if (solver.check(isAbsent) == Status.SATISFIABLE) {
                    smallest = solver.getModel();
                    add(List.of(isAbsent));
                } else {
                    add(List.of(fact));
                }
            }
        }
        return smallest;
    }

    private String describe(Model found, Action action, Conjunct conjunct, Map<Variable, Variable> violating) {
        Interpretation before = state(found, Set.of());
        Interpretation after = state(found, action.changedRelations());
        ValueNames names = new ValueNames(before);
        List<Integer> parameters = action.parameters().stream()
                .map(parameter -> valueOf(found, parameter))
                .toList();
        StringJoiner values = new StringJoiner(", ", " (", ")");
        values.setEmptyValue("");
        violating.forEach((variable, unknown) ->
                values.add(variable.name() + " = " + names.of(variable.sort(), valueOf(found, unknown))));
        String statement = conjunct.meaning().isEmpty() ? conjunct.formula().toString() : conjunct.meaning();
        Set<String> shown = new LinkedHashSet<>(conjunct.formula().relations());
        shown.add("term");
        action.guards().forEach(guard -> shown.addAll(guard.relations()));
        String step = action.name().isEmpty()
                ? "  false: "
                : "  step: " + names.describe(action, parameters) + "\n  false after it: ";
        return step + statement + values + "\n" + new StateTable(initialState, before, after).show(shown);
    }

    private int valueOf(Model found, Variable unknown) {
        BoolExpr[] isValue = grounder.valuesOf(unknown);
        int value = 0;
        while (!found.eval(isValue[value], true).isTrue()) {
            value++;
        }
        return value;
    }

    /** The state before the step, or after it for the relations that it changes. */
    private Interpretation state(Model found, Set<String> changed) {
        Interpretation state = Interpretation.parse(model.vocabulary(), worldText);
        for (Vocabulary.Relation relation : model.vocabulary().relations().values()) {
            String name = changed.contains(relation.name()) ? Effect.after(relation.name()) : relation.name();
            for (Fact columns : tuples(relation.sorts())) {
                if (found.eval(grounder.fact(name, columns), true).isTrue()) {
                    state.facts(relation.name()).add(columns);
                }
            }
        }
        return state;
    }

    private List<Fact> tuples(List<String> sorts) {
        int count = sorts.stream().mapToInt(interpretation::size).reduce(1, (a, b) -> a * b);
        List<Fact> all = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            int[] columns = new int[sorts.size()];
            int rest = number;
            for (int i = columns.length - 1; i >= 0; i--) {
                columns[i] = rest % interpretation.size(sorts.get(i));
                rest /= interpretation.size(sorts.get(i));
            }
            all.add(new Fact(columns));
        }
        return all;
    }

    @Override
    public void close() {
        context.close();
    }
}
