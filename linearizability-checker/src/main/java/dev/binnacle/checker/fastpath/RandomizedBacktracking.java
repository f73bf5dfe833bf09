package dev.binnacle.checker.fastpath;

import dev.binnacle.checker.compiled.CompiledHistory;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.checker.search.SplitHistory;
import dev.binnacle.history.History;
import java.util.Optional;

/**
 * Processes the events of one part and, when no continuation is legal, backtracks a short distance and retries with
 * random choices. Repeated failures backtrack further. It finds most witnesses before a search engine is needed;
 * finding none proves nothing. One instance serves all parts, on one thread.
 */
public final class RandomizedBacktracking {
    private static final int BACKTRACK_MIN = 4;
    private static final int BACKTRACK_DOUBLINGS = 8;
    /** Events past the conflict after which choices are no longer random. */
    private static final int RECOVERY_EVENTS = 32;
    /** Limit of events processed, per event of the part; a single conflict may use nearly all of them. */
    private static final int STEPS_PER_EVENT = 10;

    private static final int STEPS_MIN = 1_000;

    private final SplitHistory<?> split;
    private final CompiledHistory<?> compiledHistory;
    private final PendingOperations pending;

    /** The history must have been split. */
    public RandomizedBacktracking(SplitHistory<?> split) {
        this.split = split;
        this.compiledHistory = split.compiledHistory();
        this.pending =
                new PendingOperations(compiledHistory, compiledHistory.history().size());
    }

    /** The witness as indexes into the history, if one was found. */
    public Optional<int[]> witness(int part, Budget budget) {
        int[] ids = split.operations(part);
        int[] shapes = new int[ids.length];
        for (int operation = 0; operation < ids.length; operation++) {
            shapes[operation] = compiledHistory.history().shapeIndex(ids[operation]);
            if (compiledHistory.kind(shapes[operation]) == CompiledHistory.OTHER) {
                return Optional.empty();
            }
        }
        for (int shape : shapes) {
            pending.add(shape, 1);
        }
        PartReplay replay = new PartReplay(shapes, split.events(part));
        Optional<int[]> order = replay.run(budget) ? Optional.of(replay.order(ids)) : Optional.empty();
        for (int shape : shapes) {
            pending.clear(shape);
        }
        return order;
    }

    private final class PartReplay {
        private final int[] events;
        private final int[] undoMarks; // by event: the undo log's position before it
        private final ChoiceRandomizer random = new ChoiceRandomizer();
        private final PartialLinearization linearization;
        private int calledCount; // number of operations called

        PartReplay(int[] shapes, int[] events) {
            this.events = events;
            this.undoMarks = new int[events.length];
            this.linearization =
                    new PartialLinearization(compiledHistory, shapes, 1, pending, random, new UndoLog(true));
            linearization.setInitialState(0, compiledHistory.initialState(compiledHistory.part(shapes[0])));
        }

        boolean run(Budget budget) {
            int position = 0;
            int conflict = 0;
            int attempts = 0; // at the current conflict
            long stepsLeft = (long) STEPS_PER_EVENT * events.length + STEPS_MIN;
            while (position < events.length) {
                if (--stepsLeft < 0 || budget.isExhausted()) {
                    return false;
                }
                undoMarks[position] = linearization.mark();
                if (passEvent(events[position])) {
                    position++;
                    if (position == conflict + RECOVERY_EVENTS) {
                        random.setEnabled(false);
                        attempts = 0;
                    }
                } else {
                    conflict = Math.max(conflict, position);
                    attempts++;
                    position = backtrack(position, distance(attempts));
                    random.setEnabled(true);
                }
            }
            return true;
        }

        /** Every second attempt backtracks the minimum, every fourth twice as far, and so on. */
        private static int distance(int attempts) {
            return BACKTRACK_MIN << Math.min(BACKTRACK_DOUBLINGS, Integer.numberOfTrailingZeros(attempts));
        }

        private boolean passEvent(int event) {
            int operation = History.operationOf(event);
            if (!History.isReturn(event)) {
                calledCount++;
                linearization.call(0, operation);
                return true;
            }
            return linearization.isLinearized(operation) || linearization.linearizeAtReturn(0, operation, calledCount);
        }

        /** Returns the position to continue from. */
        private int backtrack(int from, int distance) {
            int position = from;
            while (position > 0 && from - position < distance) {
                position--;
                calledCount -= History.isReturn(events[position]) ? 0 : 1;
            }
            linearization.undoTo(undoMarks[position]);
            return position;
        }

        int[] order(int[] ids) {
            int[] order = linearization.order(0);
            for (int index = 0; index < order.length; index++) {
                order[index] = ids[order[index]];
            }
            return order;
        }
    }
}
