package dev.binnacle.checker.sequential;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.explain.EventPlace;
import dev.binnacle.checker.explain.ViolationText;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.report.HistoryTimeline;
import dev.binnacle.checker.report.Report;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.History;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Decides sequential consistency for a user's model: as a register if it is one, and otherwise by a search. */
public final class OwnModelCheck {
    private static final int CLIENTS_LISTED_MAX = 6;

    private OwnModelCheck() {}

    /** @param isLinearizable searches the history within the given limits */
    public static <S> Report report(
            History history, Specification<S> model, CheckOptions options, Predicate<CheckOptions> isLinearizable) {
        long startNs = System.nanoTime();
        Budget budget = Budget.of(options.timeLimitNs(), options.frontierBytesMax());
        Optional<Specification<Object>> register = StateTable.of(history, model, budget);
        if (register.isPresent()) {
            return SequentialCheck.report(history, register.get(), options.withTimeLimit(budget.timeLeft()));
        }
        SessionSearch<S> search = new SessionSearch<>(history, model);
        Verdict verdict = !history.hasOverlappingCallsOfOneClient()
                        && isLinearizable.test(options.withTimeLimit(Duration.ofNanos(options.timeLimitNs() / 4)))
                ? Verdict.LINEARIZABLE
                : search.search(budget);
        List<Integer> core = new ArrayList<>();
        List<String> sentences = switch (verdict) {
            case LINEARIZABLE -> List.of(SequentialCheck.PASS);
            case UNDECIDED ->
                List.of("Undecided: out of time. More time (--time-limit) may decide it; reads that declare the effect"
                        + " OBSERVES make it easier.");
            case VIOLATION -> describe(history, model, search.deadEnd(), core);
        };
        return new Report(
                new Report.ReportHeader(
                        history.source().name(), model.name(), verdict, System.nanoTime() - startNs, "sequential"),
                HistoryTimeline.of(history),
                sentences,
                Report.Core.of(core),
                Report.Witness.none());
    }

    /** Adds the operations that it names to {@code core}. */
    private static <S> List<String> describe(
            History history, Specification<S> model, List<SessionSearch.Blocked<S>> deadEnd, List<Integer> core) {
        List<String> sentences = new ArrayList<>();
        sentences.add("No order keeps the order of each client and explains all results. The longest one that does so"
                + " for a part of them cannot go on with the next operation of any client:");
        for (SessionSearch.Blocked<S> blocked : deadEnd.subList(0, Math.min(CLIENTS_LISTED_MAX, deadEnd.size()))) {
            if (blocked.predecessor() >= 0) {
                sentences.add(line(history, blocked.predecessor()));
                core.add(blocked.predecessor());
            }
            sentences.add(line(history, blocked.operation()) + " is not possible in the state "
                    + ViolationText.shorten(model.describe(blocked.state())));
            core.add(blocked.operation());
        }
        return sentences;
    }

    private static String line(History history, int operation) {
        return "  " + history.clientName(operation) + ": "
                + ViolationText.shorten(history.shape(operation).describe()) + " ("
                + EventPlace.interval(history, operation, false) + ")";
    }
}
