package dev.binnacle.spec.proof;

import java.util.Set;

/**
 * The result of one question to the solver: whether a step keeps a conjunct.
 *
 * @param step name of an action, {@code init} or {@code safety}
 * @param premises the formulas that sufficed for the proof; empty if there is none
 * @param hadKnownPremises whether {@link KnownPremises} had them
 * @param explanation a counterexample, or the reason why there is no result; empty if proved
 */
record ProofCheck(
        String step,
        String conjunct,
        Outcome outcome,
        Set<String> premises,
        boolean hadKnownPremises,
        String explanation) {
    enum Outcome {
        PROVED,
        VIOLATED,
        /** The solver gave up or reached its limit. This is not proof, and fails like a violation. */
        UNKNOWN
    }

    static ProofCheck proved(String step, String conjunct, Set<String> premises, boolean hadKnownPremises) {
        return new ProofCheck(step, conjunct, Outcome.PROVED, premises, hadKnownPremises, "");
    }

    String name() {
        return step + "/" + conjunct;
    }

    boolean isProved() {
        return outcome == Outcome.PROVED;
    }

    @Override
    public String toString() {
        return outcome + " " + name() + (explanation.isEmpty() ? "" : "\n" + explanation);
    }
}
