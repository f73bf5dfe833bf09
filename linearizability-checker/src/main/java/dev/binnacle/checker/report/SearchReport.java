package dev.binnacle.checker.report;

import dev.binnacle.checker.CheckResult;
import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.explain.EventPlace;
import dev.binnacle.checker.explain.Explainer;
import dev.binnacle.checker.explain.Explanation;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.search.PartVerdict;
import dev.binnacle.history.History;
import dev.binnacle.history.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Builds the report on a history that was searched. */
public final class SearchReport {
    private static final int STATE_LENGTH_MAX = 1_000;

    private SearchReport() {}

    /** A violation is explained only when the explanation is asked for. */
    public static <S> Report of(CheckResult<S> result) {
        return of(result, Duration.ofNanos(Long.MAX_VALUE));
    }

    /** @param timeLimit for the explanation */
    public static <S> Report of(CheckResult<S> result, Duration timeLimit) {
        History history = result.history();
        Report.ReportHeader header = new Report.ReportHeader(
                history.source().name(), result.specification().name(), result.verdict(), result.checkNs());
        HistoryTimeline timeline = HistoryTimeline.of(history);
        Optional<PartVerdict.Violation> violation = result.violation();
        if (violation.isPresent()) {
            return new Report(
                    header,
                    timeline,
                    new ExplainedOnDemand<>(result, violation.get(), timeLimit),
                    Report.Witness::none);
        }
        List<String> sentences = result.verdict() == Verdict.UNDECIDED
                ? undecided(result)
                : List.of("One order of the operations respects real time and explains every result; it was replayed.");
        return new Report(header, timeline, sentences, Report.Core.none(), () -> witness(result));
    }

    /** Explains a violation when that is first needed, which takes up to some seconds. */
    private static final class ExplainedOnDemand<S> implements Supplier<Report.Findings> {
        private final CheckResult<S> result;
        private final PartVerdict.Violation violation;
        private final Duration timeLimit;
        private Report.@Nullable Findings findings;

        ExplainedOnDemand(CheckResult<S> result, PartVerdict.Violation violation, Duration timeLimit) {
            this.timeLimit = timeLimit;
            this.result = result;
            this.violation = violation;
        }

        @Override
        public synchronized Report.Findings get() {
            Report.Findings known = findings;
            if (known == null) {
                known = Explainer.explain(result, violation, timeLimit)
                        .map(explanation -> new Report.Findings(sentences(explanation), core(explanation)))
                        .orElseGet(() -> unexplained(result.history(), violation.failingOperation()));
                findings = known;
            }
            return known;
        }
    }

    private static Report.Findings unexplained(History history, int failing) {
        return new Report.Findings(
                List.of(
                        "No order was left at the return of '"
                                + history.shape(failing).describe() + "' by " + history.clientName(failing) + " ("
                                + EventPlace.interval(history, failing, false) + ").",
                        "The time ran out before the operations that contradict it were found; raise --time-limit."),
                Report.Core.of(List.of(failing)));
    }

    private static List<String> sentences(Explanation explanation) {
        List<String> sentences = new ArrayList<>(explanation.sentences());
        if (!explanation.isRechecked()) {
            sentences.add("The search proved this; the core is too large to be confirmed by trying every order.");
        }
        return sentences;
    }

    private static Report.Core core(Explanation explanation) {
        List<Integer> ids = explanation.core().stream().map(Operation::id).toList();
        return new Report.Core(
                ids, explanation.failing().id(), explanation.attempts(), explanation.base(), explanation.blamed());
    }

    private static List<String> undecided(CheckResult<?> result) {
        List<String> sentences = new ArrayList<>();
        Optional<PartVerdict.Undecided> undecided = result.undecided();
        sentences.add(
                "Undecided: " + undecided.map(PartVerdict.Undecided::cause).orElse(result.cause()) + ".");
        int reached = undecided.map(PartVerdict.Undecided::reached).orElse(-1);
        if (reached >= 0) {
            History history = result.history();
            sentences.add("The search reached the return of '"
                    + history.shape(reached).describe() + "' by " + history.clientName(reached) + " ("
                    + EventPlace.interval(history, reached, false) + ").");
        }
        sentences.add("More time (--time-limit) or memory (--memory-limit) may decide it; fewer operations without a"
                + " response make it easier.");
        return sentences;
    }

    private static <S> Report.Witness witness(CheckResult<S> result) {
        History history = result.history();
        int[] positions = new int[history.size()];
        Arrays.fill(positions, -1);
        boolean includesStates = history.size() <= HtmlReport.STATES_MAX;
        String[][] states = new String[includesStates ? history.size() : 0][0];
        for (PartVerdict part : result.parts()) {
            if (part instanceof PartVerdict.Linearizable linearizable) {
                for (int index = 0; index < linearizable.order().length; index++) {
                    positions[linearizable.order()[index]] = index;
                }
                if (includesStates) {
                    replay(history, result.specification(), linearizable.order(), states);
                }
            }
        }
        return new Report.Witness(positions, List.of(states));
    }

    private static <S> void replay(History history, Specification<S> specification, int[] order, String[][] states) {
        S state = specification.initial();
        String before = specification.describe(state);
        for (int operation : order) {
            S current = state;
            state = specification
                    .action(history.shape(operation))
                    .map(action -> action.apply(current))
                    .orElseThrow(() -> new AssertionError("a verified order replays"));
            String after = specification.describe(state);
            after = after.length() > STATE_LENGTH_MAX ? after.substring(0, STATE_LENGTH_MAX) + " ..." : after;
            states[operation] = new String[] {before, after};
            before = after;
        }
    }
}
