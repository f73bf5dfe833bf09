package dev.binnacle.spec.page;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Selects the steps with which the page of a long run opens. */
final class KeySteps {
    static final int COUNT_MAX = 40;

    /** A run of up to so many steps is shown whole. */
    private static final int SHORT_RUN_MAX = 80;

    private static final int FAULT_COUNT = 4;
    private static final int ELECTION_COUNT = 2;

    /** A write takes fewer steps from its request to its response. Longer chains lead to unrelated traffic. */
    private static final int CAUSE_DEPTH_MAX = 9;

    private KeySteps() {}

    /**
     * Returns the numbers of the named steps, of the newest faults and elections before them, and of their nearest
     * causes. Returns none if the page is to show all steps.
     *
     * @param named the steps that the verdict names, in their order
     */
    static Set<Integer> of(List<PageStep> steps, List<PageStep> named) {
        Set<Integer> kept = new TreeSet<>();
        if (named.isEmpty() || steps.size() <= SHORT_RUN_MAX) {
            return kept;
        }
        List<PageStep> past = steps.subList(0, named.get(named.size() - 1).number);
        addNewest(kept, past, FAULT_COUNT, step -> step.event.kind() == RunEvent.Kind.FAULT);
        addNewest(kept, past, ELECTION_COUNT, step -> step.electsLeader);
        List<PageStep> level = new ArrayList<>(named.subList(Math.max(0, named.size() - COUNT_MAX / 2), named.size()));
        // What a named request has set off need not be among the causes of its response, and that may be the bug.
        List<PageStep> requests = level.stream()
                .filter(step -> step.event.kind() == RunEvent.Kind.REQUEST)
                .toList();
        past.stream()
                .filter(step -> !Collections.disjoint(requests, step.causes))
                .forEach(level::add);
        for (int depth = 0; depth <= CAUSE_DEPTH_MAX; depth++) {
            for (PageStep step : level) {
                if (kept.size() < COUNT_MAX) {
                    kept.add(step.number);
                }
            }
            level = level.stream()
                    .flatMap(step -> step.causes.stream())
                    .distinct()
                    .toList();
        }
        return kept;
    }

    private static void addNewest(Set<Integer> kept, List<PageStep> past, int count, Predicate<PageStep> matches) {
        List<PageStep> found = past.stream().filter(matches).toList();
        found.subList(Math.max(0, found.size() - count), found.size()).forEach(step -> kept.add(step.number));
    }
}
