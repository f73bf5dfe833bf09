package dev.binnacle.checker.sequential;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.cycles.ConsistencyModel;
import dev.binnacle.checker.cycles.TransactionChecker;
import dev.binnacle.checker.explain.EventPlace;
import dev.binnacle.checker.model.CasRegister;
import dev.binnacle.checker.model.Guarded;
import dev.binnacle.checker.parallel.ParallelCheck;
import dev.binnacle.checker.report.HistoryTimeline;
import dev.binnacle.checker.report.Report;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Decides sequential consistency. A linearization is such an order. Otherwise each operation becomes a transaction,
 * for which this is strong session serializability; {@link SequentialSearch} decides what transactions cannot express.
 */
public final class SequentialCheck {
    /** With more reads of repeated values, the search is likelier to decide than trying their writers. */
    private static final int AMBIGUOUS_READS_FEW = 8;

    private static final int LISTED_MAX = 12;

    /** The limit of operations checked for an explanation, so that it is the same in every run. */
    private static final long WORK_MAX = 500_000;

    private static final long STEPS_MIN = 20_000;
    private static final long STEPS_PER_OPERATION = 20;

    private final History history; // without the operations that have neither an effect nor information
    private final CasRegister model;

    private SequentialCheck(History history, CasRegister model) {
        this.history = history;
        this.model = model;
    }

    public static Report report(History recorded, CasRegister model, CheckOptions options) {
        long startNs = System.nanoTime();
        Budget budget = Budget.of(options.timeLimitNs(), options.frontierBytesMax());
        int[] kept = IntStream.range(0, recorded.size())
                .filter(operation -> model.action(recorded.shape(operation)).isPresent())
                .toArray();
        SequentialCheck check = new SequentialCheck(recorded.select(kept), model);
        boolean isLinearizable = !recorded.hasOverlappingCallsOfOneClient()
                && ParallelCheck.check(
                                recorded, model, options.withTimeLimit(Duration.ofNanos(options.timeLimitNs() / 4)))
                        .isValid();
        Verdict verdict = isLinearizable ? Verdict.LINEARIZABLE : check.decide(check.history, budget);
        Report.ReportHeader header = new Report.ReportHeader(
                recorded.source().name(), model.name(), verdict, System.nanoTime() - startNs, "sequential");
        if (verdict == Verdict.VIOLATION) {
            List<Integer> core = check.contradictingObservations();
            return new Report(
                    header,
                    HistoryTimeline.of(recorded),
                    check.describe(core),
                    Report.Core.of(
                            core.stream().map(operation -> kept[operation]).toList()),
                    Report.Witness.none());
        }
        String sentence = verdict == Verdict.LINEARIZABLE
                ? "One order of the operations on all keys keeps the order of each client and explains every result."
                : "Undecided: out of time. More time (--time-limit) may decide it; writing each value once makes it easier.";
        return new Report(
                header, HistoryTimeline.of(recorded), List.of(sentence), Report.Core.none(), Report.Witness.none());
    }

    private Guarded<Object> rule(Shape shape) {
        return (Guarded<Object>) model.action(shape).orElseThrow();
    }

    private Verdict decide(History operations, Budget budget) {
        boolean isExact = true;
        Shape[] transactions = new Shape[operations.size()];
        for (int operation = 0; operation < transactions.length; operation++) {
            Shape shape = operations.shape(operation);
            Guarded<Object> rule = rule(shape);
            boolean isUnknown = shape.outcome() == Outcome.UNKNOWN;
            List<Object> steps = new ArrayList<>(2);
            if (rule.when() == Guarded.When.ONLY_IN && !isUnknown) {
                steps.add(List.of("r", shape.key(), Objects.requireNonNull(rule.state())));
            } else {
                isExact &= rule.when() == Guarded.When.ALWAYS; // without its condition, only a violation is certain
            }
            if (rule.next() != null) {
                steps.add(List.of("w", shape.key(), rule.next()));
            }
            transactions[operation] =
                    new Shape("txn", Nil.NIL, steps, Nil.NIL, isUnknown ? Outcome.UNKNOWN : Outcome.OK);
        }
        TransactionChecker checker = new TransactionChecker(
                operations.replace(IntStream.range(0, transactions.length).toArray(), transactions),
                false,
                model.initial(),
                ConsistencyModel.STRONG_SESSION_SERIALIZABLE);
        if (checker.ambiguousReadCount() <= AMBIGUOUS_READS_FEW) {
            Verdict verdict = checker.check(budget).verdict();
            if (verdict != Verdict.LINEARIZABLE || isExact) {
                return verdict;
            }
        }
        return new SequentialSearch(operations, model).search(budget);
    }

    /** Leaves out reads and refusals, in large groups first, as long as the rest has no order. */
    private List<Integer> contradictingObservations() {
        List<Integer> kept = IntStream.range(0, history.size())
                .filter(this::observes)
                .boxed()
                .toList();
        long workLeft = WORK_MAX;
        for (int chunk = (kept.size() + 1) / 2; chunk >= 1; chunk /= 2) {
            for (int start = 0; start < kept.size() && workLeft > 0; start += chunk) {
                Set<Integer> rest = new TreeSet<>(kept);
                kept.subList(start, Math.min(kept.size(), start + chunk)).forEach(rest::remove);
                History fewer = history.select(IntStream.range(0, history.size())
                        .filter(operation -> !observes(operation) || rest.contains(operation))
                        .toArray());
                workLeft -= history.size();
                if (decide(fewer, Budget.ofSteps(STEPS_MIN + STEPS_PER_OPERATION * fewer.size(), 0))
                        == Verdict.VIOLATION) {
                    kept = List.copyOf(rest);
                    start -= chunk;
                }
            }
        }
        return kept;
    }

    private boolean observes(int operation) {
        return rule(history.shape(operation)).next() == null;
    }

    private List<String> describe(List<Integer> core) {
        List<String> sentences = new ArrayList<>();
        sentences.add(
                core.isEmpty()
                        ? "No order of the writes keeps the order of each client and lets every successful cas find its value."
                        : "No order of the writes and these operations keeps the order of each client and explains their results:");
        for (int operation : core.subList(0, Math.min(LISTED_MAX, core.size()))) {
            sentences.add("  " + history.clientName(operation) + ": "
                    + history.shape(operation).describe() + " (" + EventPlace.interval(history, operation, false)
                    + ")");
        }
        if (core.size() > LISTED_MAX) {
            sentences.add("  and " + (core.size() - LISTED_MAX) + " others");
        }
        return sentences;
    }
}
