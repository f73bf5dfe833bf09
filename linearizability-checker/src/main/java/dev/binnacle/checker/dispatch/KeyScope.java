package dev.binnacle.checker.dispatch;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.CheckResult;
import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.WitnessVerifier;
import dev.binnacle.checker.model.Action;
import dev.binnacle.checker.model.OwnModels;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.parallel.ParallelCheck;
import dev.binnacle.checker.search.PartVerdict;
import dev.binnacle.checker.search.SplitHistory;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides whether the keys of a user's model are objects of their own, if the model does not say so by {@link
 * Specification#part}. A model of a register ignores the key, and needs a state for each one. A model of a map uses the
 * key, or has operations without one, and must see all operations.
 */
public final class KeyScope {
    private static final long SHORT_SEARCH_NS_MAX = 3_000_000_000L;

    private KeyScope() {}

    private record Undivided<S>(Specification<S> divided) implements Specification<S> {
        @Override
        public String name() {
            return divided.name();
        }

        @Override
        public S initial() {
            return divided.initial();
        }

        @Override
        public Optional<Action<S>> action(Shape shape) {
            return divided.action(shape);
        }

        @Override
        public Object part(Shape shape) {
            return WHOLE;
        }

        @Override
        public Object removableGroup(Shape shape) {
            return divided.removableGroup(shape);
        }

        @Override
        public String describe(S state) {
            return divided.describe(state);
        }
    }

    /** Returns the specification, or one with a single state for all keys. */
    public static <S> Specification<S> of(History history, Specification<S> specification) {
        List<Object> keys = undeclaredKeys(history, specification);
        return keys.size() > 1 && sharesState(history, specification, keys)
                ? new Undivided<>(specification)
                : specification;
    }

    /** Searches a shared state key by key first, which is quicker, and keeps the order if it replays as a whole. */
    static <S> CheckResult<S> check(History history, Specification<S> specification, CheckOptions options) {
        long startNs = System.nanoTime();
        if (!(of(history, specification) instanceof Undivided<S> whole)) {
            return ParallelCheck.check(history, specification, options);
        }
        Duration half = Duration.ofNanos(options.timeLimitNs() / 2);
        CheckResult<S> byKey = ParallelCheck.check(history, specification, options.withTimeLimit(half));
        int[] order = byKey.isValid() ? merge(byKey) : new int[0];
        if (byKey.isValid() && new WitnessVerifier<>(history, whole).acceptsOrder(order)) {
            List<PartVerdict> parts = List.of(new PartVerdict.Linearizable(0, order));
            return new CheckResult<>(
                    history, whole, SplitHistory.of(history, whole), parts, "", System.nanoTime() - startNs);
        }
        Duration brief = Duration.ofNanos(Math.min(SHORT_SEARCH_NS_MAX, half.toNanos()));
        if (byKey.violation().isPresent()
                && seemsIndependent(
                        history, specification, byKey.violation().get().failingOperation())
                && !ParallelCheck.check(history, whole, options.withTimeLimit(brief))
                        .isValid()) {
            return byKey;
        }
        Duration left = Duration.ofNanos(Math.max(0, options.timeLimitNs() - (System.nanoTime() - startNs)));
        CheckResult<S> result = ParallelCheck.check(history, whole, options.withTimeLimit(left));
        List<PartVerdict> parts = result.undecided()
                .<List<PartVerdict>>map(
                        part -> List.of(new PartVerdict.Undecided(0, advice(part, byKey), part.reached())))
                .orElse(result.parts());
        return new CheckResult<>(history, whole, result.split(), parts, result.cause(), System.nanoTime() - startNs);
    }

