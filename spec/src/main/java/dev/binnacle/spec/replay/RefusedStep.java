package dev.binnacle.spec.replay;

import dev.binnacle.spec.observed.MemberStep;

/** Ends the play of an observed run. Its message has a sentence on what the member does, and one with the rule. */
public final class RefusedStep extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int line;
    private final boolean isUnmodelled;

    RefusedStep(MemberStep step, String reason, boolean isUnmodelled) {
        super(reason, null, false, false);
        this.line = step.line();
        this.isUnmodelled = isUnmodelled;
    }

    public int line() {
        return line;
    }

    /** Whether the model only lacks the step, so that it may well be correct. */
    public boolean isUnmodelled() {
        return isUnmodelled;
    }
}
