package dev.binnacle.checker.workload;

import dev.binnacle.history.FailedCall;
import dev.binnacle.history.History;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The reads with which a test of eventual consistency ends. If the history marks none as final, a read is final if it
 * follows all additions and is the last call of its client, also among those that have failed.
 */
final class FinalReads {
    private final History history;
    private final int[] positions;
    private final Map<Object, List<FailedCall>> failedByKey;

    FinalReads(History history, int[] positions) {
        this.history = history;
        this.positions = positions;
        this.failedByKey = history.failedReads().stream()
                .filter(call -> call.shape().function().equals("read"))
                .collect(Collectors.groupingBy(call -> call.shape().key()));
    }

    /**
     * The final reads of one key.
     *
     * @param hasFailure whether a read after all additions has failed or has no response
     */
    record OfKey(List<Integer> succeeded, boolean hasFailure) {}

    OfKey of(int[] operations) {
        int lastAddition = -1; // the position of its return, or of its call if it has none
        long lastAdditionNs = Long.MIN_VALUE;
        Map<Integer, Integer> lastOfClient = new HashMap<>();
        for (int operation : operations) {
            Shape shape = history.shape(operation);
            boolean isOk = shape.outcome() == Outcome.OK;
            lastOfClient.put(history.client(operation), operation);
            if (!shape.function().equals("read") && shape.outcome() != Outcome.REFUSED) {
                lastAddition = Math.max(lastAddition, positions[History.eventOf(operation, isOk)]);
                lastAdditionNs =
                        Math.max(lastAdditionNs, isOk ? history.returnNs(operation) : history.callNs(operation));
            }
        }
        boolean hasFailure = false;
        for (FailedCall call :
                failedByKey.getOrDefault(history.shape(operations[0]).key(), List.of())) {
            hasFailure |= call.callNs() > lastAdditionNs;
            lastOfClient.computeIfPresent(
                    call.client(), (client, last) -> call.callNs() > history.callNs(last) ? null : last);
        }
        List<Integer> reads = new ArrayList<>();
        for (int operation : operations) {
            boolean isLast = Objects.equals(lastOfClient.get(history.client(operation)), operation)
                    && positions[History.eventOf(operation, false)] > lastAddition;
            if (history.shape(operation).function().equals("read")
                    && (history.marksFinalReads() ? history.isFinal(operation) : isLast)) {
                if (history.shape(operation).outcome() == Outcome.OK) {
                    reads.add(operation);
                } else {
                    hasFailure = true;
                }
            }
        }
        return new OfKey(reads, hasFailure);
    }
}
