package dev.binnacle.reports.run;

/** The numbers of operations by outcome: successful, certainly without effect, unknown. */
public record OutcomeCounts(long ok, long fail, long info) {
    /** No operations. */
    public static final OutcomeCounts NONE = new OutcomeCounts(0, 0, 0);

    public OutcomeCounts plus(OutcomeCounts other) {
        return new OutcomeCounts(ok + other.ok, fail + other.fail, info + other.info);
    }

    public long total() {
        return ok + fail + info;
    }
}
