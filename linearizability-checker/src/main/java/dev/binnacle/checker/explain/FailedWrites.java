package dev.binnacle.checker.explain;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.model.Guarded;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.parallel.ParallelCheck;
import dev.binnacle.history.FailedCall;
import dev.binnacle.history.History;
import dev.binnacle.history.HistoryBuilder;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Operation;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the write whose value an operation has seen although the write is reported as failed or refused. It names one
 * only if an unknown outcome in place of the failure can make that operation possible.
 */
final class FailedWrites<S> {
    private static final int CANDIDATES_MAX = 8;
    private static final long STEPS_MIN = 200_000;
    private static final long STEPS_PER_OPERATION = 20;
    private static final int DROPPED = -1;

    private final PartHistory<S> part;
    private final Specification<S> specification;
    private final Operation observer;

    /** @param isEnough false if other failed calls must have taken effect too */
    record Suspect(FailedCall call, boolean isEnough) {}

    /** @param index in the part, or {@link #DROPPED} if the history does not have the call as an operation */
    private record Failure(FailedCall call, int index) {}

    FailedWrites(PartHistory<S> part, Operation observer) {
        this.part = part;
        this.specification = part.specification();
        this.observer = observer;
    }

    /** The newest one that would have led to this state. */
    Optional<Suspect> leadingTo(S state) {
        return newest(shape ->
                specification.action(shape).orElse(null) instanceof Guarded<S> rule && state.equals(rule.next()));
    }

    /** The newest one whose argument the observer has returned, alone or as an element, and no other call has. */
    Optional<Suspect> ofReturnedValue() {
        Object result = observer.shape().result();
        Set<Object> unexplained = new HashSet<>(result instanceof Collection<?> elements ? elements : List.of(result));
        for (int index = 0; index < part.size(); index++) {
            unexplained.remove(part.history().shape(part.id(index)).argument());
        }
        return newest(shape -> unexplained.contains(shape.argument()));
    }

    private Optional<Suspect> newest(Predicate<Shape> explains) {
        List<Failure> all = failures();
        List<Failure> candidates = candidates(all.stream()
                .filter(failure -> matches(failure.call.shape(), explains))
                .toList());
        for (Failure each : candidates) {
            if (verdictIfUnknown(List.of(each)) != Verdict.VIOLATION) {
                return Optional.of(new Suspect(each.call, true));
            }
        }
        if (candidates.isEmpty() || verdictIfUnknown(all) != Verdict.LINEARIZABLE) {
            return Optional.empty();
        }
        for (Failure each : candidates) {
            Shape shape = each.call.shape();
            List<Failure> others = all.stream()
                    .filter(other -> !other.call.shape().equals(shape))
                    .toList();
            if (verdictIfUnknown(others) == Verdict.VIOLATION) {
                return Optional.of(new Suspect(each.call, false));
            }
        }
        return Optional.empty();
    }

    /** The newest calls are the most plausible ones, and the oldest of equal calls has had the most chances. */
    private static List<Failure> candidates(List<Failure> newestFirst) {
        Map<Shape, Failure> oldest = new LinkedHashMap<>();
        newestFirst.forEach(each -> oldest.put(each.call.shape(), each));
        return Stream.concat(
                        newestFirst.stream().limit(CANDIDATES_MAX),
                        oldest.values().stream().limit(CANDIDATES_MAX))
                .distinct()
                .toList();
    }

    /** Those on the object of the observer that were called before it returned, newest first. */
    private List<Failure> failures() {
        History history = part.history();
        List<Failure> failures = new ArrayList<>();
        history.failedCalls().forEach(call -> failures.add(new Failure(call, DROPPED)));
        for (int index = 0; index < part.size(); index++) {
            int id = part.id(index);
            if (id != observer.id() && history.shape(id).outcome() == Outcome.REFUSED) {
                var call = new FailedCall(
                        history.client(id), history.callNs(id), history.line(id, false), history.shape(id));
                failures.add(new Failure(call, index));
            }
        }
        return failures.stream()
                .filter(each -> each.call.callNs() <= observer.returnNs() && matches(each.call.shape(), shape -> true))
                .sorted(Comparator.comparingLong((Failure each) -> each.call.callNs())
                        .reversed())
                .toList();
    }

    /** Checks what was known when the observer returned, as if these calls had no outcome. */
    private Verdict verdictIfUnknown(List<Failure> failures) {
        History history = part.history();
        int end = part.returnAtOf(observer.id());
        Set<Integer> replaced = new HashSet<>();
        HistoryBuilder builder = new HistoryBuilder();
        for (Failure each : failures) {
            replaced.add(each.index);
            long position = each.index == DROPPED ? positionOf(each.call) : part.callAt(each.index);
            Shape unknown = withOutcome(each.call.shape(), Outcome.UNKNOWN);
            builder.add(each.call.client(), position, Operation.NEVER, unknown);
        }
        for (int index = 0; index < part.size() && part.callAt(index) < end; index++) {
            if (!replaced.contains(index)) {
                Operation known = part.until(index, end);
                builder.add(known.client(), known.callNs(), known.returnNs(), known.shape());
            }
        }
        long steps = STEPS_MIN + STEPS_PER_OPERATION * builder.size();
        try {
            return ParallelCheck.verdict(builder.build(history.source()), specification, steps, part.time());
        } catch (IllegalArgumentException e) {
            return Verdict.UNDECIDED; // the model has never had to accept these calls
        }
    }

    /** The position of the first event that is not before the call. */
    private int positionOf(FailedCall call) {
        History history = part.history();
        int low = 0;
        int high = history.eventCount();
        while (low < high) {
            int middle = (low + high) >>> 1;
            int event = history.event(middle);
            int operation = History.operationOf(event);
            if ((History.isReturn(event) ? history.returnNs(operation) : history.callNs(operation)) < call.callNs()) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static Shape withOutcome(Shape call, Outcome outcome) {
        return new Shape(call.function().toLowerCase(Locale.ROOT), call.key(), call.argument(), Nil.NIL, outcome);
    }

    private boolean matches(Shape call, Predicate<Shape> explains) {
        Shape succeeded = withOutcome(call, Outcome.OK);
        try {
            return specification.part(succeeded).equals(specification.part(observer.shape()))
                    && explains.test(succeeded);
        } catch (RuntimeException e) {
            return false; // the model has never had to accept this call
        }
    }
}
