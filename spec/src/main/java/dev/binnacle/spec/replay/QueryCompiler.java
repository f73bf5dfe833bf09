package dev.binnacle.spec.replay;

import dev.binnacle.spec.logic.Formula;
import dev.binnacle.spec.logic.Term;
import dev.binnacle.spec.logic.Term.Variable;
import dev.binnacle.spec.logic.Vocabulary;
import dev.binnacle.spec.replay.FactTable.Fact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compiles conditions to a search. It tests a condition as soon as its variables have values. Otherwise it takes the
 * next values from the fact that has the fewest unknown columns, or tries the values within the bounds that comparisons
 * give.
 */
final class QueryCompiler {
    private interface Condition {
        boolean test(Interpretation interpretation, int[] values);
    }

    private interface Value {
        int of(Interpretation interpretation, int[] values);
    }

    private final Vocabulary vocabulary;
    private final Map<Variable, Integer> positions = new HashMap<>();
    private int renamedCount;
    private boolean isBounded = true;

    QueryCompiler(Vocabulary vocabulary) {
        this.vocabulary = vocabulary;
    }

    /**
     * Compiles a search.
     *
     * @param known variables whose values are given
     * @param wanted variables that need a value even if no condition has them
     */
    Query compile(List<Variable> known, Collection<Variable> wanted, List<Formula> conditions) {
        known.forEach(this::positionOf);
        wanted.forEach(this::positionOf);
        Query.Step first = plan(normalized(conditions), new HashSet<>(known), wanted);
        return new Query(first, positions, known.size(), isBounded);
    }

    private int positionOf(Variable variable) {
        return positions.computeIfAbsent(variable, key -> positions.size());
    }

    private static List<Formula> normalized(List<Formula> conditions) {
        return conditions.stream().map(condition -> condition.normalized(false)).toList();
    }

    private Query.Step plan(List<Formula> conditions, Set<Variable> known, Collection<Variable> wanted) {
        List<Condition> tests = new ArrayList<>();
        List<Formula> open = new ArrayList<>();
        separate(conditions, known, tests, open);
        Query.Step search = search(open, known, wanted);
        if (tests.isEmpty()) {
            return search;
        }
        Condition[] all = tests.toArray(Condition[]::new);
        return (interpretation, values, found) -> {
            for (Condition test : all) {
                if (!test.test(interpretation, values)) {
                    return false;
                }
            }
            return search.run(interpretation, values, found);
        };
    }

    private void separate(List<Formula> conditions, Set<Variable> known, List<Condition> tests, List<Formula> open) {
        for (Formula condition : conditions) {
            if (known.containsAll(condition.freeVariables())) {
                tests.add(test(condition, known));
            } else if (condition instanceof Formula.And and) {
                separate(and.parts(), known, tests, open);
            } else if (condition instanceof Formula.Exists exists) {
                separate(List.of(bodyOf(exists)), known, tests, open);
            } else {
                open.add(condition);
            }
        }
    }

    /** The body of a quantified formula, whose variables get names that nothing else has. */
    private Formula bodyOf(Formula quantified) {
        Map<Variable, Variable> names = new HashMap<>();
        for (Variable variable : quantified.boundVariables()) {
            names.put(variable, new Variable(variable.name() + "'" + renamedCount++, variable.sort()));
        }
        return quantified.parts().get(0).replace(names);
    }

    private Query.Step search(List<Formula> open, Set<Variable> known, Collection<Variable> wanted) {
        Formula.Fact fact = mostKnown(open, known);
        if (fact != null) {
            return match(fact, without(open, fact), known, wanted);
        }
        for (Formula formula : open) {
            if (formula instanceof Formula.Or) {
                return alternatives(formula.parts(), without(open, formula), known, wanted);
            }
        }
        Set<Variable> unknown = new LinkedHashSet<>(wanted);
        open.forEach(formula -> unknown.addAll(formula.freeVariables()));
        unknown.removeAll(known);
        if (unknown.isEmpty()) {
            return (interpretation, values, found) -> found.test(values);
        }
        return enumerate(unknown.iterator().next(), open, known, wanted);
    }

