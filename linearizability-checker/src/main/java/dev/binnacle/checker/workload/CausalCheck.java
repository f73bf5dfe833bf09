package dev.binnacle.checker.workload;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.model.Values;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Causal consistency of registers (Bouajjani et al. 2017): the operations of a client, and each write and its reads,
 * are in causal order. That order must have no cycle, and no read may return a value that another write has replaced in
 * it. If a value was written more than once, some choice of the write for each read must pass.
 */
final class CausalCheck {

    /** The limit of operations checked, over all choices. */
    private static final long WORK_MAX = 5_000_000;

    private CausalCheck() {}

    static WorkloadResult check(History history, Object initial) {
        Map<List<Object>, List<Integer>> writers = new HashMap<>(); // by key and value
        List<Integer> reads = new ArrayList<>();
        for (int operation = 0; operation < history.size(); operation++) {
            Shape shape = history.shape(operation);
            if (CausalOrder.isWrite(shape) && shape.outcome() != Outcome.REFUSED) {
                writers.computeIfAbsent(version(shape, shape.argument()), each -> new ArrayList<>(1))
                        .add(operation);
            } else if (shape.outcome() == Outcome.OK) {
                reads.add(operation);
            }
        }
        if (reads.isEmpty()) {
            throw Workload.nothingToJudge("read with a result");
        }
        List<List<Integer>> sources = new ArrayList<>();
        for (int read : reads) {
            Shape shape = history.shape(read);
            sources.add(new ArrayList<>(writers.getOrDefault(version(shape, shape.result()), List.of())));
            if (isInitial(Values.canonical(shape.result()), Values.canonical(initial))) {
                sources.get(sources.size() - 1).add(CausalOrder.NONE);
            }
            if (sources.get(sources.size() - 1).isEmpty()) {
                return WorkloadResult.violation(
                        List.of(CausalOrder.describe(history, read) + " returned " + Shape.text(shape.result())
                                + ", which was never written."),
                        List.of(read));
            }
        }
        return tryChoices(history, reads, sources);
    }

    private static List<Object> version(Shape shape, Object value) {
        return List.of(Values.canonical(shape.key()), Values.canonical(value));
    }

    /** Jepsen's causal registers start with 0. */
    private static boolean isInitial(Object value, Object initial) {
        return value == Nil.NIL || value.equals(initial) || (initial == Nil.NIL && value.equals(0L));
    }

    /** Counts through the choices, like an odometer. */
    private static WorkloadResult tryChoices(History history, List<Integer> reads, List<List<Integer>> sources) {
        int[] chosen = new int[reads.size()];
        int[] source = new int[history.size()];
        Arrays.fill(source, CausalOrder.NONE);
        for (long tried = 1; ; tried++) {
            for (int index = 0; index < chosen.length; index++) {
                source[reads.get(index)] = sources.get(index).get(chosen[index]);
            }
            Optional<WorkloadResult> violation = new CausalOrder(history, source).findViolation();
            if (violation.isEmpty()) {
                return WorkloadResult.valid(
                        "Each of the reads, " + reads.size() + " in all, respects the causal order.");
            }
            int digit = 0;
            while (digit < chosen.length
                    && ++chosen[digit] == sources.get(digit).size()) {
                chosen[digit++] = 0;
            }
            if (digit == chosen.length) {
                List<String> sentences = new ArrayList<>(violation.get().sentences());
                if (tried > 1) {
                    sentences.add(
                            "Some values that were read have several possible origins. The sentence above holds for one choice of"
                                    + " the origins, and every other choice fails too.");
                }
                return WorkloadResult.violation(sentences, violation.get().operations());
            }
            if (tried * history.size() > WORK_MAX) {
                return new WorkloadResult(
                        Verdict.UNDECIDED,
                        List.of(
                                "Undecided: no anomaly found that holds for all choices of the writes"
                                        + " that reads saw, and there are too many to try.",
                                "Not excluded: a cycle of the causal order, and a read of a replaced"
                                        + " value. Write each value once."),
                        List.of());
            }
        }
    }
}
