package dev.binnacle.checker.explain;

import dev.binnacle.checker.model.Guarded;
import dev.binnacle.history.Operation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds a short stretch of a part that is a violation by itself, so that the explanation of a long history needs only
 * the operations around it.
 *
 * <p>If every action is a single rule, a stretch may begin anywhere: before it, the object was in the initial state or
 * in one that an earlier operation writes. Otherwise it begins at an operation that observed the whole state.
 * Operations that were open at the beginning may have happened before or after it, or never, as far as the stretch is
 * concerned.
 */
final class WindowFinder<S> {
    private static final int FIRST_SIZE = 8;
    private static final int GROWTH = 4;
    /** With more states before a stretch, each check would take longer than a longer stretch does. */
    private static final int STARTS_MAX = 64;

    private final PartHistory<S> part;
    private final boolean hasOnlyRules;

    WindowFinder(PartHistory<S> part) {
        this.part = part;
        boolean onlyRules = true;
        for (int index = 0; index < part.size() && onlyRules; index++) {
            onlyRules = part.action(index) == null || part.rule(index) != null;
        }
        this.hasOnlyRules = onlyRules;
    }

    /** Returns the operations up to an event, with the initial state. */
    Window<S> prefix(int end) {
        List<Operation> operations = new ArrayList<>();
        for (int index = 0; index < part.size() && part.callAt(index) < end; index++) {
            operations.add(part.until(index, end));
        }
        return new Window<>(
                part.specification(), operations, List.of(part.specification().initial()), false, part.time());
    }

    /** Returns the shortest violation found among the operations up to an event; {@code null} if there is none. */
    @Nullable
    Window<S> shortestUntil(int end) {
        int after = firstCalledFrom(end);
        int tooLate = after; // a stretch that begins here is not a violation
        for (int size = FIRST_SIZE; size < after; size *= GROWTH) {
            int start = after - size;
            Window<S> window = startingAt(start, end);
            if (window != null && window.isViolation()) {
                return latestStart(start, tooLate, end, window);
            }
            tooLate = start;
        }
        Window<S> whole = prefix(end);
        return whole.isViolation() ? latestStart(0, tooLate, end, whole) : null;
    }

    private Window<S> latestStart(int from, int tooLate, int end, Window<S> found) {
        Window<S> best = found;
        int low = from;
        int high = tooLate;
        while (high - low > 1) {
            int middle = (low + high) >>> 1;
            Window<S> window = startingAt(middle, end);
            if (window != null && window.isViolation()) {
                best = window;
                low = middle;
            } else {
                high = middle;
            }
        }
        return best;
    }

    private int firstCalledFrom(int end) {
        int low = 0;
        int high = part.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (part.callAt(middle) < end) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns {@code null} if the states before this operation are not known. */
    private @Nullable Window<S> startingAt(int start, int end) {
        return hasOnlyRules ? afterAnyState(start, end) : afterObservation(start, end);
    }

    private @Nullable Window<S> afterAnyState(int start, int end) {
        Set<S> named = new HashSet<>();
        boolean requiresOther = false; // some operation is possible in all states but one
        List<Operation> operations = new ArrayList<>();
        for (int index = start; index < part.size() && part.callAt(index) < end; index++) {
            operations.add(part.until(index, end));
            Guarded<S> rule = part.rule(index);
            if (rule != null && rule.state() != null) {
                named.add(rule.state());
                requiresOther |= rule.when() == Guarded.When.EXCEPT_IN;
            }
        }
        List<Integer> open = openWrites(start, named, requiresOther);
        for (int index = open.size() - 1; index >= 0; index--) {
            operations.add(0, part.maybeHappened(open.get(index)));
        }
        List<S> starts = statesBefore(start, named);
        return starts.size() > STARTS_MAX
                ? null
                : new Window<>(part.specification(), operations, starts, true, part.time());
    }

    /**
     * Returns the open writes that can matter: those of a state that an operation names, or all if any state can
     * matter.
     */
    private List<Integer> openWrites(int start, Set<S> named, boolean requiresOther) {
        int beginning = part.callAt(start);
        List<Integer> open = new ArrayList<>();
        for (int index = 0; index < start; index++) {
            if (part.returnAt(index) > beginning && !part.observes(index)) {
                open.add(index);
            }
        }
        if (requiresOther) {
            open.forEach(index -> addState(part.rule(index), named));
            return open;
        }
        Set<Integer> needed = new LinkedHashSet<>();
        for (boolean hasGrown = true; hasGrown; ) {
            hasGrown = false;
            for (int index : open) {
                Guarded<S> rule = part.rule(index);
                if (rule != null && named.contains(rule.next()) && needed.add(index)) {
                    hasGrown |= addState(rule, named); // a compare-and-set needs the state before it
                }
            }
        }
        open.removeIf(index -> !needed.contains(index));
        return open;
    }

    private static <S> boolean addState(@Nullable Guarded<S> rule, Set<S> named) {
        return rule != null && rule.state() != null && named.add(rule.state());
    }

    /** States that no operation names cannot be distinguished, so one stands for all of them. */
    private List<S> statesBefore(int start, Set<S> named) {
        Set<S> states = new LinkedHashSet<>();
        S initial = part.specification().initial();
        states.add(initial);
        boolean hasOther = !named.contains(initial);
        for (int index = 0; index < start && states.size() <= STARTS_MAX; index++) {
            Guarded<S> rule = part.rule(index);
            S next = rule == null ? null : rule.next();
            if (next != null && (named.contains(next) || !hasOther)) {
                hasOther |= !named.contains(next);
                states.add(next);
            }
        }
        return new ArrayList<>(states);
    }

    /** Begins at the last operation called before {@code start} that observed the state. */
    private @Nullable Window<S> afterObservation(int start, int end) {
        for (int index = start; index >= 0; index--) {
            Guarded<S> rule = part.rule(index);
            if (rule == null) {
                continue;
            }
            boolean isObservation =
                    rule.when() == Guarded.When.ONLY_IN && rule.next() == null && part.returnAt(index) < end;
            if (isObservation) {
                return afterObservation(index, rule, end);
            }
        }
        return prefix(end);
    }

    private Window<S> afterObservation(int observation, Guarded<S> rule, int end) {
        List<Operation> operations = new ArrayList<>();
        for (int index = 0; index < part.size() && part.callAt(index) < end; index++) {
            boolean isLater = part.callAt(index) > part.returnAt(observation);
            boolean isOpen = part.returnAt(index) > part.callAt(observation) && !part.observes(index);
            if (isLater || index == observation) {
                operations.add(part.until(index, end));
            } else if (isOpen) {
                operations.add(part.maybeHappened(index));
            }
        }
        S state = rule.state();
        return new Window<>(
                part.specification(),
                operations,
                state == null ? List.of(part.specification().initial()) : List.of(state),
                false,
                part.time());
    }
}
