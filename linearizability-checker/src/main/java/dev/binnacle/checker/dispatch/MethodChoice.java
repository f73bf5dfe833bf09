package dev.binnacle.checker.dispatch;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.Expectation;
import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.cycles.ConsistencyModel;
import dev.binnacle.checker.cycles.TransactionChecker;
import dev.binnacle.checker.etcd.EtcdKeySpace;
import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.checker.model.DrainedQueue;
import dev.binnacle.checker.model.FifoQueue;
import dev.binnacle.checker.model.ListAppend;
import dev.binnacle.checker.model.MultiRegister;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.model.Specifications;
import dev.binnacle.checker.model.UnorderedQueue;
import dev.binnacle.checker.parallel.ParallelCheck;
import dev.binnacle.checker.report.Report;
import dev.binnacle.checker.report.SearchReport;
import dev.binnacle.checker.revisions.EtcdReport;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.checker.workload.Workload;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Operation;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/** Checks a history against a built-in model, by the method that suits both. */
public final class MethodChoice {
    /** With more reads of repeated values, the search for a linearization is likelier to decide than trying writers. */
    private static final int AMBIGUOUS_READS_FEW = 16;

    /** For a history up to this size that search is quick, and explains a violation better. */
    private static final int SHORT_HISTORY = 1_000;

    private final History recorded;
    private final CheckOptions options;
    private final Expectation expected;

    public MethodChoice(History recorded, CheckOptions options) {
        this.recorded = recorded;
        this.options = options;
        this.expected = options.expectation();
    }

    public Report report() {
        if (isEtcd()) {
            return reportEtcd();
        }
        String name =
                expected.model().isEmpty() ? Specifications.infer(recorded.withLowerCaseFunctions()) : expected.model();
        Object initial = expected.initial() == Nil.NIL ? recorded.source().initial() : expected.initial();
        if (name.equals("etcd")) {
            throw new IllegalArgumentException(
                    "the model etcd needs requests with revisions: JSON lines whose header names it,"
                            + " or a directory of etcd's robustness tests");
        }
        if (Workload.exists(name)) {
            if (!expected.consistency().isEmpty()) {
                throw new IllegalArgumentException("the consistency model " + expected.consistency()
                        + " cannot apply: the workload " + name + " has its own rule");
            }
            return Workload.check(name, recorded.withReadsOfNil().withLowerCaseFunctions(), initial);
        }
        Specification<?> specification = Specifications.named(name, initial);
        History selected = OptionRules.operationsFor(recorded, specification, options);
        History history = selected.withLowerCaseFunctions();
        Report report = report(history, specification, initial);
        if (report.isValid()) {
            requireObservation(history, specification, selected.withReadsOfNil().size() - selected.size());
        }
        return report;
    }

    private Report report(History history, Specification<?> specification, Object initial) {
        if (specification instanceof ListAppend || specification instanceof MultiRegister) {
            return reportTransactions(history, specification, initial);
        }
        OptionRules.requireLinearizability(specification.name(), expected);
        if ((specification instanceof FifoQueue || specification instanceof UnorderedQueue)
                && DrainedQueue.hasDrain(history)) {
            History expanded = DrainedQueue.expand(history);
            Specification<?> queue =
                    DrainedQueue.hasDrain(expanded) ? new DrainedQueue<>(specification) : specification;
            return search(expanded, queue, options);
        }
        return search(history, specification, options);
    }

    private static <S> Report search(History history, Specification<S> specification, CheckOptions limits) {
        return SearchReport.of(ParallelCheck.check(history, specification, limits));
    }

    /** A linearization satisfies every consistency model, and without one only the strictest is violated. */
    private Report reportTransactions(History history, Specification<?> specification, Object initial) {
        history.shapes().forEach(specification::action); // rejects other functions
        ConsistencyModel required = ConsistencyModel.named(expected.consistency());
        boolean isStrict = required == ConsistencyModel.STRICT_SERIALIZABLE;
        TransactionChecker checker =
                new TransactionChecker(history, specification instanceof ListAppend, initial, required);
        int ambiguous = checker.ambiguousReadCount();
        Budget budget = Budget.of(options.timeLimitNs(), options.frontierBytesMax());
        if (ambiguous > AMBIGUOUS_READS_FEW || (ambiguous > 0 && isStrict && history.size() <= SHORT_HISTORY)) {
            Report searched =
                    search(history, specification, options.withTimeLimit(Duration.ofNanos(options.timeLimitNs() / 2)));
            if (isStrict && searched.verdict() != Verdict.UNDECIDED) {
                return searched;
            }
            if (searched.isValid() && !hasOverlappingCallsOfOneClient(history)) {
                Report.ReportHeader header = searched.header();
                return new Report(
                        new Report.ReportHeader(
                                header.title(),
                                header.model(),
                                header.verdict(),
                                header.checkNs(),
                                required.toString()),
                        searched.timeline(),
                        searched.findings(),
                        searched.witness());
            }
        }
        return checker.check(budget);
    }

