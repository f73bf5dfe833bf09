package dev.binnacle.checker.fastpath;

import dev.binnacle.checker.compiled.CompiledHistory;
import dev.binnacle.checker.search.PartVerdict;
import dev.binnacle.history.History;
import java.util.Arrays;
import java.util.Optional;

/**
 * Finds reads without a source, in one pass over the events of all parts. An operation that returned violates
 * linearizability if it requires a state that no earlier call can have written, or one that was overwritten for certain
 * before the operation was called. The latter holds if another write was called after all possible writers of the state
 * had returned, and itself returned before the call. Shapes after the first violation are not compiled.
 */
final class UnsourcedReadCheck {
    private static final int NEVER = -1; // less than any operation

    private final CompiledHistory<?> compiledHistory;
    private final History history;
    // by operation: the latest write of its part that had returned at its call
    private final int[] latestWriteBeforeCall;
    private int[] openWriters = new int[0]; // by state
    private int[] writtenUntil = new int[0]; // by state: how many operations were called when its last writer returned
    private int[] latestReturnedWrite = new int[0]; // by part: among the writes that returned, the one called last
    // by part: an action that is not a single rule may have written any state
    private boolean[] isOpaque = new boolean[0];
    private int partCount; // initialized so far
    private int calledCount; // number of operations called

    private UnsourcedReadCheck(CompiledHistory<?> compiledHistory) {
        this.compiledHistory = compiledHistory;
        this.history = compiledHistory.history();
        this.latestWriteBeforeCall = new int[history.size()];
    }

    /** The first violation in order of events. */
    static Optional<PartVerdict.Violation> find(CompiledHistory<?> compiledHistory) {
        return new UnsourcedReadCheck(compiledHistory).find();
    }

    private Optional<PartVerdict.Violation> find() {
        for (int position = 0; position < history.eventCount(); position++) {
            int event = history.event(position);
            int operation = History.operationOf(event);
            int shape = history.shapeIndex(operation);
            int kind = compiledHistory.kind(shape);
            if (kind == CompiledHistory.IRRELEVANT) {
                calledCount += History.isReturn(event) ? 0 : 1;
            } else if (!History.isReturn(event)) {
                call(operation, shape, kind);
            } else if (isUnsourced(operation, shape, kind)) {
                return Optional.of(new PartVerdict.Violation(compiledHistory.part(shape), operation));
            } else if (kind == CompiledHistory.SETS || kind == CompiledHistory.MOVES) {
                returnWrite(operation, shape);
            }
        }
        return Optional.empty();
    }

    private void call(int operation, int shape, int kind) {
        if (partCount < compiledHistory.partCount() || writtenUntil.length < compiledHistory.stateCount()) {
            grow();
        }
        int part = compiledHistory.part(shape);
        calledCount++;
        latestWriteBeforeCall[operation] = latestReturnedWrite[part];
        if (kind == CompiledHistory.OTHER) {
            isOpaque[part] = true;
        } else if (kind >= CompiledHistory.SETS) {
            openWriters[compiledHistory.nextState(shape)]++;
        }
    }

    private void grow() {
        int states = writtenUntil.length;
        if (states < compiledHistory.stateCount()) {
            writtenUntil = Arrays.copyOf(writtenUntil, 2 * compiledHistory.stateCount());
            openWriters = Arrays.copyOf(openWriters, writtenUntil.length);
            Arrays.fill(writtenUntil, states, writtenUntil.length, NEVER);
        }
        int knownParts = latestReturnedWrite.length;
        if (knownParts < compiledHistory.partCount()) {
            latestReturnedWrite = Arrays.copyOf(latestReturnedWrite, 2 * compiledHistory.partCount());
            isOpaque = Arrays.copyOf(isOpaque, latestReturnedWrite.length);
            Arrays.fill(latestReturnedWrite, knownParts, latestReturnedWrite.length, NEVER);
        }
        while (partCount < compiledHistory.partCount()) {
            writtenUntil[compiledHistory.initialState(partCount++)] = 0;
        }
    }

    private void returnWrite(int operation, int shape) {
        int next = compiledHistory.nextState(shape);
        openWriters[next]--;
        writtenUntil[next] = calledCount;
        int part = compiledHistory.part(shape);
        latestReturnedWrite[part] = Math.max(latestReturnedWrite[part], operation);
    }

    private boolean isUnsourced(int operation, int shape, int kind) {
        if (kind != CompiledHistory.OBSERVES && kind != CompiledHistory.MOVES) {
            return false;
        }
        int guard = compiledHistory.guard(shape);
        return openWriters[guard] == 0
                && writtenUntil[guard] <= latestWriteBeforeCall[operation]
                && !isOpaque[compiledHistory.part(shape)];
    }
}
