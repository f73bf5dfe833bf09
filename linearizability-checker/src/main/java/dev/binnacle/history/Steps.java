package dev.binnacle.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The operations that stand for one. They have its client, its times and its place in the file.
 *
 * @param areInSequence whether each returns before the next is called; otherwise all are open as long as the original
 */
public record Steps(List<Shape> shapes, boolean areInSequence) {
    /**
     * Returns the history with steps in place of some operations.
     *
     * @param byOperation it must have all operations of a shape, or none
     */
    public static History replace(History history, Map<Integer, Steps> byOperation) {
        int[] numberOfShape = new int[history.shapes().size()]; // -1 if it is replaced
        byOperation.keySet().forEach(operation -> numberOfShape[history.shapeIndex(operation)] = -1);
        List<Shape> shapes = new ArrayList<>(numberOfShape.length);
        for (int shape = 0; shape < numberOfShape.length; shape++) {
            if (numberOfShape[shape] == 0) {
                numberOfShape[shape] = shapes.size();
                shapes.add(history.shapes().get(shape));
            }
        }
        int[] firstStep = new int[history.size() + 1];
        IntStream.Builder origins = IntStream.builder();
        IntStream.Builder shapeOf = IntStream.builder();
        for (int operation = 0; operation < history.size(); operation++) {
            int kept = numberOfShape[history.shapeIndex(operation)];
            Steps steps = kept < 0 ? byOperation.get(operation) : null;
            int count = steps == null ? 1 : steps.shapes.size();
            for (int step = 0; step < count; step++) {
                origins.add(operation);
                shapeOf.add(steps == null ? kept : shapes.size() + step);
            }
            if (steps != null) {
                shapes.addAll(steps.shapes);
            }
            firstStep[operation + 1] = firstStep[operation] + count;
        }
        return history.derive(
                origins.build().toArray(), shapeOf.build().toArray(), shapes, events(history, byOperation, firstStep));
    }

    private static int[] events(History history, Map<Integer, Steps> byOperation, int[] firstStep) {
        IntStream.Builder events = IntStream.builder();
        for (int position = 0; position < history.eventCount(); position++) {
            int operation = History.operationOf(history.event(position));
            boolean isReturn = History.isReturn(history.event(position));
            Steps steps = firstStep[operation + 1] - firstStep[operation] > 1 ? byOperation.get(operation) : null;
            for (int step = firstStep[operation]; step < firstStep[operation + 1]; step++) {
                if (steps == null || !steps.areInSequence) {
                    events.add(History.eventOf(step, isReturn));
                } else if (!isReturn) {
                    events.add(History.eventOf(step, false)).add(History.eventOf(step, true));
                }
            }
        }
        return events.build().toArray();
    }
}
