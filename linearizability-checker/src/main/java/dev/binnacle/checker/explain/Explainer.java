package dev.binnacle.checker.explain;

import dev.binnacle.checker.CheckResult;
import dev.binnacle.checker.model.DrainedQueue;
import dev.binnacle.checker.model.FencedLock;
import dev.binnacle.checker.model.SetModel;
import dev.binnacle.checker.model.UnorderedQueue;
import dev.binnacle.checker.monitor.Decision;
import dev.binnacle.checker.monitor.Monitors;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.checker.search.PartVerdict;
import dev.binnacle.checker.search.SplitHistory;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Operation;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the core of a violation and describes it. All limits are numbers of operations or steps, so that the
 * explanation is the same in every run.
 */
public final class Explainer<S> {
    /** In longer parts, the failing operation is the first of the shortest violation found, not of the whole part. */
    private static final int EXACT_OPERATIONS_MAX = 20_000;

    private static final int SEARCHED_COLLECTION_MAX = 24; // operations
    private static final int ATTEMPTS_MAX = 3;

    private final History history;
    private final PartHistory<S> part;
    private final WindowFinder<S> windows;
    private final boolean isDividedBelowKey; // as an unordered queue is, by its elements
    private final String scope;
    private final int reported; // rank among the returns

    private Explainer(CheckResult<S> checkResult, PartVerdict.Violation violation, Budget time) {
        this.history = checkResult.history();
        this.part = new PartHistory<>(
                history, checkResult.specification(), checkResult.split().operations(violation.part()), time);
        this.windows = new WindowFinder<>(part);
        this.reported = part.rankOfReturn(violation.failingOperation());
        Shape shape = history.shape(violation.failingOperation());
        Object partName = part.specification().tailoredTo(history).part(shape);
        this.isDividedBelowKey = !partName.equals(part.specification().part(shape));
        this.scope =
                isDividedBelowKey ? " with the same element" : partName == Nil.NIL ? "" : " on " + Shape.text(partName);
    }

    /** Explains a violation of the result. */
    public static <S> Explanation explain(CheckResult<S> checkResult, PartVerdict.Violation violation) {
        return explain(checkResult, violation, Budget.unlimited());
    }

    /** Returns empty if the explanation takes longer than the limit, and longer than two seconds. */
    public static <S> Optional<Explanation> explain(
            CheckResult<S> checkResult, PartVerdict.Violation violation, Duration timeLimit) {
        Budget time = Budget.forExplanation(timeLimit.toNanos());
        try {
            Explanation explanation = explain(checkResult, violation, time);
            time.requireTimeNow(); // otherwise it may rest on a search that was cut short
            return Optional.of(explanation);
        } catch (Budget.ExhaustedException e) {
            return Optional.empty();
        }
    }

    /** The searches for states and blame would not end on a long queue or stack. Its monitor knows the calls. */
    private static <S> Explanation explain(CheckResult<S> result, PartVerdict.Violation violation, Budget time) {
        SplitHistory<S> split = result.split();
        int[] operations = split.operations(violation.part());
        Optional<Decision> decision = operations.length <= SEARCHED_COLLECTION_MAX
                ? Optional.empty()
                : Monitors.decide(
                        result.history(), split.specification(), operations, split.events(violation.part()), time);
        return decision.orElse(null) instanceof Decision.Refutation refutation
                ? RefutationText.explain(result.history(), refutation)
                : new Explainer<>(result, violation, time).explain();
    }

    private Explanation explain() {
        int rank = part.size() <= EXACT_OPERATIONS_MAX ? firstFailing() : firstFailingNearby();
        int failing = part.returned(rank);
        Optional<Excerpt<S>> excerpt =
                part.specification() instanceof SetModel && part.size() > ViolationText.LISTED_MAX
                        ? WrongElements.of(part, failing)
                        : Optional.empty();
        Window<S> window = excerpt.isPresent() ? excerpt.get().window() : windows.shortestUntil(part.returnAt(failing));
        Window<S> core = window == null
                ? windows.prefix(part.returnAt(failing)).with(List.of(part.until(failing, PartHistory.NEVER)))
                : excerpt.isPresent() ? window : withFailing(CoreMinimizer.minimize(window, part.id(failing)), failing);
        if (part.specification() instanceof RecordedActions
                && (window == null || core.operations().size() > ViolationText.LISTED_MAX)) {
            excerpt = LastSteps.of(part, windows.prefix(part.returnAt(failing)), failing);
            core = excerpt.map(Excerpt::window).orElse(core);
        }
        boolean isCoreKnown = window != null || excerpt.isPresent();
        Blame blame = Blame.find(part, core, failing);
        return new Explanation(
                        history.operation(part.id(failing)),
                        withRealInstants(core.operations()),
                        core.describeStarts(),
                        new ViolationText<>(part, failing, core, blame, scope)
                                .sentences(
                                        isCoreKnown,
                                        possibleStates(failing),
                                        excerpt.map(Excerpt::sentences).orElse(List.of())),
                        isCoreKnown ? core.attempts(ATTEMPTS_MAX, history) : List.of(),
                        core.isRefutedExhaustively())
                .withBlamed(blame.operation());
    }

