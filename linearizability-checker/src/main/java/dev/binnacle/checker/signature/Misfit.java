package dev.binnacle.checker.signature;

import dev.binnacle.history.History;

/**
 * An operation that a model does not take.
 *
 * @param isResult whether its completion is at fault, and not its call
 */
public record Misfit(int operation, boolean isResult, String reason) {
    /** Returns the reason after the line of the operation, or after its number if the history has no lines. */
    public String describe(History history) {
        int line = history.line(operation, isResult);
        return (line > 0 ? "line " + line : "operation " + operation) + ": " + reason;
    }
}
