package dev.binnacle.checker.report;

import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.List;

/** The operations of a history. Their labels are created on demand, because only the page shows them. */
public record HistoryTimeline(History history) implements Timeline {
    public static HistoryTimeline of(History history) {
        return new HistoryTimeline(history);
    }

    @Override
    public List<Label> labels() {
        return history.shapes().stream().map(HistoryTimeline::label).toList();
    }

    private static Label label(Shape shape) {
        String key = shape.key() == Nil.NIL ? "" : Shape.text(shape.key());
        return new Label(shape.describe(), key, kind(shape.outcome()));
    }

    private static Kind kind(Outcome outcome) {
        return switch (outcome) {
            case OK -> Kind.OK;
            case REFUSED -> Kind.REFUSED;
            case UNKNOWN -> Kind.UNKNOWN;
        };
    }

    @Override
    public int size() {
        return history.size();
    }

    @Override
    public int client(int operation) {
        return history.client(operation);
    }

    @Override
    public long callNs(int operation) {
        return history.callNs(operation);
    }

    @Override
    public long returnNs(int operation) {
        return history.returnNs(operation);
    }

    @Override
    public int label(int operation) {
        return history.shapeIndex(operation);
    }

    @Override
    public boolean hasClock() {
        return history.source().hasClock();
    }
}
