package dev.binnacle.checker.workload;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.explain.EventPlace;
import dev.binnacle.checker.report.HistoryTimeline;
import dev.binnacle.checker.report.Report;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The checks of workloads by name. */
public final class Workload {
    private static final List<String> NAMES =
            List.of("bank", "long-fork", "set-full", "eventual-counter", "monotonic", "causal");

    private Workload() {}

    public static List<String> names() {
        return NAMES;
    }

    /** Returns the name of the check for one of Maelstrom's workloads, and any other name as it is. */
    public static String canonicalName(String name) {
        return switch (name) {
            case "broadcast", "g-set" -> "set-full";
            case "g-counter", "pn-counter" -> "eventual-counter";
            default -> name;
        };
    }

    public static boolean exists(String name) {
        return NAMES.contains(name);
    }

    /**
     * Checks a history that fits the workload's signature. Each key is a workload of its own, except for {@code
     * causal}, whose keys are its registers.
     *
     * @param initial for a bank its total, otherwise the initial value of the registers or the counter
     * @throws IllegalArgumentException if nothing can be judged, or if the operations or the initial value are not
     *     those of the workload
     */
    public static Report check(String name, History history, Object initial, Budget budget) {
        long startNs = System.nanoTime();
        if (initial != Nil.NIL && !name.equals("bank") && !name.equals("causal") && !name.equals("eventual-counter")) {
            throw new IllegalArgumentException("the workload " + name + " has no initial value; leave it out");
        }
        int[] positions = positions(history);
        FinalReads finalReads = new FinalReads(history, positions);
        WorkloadResult result = applyRule(name, history, initial, budget, positions, finalReads);
        if (result.verdict() == Verdict.LINEARIZABLE) {
            result = ShownWrites.findMissing(name, history, finalReads, initial)
                    .map(WorkloadResult::undecided)
                    .orElse(result);
        }
        return new Report(
                        new Report.ReportHeader(
                                history.source().name(),
                                name,
                                result.verdict(),
                                System.nanoTime() - startNs,
                                "as its workload requires"),
                        HistoryTimeline.of(history),
                        result.sentences(),
                        Report.Core.of(result.operations()).withSymptoms(result.symptoms()),
                        Report.Witness.none())
                .withJudgedCount(result.judgedCount())
                .withNotJudged(notJudged(name, history, finalReads));
    }

    private static WorkloadResult applyRule(
            String name, History history, Object initial, Budget budget, int[] positions, FinalReads finalReads) {
        return switch (name) {
            case "bank" ->
                eachKey(
                        history,
                        operations -> BankCheck.check(history, operations, initial),
                        "two reads of all balances; name the total as initial value to judge one");
            case "long-fork" ->
                eachKey(
                        history,
                        operations -> LongForkCheck.check(history, operations, budget),
                        "two transactions that read the same two keys");
            case "set-full" ->
                eachKey(
                        history,
                        operations -> SetFullCheck.check(
                                history,
                                positions,
                                operations,
                                finalReads.of(operations).succeeded()),
                        "read of a set after an add");
            case "eventual-counter" ->
                eachKey(
                        history,
                        operations -> EventualCounterCheck.check(
                                history,
                                positions,
                                operations,
                                finalReads.of(operations).succeeded(),
                                initial,
                                budget),
                        history.marksFinalReads()
                                ? "read marked as final that succeeded"
                                : "final read: one marked :final?, or the last operation of a client after"
                                        + " all additions");
            case "monotonic" ->
                eachKey(
                        history,
                        operations -> MonotonicCheck.check(history, operations, budget),
                        "two reads of numbers");
            case "causal" -> CausalCheck.check(history, initial, budget);
            default -> throw new IllegalArgumentException("no workload '" + name + "'; there are " + NAMES);
        };
    }