    /**
     * A window that begins after the call of the failing operation lacks it if it wrote nothing: that it wrote nothing
     * is what makes the others impossible. More operations do not make an order possible, so the window stays a
     * violation.
     */
    private Window<S> withFailing(Window<S> core, int failing) {
        Operation operation = part.until(failing, PartHistory.NEVER);
        List<Operation> operations = new ArrayList<>(core.operations());
        if (operations.stream().anyMatch(each -> each.id() == operation.id())) {
            return core;
        }
        operations.add(operation);
        operations.sort(Comparator.comparingLong(Operation::callNs));
        return core.with(operations);
    }

    /** Returns empty if there are too many operations or states. */
    private Set<S> possibleStates(int failing) {
        // The steps of a drain share its interval, so the time in which a step was open is not known.
        if (part.size() > EXACT_OPERATIONS_MAX || isDividedBelowKey || part.specification() instanceof DrainedQueue) {
            return Set.of();
        }
        Window<S> prefix = windows.prefix(part.returnAt(failing));
        // These models try only one of the effects that an operation without a result may have had.
        boolean omitsStates =
                (part.specification() instanceof FencedLock || part.specification() instanceof UnorderedQueue)
                        && (prefix.operations().stream().anyMatch(operation -> operation.returnNs() == Operation.NEVER)
                                || history.shapes().stream().anyMatch(shape -> shape.outcome() == Outcome.UNKNOWN));
        return omitsStates ? Set.of() : PossibleStates.whileOpen(prefix, part.id(failing));
    }

    private List<Operation> withRealInstants(List<Operation> operations) {
        List<Operation> recorded = new ArrayList<>();
        for (Operation operation : operations) {
            recorded.add(history.operation(operation.id()));
        }
        return recorded;
    }

    /**
     * Returns the rank of the first return up to which no order exists. The search reports such a return, but it knew
     * the results of the operations that were open then; the first one may be earlier or a little later.
     */
    private int firstFailing() {
        int end = part.returnAt(part.returned(reported));
        int low = 0; // all before it are possible
        int high = reported;
        while (high < part.returnCount() - 1 && !isViolation(high)) {
            low = high + 1;
            high = part.callAt(part.returned(high + 1)) < end ? high + 1 : part.returnCount() - 1;
        }
        // Usually it is the reported one, so the search starts there.
        for (int step = 1; low < high; step *= 2) {
            int earlier = Math.max(low, high - step);
            if (isViolation(earlier)) {
                high = earlier;
            } else {
                low = earlier + 1;
                break;
            }
        }
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (isViolation(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return high;
    }

    private boolean isViolation(int rank) {
        return windows.prefix(part.returnAt(part.returned(rank))).isViolation();
    }

    /** Like {@link #firstFailing}, but for the shortest violation around the reported return. */
    private int firstFailingNearby() {
        int end = part.returnAt(part.returned(reported));
        int last = reported;
        while (last < part.returnCount() - 1 && part.callAt(part.returned(last + 1)) < end) {
            last++;
        }
        @Nullable Window<S> window = windows.shortestUntil(part.returnAt(part.returned(last)));
        if (window == null) {
            return reported;
        }
        int low = Math.max(-1, last - 2 * window.operations().size());
        int high = last;
        while (high - low > 1) {
            int middle = (low + high) >>> 1;
            if (window.until(part.returnAt(part.returned(middle))).isViolation()) {
                high = middle;
            } else {
                low = middle;
            }
        }
        return high;
    }
}
