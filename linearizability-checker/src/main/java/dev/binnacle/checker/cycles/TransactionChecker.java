package dev.binnacle.checker.cycles;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.model.Values;
import dev.binnacle.checker.report.Report;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.History;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Checks transactions on lists or registers against a consistency model. Anomalies that the reads show directly or by a
 * cycle are named as in Elle. If the model forbids none of them, {@link OrderSearch} decides: a history passes only
 * with an order of its versions in which the model holds. Independent keys are checked one by one.
 */
public final class TransactionChecker {
    private final long startNs = System.nanoTime();
    private final History history;
    private final boolean isList;
    private final Budget budget;
    private final Object initial;
    private final ConsistencyModel required;
    private final List<List<RecordedTransaction>> parts = new ArrayList<>();
    private final List<RepeatedValues> repeatedValues = new ArrayList<>(); // by part

    /**
     * @param isList whether the keys hold lists and not registers
     * @param initial the value that registers start with
     * @throws IllegalArgumentException if an operation is no such transaction
     * @throws Budget.ExhaustedException if the time runs out
     */
    public TransactionChecker(
            History history, boolean isList, Object initial, ConsistencyModel required, Budget budget) {
        this.budget = budget;
        this.history = history;
        this.isList = isList;
        this.initial = Values.canonical(initial);
        this.required = required;
        List<RecordedTransaction> all = RecordedTransaction.allOf(history, isList);
        for (int[] operations : history.operationsByKey()) {
            List<RecordedTransaction> part =
                    Arrays.stream(operations).mapToObj(all::get).toList();
            parts.add(part);
            repeatedValues.add(new RepeatedValues(
                    part, isList, this.initial, required != ConsistencyModel.READ_UNCOMMITTED, budget));
        }
    }

    /** Returns the number of places at which a read shows a value that has more than one possible writer. */
    public int ambiguousReadCount() {
        return repeatedValues.stream().mapToInt(RepeatedValues::choiceCount).sum();
    }

    public Report check() {
        ModelCheck check = new ModelCheck(isList, initial, required, budget);
        TransactionReport report = new TransactionReport(history, required, ambiguousReadCount() > 0);
        for (int index = 0; index < parts.size(); index++) {
            List<RecordedTransaction> part = parts.get(index);
            Findings findings;
            try {
                findings = check.check(repeatedValues.get(index));
            } catch (Budget.ExhaustedException e) {
                findings = Findings.withoutOrder(Verdict.UNDECIDED, List.of(), false);
            }
            boolean isSerial =
                    findings.verdict() == Verdict.LINEARIZABLE && required.implies(ConsistencyModel.SERIALIZABLE);
            boolean isStrict = required == ConsistencyModel.STRICT_SERIALIZABLE;
            if (isSerial && !SerialReplay.accepts(part, findings.order(), isList, initial, isStrict)) {
                report.rejectWitness();
            }
            report.add(part, findings);
        }
        return report.build(isList ? "list-append" : "multi-register", System.nanoTime() - startNs);
    }
}
