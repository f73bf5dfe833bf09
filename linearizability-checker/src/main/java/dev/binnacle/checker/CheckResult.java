package dev.binnacle.checker;

import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.search.PartVerdict;
import dev.binnacle.checker.search.SplitHistory;
import dev.binnacle.history.History;
import java.util.List;
import java.util.Optional;

/** The result of {@link Checker#check}: the verdict, and what explains it. */
@SuppressWarnings("deprecation") // the implementation has the earlier name of this interface
public sealed interface CheckResult<S> permits Judgement {
    History history();

    Specification<S> specification();

    /** The history, divided into parts that are checked one by one. */
    SplitHistory<S> split();

    /**
     * The verdicts of the parts that were checked, at most one for each part. After a violation the other parts are
     * skipped.
     */
    List<PartVerdict> parts();

    /** The reason for an undecided result, if no part has one; otherwise empty. */
    String cause();

    /** The duration of the check, without the time to read the history. */
    long checkNs();

    /** The worst verdict of all parts. */
    default Verdict verdict() {
        Verdict worst = cause().isEmpty() ? Verdict.LINEARIZABLE : Verdict.UNDECIDED;
        for (PartVerdict part : parts()) {
            worst = worst.worse(verdictOf(part));
        }
        return worst;
    }

    /** Whether the history is linearizable. An undecided result is not valid. */
    default boolean isValid() {
        return verdict() == Verdict.LINEARIZABLE;
    }

    private static Verdict verdictOf(PartVerdict part) {
        if (part instanceof PartVerdict.Linearizable) {
            return Verdict.LINEARIZABLE;
        }
        return part instanceof PartVerdict.Violation ? Verdict.VIOLATION : Verdict.UNDECIDED;
    }

    /** The first part that is a violation. */
    default Optional<PartVerdict.Violation> violation() {
        return firstPart(PartVerdict.Violation.class);
    }

    /** The first part that is undecided. */
    default Optional<PartVerdict.Undecided> undecided() {
        return firstPart(PartVerdict.Undecided.class);
    }

    private <V extends PartVerdict> Optional<V> firstPart(Class<V> type) {
        return parts().stream().filter(type::isInstance).map(type::cast).findFirst();
    }
}
