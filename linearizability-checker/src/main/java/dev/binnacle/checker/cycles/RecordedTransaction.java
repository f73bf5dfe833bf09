package dev.binnacle.checker.cycles;

import dev.binnacle.checker.model.MicroOperation;
import dev.binnacle.history.History;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A transaction of a history. Only one that committed for certain has its reads.
 *
 * @param callAt the position of its call among the events
 * @param returnAt the position of its return, {@link #NEVER} without one
 */
record RecordedTransaction(
        int operation, int client, int callAt, int returnAt, Outcome outcome, List<MicroOperation> steps) {
    static final int NEVER = Integer.MAX_VALUE;

    /** Returns all transactions of a history, in the order of calls. */
    static List<RecordedTransaction> allOf(History history, boolean isList) {
        int[] callAt = new int[history.size()];
        int[] returnAt = new int[history.size()];
        Arrays.fill(returnAt, NEVER);
        for (int position = 0; position < history.eventCount(); position++) {
            int event = history.event(position);
            (History.isReturn(event) ? returnAt : callAt)[History.operationOf(event)] = position;
        }
        boolean hasSessions = history.firstCallOfBusyClient() < 0; // otherwise only real time orders transactions
        List<RecordedTransaction> all = new ArrayList<>(history.size());
        for (int operation = 0; operation < history.size(); operation++) {
            Shape shape = history.shape(operation);
            List<MicroOperation> steps = new ArrayList<>(MicroOperation.of(shape, isList));
            steps.removeIf(step -> step.isRead() && shape.outcome() != Outcome.OK);
            all.add(new RecordedTransaction(
                    operation,
                    hasSessions ? history.client(operation) : operation,
                    callAt[operation],
                    returnAt[operation],
                    shape.outcome(),
                    steps));
        }
        return all;
    }

    RecordedTransaction with(List<MicroOperation> others) {
        return new RecordedTransaction(operation, client, callAt, returnAt, outcome, others);
    }

    RecordedTransaction withOwnClient() {
        return new RecordedTransaction(operation, operation, callAt, returnAt, outcome, steps);
    }

    boolean isOk() {
        return outcome == Outcome.OK;
    }

    /** Whether it certainly did not happen. */
    boolean hasFailed() {
        return outcome == Outcome.REFUSED;
    }
}
