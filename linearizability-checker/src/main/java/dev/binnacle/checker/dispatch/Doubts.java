package dev.binnacle.checker.dispatch;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.WitnessVerifier;
import dev.binnacle.checker.explain.EventPlace;
import dev.binnacle.checker.model.OwnModels;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.report.Report;
import dev.binnacle.checker.signature.Signature;
import dev.binnacle.checker.signature.Signatures;
import dev.binnacle.history.History;
import dev.binnacle.history.HistoryBuilder;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds what a check that passed has left out, although it was recorded and could change the verdict. Where that can be
 * given a meaning, the history is checked again with it. What remains makes the verdict undecided, and names a remedy.
 */
final class Doubts {
    private Doubts() {}

    static Report apply(Report passed, List<String> doubts) {
        if (doubts.isEmpty()) {
            return passed;
        }
        Report.ReportHeader header = passed.header();
        return new Report(
                        new Report.ReportHeader(
                                header.title(),
                                header.model(),
                                Verdict.UNDECIDED,
                                header.checkNs(),
                                header.guarantee()),
                        passed.timeline(),
                        doubts.stream()
                                .map(doubt -> "Undecided: " + doubt + ".")
                                .toList(),
                        Report.Core.none(),
                        Report.Witness.none())
                .withNotJudged(passed.notJudged());
    }

    /** Returns the doubts of the reader, and that about times which contradict the order of the events. */
    static List<String> ofRecording(History history, Function<History, Verdict> check) {
        List<String> doubts = new ArrayList<>(history.source().notes().doubts());
        int late = doubts.isEmpty() ? firstReturnOutOfOrder(history) : -1;
        if (late >= 0 && !passes(() -> check.apply(inOrderOfTimes(history)))) {
            doubts.add("the history passes in the order of its events, but not in that of their times. The return "
                    + EventPlace.of(history, late, true) + " has an earlier time than a call before it. Sort the events"
                    + " by time, or leave out the times if they are not of one clock");
        }
        return doubts;
    }

    private static int firstReturnOutOfOrder(History history) {
        int found = -1;
        long latestCallNs = Long.MIN_VALUE;
        for (int position = 0; history.source().hasClock() && position < history.eventCount(); position++) {
            int operation = History.operationOf(history.event(position));
            if (!History.isReturn(history.event(position))) {
                latestCallNs = Math.max(latestCallNs, history.callNs(operation));
            } else if (history.returnNs(operation) < history.callNs(operation)) {
                return -1; // these are no times of one clock
            } else if (found < 0 && history.returnNs(operation) < latestCallNs) {
                found = operation;
            }
        }
        return found;
    }

    private static History inOrderOfTimes(History history) {
        HistoryBuilder builder = new HistoryBuilder();
        for (int operation = 0; operation < history.size(); operation++) {
            builder.add(
                    history.client(operation),
                    history.callNs(operation),
                    history.returnNs(operation),
                    history.shape(operation));
            if (history.marksFinalReads()) {
                builder.markFinal(history.isFinal(operation) ? operation : -1);
            }
        }
        return builder.build(history.source());
    }

    /** Returns the doubts about keys, arguments and results that a built-in model does not relate to its state. */
    static List<String> ofModel(
            History history,
            Specification<?> model,
            Report passed,
            BiFunction<History, Specification<?>, Verdict> check) {
        List<String> doubts = new ArrayList<>();
        Specification<?> judged = model; // with the meaning of the results of writes, if they have one
        if (!OwnModels.isOwn(model) && Signatures.names().contains(model.name())) {
            Signature signature = Signatures.of(model.name());
            ofKeys(history).ifPresent(doubts::add);
            ofValues(history, signature).ifPresent(doubts::add);
            ofArguments(history, signature, other -> check.apply(other, model)).ifPresent(doubts::add);
            List<Shape> writes = writesWithResults(history, signature);
            if (!writes.isEmpty()) {
                Optional<Specification<?>> reading =
                        findReading(history, model, writes, passed, other -> check.apply(history, other));
                doubts.addAll(reading.isPresent() ? List.of() : List.of(ofResults(history, signature)));
                judged = reading.orElse(model);
            }
        }
        if (doubts.isEmpty() && history.source().notes().doubts().isEmpty()) { // these may be why nothing is shown
            StoredWrites.findMissing(history, judged)
                    .or(() -> UnseenWrites.find(history, model))
                    .ifPresent(doubts::add);
        }
        return doubts;
    }

    static Optional<String> ofKeys(History history) {
        int keyless = first(history, shape -> shape.key() == Nil.NIL && shape.outcome() == Outcome.OK);
        return keyless < 0 || first(history, shape -> shape.key() != Nil.NIL) < 0
                ? Optional.empty()
                : Optional.of(quote(history, keyless) + " has no key, but other operations have one, so it was not"
                        + " compared with them. Give each operation the key of its object");
    }

