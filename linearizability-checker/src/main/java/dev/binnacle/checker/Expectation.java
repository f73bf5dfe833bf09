package dev.binnacle.checker;

import dev.binnacle.history.Nil;

/**
 * What a history is checked against.
 *
 * @param model the name of a model or of a workload's check; empty to infer it from the history
 * @param initial the value that registers start with; {@link Nil} for the one that the history names, or none
 * @param consistency the consistency model that transactions must satisfy; empty for strict serializability
 * @param countsReadsOfNil whether a read of nil in a history of Jepsen says that a register was absent
 */
public record Expectation(String model, Object initial, String consistency, boolean countsReadsOfNil) {
    /** Everything is inferred. */
    public static final Expectation INFERRED = new Expectation("", Nil.NIL, "");

    /** An expectation for which a read of nil in a history of Jepsen matches every value of a register. */
    public Expectation(String model, Object initial, String consistency) {
        this(model, initial, consistency, false);
    }
}
