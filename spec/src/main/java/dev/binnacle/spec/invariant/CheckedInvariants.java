package dev.binnacle.spec.invariant;

/** The invariants whose violation {@link InvariantChecker} reports. */
public enum CheckedInvariants {
    ALL,
    /** Only the properties of the specification. */
    PROPERTIES,
    /** Only the invariant of Raft's proof, to measure what it finds. */
    PROOF,
    /** None, to measure what the check of the client history finds alone. */
    NONE;

    boolean includesProperties() {
        return this == ALL || this == PROPERTIES;
    }

    boolean includesProof() {
        return this == ALL || this == PROOF;
    }
}
