package dev.binnacle.checker.workload;

import dev.binnacle.checker.Verdict;
import java.util.List;

/**
 * What a workload's check found.
 *
 * @param sentences the explanation; lines that start with two blanks are a list
 * @param operations those that contradict each other, the one that is most likely wrong last
 */
record WorkloadResult(Verdict verdict, List<String> sentences, List<Integer> operations) {
    WorkloadResult {
        sentences = List.copyOf(sentences);
        operations = List.copyOf(operations);
    }

    static WorkloadResult valid(String sentence) {
        return new WorkloadResult(Verdict.LINEARIZABLE, List.of(sentence), List.of());
    }

    static WorkloadResult violation(List<String> sentences, List<Integer> operations) {
        return new WorkloadResult(Verdict.VIOLATION, sentences, operations);
    }
}
