package dev.binnacle.checker.explain;

import dev.binnacle.history.History;
import dev.binnacle.history.Operation;

/** Where the file has the events of an operation, in the one unit that text and page use for a history. */
public final class EventPlace {
    private EventPlace() {}

    /** What orders the events of a history for its reader. */
    public enum Unit {
        /** The line, if each event has its own. */
        LINE,
        /** The {@code :index} or position of the event, in a file of one line or without lines. */
        INDEX,
        /** The time as it was recorded, in a file of intervals. */
        TIME;

        public static Unit of(History history) {
            int answered = 0;
            while (answered < history.size() && history.returnNs(answered) == Operation.NEVER) {
                answered++;
            }
            if (answered == history.size()) {
                return history.size() > 0
                                && history.line(0, false) > 0
                                && !history.source().hasClock()
                        ? LINE
                        : TIME;
            }
            if (history.line(answered, true) > history.line(answered, false)
                    || !history.source().hasRealTime()) {
                return LINE;
            }
            return history.index(answered, false) >= 0 ? INDEX : TIME;
        }

        /** Returns the place of the call or the return in this unit. */
        public long of(History history, int operation, boolean isReturn) {
            return switch (this) {
                case LINE -> history.line(operation, isReturn);
                case INDEX -> history.index(operation, isReturn);
                case TIME -> isReturn ? history.returnNs(operation) : history.callNs(operation);
            };
        }
    }

    /** Describes the call or the return: {@code in line 4}, {@code at index 3} or {@code at 5 ns (line 4)}. */
    public static String of(History history, int operation, boolean isReturn) {
        Unit unit = Unit.of(history);
        long place = unit.of(history, operation, isReturn);
        int line = history.line(operation, isReturn);
        boolean isNamedLater = !isReturn && line == history.line(operation, true);
        return switch (unit) {
            case LINE -> "in line " + place;
            case INDEX -> "at index " + place;
            case TIME ->
                "at " + place + nanoseconds(history) + (line == 0 || isNamedLater ? "" : " (line " + line + ")");
        };
    }

    private static String nanoseconds(History history) {
        return history.source().hasClock() ? " ns" : "";
    }

    /**
     * Describes the call and the return in short: {@code lines 3 and 7}.
     *
     * @param isOpen whether the operation had not returned by the time in question
     */
    public static String interval(History history, int operation, boolean isOpen) {
        boolean isAnswered = history.returnNs(operation) != Operation.NEVER;
        Unit unit = Unit.of(history);
        long call = unit.of(history, operation, false);
        long end = isAnswered && !isOpen ? unit.of(history, operation, true) : call;
        int line = history.line(operation, false);
        String joint = history.source().hasRealTime() ? " and " : " to ";
        String place = switch (unit) {
            case LINE -> end == call ? "line " + call : "lines " + call + joint + end;
            case INDEX -> end == call ? "index " + call : "indexes " + call + joint + end;
            case TIME ->
                (line > 0 ? "line " + line + ", " : "")
                        + call
                        + (isAnswered && !isOpen ? " to " + end : "")
                        + nanoseconds(history);
        };
        return place + (!isAnswered ? ", no response" : isOpen ? ", not returned by then" : "");
    }
}
