package dev.binnacle.checker.model;

import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import dev.binnacle.history.Steps;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A queue with {@code drain}, which dequeues until the queue is empty and returns the elements. It is not atomic: other
 * operations may take effect between its steps. {@link #expand} replaces each drain by its steps, and this
 * specification keeps the steps of a drain in their order. Those of a drain that returns a set have none.
 */
public record DrainedQueue<S>(Specification<S> queue) implements Specification<DrainedQueue.State<S>> {
    private static final String DRAIN = "drain";

    /** @param stepsDone by drain that has begun and not ended */
    public record State<S>(S elements, Map<Integer, Integer> stepsDone) {}

    /**
     * The argument of a dequeue that stands for a step of a drain.
     *
     * @param count 0 if the drain has no response
     * @param overlaps whether the steps share the interval of the drain, so that real time does not order them
     */
    private record Step(int drain, int number, int count, boolean overlaps) {
        @Override
        public String toString() {
            return count == 0 ? "(a step of a drain)" : "(step " + (number + 1) + " of " + count + " of a drain)";
        }
    }

    private record QueueAction<S>(
            Action<S> action, @Nullable Step step) implements Action<State<S>> {
        @Override
        public @Nullable State<S> apply(State<S> state) {
            if (step != null && state.stepsDone.getOrDefault(step.drain, 0) != step.number) {
                return null;
            }
            S elements = action.apply(state.elements);
            if (elements == null || step == null) {
                return elements == null ? null : new State<>(elements, state.stepsDone);
            }
            Map<Integer, Integer> stepsDone = new HashMap<>(state.stepsDone);
            stepsDone.compute(step.drain, (drain, done) -> step.number + 1 == step.count ? null : step.number + 1);
            return new State<>(elements, stepsDone);
        }
    }

    /** Whether the operation is a drain of a built-in queue, which has no action before it is expanded. */
    public static boolean isDrain(Specification<?> model, Shape shape) {
        return (model instanceof FifoQueue || model instanceof UnorderedQueue)
                && shape.function().equals(DRAIN);
    }

    public static boolean hasDrain(History history) {
        return history.shapes().stream().anyMatch(shape -> shape.function().equals(DRAIN));
    }

    /** Whether an expanded history needs this specification. Otherwise that of the queue is enough. */
    public static boolean hasOverlappingSteps(History expanded) {
        return expanded.shapes().stream().anyMatch(shape -> shape.argument() instanceof Step step && step.overlaps);
    }

    /** Whether the operation is a step of a drain that only its number puts after the one before it. */
    public static boolean followsStep(Shape shape) {
        return shape.argument() instanceof Step step && step.overlaps && step.number > 0;
    }

    /** Whether all such steps among the operations have their results, and come directly after the one before them. */
    public static boolean hasWholeDrains(History history, int[] operations) {
        @Nullable Step previous = null;
        for (int operation : operations) {
            Shape shape = history.shape(operation);
            Step step = shape.argument() instanceof Step each && each.overlaps ? each : null;
            boolean isNext = step != null
                    && (step.number == 0
                            || (previous != null
                                    && previous.drain == step.drain
                                    && previous.number + 1 == step.number));
            if (step != null && (!isNext || shape.outcome() != Outcome.OK)) {
                return false;
            }
            previous = step;
        }
        return true;
    }

    /** Returns the sentences that tell the reader of an explanation what the steps of the history's drains are. */
    public static List<String> describeSteps(History history) {
        List<String> sentences = new ArrayList<>();
        if (hasDrain(history, Outcome.OK)) {
            sentences.add(
                    "A drain counts as one dequeue for each element that it returned, and one that finds the queue empty.");
        }
        if (hasDrain(history, Outcome.UNKNOWN)) {
            sentences.add("A drain without a response counts as one dequeue for each element that nobody received.");
        }
        return sentences;
    }

    private static boolean hasDrain(History history, Outcome outcome) {
        return history.shapes().stream()
                .anyMatch(shape -> shape.function().equals(DRAIN) && shape.outcome() == outcome);
    }

    /**
     * Returns the history with a dequeue for each step of a drain. A drain without a response becomes a dequeue without
     * a response for each element that nobody received.
     */
    public static History expand(History history) {
        Map<Integer, Steps> drains = new HashMap<>();
        Map<Object, Integer> unreceivedCounts = new HashMap<>(); // by key
        for (int position = 0; position < history.eventCount(); position++) {
            int operation = History.operationOf(history.event(position));
            if (History.isReturn(history.event(position))
                    || !history.shape(operation).function().equals(DRAIN)) {
                continue;
            }
            Shape drain = history.shape(operation);
            if (drain.outcome() == Outcome.OK) {
                drains.put(operation, steps(drain, operation, isAlone(history, position)));
            } else {
                int count = drain.outcome() == Outcome.UNKNOWN
                        ? unreceivedCounts.computeIfAbsent(drain.key(), key -> unreceivedCount(history, key))
                        : 0;
                Shape step = new Shape("dequeue", drain.key(), new Step(0, 0, 0, false), Nil.NIL, Outcome.UNKNOWN);
                drains.put(operation, new Steps(Collections.nCopies(count, step), false));
            }
        }
        return Steps.replace(history, drains);
    }

    /** Whether the event is a call and the next one is its return. */
    private static boolean isAlone(History history, int position) {
        return position + 1 < history.eventCount()
                && History.operationOf(history.event(position)) == History.operationOf(history.event(position + 1));
    }

    private static Steps steps(Shape drain, int operation, boolean isAlone) {
        boolean isOrdered = !(drain.result() instanceof Set);
        List<Object> results = new ArrayList<>(elements(drain));
        results.add(Nil.NIL); // the last dequeue found the queue empty
        List<Shape> shapes = IntStream.range(0, results.size())
                .mapToObj(number -> new Shape(
                        "dequeue",
                        drain.key(),
                        new Step(operation, number, results.size(), isOrdered && !isAlone),
                        results.get(number),
                        Outcome.OK))
                .toList();
        return new Steps(shapes, isOrdered && isAlone);
    }

    private static Collection<?> elements(Shape drain) {
        if (drain.result() != Nil.NIL && !(drain.result() instanceof Collection)) {
            throw new IllegalArgumentException("a drain returns a list of elements, not " + drain.result());
        }
        return drain.result() instanceof Collection<?> all ? all : List.of();
    }

    private static int unreceivedCount(History history, Object key) {
        int count = 0;
        for (int operation = 0; operation < history.size(); operation++) {
            Shape shape = history.shape(operation);
            count += !shape.key().equals(key)
                    ? 0
                    : switch (shape.function()) {
                        case "enqueue" -> 1;
                        case DRAIN -> -elements(shape).size();
                        default -> shape.result() == Nil.NIL ? 0 : -1;
                    };
        }
        return Math.max(0, count);
    }

    @Override
    public String name() {
        return queue.name();
    }

    @Override
    public State<S> initial() {
        return new State<>(queue.initial(), Map.of());
    }

    @Override
    public Optional<Action<State<S>>> action(Shape shape) {
        Step step = shape.argument() instanceof Step each && each.overlaps ? each : null;
        return queue.action(shape).map(action -> new QueueAction<>(action, step));
    }

    @Override
    public boolean observes(Shape shape) {
        return shape.outcome() != Outcome.UNKNOWN && !shape.function().equals("enqueue");
    }

    @Override
    public String describe(State<S> state) {
        return queue.describe(state.elements);
    }
}