    private static List<Formula> without(List<Formula> formulas, Formula removed) {
        List<Formula> rest = new ArrayList<>(formulas);
        rest.remove(removed);
        return rest;
    }

    private static boolean isKnown(Term term, Set<Variable> known) {
        Set<Variable> variables = new HashSet<>();
        term.addVariables(variables);
        return known.containsAll(variables);
    }

    /** The fact with the fewest unknown columns of those that give a variable its value. */
    private static Formula.@Nullable Fact mostKnown(List<Formula> open, Set<Variable> known) {
        Formula.Fact best = null;
        long unknownMin = Long.MAX_VALUE;
        for (Formula formula : open) {
            if (formula instanceof Formula.Fact fact) {
                long unknown = fact.arguments().stream()
                        .filter(term -> !isKnown(term, known))
                        .count();
                boolean givesValue =
                        fact.arguments().stream().anyMatch(term -> term instanceof Variable && !isKnown(term, known));
                if (givesValue && unknown < unknownMin) {
                    best = fact;
                    unknownMin = unknown;
                }
            }
        }
        return best;
    }

    private Query.Step match(Formula.Fact fact, List<Formula> open, Set<Variable> known, Collection<Variable> wanted) {
        Set<Variable> knownAfter = new HashSet<>(known);
        List<Integer> keyColumns = new ArrayList<>();
        List<Value> key = new ArrayList<>();
        Map<Integer, Integer> positionByColumn = new HashMap<>();
        boolean needsTest = false;
        for (int column = 0; column < fact.arguments().size(); column++) {
            Term term = fact.arguments().get(column);
            if (isKnown(term, known)) {
                keyColumns.add(column);
                key.add(value(term));
            } else if (term instanceof Variable variable && knownAfter.add(variable)) {
                positionByColumn.put(column, positionOf(variable));
            } else {
                needsTest = true; // a repeated variable, or a function of a value that is not known yet
            }
        }
        if (needsTest) {
            open.add(fact);
        }
        Query.Step next = plan(open, knownAfter, wanted);
        int relation = Interpretation.numberOf(vocabulary, fact.relation());
        int keyMask = keyColumns.stream().mapToInt(column -> 1 << column).sum();
        Value[] keyValues = key.toArray(Value[]::new);
        int[] columns =
                positionByColumn.keySet().stream().mapToInt(Integer::intValue).toArray();
        int[] targets =
                positionByColumn.values().stream().mapToInt(Integer::intValue).toArray();
        return (interpretation, values, found) -> {
            FactTable facts = interpretation.facts(relation);
            Collection<Fact> candidates = keyMask == 0
                    ? facts.all()
                    : facts.indexBy(keyMask).find(valuesOf(interpretation, keyValues, values));
            for (Fact candidate : candidates) {
                for (int i = 0; i < columns.length; i++) {
                    values[targets[i]] = candidate.column(columns[i]);
                }
                if (next.run(interpretation, values, found)) {
                    return true;
                }
            }
            return false;
        };
    }

    private static int[] valuesOf(Interpretation interpretation, Value[] terms, int[] values) {
        int[] result = new int[terms.length];
        for (int i = 0; i < result.length; i++) {
            result[i] = terms[i].of(interpretation, values);
        }
        return result;
    }

    private Query.Step alternatives(
            List<Formula> parts, List<Formula> open, Set<Variable> known, Collection<Variable> wanted) {
        List<Query.Step> steps = new ArrayList<>();
        for (Formula part : parts) {
            List<Formula> conditions = new ArrayList<>(open);
            conditions.add(part);
            steps.add(plan(conditions, known, wanted));
        }
        return (interpretation, values, found) -> {
            for (Query.Step step : steps) {
                if (step.run(interpretation, values, found)) {
                    return true;
                }
            }
            return false;
        };
    }

