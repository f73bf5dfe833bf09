package dev.binnacle.checker;

import dev.binnacle.history.Nil;
import java.util.Map;
import java.util.Objects;

/**
 * What a history is checked against.
 *
 * @param model the name of a model or of a workload's check; empty to infer it from the history
 * @param initial the value that registers start with; {@link Nil} for the one that the history names, or none
 * @param consistency the consistency model that the history must satisfy; empty for the strictest one
 * @param countsReadsOfNil see {@link CheckOptions#withReadsOfNilCounted}
 * @param renamedFunctions the names that the model has for functions, by their names in the history
 */
public record Expectation(
        String model,
        Object initial,
        String consistency,
        boolean countsReadsOfNil,
        Map<String, String> renamedFunctions) {
    /** Everything is inferred. */
    public static final Expectation INFERRED = new Expectation("", Nil.NIL, "");

    public Expectation {
        initial = Objects.requireNonNullElse(initial, Nil.NIL);
        renamedFunctions = Map.copyOf(renamedFunctions);
    }

    /** An expectation that renames no function. */
    public Expectation(String model, Object initial, String consistency, boolean countsReadsOfNil) {
        this(model, initial, consistency, countsReadsOfNil, Map.of());
    }

    /** An expectation with the default for reads of nil. */
    public Expectation(String model, Object initial, String consistency) {
        this(model, initial, consistency, false);
    }
}
