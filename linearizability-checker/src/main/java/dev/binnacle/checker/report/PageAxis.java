package dev.binnacle.checker.report;

import dev.binnacle.checker.explain.EventPlace;
import dev.binnacle.history.HistorySource;
import java.util.List;

/** The horizontal positions of a page, in the unit in which the explanation names events. */
final class PageAxis {
    private final Timeline timeline;
    private final EventPlace.Unit unit;

    PageAxis(Timeline timeline) {
        this.timeline = timeline;
        this.unit = timeline instanceof HistoryTimeline recorded && faults().isEmpty()
                ? EventPlace.Unit.of(recorded.history())
                : EventPlace.Unit.TIME;
    }

    List<HistorySource.Fault> faults() {
        return timeline instanceof HistoryTimeline recorded
                ? recorded.history().source().notes().faults()
                : List.of();
    }

    /** The date and time at which the clock of the operations was 0, as the history states it; empty if it does not. */
    String wallClock() {
        return timeline instanceof HistoryTimeline recorded
                        && recorded.history().source().notes().facts().get("start") instanceof String start
                ? start
                : "";
    }

    /** The position of the first call or fault. */
    long start() {
        long start = timeline.size() == 0 ? 0 : position(0, false);
        for (HistorySource.Fault fault : faults()) {
            start = Math.min(start, fault.startNs());
        }
        return start;
    }

    /** Returns {@code line}, {@code index}, {@code ns}, or an empty string for times without a unit. */
    String unitName() {
        return switch (unit) {
            case LINE -> "line";
            case INDEX -> "index";
            case TIME -> timeline.hasClock() ? "ns" : "";
        };
    }

    long position(int operation, boolean isReturn) {
        if (timeline instanceof HistoryTimeline recorded) {
            return unit.of(recorded.history(), operation, isReturn);
        }
        return isReturn ? timeline.returnNs(operation) : timeline.callNs(operation);
    }
}
