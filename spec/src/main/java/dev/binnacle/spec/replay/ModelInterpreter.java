package dev.binnacle.spec.replay;

import dev.binnacle.spec.logic.Action;
import dev.binnacle.spec.logic.Conjunct;
import dev.binnacle.spec.logic.Formula;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.logic.Term;
import dev.binnacle.spec.logic.Term.Variable;
import dev.binnacle.spec.logic.Update;
import dev.binnacle.spec.replay.FactTable.Fact;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Takes steps of a model with concrete values. It shares only the parsed file with the solver. */
public final class ModelInterpreter {
    /** A search for the missing parameters of an action. */
    private record StepKey(String action, Set<String> given) {
        StepKey {
            given = Set.copyOf(given);
        }
    }

    /** The facts that an update adds or deletes, once the parameters are known. */
    private record CompiledUpdate(Update update, Query query, int[] positions) {}

    /**
     * The first guard of an action that cannot hold together with those before it.
     *
     * @param values of the parameters that are given, or that the earlier guards have
     */
    record Obstacle(Action action, Formula guard, Map<Variable, Integer> values) {}

    private final ProofModel model;
    private final Interpretation state;
    private final Set<String> kept;
    private final Map<StepKey, Query> searches;
    private final Map<String, List<CompiledUpdate>> updates;
    private final List<CompiledUpdate> initialState;
    private final Map<String, Query> violations = new HashMap<>();
    private List<Integer> parametersOfLastStep = List.of();

    /** Starts in the initial state, with all relations. */
    public ModelInterpreter(ProofModel model, Interpretation interpretation) {
        this(model, interpretation, model.vocabulary().relations().keySet());
    }

    /**
     * Starts in the initial state.
     *
     * @param kept the relations to keep up to date; the others stay empty
     */
    ModelInterpreter(ProofModel model, Interpretation interpretation, Set<String> kept) {
        this.model = model;
        this.state = interpretation;
        this.kept = kept;
        this.searches = new ConcurrentHashMap<>();
        this.updates = new ConcurrentHashMap<>();
        this.initialState = compile(model.initialState(), List.of());
        update(initialState, new int[0]);
    }

    /** Starts in the initial state, and shares the compiled actions of another, which may be in another thread. */
    ModelInterpreter(ModelInterpreter other, Interpretation interpretation) {
        this.model = other.model;
        this.state = interpretation;
        this.kept = other.kept;
        this.searches = other.searches;
        this.updates = other.updates;
        this.initialState = other.initialState;
        update(initialState, new int[0]);
    }

    /** The relations that decide which steps are possible; the others only record history. */
    static Set<String> relationsOfGuards(ProofModel model) {
        Set<String> names = new LinkedHashSet<>();
        model.actions().values().forEach(action -> action.guards().forEach(guard -> names.addAll(guard.relations())));
        int count;
        do {
            count = names.size();
            for (Action action : model.actions().values()) {
                for (Update update : action.updates()) {
                    if (names.contains(update.relation())) {
                        names.addAll(update.condition().relations());
                    }
                }
            }
        } while (names.size() > count);
        return names;
    }

    public Interpretation state() {
        return state;
    }

    /** Takes a step. Parameters without an argument are found. Returns false if the action is not possible. */
    boolean take(String name, Map<String, Integer> arguments) {
        return take(name, arguments, null);
    }

    /** @param lowest the parameter that gets the lowest value that the guards allow, if any */
    boolean take(String name, Map<String, Integer> arguments, @Nullable String lowest) {
        Action action = Objects.requireNonNull(model.actions().get(name), name);
        Query search = searches.computeIfAbsent(
                new StepKey(name, arguments.keySet()), key -> compile(action, arguments.keySet()));
        int[] given = new int[arguments.size()];
        int[] parameters = new int[action.parameters().size()];
        arguments.forEach((parameter, value) -> given[search.position(variable(action, parameter))] = value);
        int ranked = lowest == null ? -1 : search.position(variable(action, lowest));
        int[] lowestRank = {Integer.MAX_VALUE};
        search.find(
                state,
                values -> {
                    int rank = ranked < 0 ? 0 : values[ranked];
                    if (rank < lowestRank[0]) {
                        lowestRank[0] = rank;
                        Arrays.setAll(
                                parameters,
                                i -> values[search.position(action.parameters().get(i))]);
                    }
                    return rank == 0;
                },
                given);
        boolean isPossible = lowestRank[0] < Integer.MAX_VALUE;
        if (isPossible) {
            update(updates.computeIfAbsent(name, key -> compile(action.updates(), action.parameters())), parameters);
            parametersOfLastStep = Arrays.stream(parameters).boxed().toList();
        }
        return isPossible;
    }

