package dev.binnacle.checker.broker;

import dev.binnacle.history.History;
import dev.binnacle.history.Shape;
import java.util.Map;

/**
 * By what a run is judged: its model, its promise, and the facts that {@link Brokers} lists.
 *
 * @param nodeCount 0 if the history does not say how many drains were planned
 */
record Rules(String model, Promise promise, boolean hasAcks, long nodeCount, long futileCount) {
    static Rules of(String model, Promise promise, History history) {
        Map<String, Object> facts = history.source().notes().facts();
        boolean showsAck =
                history.shapes().stream().anyMatch(shape -> shape.function().equals(Brokers.ACK));
        return new Rules(
                model,
                promise,
                fact(facts, Brokers.ACKS, Boolean.class, showsAck),
                fact(facts, Brokers.NODES, Long.class, 0L),
                fact(facts, Brokers.FUTILE_RECEIVES, Long.class, 0L));
    }

    private static <T> T fact(Map<String, Object> facts, String name, Class<T> type, T otherwise) {
        Object value = facts.getOrDefault(name, otherwise);
        if (!type.isInstance(value)) {
            throw new IllegalArgumentException(
                    "the fact \"" + name + "\" needs a value such as " + otherwise + ", not " + Shape.text(value));
        }
        return type.cast(value);
    }

    boolean isTotalQueue() {
        return model.equals(Brokers.TOTAL_QUEUE);
    }
}
