package dev.binnacle.spec.replay;

import dev.binnacle.spec.logic.Conjunct;
import dev.binnacle.spec.logic.Formula;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.logic.Term;
import dev.binnacle.spec.logic.Term.Variable;
import dev.binnacle.spec.replay.FactTable.Fact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks an invariant on the state of running members. The caller keeps the facts of some relations up to date; {@link
 * #violation} then tests the formulas about these relations, but only for values that occur in changed facts.
 */
public final class InvariantMonitor {
    /** The formulas that can be checked, compiled once for all clusters. */
    public static final class Rules {
        private final ProofModel model;
        private final Map<String, List<Rule>> onAdded = new HashMap<>();
        private final Map<String, List<Rule>> onRemoved = new HashMap<>();
        private final Set<String> names = new TreeSet<>();

        private Rules(ProofModel model) {
            this.model = model;
        }

        /** Compiles the formulas without quantifiers that name only these relations. */
        public static Rules of(ProofModel model, Set<String> relations) {
            Rules rules = new Rules(model);
            Set<String> known = new HashSet<>(relations);
            known.addAll(model.vocabulary().fixed().keySet());
            known.add("newDataDir"); // without facts, unless the caller runs a server on a second data dir
            for (Conjunct conjunct : model.invariant()) {
                boolean hasQuantifier = conjunct.formula()
                        .all()
                        .anyMatch(formula -> !formula.boundVariables().isEmpty());
                if (!hasQuantifier && known.containsAll(conjunct.formula().relations())) {
                    rules.add(
                            conjunct,
                            conjunct.formula().normalized(true),
                            conjunct.formula().normalized(true));
                }
            }
            return rules;
        }

        /** The names of the formulas. */
        public Set<String> names() {
            return names;
        }

        /** Adds a search for each place where the violation names a fact. */
        private void add(Conjunct conjunct, Formula violation, Formula part) {
            boolean isAbsent = part instanceof Formula.Not;
            Formula named = isAbsent ? part.parts().get(0) : part;
            if (named instanceof Formula.Fact fact) {
                Query query = searchFrom(fact, violation);
                if (query.isBounded()) {
                    (isAbsent ? onRemoved : onAdded)
                            .computeIfAbsent(fact.relation(), relation -> new ArrayList<>())
                            .add(new Rule(conjunct, query));
                    names.add(conjunct.name());
                }
            } else {
                part.parts().forEach(inner -> add(conjunct, violation, inner));
            }
        }

        private Query searchFrom(Formula.Fact fact, Formula violation) {
            List<Variable> columns = new ArrayList<>();
            Map<Variable, Variable> columnOf = new HashMap<>();
            for (Term term : fact.arguments()) {
                Variable column = new Variable("changed" + columns.size(), term.sort());
                columns.add(column);
                if (term instanceof Variable variable) {
                    columnOf.putIfAbsent(variable, column);
                }
            }
            List<Formula> conditions = new ArrayList<>(List.of(violation.replace(columnOf)));
            for (int i = 0; i < columns.size(); i++) {
                Term term = fact.arguments().get(i).replace(columnOf);
                if (!term.equals(columns.get(i))) {
                    conditions.add(new Formula.Equal(columns.get(i), term));
                }
            }
            return new QueryCompiler(model.vocabulary()).compile(columns, List.of(), conditions);
        }
    }

    /** A search for a violation that starts from a changed fact. */
    private record Rule(Conjunct conjunct, Query query) {}

    /** A formula that is false after a change. */
    public record Violation(String conjunct, String description) {}

    private record Change(boolean isAdded, String relation, Fact fact) {}

    private static final int NO_LIMIT = Integer.MAX_VALUE;

    private final Rules rules;
    private final Interpretation state;
    private final List<Change> changes = new ArrayList<>();
    private int entryCount;
    private int configMax;

    /** Starts without facts. Each constant of the model is 0, also the first entry. */
    public InvariantMonitor(Rules rules) {
        this.rules = rules;
        this.state = new Interpretation(rules.model.vocabulary());
        rules.model.vocabulary().sorts().forEach(sort -> state.setSize(sort, NO_LIMIT));
        addEntry(0, 0);
    }

    /**
     * Returns the number of a new entry.
     *
     * @param config the number of configuration changes up to this entry
     */
    public int addEntry(int term, int config) {
        state.function("termOf").add(term);
        state.function("configOf").add(config);
        for (; configMax < config; configMax++) {
            for (int earlier = 0; earlier < configMax; earlier++) {
                state.facts("notAdjacent").add(new Fact(earlier, configMax + 1));
            }
        }
        return entryCount++;
    }

    public void add(String relation, int... columns) {
        Fact fact = new Fact(columns);
        if (state.facts(relation).add(fact)) {
            changes.add(new Change(true, relation, fact));
        }
    }

    public void remove(String relation, int... columns) {
        Fact fact = new Fact(columns);
        if (state.facts(relation).remove(fact)) {
            changes.add(new Change(false, relation, fact));
        }
    }

    public boolean holds(String relation, int... columns) {
        return state.facts(relation).contains(columns);
    }

    /** A formula that the changes since the last call have made false. */
    public Optional<Violation> violation() {
        Optional<Violation> found = Optional.empty();
        for (Change change : changes) {
            Map<String, List<Rule>> all = change.isAdded() ? rules.onAdded : rules.onRemoved;
            for (Rule rule : all.getOrDefault(change.relation(), List.of())) {
                if (found.isEmpty() && isViolated(rule, change)) {
                    String description = rule.conjunct().meaning() + " This is false after "
                            + (change.isAdded() ? "" : "the end of ") + change.relation() + change.fact();
                    found = Optional.of(new Violation(rule.conjunct().name(), description));
                }
            }
        }
        changes.clear();
        return found;
    }

    private boolean isViolated(Rule rule, Change change) {
        // A later change may have undone this one.
        return state.facts(change.relation()).all().contains(change.fact()) == change.isAdded()
                && rule.query().find(state, values -> true, change.fact().columns());
    }
}
