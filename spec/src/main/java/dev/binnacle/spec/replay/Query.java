package dev.binnacle.spec.replay;

import dev.binnacle.spec.logic.Formula;
import dev.binnacle.spec.logic.Term.Variable;
import dev.binnacle.spec.logic.Vocabulary;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Finds the values of variables for which some conditions hold. {@link QueryCompiler} fixes the order of the search.
 */
final class Query {
    /** Part of a search. Continues with the next part for each match, until {@code found} returns true. */
    interface Step {
        boolean run(Interpretation interpretation, int[] values, Predicate<int[]> found);
    }

    private final Step first;
    private final Map<Variable, Integer> positions;
    private final int knownCount;
    private final boolean isBounded;

    Query(Step first, Map<Variable, Integer> positions, int knownCount, boolean isBounded) {
        this.first = first;
        this.positions = positions;
        this.knownCount = knownCount;
        this.isBounded = isBounded;
    }

    /** Finds the values for which a formula does not hold. */
    static Query violations(Vocabulary vocabulary, Formula formula) {
        return new QueryCompiler(vocabulary).compile(List.of(), List.of(), List.of(new Formula.Not(formula)));
    }

    /**
     * Calls {@code found} with each match, until it returns true. {@link #position} returns where the values are.
     *
     * @param known the values of the variables that are known, in order
     * @return whether {@code found} returned true
     */
    boolean find(Interpretation interpretation, Predicate<int[]> found, int... known) {
        if (known.length != knownCount) {
            throw new IllegalArgumentException(knownCount + " values needed, not " + known.length);
        }
        return first.run(interpretation, Arrays.copyOf(known, positions.size()), found);
    }

    /** The position of a variable in the values that {@link #find} passes on. */
    int position(Variable variable) {
        return Objects.requireNonNull(positions.get(variable), variable.name());
    }

    /** Whether it tries only values that facts or comparisons suggest, and never all values of a sort. */
    boolean isBounded() {
        return isBounded;
    }
}
