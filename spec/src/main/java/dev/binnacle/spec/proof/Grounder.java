package dev.binnacle.spec.proof;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import dev.binnacle.spec.logic.Formula;
import dev.binnacle.spec.logic.Term;
import dev.binnacle.spec.logic.Term.Variable;
import dev.binnacle.spec.replay.FactTable.Fact;
import dev.binnacle.spec.replay.Interpretation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Turns formulas about a few servers, terms and entries into formulas of propositional logic, with one boolean for each
 * fact that may hold. Such questions always have an answer.
 */
final class Grounder {
    private final Context context;
    private final Interpretation interpretation;
    private final BoolExpr isTrue;
    private final BoolExpr isFalse;
    private final Map<String, Map<Fact, BoolExpr>> facts = new HashMap<>();
    private final Map<Variable, BoolExpr[]> unknowns = new HashMap<>();

    /** {@code world} has the sizes of the sorts, the functions and the fixed relations. */
    Grounder(Context context, Interpretation interpretation) {
        this.context = context;
        this.interpretation = interpretation;
        this.isTrue = context.mkTrue();
        this.isFalse = context.mkFalse();
    }

    /** The boolean variable of a fact. */
    BoolExpr fact(String relation, Fact fact) {
        return facts.computeIfAbsent(relation, name -> new HashMap<>())
                .computeIfAbsent(fact, columns -> context.mkBoolConst(relation + columns));
    }

    /** Introduces a value to be found, and returns the condition that it is one of the values of its sort. */
    List<BoolExpr> addUnknown(Variable variable) {
        BoolExpr[] isValue = new BoolExpr[interpretation.size(variable.sort())];
        List<BoolExpr> conditions = new ArrayList<>();
        for (int value = 0; value < isValue.length; value++) {
            isValue[value] = context.mkBoolConst(variable.name() + "=" + value);
            for (int other = 0; other < value; other++) {
                conditions.add(context.mkNot(context.mkAnd(isValue[value], isValue[other])));
            }
        }
        conditions.add(context.mkOr(isValue));
        unknowns.put(variable, isValue);
        return conditions;
    }

    BoolExpr[] valuesOf(Variable unknown) {
        return Objects.requireNonNull(unknowns.get(unknown), unknown.name());
    }

    /** The formula for all values of its free variables that are no unknowns, as a list of conditions. */
    List<BoolExpr> forAll(Formula formula) {
        List<BoolExpr> conditions = new ArrayList<>();
        List<Variable> variables = new ArrayList<>(formula.freeVariables());
        variables.removeAll(unknowns.keySet());
        instantiate(variables, formula, new HashMap<>(), true, conditions);
        return conditions;
    }

    /**
     * Adds the instances of a formula that are not constant.
     *
     * @param neutral the constant that has no effect among the instances: true for "all", false for "any"
     */
    private void instantiate(
            List<Variable> variables,
            Formula formula,
            Map<Variable, Integer> values,
            boolean neutral,
            List<BoolExpr> instances) {
        if (Objects.equals(constantValue(formula, values), neutral)) {
            return;
        } else if (variables.isEmpty()) {
            instances.add(ground(formula, values));
            return;
        }
        Variable variable = variables.get(0);
        for (int value = 0; value < interpretation.size(variable.sort()); value++) {
            values.put(variable, value);
            instantiate(variables.subList(1, variables.size()), formula, values, neutral, instances);
        }
        values.remove(variable);
    }

    /** The value of a formula as far as the world and the given values decide it; null if a fact decides it. */
    private @Nullable Boolean constantValue(Formula formula, Map<Variable, Integer> values) {
        return switch (formula) {
            case Formula.And _, Formula.Or _ -> {
                boolean decisive = formula instanceof Formula.Or;
                boolean isKnown = true;
                for (Formula part : formula.parts()) {
                    Boolean value = constantValue(part, values);
                    if (value != null && value == decisive) {
                        yield decisive;
                    }
                    isKnown &= value != null;
                }
                yield isKnown ? !decisive : null;
            }
            case Formula.Not not -> {
                Boolean value = constantValue(not.part(), values);
                yield value == null ? null : !value;
            }
            case Formula.Implies implies -> {
                Boolean premise = constantValue(implies.premise(), values);
                Boolean conclusion = constantValue(implies.conclusion(), values);
                if (Boolean.FALSE.equals(premise) || Boolean.TRUE.equals(conclusion)) {
                    yield true;
                }
                yield (premise == null || conclusion == null) ? null : (Boolean) false;
            }
            case Formula.Equal _ -> constantValue(formula.terms(), values, columns -> columns[0] == columns[1]);
            case Formula.Less _ -> constantValue(formula.terms(), values, columns -> columns[0] < columns[1]);
            case Formula.AtMost _ -> constantValue(formula.terms(), values, columns -> columns[0] <= columns[1]);
            case Formula.Fact(var relation, var arguments)
            when interpretation.vocabulary().fixed().containsKey(relation) ->
                constantValue(
                        arguments,
                        values,
                        columns -> interpretation.facts(relation).contains(columns));
            case Formula.Fact _, Formula.Iff _, Formula.Exists _, Formula.ForAll _ -> null;
        };
    }

