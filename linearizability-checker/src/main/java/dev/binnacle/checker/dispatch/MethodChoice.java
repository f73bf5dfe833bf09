package dev.binnacle.checker.dispatch;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.CheckResult;
import dev.binnacle.checker.Expectation;
import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.broker.Brokers;
import dev.binnacle.checker.broker.Promise;
import dev.binnacle.checker.cycles.ConsistencyModel;
import dev.binnacle.checker.cycles.TransactionChecker;
import dev.binnacle.checker.etcd.EtcdCounts;
import dev.binnacle.checker.etcd.EtcdKeySpace;
import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.checker.model.CasRegister;
import dev.binnacle.checker.model.DrainedQueue;
import dev.binnacle.checker.model.FifoQueue;
import dev.binnacle.checker.model.ListAppend;
import dev.binnacle.checker.model.MultiRegister;
import dev.binnacle.checker.model.OwnModels;
import dev.binnacle.checker.model.SetModel;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.model.Specifications;
import dev.binnacle.checker.model.SplitReads;
import dev.binnacle.checker.model.UnorderedQueue;
import dev.binnacle.checker.model.Values;
import dev.binnacle.checker.parallel.ParallelCheck;
import dev.binnacle.checker.report.HistoryTimeline;
import dev.binnacle.checker.report.Report;
import dev.binnacle.checker.report.SearchReport;
import dev.binnacle.checker.revisions.EtcdReport;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.checker.sequential.OwnModelCheck;
import dev.binnacle.checker.sequential.SequentialCheck;
import dev.binnacle.checker.signature.Misfit;
import dev.binnacle.checker.signature.Signature;
import dev.binnacle.checker.signature.Signatures;
import dev.binnacle.checker.workload.Workload;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Operation;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Checks a history against a built-in model, by the method that suits both. */
public final class MethodChoice {
    /** With more reads of repeated values, the search for a linearization is likelier to decide than trying writers. */
    private static final int AMBIGUOUS_READS_FEW = 16;

    /** For a history up to this size that search is quick, and explains a violation better. */
    private static final int SHORT_HISTORY = 1_000;

    private final History recorded;
    private final CheckOptions options;
    private final Expectation expected;
    private final long startNs = System.nanoTime();
    private final Budget budget;

    public MethodChoice(History recorded, CheckOptions options) {
        this.recorded = recorded.withRenamedFunctions(options.expectation().renamedFunctions());
        this.options = options.expectation().consistency().isEmpty()
                ? options.withConsistency(recorded.source().notes().consistency())
                : options;
        this.budget = Budget.of(options.timeLimitNs(), options.frontierBytesMax());
        this.expected = this.options.expectation();
    }

    /** Checks the history against the model that the options name or that it implies. */
    public Report report() {
        Report report = reportWithoutHint();
        boolean mayBeWeaker = !report.isValid()
                && report.header().model().equals("queue")
                && !ModelChoice.isNamed(recorded, expected.model());
        return mayBeWeaker ? withSentences(report, new WeakerQueue(recorded, options)) : report;
    }

    Report reportWithoutHint() {
        if (FailedCalls.occurIn(recorded)) {
            Object initial = expected.initial() == Nil.NIL ? recorded.source().initial() : expected.initial();
            History others = FailedCalls.without(recorded).withLowerCaseFunctions();
            Signature model = ModelChoice.choose(others, Workload.canonicalName(expected.model()), initial);
            return reportWith(new FailedCalls(recorded, model.name(), initial), MethodChoice::reportWithoutHint);
        }
        Report report = reportAsRecorded();
        return report.isValid()
                ? Doubts.apply(
                        report,
                        Doubts.ofRecording(
                                recorded,
                                other -> again(other).reportAsRecorded().verdict()))
                : report;
    }

    /** Checks the history against a specification that a program has created. */
    public <S> Report report(Specification<S> specification) {
        if (FailedCalls.occurIn(recorded)) {
            return reportWith(FailedCalls.of(recorded, specification), choice -> choice.report(specification));
        }
        Report report = reportAsRecorded(specification);
        return report.isValid()
                ? Doubts.apply(
                        report,
                        Doubts.ofRecording(
                                recorded,
                                other -> again(other)
                                        .reportAsRecorded(specification)
                                        .verdict()))
                : report;
    }

