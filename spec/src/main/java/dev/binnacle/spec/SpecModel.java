package dev.binnacle.spec;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A finite instance of a module with the expected result of TLC.
 *
 * @param purpose short description
 * @param isSmall whether {@code binnacle spec} checks it without {@code --all}
 * @param behaviour the definition of its states
 * @param constants values of the module's constants
 * @param claim the properties that hold, and the number of states
 */
record SpecModel(
        String name, String purpose, boolean isSmall, Behaviour behaviour, Map<String, String> constants, Claim claim) {

    /**
     * @param formula initial states and steps
     * @param constraint action constraint, or empty
     * @param symmetry set of permutations, or empty
     */
    record Behaviour(String module, String formula, String constraint, String symmetry) {}

    /** @param states number of distinct states up to symmetry */
    record Claim(List<String> invariants, List<String> properties, long states) {
        List<String> all() {
            return Stream.concat(invariants.stream(), properties.stream()).toList();
        }

        /** The same claim with a single property. */
        Claim only(String property) {
            if (invariants.contains(property)) {
                return new Claim(List.of(property), List.of(), states);
            }
            if (properties.contains(property)) {
                return new Claim(List.of(), List.of(property), states);
            }
            throw new IllegalArgumentException("there is no property " + property + ", only " + all());
        }
    }

    /** The same model with other values of some constants and another claim. */
    SpecModel with(Map<String, String> otherConstants, Claim otherClaim) {
        Map<String, String> merged = new LinkedHashMap<>(constants);
        merged.putAll(otherConstants);
        return new SpecModel(name, purpose, isSmall, behaviour, merged, otherClaim);
    }

    /** The configuration file for TLC. */
    String configuration() {
        StringBuilder text = new StringBuilder("SPECIFICATION " + behaviour.formula() + "\n");
        constants.forEach((constant, value) -> text.append("CONSTANT ")
                .append(constant)
                .append(" = ")
                .append(value)
                .append('\n'));
        if (!behaviour.constraint().isEmpty()) {
            text.append("ACTION_CONSTRAINT ").append(behaviour.constraint()).append('\n');
        }
        if (!behaviour.symmetry().isEmpty()) {
            text.append("SYMMETRY ").append(behaviour.symmetry()).append('\n');
        }
        claim.invariants()
                .forEach(
                        invariant -> text.append("INVARIANT ").append(invariant).append('\n'));
        claim.properties()
                .forEach(property -> text.append("PROPERTY ").append(property).append('\n'));
        return text.append("CHECK_DEADLOCK FALSE\n").toString();
    }
}
