package dev.binnacle.replication.lineage;

/**
 * Consecutive entries of one term in a log.
 *
 * @param mark the {@link LeaderMark} in the first entry of the term, or {@link #UNKNOWN_MARK}
 * @param firstIndex the first entry of the term; if the mark is unknown, the term may have begun earlier
 * @param lastIndex the term has at least the entries up to this one
 */
public record TermSpan(long term, long mark, long firstIndex, long lastIndex) {
    /** The first entry is gone, and its mark was not saved or is lost. */
    static final long UNKNOWN_MARK = 0;

    TermSpan through(long index) {
        return new TermSpan(term, mark, firstIndex, index);
    }

    boolean isMarked() {
        return mark != UNKNOWN_MARK && mark != LeaderMark.NONE;
    }

    boolean contains(long index) {
        return firstIndex <= index && index <= lastIndex;
    }

    /** Whether two elections have given the same term to the leaders of these spans. */
    boolean isOfOtherElection(TermSpan other) {
        return term == other.term
                && mark != UNKNOWN_MARK
                && other.mark != UNKNOWN_MARK
                && (mark != other.mark || firstIndex != other.firstIndex);
    }
}