    private Report reportWith(FailedCalls failed, Function<MethodChoice, Report> check) {
        FailedCalls.Decision<Report> decision = failed.decide(history -> check.apply(again(history)), Report::verdict);
        Report report = decision.result();
        if (decision.doubt().isPresent()) {
            return Doubts.apply(report, decision.doubt().stream().toList());
        }
        return report.verdict() == Verdict.VIOLATION ? withSentences(report, failed.describe()) : report;
    }

    private static Report withSentences(Report report, List<String> more) {
        return withSentences(report, () -> more);
    }

    private static Report withSentences(Report report, Supplier<List<String>> more) {
        Supplier<Report.Findings> findings = () -> {
            List<String> sentences = new ArrayList<>(report.findings().get().sentences());
            sentences.addAll(more.get());
            return new Report.Findings(sentences, report.core());
        };
        return new Report(report.header(), report.timeline(), findings, report.witness(), report.notJudged());
    }

    /** Searches with a limit of steps instead of time. */
    public static <S> Verdict verdict(History history, Specification<S> specification, long stepsMax) {
        if (FailedCalls.occurIn(history)) {
            FailedCalls.Decision<Verdict> decision = FailedCalls.of(history, specification)
                    .decide(other -> verdict(other, specification, stepsMax), verdict -> verdict);
            return decision.doubt().isEmpty() ? decision.result() : Verdict.UNDECIDED;
        }
        Verdict verdict = ParallelCheck.verdict(history, KeyScope.of(history, specification), stepsMax);
        boolean isInDoubt = verdict == Verdict.LINEARIZABLE
                && (!history.source().notes().doubts().isEmpty()
                        || StoredWrites.findMissing(history, specification).isPresent()
                        || UnseenWrites.find(history, specification).isPresent());
        return isInDoubt ? Verdict.UNDECIDED : verdict;
    }

    /** Searches for a linearization, without an explanation. */
    public <S> CheckResult<S> check(Specification<S> specification) {
        if (FailedCalls.occurIn(recorded)) {
            FailedCalls.Decision<CheckResult<S>> decision = FailedCalls.of(recorded, specification)
                    .decide(history -> again(history).check(specification), CheckResult::verdict);
            return withDoubts(decision.result(), decision.doubt().stream().toList());
        }
        OptionRules.requireLinearizability(specification.name(), expected);
        OptionRules.requireFit(specification, expected);
        OptionRules.requireRealTime(recorded, "linearizability");
        History history = OptionRules.operationsFor(recorded, specification, options);
        CheckResult<S> result = KeyScope.check(history, specification, options);
        List<String> doubts = new ArrayList<>();
        if (result.isValid()) {
            doubts.addAll(Doubts.ofModel(history, specification, SearchReport.of(result), this::verdict));
            doubts.addAll(Doubts.ofRecording(history, other -> verdict(other, specification)));
        }
        return withDoubts(result, doubts);
    }

    private static <S> CheckResult<S> withDoubts(CheckResult<S> result, List<String> doubts) {
        return doubts.isEmpty()
                ? result
                : new CheckResult<>(
                        result.history(),
                        result.specification(),
                        result.split(),
                        result.parts(),
                        doubts.get(0),
                        result.checkNs());
    }

    private MethodChoice again(History other) {
        return new MethodChoice(other, options.withRenamedFunctions(Map.of()).withTimeLimit(budget.timeLeft()));
    }

    private Verdict verdict(History history, Specification<?> specification) {
        return again(history).reportObject(history, specification).verdict();
    }