    /** Tries the values of a variable that no fact gives. */
    private Query.Step enumerate(
            Variable variable, List<Formula> open, Set<Variable> known, Collection<Variable> wanted) {
        List<Value> lowest = new ArrayList<>();
        List<Value> highest = new ArrayList<>();
        for (Formula formula : open) {
            if (formula instanceof Formula.Less
                    || formula instanceof Formula.AtMost
                    || formula instanceof Formula.Equal) {
                addBounds(formula, variable, known, lowest, highest);
            }
        }
        isBounded &= !highest.isEmpty();
        int position = positionOf(variable);
        Set<Variable> knownAfter = new HashSet<>(known);
        knownAfter.add(variable);
        Query.Step next = plan(open, knownAfter, wanted);
        return (interpretation, values, found) -> {
            int first = 0;
            for (Value bound : lowest) {
                first = Math.max(first, bound.of(interpretation, values));
            }
            int last = interpretation.size(variable.sort()) - 1;
            for (Value bound : highest) {
                last = Math.min(last, bound.of(interpretation, values));
            }
            for (int value = first; value <= last; value++) {
                values[position] = value;
                if (next.run(interpretation, values, found)) {
                    return true;
                }
            }
            return false;
        };
    }

    private void addBounds(
            Formula comparison, Variable variable, Set<Variable> known, List<Value> lowest, List<Value> highest) {
        boolean isEqual = comparison instanceof Formula.Equal;
        int gap = comparison instanceof Formula.Less ? 1 : 0;
        Term left = comparison.terms().get(0);
        Term right = comparison.terms().get(1);
        if (right.equals(variable) && isKnown(left, known)) {
            Value bound = value(left);
            lowest.add((interpretation, values) -> bound.of(interpretation, values) + gap);
            if (isEqual) {
                highest.add(bound);
            }
        } else if (left.equals(variable) && isKnown(right, known)) {
            Value bound = value(right);
            highest.add((interpretation, values) -> bound.of(interpretation, values) - gap);
            if (isEqual) {
                lowest.add(bound);
            }
        }
    }

    private Value value(Term term) {
        return switch (term) {
            case Variable variable -> {
                int position = positionOf(variable);
                yield (interpretation, values) -> values[position];
            }
            case Term.Application application -> {
                String function = application.function();
                Value argument = value(application.argument());
                yield (interpretation, values) ->
                        interpretation.function(function).get(argument.of(interpretation, values));
            }
            case Term.Constant _ -> (interpretation, values) -> 0;
        };
    }

    /** A test of a normalized formula whose free variables have values. */
    private Condition test(Formula formula, Set<Variable> known) {
        return switch (formula) {
            case Formula.And _, Formula.Or _ -> {
                boolean isOr = formula instanceof Formula.Or;
                Condition[] parts =
                        formula.parts().stream().map(part -> test(part, known)).toArray(Condition[]::new);
                yield (interpretation, values) -> {
                    for (Condition part : parts) {
                        if (part.test(interpretation, values) == isOr) {
                            return isOr;
                        }
                    }
                    return !isOr;
                };
            }
            case Formula.Not not -> {
                Condition part = test(not.part(), known);
                yield (interpretation, values) -> !part.test(interpretation, values);
            }
            case Formula.Exists _, Formula.ForAll _ -> {
                boolean isForAll = formula instanceof Formula.ForAll;
                Query.Step search = plan(List.of(bodyOf(formula).normalized(isForAll)), known, List.of());
                yield (interpretation, values) -> search.run(interpretation, values, found -> true) != isForAll;
            }
            case Formula.Fact fact -> {
                int relation = Interpretation.numberOf(vocabulary, fact.relation());
                Value[] columns = fact.arguments().stream().map(this::value).toArray(Value[]::new);
                yield (interpretation, values) ->
                        interpretation.facts(relation).contains(valuesOf(interpretation, columns, values));
            }
            case Formula.Implies _, Formula.Iff _ -> throw new IllegalArgumentException("not normalized: " + formula);
            case Formula.Equal _, Formula.Less _, Formula.AtMost _ -> {
                Value left = value(formula.terms().get(0));
                Value right = value(formula.terms().get(1));
                if (formula instanceof Formula.Equal) {
                    yield (interpretation, values) ->
                            left.of(interpretation, values) == right.of(interpretation, values);
                }
                int gap = formula instanceof Formula.Less ? 1 : 0;
                yield (interpretation, values) ->
                        left.of(interpretation, values) + gap <= right.of(interpretation, values);
            }
        };
    }
}
