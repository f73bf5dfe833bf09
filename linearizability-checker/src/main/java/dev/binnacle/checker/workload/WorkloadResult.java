package dev.binnacle.checker.workload;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.report.Report;
import java.util.List;

/**
 * What a workload's check found.
 *
 * @param sentences the explanation; lines that start with two blanks are a list
 * @param operations those that contradict each other, the one that is most likely wrong last
 * @param judgedCount for a pass, the number of reads that could have been wrong
 * @param symptoms empty if the operations are the only one
 */
record WorkloadResult(
        Verdict verdict,
        List<String> sentences,
        List<Integer> operations,
        long judgedCount,
        List<Report.Symptom> symptoms) {
    WorkloadResult {
        sentences = List.copyOf(sentences);
        operations = List.copyOf(operations);
    }

    WorkloadResult(Verdict verdict, List<String> sentences, List<Integer> operations, long judgedCount) {
        this(verdict, sentences, operations, judgedCount, List.of());
    }

    WorkloadResult withSymptoms(List<Report.Symptom> all) {
        return new WorkloadResult(verdict, sentences, operations, judgedCount, all);
    }

    static WorkloadResult valid(String sentence, long judgedCount) {
        return new WorkloadResult(Verdict.LINEARIZABLE, List.of(sentence), List.of(), judgedCount);
    }

    static WorkloadResult undecided(String reason) {
        return new WorkloadResult(Verdict.UNDECIDED, List.of("Undecided: " + reason + "."), List.of(), 0);
    }

    static WorkloadResult violation(List<String> sentences, List<Integer> operations) {
        return new WorkloadResult(Verdict.VIOLATION, sentences, operations, 0);
    }
}