    /** A recorder that has lost or misnamed the values leaves writes of nil and reads of nil, which always agree. */
    private static Optional<String> ofValues(History history, Signature signature) {
        boolean hasValue = history.shapes().stream().anyMatch(shape -> shape.argument() != Nil.NIL);
        int write = hasValue ? -1 : first(history, signature::takesValue);
        return write < 0
                ? Optional.empty()
                : Optional.of("the history passes, but neither " + quote(history, write)
                        + " nor any other write has a value. Record it in the field value");
    }

    private static Optional<String> ofArguments(
            History history, Signature signature, Function<History, Verdict> check) {
        if (first(history, shape -> !signature.hasUnusedArgument(shape)) >= 0 || history.size() == 0) {
            return Optional.empty(); // an argument that some calls lack names no object
        }
        int[] all = IntStream.range(0, history.size()).toArray();
        Shape[] keyed = IntStream.of(all)
                .mapToObj(history::shape)
                .map(shape -> new Shape(
                        shape.function(),
                        List.of(shape.key(), shape.argument()),
                        Nil.NIL,
                        shape.result(),
                        shape.outcome()))
                .toArray(Shape[]::new);
        return passes(() -> check.apply(history.replace(all, keyed)))
                ? Optional.empty()
                : Optional.of(
                        "the history passes only if arguments such as that of " + quote(history, 0)
                                + " name neither an object nor its owner. Record them as keys if they do, or else leave them out");
    }

    /** Returns the writes whose results say more than that they have succeeded. */
    private static List<Shape> writesWithResults(History history, Signature signature) {
        List<Shape> unused = history.shapes().stream()
                .filter(shape -> shape.outcome() == Outcome.OK && signature.hasUnusedResult(shape))
                .toList();
        return unused.isEmpty() || !showsState(signature) || isOneWord(history, unused) ? List.of() : unused;
    }

    /** Returns the model with a meaning of these results under which the history passes. */
    private static <S> Optional<Specification<?>> findReading(
            History history,
            Specification<S> model,
            List<Shape> writes,
            Report passed,
            Function<Specification<?>, Verdict> check) {
        Set<String> functions = writes.stream().map(Shape::function).collect(Collectors.toSet());
        List<Specification<?>> readings = new ArrayList<>();
        for (ResultReading.Meaning meaning : ResultReading.Meaning.values()) {
            readings.add(new ResultReading<>(model, functions, meaning));
        }
        int[] positions = passed.witness().get().positions();
        return readings.stream()
                .filter(reading -> replays(history, reading, positions))
                .findFirst()
                .or(() -> readings.stream()
                        .filter(reading -> passes(() -> check.apply(reading)))
                        .findFirst());
    }

    private static String ofResults(History history, Signature signature) {
        int example =
                Math.max(0, first(history, shape -> shape.outcome() == Outcome.OK && signature.hasUnusedResult(shape)));
        return "the history passes only without the results of writes, such as " + quote(history, example)
                + ". No order was found in which they are the value before or after the write, the new size,"
                + " or whether a set has changed. If they are meant so, the system may be wrong. Otherwise leave"
                + " them out, or judge them with a model of your own";
    }

    /** The state of a lock or a lease is no value, so a result such as a token says nothing about it. */
    static boolean showsState(Signature signature) {
        return !List.of("mutex", "fenced-lock", "lease").contains(signature.name());
    }

    /** Whether all results are one acknowledgement, such as {@code STORED}, that is no value of the object. */
    private static boolean isOneWord(History history, List<Shape> writes) {
        Object word = writes.get(0).result();
        return word instanceof String
                && !word.equals(history.source().initial())
                && writes.stream().allMatch(shape -> shape.result().equals(word))
                && history.shapes().stream().noneMatch(shape -> shape.argument().equals(word));
    }

    /** Whether the order that was found fits this model too. */
    private static boolean replays(History history, Specification<?> model, int[] positions) {
        if (positions.length != history.size()
                || first(history, shape -> shape.function().equals("drain")) >= 0) {
            return false;
        }
        Map<Object, IntStream.Builder> orders = new HashMap<>();
        IntStream.range(0, positions.length)
                .filter(operation -> positions[operation] >= 0)
                .boxed()
                .sorted(Comparator.comparingInt(operation -> positions[operation]))
                .forEach(operation -> orders.computeIfAbsent(
                                model.part(history.shape(operation)), each -> IntStream.builder())
                        .add(operation));
        WitnessVerifier<?> verifier = new WitnessVerifier<>(history, model);
        return orders.values().stream()
                        .allMatch(order -> verifier.acceptsOrder(order.build().toArray()))
                && verifier.isComplete();
    }

    private static boolean passes(Supplier<Verdict> check) {
        try {
            return check.get() == Verdict.LINEARIZABLE;
        } catch (IllegalArgumentException e) {
            return false; // with this meaning, the history does not even fit the model
        }
    }

    private static int first(History history, Predicate<Shape> test) {
        for (int operation = 0; operation < history.size(); operation++) {
            if (test.test(history.shape(operation))) {
                return operation;
            }
        }
        return -1;
    }

    static String quote(History history, int operation) {
        return "'" + Signature.shorten(history.shape(operation).describe()) + "' ("
                + EventPlace.interval(history, operation, false) + ")";
    }
}
