package dev.binnacle.checker.workload;

import dev.binnacle.checker.model.MicroOperation;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Shape;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Finds the read of a value that nobody wrote. Nil is the absence of a value, and needs no write. */
final class UnwrittenReads {
    private UnwrittenReads() {}

    static Optional<WorkloadResult> find(
            History history,
            int[] operations,
            Function<Shape, List<MicroOperation>> readsOf,
            Predicate<MicroOperation> isUnwritten) {
        for (int operation : operations) {
            for (MicroOperation read : readsOf.apply(history.shape(operation))) {
                if (read.value() != Nil.NIL && isUnwritten.test(read)) {
                    String sentence = Workload.subject(history, operation) + " read " + Shape.text(read.value())
                            + (read.key() == Nil.NIL ? "" : " from key " + Shape.text(read.key()))
                            + ", which nobody wrote.";
                    return Optional.of(WorkloadResult.violation(List.of(sentence), List.of(operation)));
                }
            }
        }
        return Optional.empty();
    }
}
