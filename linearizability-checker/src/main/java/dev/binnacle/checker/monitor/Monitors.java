package dev.binnacle.checker.monitor;

import dev.binnacle.checker.model.DrainedQueue;
import dev.binnacle.checker.model.FifoQueue;
import dev.binnacle.checker.model.LifoStack;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.model.UnorderedQueue;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.History;
import java.util.Optional;

/** Chooses the monitor for a model. */
public final class Monitors {
    private Monitors() {}

    public static boolean existFor(Specification<?> model) {
        Specification<?> kind = withoutDrains(model);
        return kind instanceof FifoQueue || kind instanceof UnorderedQueue || kind instanceof LifoStack;
    }

    private static Specification<?> withoutDrains(Specification<?> model) {
        return model instanceof DrainedQueue<?> drained ? drained.queue() : model;
    }

    /**
     * Decides one part of a history. Returns empty if that needs a search.
     *
     * @param operations those of the part that have an action, in the order of their calls
     * @param events their calls and returns, with the operations numbered within the part
     * @param budget limits the attempts with values that are inserted more than once
     */
    public static Optional<Decision> decide(
            History history, Specification<?> model, int[] operations, int[] events, Budget budget) {
        if (!existFor(model) || !DrainedQueue.hasWholeDrains(history, operations)) {
            return Optional.empty();
        }
        Specification<?> kind = withoutDrains(model);
        Elements elements = new Elements(history, new Calls(operations, events));
        Optional<Decision> misuse = elements.findMisuse()
                .or(() -> elements.repeated().stream()
                        .flatMap(copies -> copies.findSurplus().stream())
                        .findFirst());
        if (misuse.isPresent()) {
            return misuse;
        }
        return elements.repeated().isEmpty()
                ? monitor(kind, elements)
                : new CopyMatcher(elements, kind instanceof LifoStack, each -> monitor(kind, each), budget).decide();
    }

    private static Optional<Decision> monitor(Specification<?> kind, Elements elements) {
        return kind instanceof LifoStack
                ? new StackMonitor(elements).decide()
                : Optional.of(new QueueMonitor(elements, kind instanceof FifoQueue).decide());
    }
}