    private Report reportAsRecorded() {
        if (isEtcd()) {
            Report report = reportEtcd().withNotJudged(NotJudged.of(recorded));
            return report.isValid() && recorded.source().notes().doubts().isEmpty()
                    ? Doubts.apply(
                            report,
                            StoredWrites.findMissingInEtcd(recorded).stream().toList())
                    : report;
        }
        if (expected.model().equals("etcd")
                || (expected.model().isEmpty() && recorded.source().model().equals("etcd"))) {
            throw new IllegalArgumentException(
                    "the model etcd needs requests with revisions: JSON lines whose header names it,"
                            + " or a directory of etcd's robustness tests");
        }
        Object initial = expected.initial() == Nil.NIL ? recorded.source().initial() : expected.initial();
        if (!recorded.source().hasRealTime()
                && recorded.source().initial() != Nil.NIL
                && !Values.canonical(initial).equals(recorded.source().initial())) {
            throw new IllegalArgumentException("in this format every key starts with 0; leave out the initial value");
        }
        History all = recorded.withLowerCaseFunctions();
        Signature signature = ModelChoice.choose(all, Workload.canonicalName(expected.model()), initial);
        try {
            if (isOfBroker(signature.name())) {
                return reportBroker(
                        Brokers.exists(signature.name()) ? signature.name() : Brokers.TOTAL_QUEUE, all, initial);
            }
            Report report = reportAs(signature.name(), all, initial);
            if (report.verdict() == Verdict.VIOLATION && !ModelChoice.isNamed(recorded, expected.model())) {
                requireCertainModel(signature, all, initial);
            }
            boolean hasJudgedResults =
                    report.isValid() && !Workload.exists(report.header().model()) && Doubts.showsState(signature);
            return report.withNotJudged(signature.describeUnused(all, !hasJudgedResults));
        } catch (Budget.ExhaustedException e) {
            return new Report(
                    new Report.ReportHeader(
                            recorded.source().name(),
                            signature.name(),
                            Verdict.UNDECIDED,
                            System.nanoTime() - startNs,
                            expected.consistency()),
                    HistoryTimeline.of(all),
                    List.of("Undecided: out of time. More time (--time-limit) may decide it."),
                    Report.Core.none(),
                    Report.Witness.none());
        }
    }

    /** A promise of delivery replaces linearizability for a queue. */
    private boolean isOfBroker(String model) {
        return Brokers.exists(model)
                || (model.endsWith("queue")
                        && !expected.consistency().isEmpty()
                        && Promise.named(expected.consistency()).isPresent());
    }

    private Report reportBroker(String model, History history, Object initial) {
        if (initial != Nil.NIL) {
            throw new IllegalArgumentException("the model " + model + " has no initial value; leave it out");
        }
        Report report = Brokers.check(model, history, expected.consistency(), budget)
                .withNotJudged(history.source().omissions());
        return report.isValid()
                ? Doubts.apply(report, Doubts.ofKeys(history).stream().toList())
                : report;
    }

    private Report reportAs(String model, History all, Object initial) {
        if (OptionRules.isCausal(expected)
                && List.of("register", "cas-register", "causal").contains(model)) {
            return reportWorkload("causal", all, initial);
        }
        if (!Workload.exists(model)) {
            return reportModel(Specifications.named(model, initial), all, initial);
        }
        if (!expected.consistency().isEmpty()) {
            throw new IllegalArgumentException("the consistency model " + expected.consistency()
                    + " cannot apply: the workload " + model + " has its own rule");
        }
        return reportWorkload(model, all, initial);
    }

    private <S> Report reportAsRecorded(Specification<S> specification) {
        OptionRules.requireFit(specification, expected);
        OptionRules.requireRealTime(recorded, "linearizability");
        History history = OptionRules.operationsFor(recorded, specification, options);
        Signature signature = null;
        if (!OwnModels.isOwn(specification) && Signatures.names().contains(specification.name())) {
            Object initial = specification instanceof MultiRegister registers
                    ? registers.initialValue()
                    : specification instanceof CasRegister register ? register.initial() : Nil.NIL;
            signature = ModelChoice.choose(history, specification.name(), initial);
        }
        Report report;
        try {
            report = reportObject(history, specification);
        } catch (IllegalArgumentException e) {
            requireActions(history, specification);
            throw e;
        }
        report = completed(report, history, specification).withNotJudged(KeyScope.notJudged(history, specification));
        return signature == null
                ? report
                : report.withNotJudged(
                        signature.describeUnused(history, !report.isValid() || !Doubts.showsState(signature)));
    }

