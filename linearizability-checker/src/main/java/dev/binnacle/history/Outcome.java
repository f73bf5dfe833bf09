package dev.binnacle.history;

/** The outcome of an operation, as far as its client knows. */
public enum Outcome {
    /** The operation happened, and the client has its result. */
    OK,
    /**
     * The operation returned that its condition did not hold, for example a compare-and-set that found another value.
     */
    REFUSED,
    /** Unknown: the operation may have happened at any time after its call, or never. */
    UNKNOWN
}
