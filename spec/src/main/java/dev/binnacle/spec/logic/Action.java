package dev.binnacle.spec.logic;

import dev.binnacle.spec.logic.Term.Variable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A step that servers may take.
 *
 * @param meaning a sentence for readers, with parameters in braces
 * @param guards what must hold before it
 * @param lemmas what follows from the invariant and the guards; proved first, then used to prove the rest
 * @param updates its effect; their conditions are read before the step, and deletions come before additions
 */
public record Action(
        String name,
        List<Variable> parameters,
        String meaning,
        List<Formula> guards,
        List<Conjunct> lemmas,
        List<Update> updates) {
    public Set<String> changedRelations() {
        Set<String> names = new LinkedHashSet<>();
        updates.forEach(update -> names.add(update.relation()));
        return names;
    }

    /** The sentence with the names of these values, by parameter. */
    public String describe(Map<String, String> values) {
        String sentence = meaning;
        for (Map.Entry<String, String> value : values.entrySet()) {
            sentence = sentence.replace("{" + value.getKey() + "}", value.getValue());
        }
        return sentence;
    }

    /** The name of the parameter that the action adds to this column of a relation. */
    public String parameterFor(String relation, int column) {
        return updates.stream()
                .filter(update -> update.isAdding() && update.relation().equals(relation))
                .map(update -> update.pattern().get(column))
                .filter(term -> term instanceof Variable variable && parameters.contains(variable))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name + " must add a parameter to " + relation))
                .toString();
    }
}
