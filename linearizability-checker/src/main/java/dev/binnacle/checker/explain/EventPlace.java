package dev.binnacle.checker.explain;

import dev.binnacle.history.History;
import dev.binnacle.history.Operation;
import java.math.BigDecimal;

/** Where the file has the events of an operation, in the one unit that text and page use for a history. */
public final class EventPlace {
    private static final long SECONDS_FROM_NS = 1_000_000;
    private static final long DURATION_NS_MIN = 10_000;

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
                "at " + time(history, operation, place) + timeUnit(history, operation)
                        + (line == 0 || isNamedLater ? "" : " (line " + line + ")");
        };
    }

    /** Long times are shown in seconds, unless microseconds are too coarse for the operation. */
    private static boolean isInSeconds(History history, int operation) {
        return history.source().hasClock()
                && history.callNs(operation) >= SECONDS_FROM_NS
                && history.returnNs(operation) - history.callNs(operation) >= DURATION_NS_MIN;
    }

    /** Returns an instant with its unit. */
    public static String time(long instantNs) {
        return instantNs >= SECONDS_FROM_NS ? seconds(instantNs) + " s" : instantNs + " ns";
    }

    private static String time(History history, int operation, long place) {
        return isInSeconds(history, operation) ? seconds(place) : Long.toString(place);
    }

    private static String seconds(long instantNs) {
        return BigDecimal.valueOf(instantNs / 1_000, 6).toPlainString();
    }

    private static String timeUnit(History history, int operation) {
        return isInSeconds(history, operation) ? " s" : history.source().hasClock() ? " ns" : "";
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
                        + time(history, operation, call)
                        + (isAnswered && !isOpen ? " to " + time(history, operation, end) : "")
                        + timeUnit(history, operation);
        };
        return place + (!isAnswered ? ", no response" : isOpen ? ", not returned by then" : "");
    }
}
