package dev.binnacle.checker.explain;

import dev.binnacle.checker.model.ElementAction;
import dev.binnacle.checker.model.Guarded;
import dev.binnacle.history.Operation;
import dev.binnacle.history.Shape;
import dev.binnacle.history.SkippedInput;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Explains a read of a large set by the elements that are wrong in it, since every addition bears on such a read. */
final class WrongElements {
    private static final int SHOWN_MAX = 10;

    private WrongElements() {}

    /** Returns empty if the failing operation is no read, or if no single element shows that it is wrong. */
    static <S> Optional<Excerpt<S>> of(PartHistory<S> part, int failing) {
        Guarded<S> rule = part.rule(failing);
        if (rule == null || !(rule.state() instanceof Set<?> shown)) {
            return Optional.empty();
        }
        Map<Object, Integer> lost = new LinkedHashMap<>(); // with the first operation that has shown it
        Set<Object> removed = new HashSet<>();
        Set<Object> unexpected = new HashSet<>(shown);
        for (int index = 0; index < part.size() && part.callAt(index) < part.returnAt(failing); index++) {
            Collection<?> known = Set.of();
            if (part.action(index) instanceof ElementAction action) {
                switch (action.kind()) {
                    case ADDS -> {
                        unexpected.remove(action.element());
                        known = Set.of(action.element());
                    }
                    case FINDS -> known = Set.of(action.element());
                    case REMOVES -> removed.add(action.element());
                    default -> {}
                }
            } else if (part.action(index) instanceof Guarded<S> read && read.state() instanceof Set<?> all) {
                known = all;
            }
            for (Object element : part.returnAt(index) < part.callAt(failing) ? known : Set.of()) {
                lost.putIfAbsent(element, index);
            }
        }
        lost.keySet().removeIf(element -> shown.contains(element) || removed.contains(element));
        return lost.isEmpty() && unexpected.isEmpty()
                ? Optional.empty()
                : Optional.of(excerpt(part, failing, lost, unexpected));
    }

    private static <S> Excerpt<S> excerpt(
            PartHistory<S> part, int failing, Map<Object, Integer> lost, Set<Object> unexpected) {
        List<String> sentences = new ArrayList<>();
        List<Operation> operations = new ArrayList<>();
        if (!lost.isEmpty()) {
            sentences.add("It lacks " + SkippedInput.count(lost.size(), "element")
                    + " that the set had before this call, and that nobody has removed: " + some(lost.keySet()) + ".");
            operations.add(part.until(lost.values().iterator().next(), PartHistory.NEVER));
        }
        if (!unexpected.isEmpty()) {
            sentences.add("It shows " + SkippedInput.count(unexpected.size(), "element")
                    + " that nobody had added by then: " + some(unexpected) + ".");
        }
        operations.add(part.until(failing, PartHistory.NEVER));
        return new Excerpt<>(part.window(operations, part.specification().initial()), sentences);
    }

    private static String some(Set<Object> elements) {
        return String.join(
                        ", ",
                        elements.stream().limit(SHOWN_MAX).map(Shape::text).toList())
                + (elements.size() > SHOWN_MAX ? ", ..." : "");
    }
}