    private Report completed(Report report, History history, Specification<?> specification) {
        Report counted = report.withNotJudged(NotJudged.of(history));
        return report.isValid()
                ? Doubts.apply(
                        counted.withJudgedCount(countObservations(history, specification)),
                        Doubts.ofModel(history, specification, report, this::verdict))
                : counted;
    }

    /** Names the line of the first operation that the specification rejects. */
    private static void requireActions(History history, Specification<?> specification) {
        for (int operation = 0; operation < history.size(); operation++) {
            try {
                specification.action(history.shape(operation));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        new Misfit(operation, false, String.valueOf(e.getMessage())).describe(history), e);
            }
        }
    }

    /** A violation of a model that was only inferred must not blame a history that may mean something else. */
    private void requireCertainModel(Signature signature, History history, Object initial) {
        String remedy = "; to judge the history by that model all the same, name it with --model " + signature.name();
        Optional<Misfit> doubt = signature.findDoubt(history, initial);
        if (doubt.isPresent()) {
            throw new IllegalArgumentException(
                    doubt.get().describe(history) + ", so " + signature.title() + " may be the wrong one" + remedy);
        }
        String eventual = signature.name().equals("set")
                ? "set-full"
                : signature.name().equals("counter") ? "eventual-counter" : "";
        int finalRead =
                eventual.isEmpty() ? -1 : Workload.findFinalRead(history).orElse(-1);
        if (finalRead >= 0
                && Signatures.of(eventual).findMisfit(history, initial).isEmpty()
                && Workload.check(eventual, history, initial, budget).verdict() != Verdict.VIOLATION) {
            throw new IllegalArgumentException(new Misfit(
                            finalRead,
                            false,
                            (history.marksFinalReads()
                                            ? "a read marked as final belongs"
                                            : "this read may be final, and belong")
                                    + " to a test of"
                                    + " eventual consistency. The history is no violation of --model " + eventual
                                    + ", but one of --model "
                                    + signature.name() + "; name one of them")
                    .describe(history));
        }
    }

    private Report reportWorkload(String name, History history, Object initial) {
        if (name.equals("causal") || name.equals("monotonic")) {
            OptionRules.requireSessions(history, "the workload " + name);
        }
        Report report = Workload.check(name, history, initial, budget).withNotJudged(NotJudged.of(history));
        return report.isValid()
                ? Doubts.apply(
                        report, UnseenWrites.findWithoutModel(history).stream().toList())
                : report;
    }

    private Report reportModel(Specification<?> specification, History all, Object initial) {
        History history = OptionRules.operationsFor(all, specification, options);
        Report report = specification instanceof ListAppend || specification instanceof MultiRegister
                ? reportTransactions(history, specification, initial)
                : reportObject(history, specification);
        return completed(report, history, specification);
    }

    private <S> Report reportObject(History history, Specification<S> specification) {
        if (OptionRules.isSequential(expected)
                && (specification instanceof CasRegister || OwnModels.isOwn(specification))) {
            OptionRules.requireSessions(history, "sequential consistency");
            return specification instanceof CasRegister register
                    ? SequentialCheck.report(history, register, options)
                    : OwnModelCheck.report(
                            history,
                            KeyScope.of(history, specification),
                            options,
                            limits -> KeyScope.check(history, specification, limits)
                                    .isValid());
        }
        OptionRules.requireLinearizability(specification.name(), expected);
        if ((specification instanceof FifoQueue || specification instanceof UnorderedQueue)
                && DrainedQueue.hasDrain(history)) {
            return reportDrained(history, specification);
        }
        boolean isSet = specification instanceof SetModel
                || (specification instanceof ResultReading<S> reading && reading.isOfOneElement());
        Optional<History> byElement = isSet ? SplitReads.split(history) : Optional.empty();
        if (byElement.isPresent()) {
            return withSentences(search(byElement.get(), specification, options), List.of(SplitReads.SENTENCE));
        }
        return SearchReport.of(
                KeyScope.check(history, specification, options), Duration.ofNanos(options.timeLimitNs()));
    }

    private Report reportDrained(History history, Specification<?> queue) {
        History expanded = DrainedQueue.expand(history);
        Specification<?> steps = DrainedQueue.hasOverlappingSteps(expanded) ? new DrainedQueue<>(queue) : queue;
        return withSentences(search(expanded, steps, options), DrainedQueue.describeSteps(history));
    }

    private <S> Report search(History history, Specification<S> specification, CheckOptions limits) {
        return SearchReport.of(
                ParallelCheck.check(history, specification, limits), Duration.ofNanos(options.timeLimitNs()));
    }

    /** A linearization satisfies every consistency model, and without one only the strictest is violated. */
    private Report reportTransactions(History history, Specification<?> specification, Object initial) {
        boolean hasRealTime = history.source().hasRealTime();
        ConsistencyModel required = OptionRules.isSequential(expected)
                        || (!hasRealTime && expected.consistency().isEmpty())
                ? ConsistencyModel.STRONG_SESSION_SERIALIZABLE
                : ConsistencyModel.named(expected.consistency());
        if (required.implies(ConsistencyModel.STRONG_READ_COMMITTED)) {
            OptionRules.requireRealTime(history, required.toString());
        } else if (required.implies(ConsistencyModel.STRONG_SESSION_READ_COMMITTED)) {
            OptionRules.requireSessions(history, required.toString());
        }
        boolean isStrict = required == ConsistencyModel.STRICT_SERIALIZABLE;
        TransactionChecker checker =
                new TransactionChecker(history, specification instanceof ListAppend, initial, required, budget);
        int ambiguous = hasRealTime ? checker.ambiguousReadCount() : 0;

        if (ambiguous > AMBIGUOUS_READS_FEW || (ambiguous > 0 && isStrict && history.size() <= SHORT_HISTORY)) {
            Report searched = search(
                    history,
                    specification,
                    options.withTimeLimit(budget.timeLeft().dividedBy(2)));
            if (isStrict && searched.verdict() != Verdict.UNDECIDED) {
                return searched;
            }
            if (searched.isValid() && !history.hasOverlappingCallsOfOneClient()) {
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
        boolean ignoresSessions = !hasRealTime && !required.implies(ConsistencyModel.STRONG_SESSION_READ_COMMITTED);
        return checker.check()
                .withNotJudged(
                        ignoresSessions
                                ? List.of("the order within each session, which causal and the models that"
                                        + " begin with strong-session require")
                                : List.of());
    }

    /** A history in which nothing can be wrong is not evidence, so it must not pass. */
    private static long countObservations(History history, Specification<?> specification) {
        int returned = 0;
        int[] counts = new int[history.shapes().size()];
        for (int operation = 0; operation < history.size(); operation++) {
            returned += history.returnNs(operation) == Operation.NEVER ? 0 : 1;
            counts[history.shapeIndex(operation)]++;
        }
        long observations = 0;
        for (int shape = 0; shape < counts.length; shape++) {
            observations += counts[shape] > 0
                            && observes(specification, history.shapes().get(shape))
                    ? counts[shape]
                    : 0;
        }
        if (observations == 0) {
            throw nothingToJudge(history, returned);
        }
        return observations;
    }

    private static boolean observes(Specification<?> specification, Shape shape) {
        return DrainedQueue.isDrain(specification, shape)
                ? shape.outcome() == Outcome.OK
                : specification.observes(shape);
    }

    private static IllegalArgumentException nothingToJudge(History history, int returned) {
        return new IllegalArgumentException("nothing can be judged: " + returned + " of " + history.size()
                + " operations returned, and none of them observed anything");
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
        Report replayed = EtcdReport.of(recorded, budget.timeLeft());
        if (replayed.verdict() == Verdict.UNDECIDED && EtcdCounts.of(recorded).total() == 0) {
            throw nothingToJudge(recorded, (int) recorded.shapes().stream()
                    .filter(shape -> shape.result() != Nil.NIL)
                    .count());
        }

        if (replayed.verdict() != Verdict.UNDECIDED || !EtcdKeySpace.isExactFor(recorded)) {
            return replayed;
        }
        Report searched = search(recorded, new EtcdKeySpace(), options.withTimeLimit(budget.timeLeft()))
                .withJudgedCount(EtcdCounts.of(recorded).total());
        return searched.verdict() == Verdict.UNDECIDED ? replayed : searched;
    }
}
