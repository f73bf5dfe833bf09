package dev.binnacle.checker.sequential;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.cycles.ConsistencyModel;
import dev.binnacle.checker.cycles.TransactionChecker;
import dev.binnacle.checker.explain.EventPlace;
import dev.binnacle.checker.model.Guarded;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.parallel.ParallelCheck;
import dev.binnacle.checker.report.HistoryTimeline;
import dev.binnacle.checker.report.Report;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Decides sequential consistency. A linearization is such an order. Otherwise each operation becomes a transaction,
 * for which this is strong session serializability; {@link SequentialSearch} decides what transactions cannot express.
 */
public final class SequentialCheck {
    static final String PASS =
            "One order of the operations on all keys keeps the order of each client and explains every result.";

    /** With more reads of repeated values, the search is likelier to decide than trying their writers. */
    private static final int AMBIGUOUS_READS_FEW = 8;

    private static final int LISTED_MAX = 12;

    /** The limit of operations checked for an explanation, so that it is the same in every run. */
    private static final long WORK_MAX = 500_000;

    private static final long STEPS_MIN = 20_000;
    private static final long QUICK_STEPS_MIN = 200_000;
    private static final long STEPS_PER_OPERATION = 20;

    private final History history; // without the operations that have neither an effect nor information
    private final Specification<Object> model;
    private long workLeft = WORK_MAX;

    private SequentialCheck(History history, Specification<Object> model) {
        this.history = history;
        this.model = model;
    }

    /** @param model has only {@link Guarded} actions */
    public static Report report(History recorded, Specification<Object> model, CheckOptions options) {
        long startNs = System.nanoTime();
        Budget budget = Budget.of(options.timeLimitNs(), options.frontierBytesMax());
        int[] kept = withAction(recorded, model);
        SequentialCheck check = new SequentialCheck(recorded.select(kept), model);
        boolean isLinearizable = !recorded.hasOverlappingCallsOfOneClient()
                && ParallelCheck.check(
                                recorded, model, options.withTimeLimit(Duration.ofNanos(options.timeLimitNs() / 4)))
                        .isValid();
        Verdict verdict = isLinearizable ? Verdict.LINEARIZABLE : check.decide(check.history, budget);
        Report.ReportHeader header = new Report.ReportHeader(
                recorded.source().name(), model.name(), verdict, System.nanoTime() - startNs, "sequential");
        if (verdict == Verdict.VIOLATION) {
            List<Integer> core = check.contradiction(Budget.forExplanation(options.timeLimitNs()));
            return new Report(
                    header,
                    HistoryTimeline.of(recorded),
                    check.describe(core),
                    Report.Core.of(
                            core.stream().map(operation -> kept[operation]).toList()),
                    Report.Witness.none());
        }
        String sentence = verdict == Verdict.LINEARIZABLE
                ? PASS
                : "Undecided: out of time. More time (--time-limit) may decide it; writing each value once"
                        + " makes it easier.";
        return new Report(
                header, HistoryTimeline.of(recorded), List.of(sentence), Report.Core.none(), Report.Witness.none());
    }

    /** Whether a short search finds an order. If not, the history may still be sequentially consistent. */
    public static boolean hasObviousOrder(History recorded, Specification<Object> model, Budget time) {
        long steps = QUICK_STEPS_MIN + STEPS_PER_OPERATION * recorded.size();
        return (!recorded.hasOverlappingCallsOfOneClient()
                        && ParallelCheck.verdict(recorded, model, steps, time) == Verdict.LINEARIZABLE)
                || new SequentialSearch(recorded.select(withAction(recorded, model)), model)
                                .search(time.withSteps(steps, 0))
                        == Verdict.LINEARIZABLE;
    }

