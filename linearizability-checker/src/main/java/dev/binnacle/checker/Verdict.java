package dev.binnacle.checker;

/** In order of severity: several verdicts count as the last of them. */
public enum Verdict {
    /**
     * The history passed what it was checked against. That is linearizability only if no weaker consistency model and
     * no workload was named, so prefer {@code Report.isValid()}.
     */
    LINEARIZABLE,
    /** Neither could be proved within the limits. Not a pass. */
    UNDECIDED,
    VIOLATION;

    public Verdict worse(Verdict other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
