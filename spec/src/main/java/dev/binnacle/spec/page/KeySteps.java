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
    private static final int CHANGE_COUNT = 4;
    private static final int MEMBER_COUNT = 5;

    /** A write takes fewer steps from its request to its response. Longer chains lead to unrelated traffic. */
    private static final int CAUSE_DEPTH_MAX = 9;

    private KeySteps() {}

    /**
     * Returns the numbers of the named steps, of the newest faults, elections and changes of the membership before
     * them, and of their nearest causes. Returns none if the page is to show all steps.
     *
     * @param named the steps that the verdict names, in their order
     * @param members that the verdict names; the page shows what has become of each
     */
    static Set<Integer> of(List<PageStep> steps, List<PageStep> named, Set<Integer> members) {
        Set<Integer> kept = new TreeSet<>();
        if (named.isEmpty() || steps.size() <= SHORT_RUN_MAX) {
            return kept;
        }
        List<PageStep> past = steps.subList(0, named.getLast().number);
        addNewest(kept, past, FAULT_COUNT, step -> step.event.kind().isFault());
        addNewest(kept, past, ELECTION_COUNT, step -> step.electsLeader);
        addNewest(kept, past, CHANGE_COUNT, step -> step.changesMembers);
        members.stream().sorted().limit(MEMBER_COUNT).forEach(member -> addFate(kept, past, member));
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

    /** The last step of the member's core, and the end of its process if it has taken no step since. */
    private static void addFate(Set<Integer> kept, List<PageStep> past, int member) {
        List<PageStep> own =
                past.stream().filter(step -> step.event.member() == member).toList();
        int last = own.stream()
                .filter(step -> step.event.isTraced())
                .mapToInt(step -> step.number)
                .max()
                .orElse(0);
        addNewest(kept, own, 1, step -> step.number == last);
        addNewest(kept, own, 1, step -> step.event.kind() == RunEvent.Kind.END && step.number > last);
    }

    private static void addNewest(Set<Integer> kept, List<PageStep> past, int count, Predicate<PageStep> matches) {
        List<PageStep> found = past.stream().filter(matches).toList();
        found.subList(Math.max(0, found.size() - count), found.size()).forEach(step -> kept.add(step.number));
    }
}