    private @Nullable Boolean constantValue(List<Term> terms, Map<Variable, Integer> values, Predicate<int[]> holds) {
        int[] columns = new int[terms.size()];
        for (int i = 0; i < columns.length; i++) {
            Integer value = valueOf(terms.get(i), values);
            if (value == null) {
                return null;
            }
            columns[i] = value;
        }
        return holds.test(columns);
    }

    private @Nullable Integer valueOf(Term term, Map<Variable, Integer> values) {
        if (term instanceof Term.Application application) {
            Integer argument = valueOf(application.argument(), values);
            return argument == null
                    ? null
                    : (Integer) interpretation.function(application.function()).get(argument);
        }
        return term instanceof Variable ? values.get(term) : (Integer) 0;
    }

    private BoolExpr ground(Formula formula, Map<Variable, Integer> values) {
        Boolean constant = constantValue(formula, values);
        if (constant != null) {
            return constant ? isTrue : isFalse;
        }
        return switch (formula) {
            case Formula.Exists _, Formula.ForAll _ -> {
                boolean isForAll = formula instanceof Formula.ForAll;
                List<BoolExpr> instances = new ArrayList<>();
                Map<Variable, Integer> inner = new HashMap<>(values);
                inner.keySet().removeAll(formula.boundVariables());
                instantiate(formula.boundVariables(), formula.parts().get(0), inner, isForAll, instances);
                yield combine(instances, isForAll);
            }
            case Formula.Iff(var left, var right) -> context.mkIff(ground(left, values), ground(right, values));
            case Formula.Not(var part) -> context.mkNot(ground(part, values));
            case Formula.Implies(var premise, var conclusion) ->
                context.mkImplies(ground(premise, values), ground(conclusion, values));
            case Formula.And _, Formula.Or _ ->
                combine(
                        formula.parts().stream()
                                .map(part -> ground(part, values))
                                .toList(),
                        formula instanceof Formula.And);
            case Formula.Equal _, Formula.Less _, Formula.AtMost _, Formula.Fact _ -> groundLeaf(formula, values);
        };
    }

    /** A fact or comparison. If it has unknowns, it holds if it holds for the values that they have. */
    private BoolExpr groundLeaf(Formula leaf, Map<Variable, Integer> values) {
        Optional<Variable> unknown = leaf.freeVariables().stream()
                .filter(variable -> !values.containsKey(variable))
                .findFirst();
        if (unknown.isEmpty()) {
            Boolean constant = constantValue(leaf, values);
            if (constant != null) {
                return constant ? isTrue : isFalse;
            }
            int[] columns = leaf.terms().stream()
                    .mapToInt(term -> Objects.requireNonNull(valueOf(term, values)))
                    .toArray();
            return fact(((Formula.Fact) leaf).relation(), new Fact(columns));
        }
        BoolExpr[] isValue = valuesOf(unknown.get());
        List<BoolExpr> cases = new ArrayList<>();
        Map<Variable, Integer> inner = new HashMap<>(values);
        for (int value = 0; value < isValue.length; value++) {
            inner.put(unknown.get(), value);
            BoolExpr leafThen = groundLeaf(leaf, inner);
            if (!leafThen.isFalse()) {
                cases.add(leafThen.isTrue() ? isValue[value] : context.mkAnd(isValue[value], leafThen));
            }
        }
        return combine(cases, false);
    }

    private BoolExpr combine(Collection<BoolExpr> parts, boolean isAnd) {
        BoolExpr[] all = parts.toArray(BoolExpr[]::new);
        return isAnd ? context.mkAnd(all) : context.mkOr(all);
    }
}