    private static int[] withAction(History recorded, Specification<Object> model) {
        return IntStream.range(0, recorded.size())
                .filter(operation -> model.action(recorded.shape(operation)).isPresent())
                .toArray();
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
                steps.add(List.of("r", model.part(shape), Objects.requireNonNull(rule.state())));
            } else {
                isExact &= rule.when() == Guarded.When.ALWAYS; // without its condition, only a violation is certain
            }
            if (rule.next() != null) {
                steps.add(List.of("w", model.part(shape), rule.next()));
            }
            transactions[operation] =
                    new Shape("txn", Nil.NIL, steps, Nil.NIL, isUnknown ? Outcome.UNKNOWN : Outcome.OK);
        }
        TransactionChecker checker = new TransactionChecker(
                operations.replace(IntStream.range(0, transactions.length).toArray(), transactions),
                false,
                model.initial(),
                ConsistencyModel.STRONG_SESSION_SERIALIZABLE,
                budget);
        if (checker.ambiguousReadCount() <= AMBIGUOUS_READS_FEW) {
            Verdict verdict = checker.check().verdict();
            if (verdict != Verdict.LINEARIZABLE || isExact) {
                return verdict;
            }
        }
        return new SequentialSearch(operations, model).search(budget);
    }

    /** Returns operations that have no order among themselves, whatever the other operations do. */
    private List<Integer> contradiction(Budget time) {
        List<Integer> kept = IntStream.range(0, history.size()).boxed().toList();
        for (int before = Integer.MAX_VALUE; kept.size() < before; ) {
            before = kept.size();
            kept = shorten(kept, time);
        }
        return kept;
    }

    /** Leaves out operations, in large groups first, as long as the rest has no order. */
    private List<Integer> shorten(List<Integer> operations, Budget time) {
        List<Integer> kept = operations;
        for (int chunk = (kept.size() + 1) / 2; chunk >= 1; chunk /= 2) {
            for (int end = kept.size(); end > 0 && workLeft > 0 && !time.isExhaustedNow(); end -= chunk) {
                List<Integer> rest = without(kept, Set.copyOf(kept.subList(Math.max(0, end - chunk), end)));
                workLeft -= kept.size();
                kept = rest.size() < kept.size() && hasNoOrder(rest, time) ? rest : kept;
            }
        }
        return kept;
    }

    /** A write stays if a remaining operation may have seen it. Leaving out any other keeps every order possible. */
    private List<Integer> without(List<Integer> operations, Set<Integer> unwanted) {
        Map<Object, Map<Object, List<Integer>>> unseenWrites = new HashMap<>(); // by key and value
        Deque<Integer> staying = new ArrayDeque<>();
        for (int operation : operations) {
            Object written = rule(history.shape(operation)).next();
            if (!unwanted.contains(operation)) {
                staying.add(operation);
            } else if (written != null) {
                unseenWrites
                        .computeIfAbsent(model.part(history.shape(operation)), each -> new HashMap<>())
                        .computeIfAbsent(written, each -> new ArrayList<>())
                        .add(operation);
            }
        }
        Set<Integer> rest = new TreeSet<>();
        while (!staying.isEmpty()) {
            Shape shape = history.shape(staying.element());
            rest.add(staying.remove());
            Map<Object, List<Integer>> byValue = unseenWrites.getOrDefault(model.part(shape), new HashMap<>());
            if (rule(shape).when() == Guarded.When.EXCEPT_IN) {
                byValue.values().forEach(staying::addAll);
                byValue.clear();
            } else if (rule(shape).when() == Guarded.When.ONLY_IN) {
                staying.addAll(
                        Objects.requireNonNullElse(byValue.remove(rule(shape).state()), List.of()));
            }
        }
        return List.copyOf(rest);
    }

    private boolean hasNoOrder(List<Integer> operations, Budget time) {
        History fewer =
                history.select(operations.stream().mapToInt(Integer::intValue).toArray());
        try {
            return decide(fewer, time.withSteps(STEPS_MIN + STEPS_PER_OPERATION * fewer.size(), 0))
                    == Verdict.VIOLATION;
        } catch (Budget.ExhaustedException e) {
            return false;
        }
    }

    private List<String> describe(List<Integer> core) {
        List<String> sentences = new ArrayList<>();
        sentences.add("No order of these operations keeps the order of each client and explains their results:");
        // The earlier ones of a long core only lead to the states that the later ones need.
        for (int operation : core.subList(Math.max(0, core.size() - LISTED_MAX), core.size())) {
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
