package dev.binnacle.checker.cycles;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.report.Report;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.History;
import java.time.Duration;
import java.util.Optional;

/**
 * The first entry point for transactions.
 *
 * @deprecated use {@link dev.binnacle.checker.Checker#report(History, dev.binnacle.checker.CheckOptions)}
 */
@Deprecated
public final class SerializabilityChecker {
    private static final Duration TIME_LIMIT = Duration.ofMinutes(1);

    private SerializabilityChecker() {}

    /** Checks a history of transactions. Empty if that is not decided within a minute. */
    public static Optional<Report> check(
            History history, Specification<?> specification, Object initial, ConsistencyModel required) {
        boolean isList = specification.name().equals("list-append");
        try {
            return Optional.of(new TransactionChecker(
                                    history, isList, initial, required, Budget.of(TIME_LIMIT.toNanos(), 0))
                            .check())
                    .filter(report -> report.verdict() != Verdict.UNDECIDED);
        } catch (Budget.ExhaustedException e) {
            return Optional.empty();
        }
    }
}
