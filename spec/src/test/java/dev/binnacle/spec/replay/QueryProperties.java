package dev.binnacle.spec.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.spec.logic.Formula;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.logic.Term.Variable;
import dev.binnacle.spec.logic.Vocabulary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** A compiled search finds a violation exactly if trying all values does. */
class QueryProperties {
    private static final int SIZE = 3;
    private static final Vocabulary VOCABULARY = ProofModel.parse(
                    "(sort value) (order value) (variables value a b c) (relation edge value value) (relation mark value)")
            .vocabulary();
    private static final List<Variable> VARIABLES =
            List.of(new Variable("a", "value"), new Variable("b", "value"), new Variable("c", "value"));

    @Property(tries = 500)
    void a_search_agrees_with_trying_all_values(@ForAll long seed) {
        Random random = new Random(seed);
        Interpretation interpretation = new Interpretation(VOCABULARY);
        interpretation.setSize("value", SIZE);
        for (int i = 0; i < SIZE * SIZE; i++) {
            if (random.nextBoolean()) {
                interpretation.facts("edge").add(new FactTable.Fact(i / SIZE, i % SIZE));
                interpretation.facts("mark").add(new FactTable.Fact(i % SIZE));
            }
        }
        Formula formula = formula(random, 3);

        boolean isViolated = Query.violations(VOCABULARY, formula).find(interpretation, found -> true);

        boolean holds =
                holds(new Formula.ForAll(List.copyOf(formula.freeVariables()), formula), interpretation, Map.of());
        assertThat(isViolated).as(formula::toString).isEqualTo(!holds);
    }

    private static Formula formula(Random random, int depth) {
        Variable one = VARIABLES.get(random.nextInt(3));
        Variable other = VARIABLES.get(random.nextInt(3));
        return switch (random.nextInt(depth == 0 ? 5 : 12)) {
            case 0, 1 -> new Formula.Fact("edge", List.of(one, other));
            case 2 -> new Formula.Fact("mark", List.of(one));
            case 3 -> new Formula.Less(one, other);
            case 4 -> new Formula.Equal(one, other);
            case 5 -> new Formula.Not(formula(random, depth - 1));
            case 6 -> new Formula.Exists(List.of(one), formula(random, depth - 1));
            case 7 -> new Formula.ForAll(List.of(one), formula(random, depth - 1));
            case 8 -> new Formula.Implies(formula(random, depth - 1), formula(random, depth - 1));
            case 9 -> new Formula.Iff(formula(random, depth - 1), formula(random, depth - 1));
            case 10 -> new Formula.Or(List.of(formula(random, depth - 1), formula(random, depth - 1)));
            default -> new Formula.And(List.of(formula(random, depth - 1), formula(random, depth - 1)));
        };
    }

    private static boolean holds(Formula formula, Interpretation interpretation, Map<Variable, Integer> values) {
        List<Boolean> parts = new ArrayList<>();
        if (formula.boundVariables().isEmpty()) {
            formula.parts().forEach(part -> parts.add(holds(part, interpretation, values)));
        }
        return switch (formula) {
            case Formula.Exists _, Formula.ForAll _ -> {
                boolean isForAll = formula instanceof Formula.ForAll;
                yield holdsForSome(formula, 0, interpretation, new HashMap<>(values), !isForAll) != isForAll;
            }
            case Formula.And _ -> !parts.contains(false);
            case Formula.Or _ -> parts.contains(true);
            case Formula.Not _ -> !parts.get(0);
            case Formula.Implies _ -> !parts.get(0) || parts.get(1);
            case Formula.Iff _ -> parts.get(0).equals(parts.get(1));
            case Formula.Equal _, Formula.Less _, Formula.AtMost _, Formula.Fact _ -> {
                int[] columns = formula.terms().stream()
                        .mapToInt(term -> Objects.requireNonNull(values.get(term)))
                        .toArray();
                if (formula instanceof Formula.Fact fact) {
                    yield interpretation.facts(fact.relation()).contains(columns);
                }
                yield formula instanceof Formula.Less ? columns[0] < columns[1] : columns[0] == columns[1];
            }
        };
    }

    /** Whether the body has the given result for any values of the bound variables. */
    private static boolean holdsForSome(
            Formula quantified,
            int position,
            Interpretation interpretation,
            Map<Variable, Integer> values,
            boolean result) {
        if (position == quantified.boundVariables().size()) {
            return holds(quantified.parts().get(0), interpretation, values) == result;
        }
        for (int value = 0; value < SIZE; value++) {
            values.put(quantified.boundVariables().get(position), value);
            if (holdsForSome(quantified, position + 1, interpretation, values, result)) {
                return true;
            }
        }
        return false;
    }
}