    /**
     * Whether no operation shows an effect of one key on another: in a run of all of them, each is possible in the
     * shared state exactly if it is in the state of its key, and so is the failing one after each. A search of the
     * shared state rarely ends if operations lack a response, so this decides violations, but never a pass.
     */
    private static <S> boolean seemsIndependent(History history, Specification<S> specification, int failing) {
        Shape failed = history.shape(failing);
        Map<Object, S> states = new HashMap<>();
        S shared = specification.initial();
        for (int operation = 0; operation < history.size(); operation++) {
            Shape shape = history.shape(operation);
            S own = states.getOrDefault(shape.key(), specification.initial());
            Optional<S> nextOwn = apply(specification, shape, own);
            Optional<S> nextShared = apply(specification, shape, shared);
            states.put(shape.key(), nextOwn.orElse(own));
            shared = nextShared.orElse(shared);
            S ofFailed = states.getOrDefault(failed.key(), specification.initial());
            if (shape.key() == Nil.NIL
                    || nextOwn.isPresent() != nextShared.isPresent()
                    || apply(specification, failed, ofFailed).isPresent()
                            != apply(specification, failed, shared).isPresent()) {
                return false;
            }
        }
        return true;
    }

    private static String advice(PartVerdict.Undecided whole, CheckResult<?> byKey) {
        return whole.cause() + ". All keys share one state in this model"
                + (byKey.verdict() == Verdict.VIOLATION ? "; taken one by one, they have a violation" : "")
                + ". If they are independent, let its method part return the key";
    }

    /** Each operation takes effect at its call, or with its predecessor on the key if that is later. */
    private static int[] merge(CheckResult<?> byKey) {
        int[] instant = new int[byKey.history().size()]; // operations are numbered in the order of their calls
        List<Integer> all = new ArrayList<>();
        for (PartVerdict part : byKey.parts()) {
            int latest = 0;
            for (int operation : ((PartVerdict.Linearizable) part).order()) {
                latest = Math.max(latest, operation);
                instant[operation] = latest;
                all.add(operation);
            }
        }
        all.sort(Comparator.comparingInt(operation -> instant[operation]));
        return all.stream().mapToInt(Integer::intValue).toArray();
    }

    static List<String> notJudged(History history, Specification<?> specification) {
        return undeclaredKeys(history, specification).size() < 2 || of(history, specification) instanceof Undivided
                ? List.of()
                : List.of("how keys affect each other; the model does not use the key, so each is checked on its own");
    }

    /** Returns up to three different keys; none if the model says how it is divided. */
    private static List<Object> undeclaredKeys(History history, Specification<?> specification) {
        try {
            boolean isDeclared = !OwnModels.isOwn(specification)
                    || specification.getClass().getMethod("part", Shape.class).getDeclaringClass()
                            != Specification.class;
            return isDeclared
                    ? List.of()
                    : history.shapes().stream()
                            .map(Shape::key)
                            .distinct()
                            .limit(3)
                            .toList();
        } catch (NoSuchMethodException e) {
            throw new LinkageError("every specification has the method part", e);
        }
    }

    /** Runs the operations in the order of their calls, each with its own key and with another one. */
    private static <S> boolean sharesState(History history, Specification<S> specification, List<Object> keys) {
        if (history.shapes().stream().anyMatch(shape -> shape.key() == Nil.NIL && shape.outcome() != Outcome.UNKNOWN)) {
            return true;
        }
        Map<Object, S> states = new HashMap<>();
        for (int operation = 0; operation < history.size(); operation++) {
            Shape shape = history.shape(operation);
            Object otherKey = keys.stream()
                    .filter(key -> key != Nil.NIL && !key.equals(shape.key()))
                    .findFirst()
                    .orElse(Nil.NIL);
            S state = states.getOrDefault(shape.key(), specification.initial());
            Shape moved = new Shape(shape.function(), otherKey, shape.argument(), shape.result(), shape.outcome());
            Optional<S> next = apply(specification, shape, state);
            if (!Objects.equals(next, apply(specification, moved, state))) {
                return true;
            }
            states.put(shape.key(), next.orElse(state));
        }
        return false;
    }

    private static <S> Optional<S> apply(Specification<S> specification, Shape shape, S state) {
        try {
            return specification.action(shape).map(action -> action.apply(state));
        } catch (RuntimeException e) {
            return Optional.empty(); // the search reports it, if it happens with the recorded key
        }
    }
}