    private static List<String> notJudged(String name, History history, FinalReads finalReads) {
        return switch (name) {
            case "bank" ->
                List.of("whether each transfer moved its amount; only the totals and the accounts are compared");
            case "set-full" -> List.of("whether reads before the last one were late, which the model set forbids");
            case "eventual-counter" -> EventualCounterCheck.notJudged(history, finalReads);
            case "monotonic" -> unjudgedValues(history, operations -> MonotonicCheck.judgesValues(history, operations));
            case "long-fork" -> unjudgedValues(history, operations -> LongForkCheck.judgesValues(history, operations));
            case "causal" ->
                history.shapes().stream()
                                .anyMatch(shape ->
                                        List.of("cas", "compare-and-set").contains(shape.function()))
                        ? List.of("the condition of a cas that was refused or has no response")
                        : List.of();
            default -> List.of();
        };
    }

    /** Returns a final read that has succeeded, if the history marks such reads or its format would lose the marks. */
    public static Optional<Integer> findFinalRead(History history) {
        FinalReads finalReads = new FinalReads(history, positions(history));
        return history.operationsByKey().stream()
                .filter(operations ->
                        history.marksFinalReads() || !history.source().keepsFinalMarks())
                .flatMap(operations -> finalReads.of(operations).succeeded().stream())
                .findFirst();
    }

    private static List<String> unjudgedValues(History history, Predicate<int[]> judgesValues) {
        return history.operationsByKey().stream().allMatch(judgesValues)
                ? List.of()
                : List.of("whether the values that were read are those that were written");
    }

    /** Returns the position of each call and return among the events, by {@link History#eventOf}. */
    static int[] positions(History history) {
        int[] positions = new int[2 * history.size()];
        Arrays.fill(positions, Integer.MAX_VALUE);
        for (int position = 0; position < history.eventCount(); position++) {
            positions[history.event(position)] = position;
        }
        return positions;
    }

    /** @param check returns empty if the operations of a key have nothing to judge */
    private static WorkloadResult eachKey(
            History history, Function<int[], Optional<WorkloadResult>> check, String wanted) {
        List<int[]> keys = history.operationsByKey();
        List<WorkloadResult> judged = new ArrayList<>();
        Optional<WorkloadResult> undecided = Optional.empty();
        for (int[] operations : keys) {
            Optional<WorkloadResult> result = check.apply(operations);
            if (result.isPresent() && result.get().verdict() != Verdict.LINEARIZABLE) {
                Object key = history.shape(operations[0]).key();
                Stream<String> title = key == Nil.NIL ? Stream.empty() : Stream.of("On key " + Shape.text(key) + ":");
                WorkloadResult ofKey = new WorkloadResult(
                        result.get().verdict(),
                        Stream.concat(title, result.get().sentences().stream()).toList(),
                        result.get().operations(),
                        0,
                        result.get().symptoms());
                if (ofKey.verdict() == Verdict.VIOLATION) {
                    return ofKey;
                }
                undecided = undecided.or(() -> Optional.of(ofKey));
            }
            result.ifPresent(judged::add);
        }
        if (undecided.isPresent()) {
            return undecided.get();
        }
        if (judged.isEmpty()) {
            throw nothingToJudge(wanted);
        }
        int others = keys.size() - judged.size();
        return keys.size() == 1
                ? judged.get(0)
                : WorkloadResult.valid(
                        "The reads of " + judged.size() + " of " + keys.size() + " keys are correct"
                                + (others == 0 ? "." : "; the other keys have nothing to judge."),
                        judged.stream().mapToLong(WorkloadResult::judgedCount).sum());
    }

    static boolean isOk(History history, int operation, String function) {
        return history.shape(operation).outcome() == Outcome.OK
                && history.shape(operation).function().equals(function);
    }

    /** Names a client and the place of its call. */
    static String subject(History history, int operation) {
        return history.clientName(operation) + " (" + EventPlace.interval(history, operation, false) + ")";
    }

    static IllegalArgumentException nothingToJudge(String wanted) {
        return new IllegalArgumentException("nothing can be judged: the history has no " + wanted);
    }
}