    /** Real time then leaves the order of a session open. */
    private static boolean hasOverlappingCallsOfOneClient(History history) {
        Set<Integer> busy = new HashSet<>();
        for (int position = 0; position < history.eventCount(); position++) {
            int operation = History.operationOf(history.event(position));
            if (History.isReturn(history.event(position))) {
                busy.remove(history.client(operation));
            } else if (history.returnNs(operation) == Operation.NEVER
                    ? busy.contains(history.client(operation))
                    : !busy.add(history.client(operation))) {
                return true;
            }
        }
        return false;
    }

    /** A history in which nothing can be wrong is not evidence, so it must not pass. */
    public static void requireObservation(History history, Specification<?> specification, int ignoredReads) {
        int returned = 0;
        boolean[] isKnown = new boolean[history.shapes().size()];
        for (int operation = 0; operation < history.size(); operation++) {
            returned += history.returnNs(operation) == Operation.NEVER ? 0 : 1;
            Shape shape = history.shape(operation);
            if (!isKnown[history.shapeIndex(operation)] && observes(specification, shape)) {
                return;
            }
            isKnown[history.shapeIndex(operation)] = true;
        }
        throw nothingToJudge(history, returned, ignoredReads);
    }

    private static boolean observes(Specification<?> specification, Shape shape) {
        boolean isQueue = specification instanceof FifoQueue || specification instanceof UnorderedQueue;
        boolean isDrain = isQueue && shape.function().equals("drain");
        return isDrain ? shape.outcome() == Outcome.OK : specification.observes(shape);
    }

    private static IllegalArgumentException nothingToJudge(History history, int returned, int ignored) {
        return new IllegalArgumentException("nothing can be judged: " + returned + " of " + history.size()
                + " operations returned, and none of them observed anything"
                + (ignored == 0
                        ? ""
                        : "; " + (ignored == 1 ? "1 read of nil was" : ignored + " reads of nil were")
                                + " ignored, because nil matches every value in Jepsen's formats. With"
                                + " --count-nil-reads, nil means that"
                                + " the register is absent"));
    }

    private boolean isEtcd() {
        if (!recorded.source().model().equals("etcd") && !expected.model().equals("etcd")) {
            return false;
        }
        return recorded.shapes().stream()
                .allMatch(shape -> shape.argument() instanceof EtcdRequest || shape.argument() instanceof Watch);
    }

    /** The search may decide what the revisions leave undecided. */
    private Report reportEtcd() {
        OptionRules.requireFitForEtcd(expected);
        if (recorded.shapes().stream().noneMatch(MethodChoice::isEtcdObservation)) {
            throw nothingToJudge(
                    recorded,
                    (int) recorded.shapes().stream()
                            .filter(shape -> shape.result() != Nil.NIL)
                            .count(),
                    0);
        }
        Report replayed = EtcdReport.of(recorded);
        if (replayed.verdict() != Verdict.UNDECIDED || !EtcdKeySpace.isExactFor(recorded)) {
            return replayed;
        }
        Report searched = search(recorded, new EtcdKeySpace(), options);
        return searched.verdict() == Verdict.UNDECIDED ? replayed : searched;
    }

    private static boolean isEtcdObservation(Shape shape) {
        if (shape.result() instanceof EtcdResponse response) {
            return Set.of(
                            "",
                            EtcdResponse.COMPACTED,
                            EtcdResponse.FUTURE,
                            EtcdResponse.LEASE_NOT_FOUND,
                            EtcdResponse.LEASE_EXISTS)
                    .contains(response.error());
        }
        return shape.argument() instanceof Watch watch && watch.lastRevision() > 0;
    }
}
