package dev.binnacle.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Where the file has each call and return: the line and, if there is one, the {@code :index}. By event, as in {@link
 * History}. Also which operations the file marks as final, and the failed calls that the history leaves out.
 */
final class EventPlaces {
    static final EventPlaces NONE = new EventPlaces();
    private static final int FIRST_CAPACITY = 1 << 8;
    private static final int FAILED_COUNT_MAX = 100_000; // an explanation cannot name later ones

    private int[] lines = {};
    private int[] indexes = {}; // index + 1; empty if no event has one

    private final BitSet finals = new BitSet(); // by operation

    private List<FailedCall> failed = new ArrayList<>();
    private List<FailedCall> failedReads = new ArrayList<>();
    private boolean hasFinalMark; // also on an operation that was left out

    /** @param operation -1 for one that is left out */
    void markFinal(int operation) {
        hasFinalMark = true;
        if (operation >= 0) {
            finals.set(operation);
        }
    }

    void addFailed(FailedCall call) {
        // The verdict of total-queue depends on each failed enqueue.
        if (failed.size() < FAILED_COUNT_MAX || call.shape().function().equals("enqueue")) {
            failed.add(call);
        }
    }

    List<FailedCall> failed() {
        return failed;
    }

    List<FailedCall> failedReads() {
        return failedReads;
    }

    boolean hasFinalMark() {
        return hasFinalMark;
    }

    boolean isFinal(int operation) {
        return finals.get(operation);
    }

    void set(int event, long line, long index) {
        if (event >= lines.length) {
            lines = Arrays.copyOf(lines, Math.max(FIRST_CAPACITY, 2 * event));
        }
        lines[event] = (int) line;
        if (index >= 0) {
            if (event >= indexes.length) {
                indexes = Arrays.copyOf(indexes, Math.max(FIRST_CAPACITY, 2 * event));
            }
            indexes[event] = (int) index + 1;
        }
    }

    int line(int event) {
        return event < lines.length ? lines[event] : 0;
    }

    int index(int event) {
        return event < indexes.length ? indexes[event] - 1 : -1;
    }

    /** Returns the places of these operations, renumbered. */
    EventPlaces inOrder(int[] operations) {
        if (lines.length == 0 && !hasFinalMark && failed.isEmpty() && failedReads.isEmpty()) {
            return NONE;
        }
        EventPlaces ordered = new EventPlaces();
        ordered.hasFinalMark = hasFinalMark;
        ordered.failed = failed;
        ordered.failedReads = failedReads;
        ordered.lines = new int[2 * operations.length];
        ordered.indexes = new int[indexes.length == 0 ? 0 : 2 * operations.length];
        for (int number = 0; number < operations.length; number++) {
            ordered.finals.set(number, isFinal(operations[number]));
            for (int side = 0; side < 2; side++) {
                int event = History.eventOf(operations[number], side == 1);
                ordered.lines[History.eventOf(number, side == 1)] = line(event);
                if (indexes.length > 0) {
                    ordered.indexes[History.eventOf(number, side == 1)] = index(event) + 1;
                }
            }
        }
        return ordered;
    }
}
