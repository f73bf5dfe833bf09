package dev.binnacle.checker.report;

import dev.binnacle.checker.explain.EventPlace;

/** The horizontal positions of a page, in the unit in which the explanation names events. */
final class PageAxis {
    private final Timeline timeline;
    private final EventPlace.Unit unit;

    PageAxis(Timeline timeline) {
        this.timeline = timeline;
        this.unit = timeline instanceof HistoryTimeline recorded
                ? EventPlace.Unit.of(recorded.history())
                : EventPlace.Unit.TIME;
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
