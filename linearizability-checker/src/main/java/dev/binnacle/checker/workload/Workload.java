package dev.binnacle.checker.workload;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.explain.EventPlace;
import dev.binnacle.checker.report.HistoryTimeline;
import dev.binnacle.checker.report.Report;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The checks of workloads by name. */
public final class Workload {
    private static final List<String> NAMES = List.of("bank", "long-fork", "set-full", "monotonic", "causal");

    private Workload() {}

    public static List<String> names() {
        return NAMES;
    }

    public static boolean exists(String name) {
        return NAMES.contains(name);
    }

    /**
     * Checks a history. Each key is a workload of its own, except for {@code causal}, whose keys are its registers.
     *
     * @param initial for a bank its total, for {@code causal} the initial value of the registers
     * @throws IllegalArgumentException if nothing can be judged, or if the operations or the initial value are not
     *     those of the workload
     */
    public static Report check(String name, History history, Object initial) {
        long startNs = System.nanoTime();
        if (initial != Nil.NIL && !name.equals("bank") && !name.equals("causal")) {
            throw new IllegalArgumentException("the workload " + name + " has no initial value; leave it out");
        }
        WorkloadResult result = switch (name) {
            case "bank" ->
                eachKey(
                        known(name, history, BankCheck.FUNCTIONS),
                        operations -> BankCheck.check(history, operations, initial),
                        "two reads of all balances; name the total as initial value to judge one");
            case "long-fork" ->
                eachKey(
                        known(name, history, LongForkCheck.FUNCTIONS),
                        operations -> LongForkCheck.check(history, operations),
                        "two transactions that read the same two keys");
            case "set-full" ->
                eachKey(
                        known(name, history, SetFullCheck.FUNCTIONS),
                        operations -> SetFullCheck.check(history, operations),
                        "read of a set after an add");
            case "monotonic" ->
                eachKey(
                        known(name, history, MonotonicCheck.FUNCTIONS),
                        operations -> MonotonicCheck.check(history, operations),
                        "two reads of numbers");
            case "causal" -> CausalCheck.check(known(name, history, CausalCheck.FUNCTIONS), initial);
            default -> throw new IllegalArgumentException("no workload '" + name + "'; there are " + NAMES);
        };
        return new Report(
                new Report.ReportHeader(
                        history.source().name(),
                        name,
                        result.verdict(),
                        System.nanoTime() - startNs,
                        "as its workload requires"),
                HistoryTimeline.of(history),
                result.sentences(),
                Report.Core.of(result.operations()),
                Report.Witness.none());
    }

    private static History known(String name, History history, List<String> functions) {
        for (Shape shape : history.shapes()) {
            if (!functions.contains(shape.function())) {
                throw new IllegalArgumentException("the workload " + name + " has no function '" + shape.function()
                        + "'; it has " + String.join(", ", functions));
            }
        }
        return history;
    }

    /** @param check returns empty if the operations of a key have nothing to judge */
    private static WorkloadResult eachKey(
            History history, Function<int[], Optional<WorkloadResult>> check, String wanted) {
        List<int[]> keys = history.operationsByKey();
        List<WorkloadResult> judged = new ArrayList<>();
        for (int[] operations : keys) {
            Optional<WorkloadResult> result = check.apply(operations);
            if (result.isPresent() && result.get().verdict() == Verdict.VIOLATION) {
                Object key = history.shape(operations[0]).key();
                Stream<String> title = key == Nil.NIL ? Stream.empty() : Stream.of("On key " + key + ":");
                return WorkloadResult.violation(
                        Stream.concat(title, result.get().sentences().stream()).toList(),
                        result.get().operations());
            }
            result.ifPresent(judged::add);
        }
        if (judged.isEmpty()) {
            throw nothingToJudge(wanted);
        }
        int others = keys.size() - judged.size();
        return keys.size() == 1
                ? judged.get(0)
                : WorkloadResult.valid("The reads of " + judged.size() + " of " + keys.size() + " keys are correct"
                        + (others == 0 ? "." : "; the other keys have nothing to judge."));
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