    /** Why {@link #take} returns false for these arguments. */
    Optional<Obstacle> obstacleTo(String name, Map<String, Integer> arguments) {
        Action action = Objects.requireNonNull(model.actions().get(name), name);
        Map<Variable, Integer> values = new LinkedHashMap<>();
        arguments.forEach((parameter, value) -> values.put(variable(action, parameter), value));
        List<Variable> known = List.copyOf(values.keySet());
        int[] given = values.values().stream().mapToInt(Integer::intValue).toArray();
        List<Formula> guards = closedGuardsOf(action);
        Set<Variable> wanted = new LinkedHashSet<>();
        for (int i = 0; i < guards.size(); i++) {
            wanted.addAll(guards.get(i).freeVariables());
            Query search = new QueryCompiler(model.vocabulary()).compile(known, wanted, guards.subList(0, i + 1));
            Predicate<int[]> keep = found -> {
                wanted.forEach(variable -> values.put(variable, found[search.position(variable)]));
                return true;
            };
            if (!search.find(state, keep, given)) {
                return Optional.of(new Obstacle(action, action.guards().get(i), values));
            }
        }
        return Optional.empty();
    }

    /** The values of the parameters, given or found. */
    List<Integer> parametersOfLastStep() {
        return parametersOfLastStep;
    }

    private static Variable variable(Action action, String parameter) {
        return action.parameters().stream()
                .filter(each -> each.name().equals(parameter))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(action.name() + " has no parameter " + parameter));
    }

    private Query compile(Action action, Set<String> given) {
        List<Variable> known =
                given.stream().map(name -> variable(action, name)).toList();
        return new QueryCompiler(model.vocabulary()).compile(known, action.parameters(), closedGuardsOf(action));
    }

    private static List<Formula> closedGuardsOf(Action action) {
        List<Formula> guards = new ArrayList<>();
        for (Formula guard : action.guards()) {
            // A guard holds for all values of variables that are not parameters.
            List<Variable> others = new ArrayList<>(guard.freeVariables());
            others.removeAll(action.parameters());
            guards.add(others.isEmpty() ? guard : new Formula.ForAll(others, guard));
        }
        return guards;
    }

    private List<CompiledUpdate> compile(List<Update> all, List<Variable> parameters) {
        List<CompiledUpdate> compiled = new ArrayList<>();
        for (Update update : all) {
            if (!kept.contains(update.relation())) {
                continue;
            }
            List<Formula> conditions = new ArrayList<>(List.of(update.condition()));
            List<Variable> columns = new ArrayList<>();
            for (Term term : update.pattern()) {
                Variable column = new Variable("column" + columns.size(), term.sort());
                if (term instanceof Variable variable) {
                    column = variable;
                } else {
                    conditions.add(new Formula.Equal(column, term));
                }
                columns.add(column);
            }
            if (!update.isAdding()) {
                conditions.add(new Formula.Fact(update.relation(), update.pattern())); // only these can be deleted
            }
            Query query = new QueryCompiler(model.vocabulary()).compile(parameters, columns, conditions);
            int[] positions = columns.stream().mapToInt(query::position).toArray();
            compiled.add(new CompiledUpdate(update, query, positions));
        }
        return compiled;
    }

    /** All conditions are read before the first change, and deletions come before additions. */
    private void update(List<CompiledUpdate> all, int[] parameters) {
        Map<String, Set<Fact>> deleted = new LinkedHashMap<>();
        Map<String, Set<Fact>> added = new LinkedHashMap<>();
        for (CompiledUpdate each : all) {
            Set<Fact> facts = (each.update().isAdding() ? added : deleted)
                    .computeIfAbsent(each.update().relation(), relation -> new LinkedHashSet<>());
            each.query()
                    .find(
                            state,
                            values -> {
                                int[] columns = new int[each.positions().length];
                                for (int i = 0; i < columns.length; i++) {
                                    columns[i] = values[each.positions()[i]];
                                }
                                facts.add(new Fact(columns));
                                return false;
                            },
                            parameters);
        }
        deleted.forEach((relation, facts) -> {
            Set<Fact> stay = added.getOrDefault(relation, Set.of());
            facts.stream().filter(fact -> !stay.contains(fact)).forEach(state.facts(relation)::remove);
        });
        added.forEach((relation, facts) -> facts.forEach(state.facts(relation)::add));
    }

    /** The names of the formulas that have no premise, or whose premise holds now for some values. */
    List<String> applying(List<Conjunct> conjuncts) {
        return conjuncts.stream()
                .filter(conjunct -> !(conjunct.formula() instanceof Formula.Implies implies)
                        || Query.violations(model.vocabulary(), new Formula.Not(implies.premise()))
                                .find(state, found -> true))
                .map(Conjunct::name)
                .toList();
    }

    /** The names of the formulas that do not hold now. */
    List<String> violated(List<Conjunct> conjuncts) {
        return conjuncts.stream()
                .filter(conjunct -> violations
                        .computeIfAbsent(
                                conjunct.name(), name -> Query.violations(model.vocabulary(), conjunct.formula()))
                        .find(state, found -> true))
                .map(Conjunct::name)
                .toList();
    }
}
