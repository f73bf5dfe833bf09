package dev.binnacle.checker;

import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.search.PartVerdict;
import dev.binnacle.checker.search.SplitHistory;
import dev.binnacle.history.History;
import java.util.List;
import java.util.Optional;

/**
 * The result of {@link Checker#check}: the verdict, and what explains it.
 *
 * @param split the history, divided into parts that are checked one by one
 * @param parts the verdicts of the parts that were checked; after a violation the other parts are skipped
 * @param cause the reason for an undecided result, if no part has one; otherwise empty
 * @param checkNs the duration of the check, without the time to read the history
 */
public record CheckResult<S>(
        History history,
        Specification<S> specification,
        SplitHistory<S> split,
        List<PartVerdict> parts,
        String cause,
        long checkNs) {
    /** The worst verdict of all parts. */
    public Verdict verdict() {
        Verdict worst = cause().isEmpty() ? Verdict.LINEARIZABLE : Verdict.UNDECIDED;
        for (PartVerdict part : parts()) {
            worst = worst.worse(verdictOf(part));
        }
        return worst;
    }

    /** Whether the history is linearizable. An undecided result is not valid. */
    public boolean isValid() {
        return verdict() == Verdict.LINEARIZABLE;
    }

    private static Verdict verdictOf(PartVerdict part) {
        if (part instanceof PartVerdict.Linearizable) {
            return Verdict.LINEARIZABLE;
        }
        return part instanceof PartVerdict.Violation ? Verdict.VIOLATION : Verdict.UNDECIDED;
    }

    /** The first part that is a violation. */
    public Optional<PartVerdict.Violation> violation() {
        return firstPart(PartVerdict.Violation.class);
    }

    /** The first part that is undecided. */
    public Optional<PartVerdict.Undecided> undecided() {
        return firstPart(PartVerdict.Undecided.class);
    }

    private <V extends PartVerdict> Optional<V> firstPart(Class<V> type) {
        return parts().stream().filter(type::isInstance).map(type::cast).findFirst();
    }
}
