package dev.binnacle.checker.fastpath;

import dev.binnacle.checker.compiled.CompiledHistory;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.checker.search.PartVerdict;
import dev.binnacle.history.History;
import java.util.ArrayList;
import java.util.List;

/** Processes all parts in one pass without backtracking, which suffices for histories with little concurrency. */
final class GreedyPass {
    private final CompiledHistory<?> compiledHistory;
    private final History history;
    private final int[] shapes; // by operation
    private final boolean[] isStuck; // by part
    private final PartialLinearization linearization;

    private GreedyPass(CompiledHistory<?> compiledHistory) {
        this.compiledHistory = compiledHistory;
        this.history = compiledHistory.history();
        this.shapes = new int[history.size()];
        this.isStuck = new boolean[compiledHistory.partCount()];
        boolean hasUnknown = false;
        for (int operation = 0; operation < shapes.length; operation++) {
            int shape = history.shapeIndex(operation);
            shapes[operation] = shape;
            hasUnknown |= compiledHistory.isUnknown(shape);
        }
        PendingOperations pending = new PendingOperations(compiledHistory, hasUnknown ? shapes.length : 0);
        for (int shape : shapes) {
            pending.add(shape, 1);
        }
        this.linearization = new PartialLinearization(
                compiledHistory, shapes, isStuck.length, pending, new ChoiceRandomizer(), new UndoLog(false));
        for (int part = 0; part < isStuck.length; part++) {
            linearization.setInitialState(part, compiledHistory.initialState(part));
        }
    }

    /** The parts for which a witness was found; empty if the budget ends first. All shapes must be compiled. */
    static List<PartVerdict.Linearizable> run(CompiledHistory<?> compiledHistory, Budget budget) {
        GreedyPass pass = new GreedyPass(compiledHistory);
        List<PartVerdict.Linearizable> found = new ArrayList<>();
        if (pass.replay(budget)) {
            for (int part = 0; part < pass.isStuck.length; part++) {
                if (!pass.isStuck[part]) {
                    found.add(new PartVerdict.Linearizable(part, pass.linearization.order(part)));
                }
            }
        }
        return found;
    }

    private boolean replay(Budget budget) {
        int calledCount = 0;
        for (int position = 0; position < history.eventCount(); position++) {
            if (budget.isExhausted()) {
                return false;
            }
            int event = history.event(position);
            int operation = History.operationOf(event);
            int shape = shapes[operation];
            int kind = compiledHistory.kind(shape);
            boolean isCall = !History.isReturn(event);
            calledCount += isCall ? 1 : 0;
            if (kind != CompiledHistory.IRRELEVANT && !isStuck[compiledHistory.part(shape)]) {
                int part = compiledHistory.part(shape);
                if (kind == CompiledHistory.OTHER) {
                    isStuck[part] = true;
                } else if (isCall) {
                    linearization.call(part, operation);
                } else if (!linearization.isLinearized(operation)) {
                    isStuck[part] = !linearization.linearizeAtReturn(part, operation, calledCount);
                }
            }
        }
        return true;
    }
}
