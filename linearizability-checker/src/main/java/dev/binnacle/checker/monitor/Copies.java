package dev.binnacle.checker.monitor;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The calls of a value that is inserted more than once, and the ways to say which copy each removal has received. */
final class Copies {
    /** With more insertions of one value, there are too many ways to try them all. */
    private static final int INSERTIONS_MAX = 6;

    /** @param sources by removal: the insertion whose copy it has received */
    record Matching(Copies copies, List<Integer> sources) {
        /** How many confirmed copies nobody has received. */
        long unreceivedCount() {
            return copies.insertions.stream()
                    .filter(each -> copies.isConfirmed(each) && !sources.contains(each))
                    .count();
        }
    }

    /** In the order of their calls. */
    final List<Integer> insertions = new ArrayList<>();

    /** After {@link #findSurplus}, in the order of their returns. */
    final List<Integer> removals = new ArrayList<>();

    private final Calls calls;

    Copies(Calls calls) {
        this.calls = calls;
    }

    private boolean isConfirmed(int insertion) {
        return calls.last[insertion] < calls.never;
    }

    private boolean mayReceive(int removal, int insertion) {
        return calls.first[insertion] <= calls.last[removal];
    }

    /** Returns a removal that has returned before enough insertions were called. Otherwise there is a matching. */
    Optional<Decision> findSurplus() {
        removals.sort(Comparator.comparingInt(removal -> calls.last[removal]));
        for (int index = 0; index < removals.size(); index++) {
            if (index == insertions.size() || !mayReceive(removals.get(index), insertions.get(index))) {
                List<Integer> shownBy = Stream.concat(
                                insertions.stream(), removals.stream().limit(index + 1L))
                        .sorted()
                        .map(call -> calls.operations[call])
                        .toList();
                return Optional.of(new Decision.Refutation(
                        Decision.Flaw.NO_COPY_LEFT, calls.operations[removals.get(index)], shownBy, List.of(), 0));
            }
        }
        return Optional.empty();
    }

    /** Whether {@link #matchings} has all of them. */
    boolean hasFew() {
        return insertions.size() <= INSERTIONS_MAX;
    }

    /** Returns the matchings, the likeliest first: those that leave no confirmed copy behind, in the usual order. */
    List<Matching> matchings(boolean isStack) {
        if (!hasFew()) {
            return List.of(new Matching(this, insertions.subList(0, removals.size())));
        }
        List<Matching> found = new ArrayList<>();
        extend(new LinkedHashSet<>(), isStack ? insertions.reversed() : insertions, found);
        found.sort(Comparator.comparingLong(Matching::unreceivedCount));
        return List.copyOf(found);
    }

    private void extend(Set<Integer> sources, List<Integer> candidates, List<Matching> found) {
        if (sources.size() == removals.size()) {
            found.add(new Matching(this, List.copyOf(sources)));
            return;
        }
        for (Integer insertion : candidates) {
            if (mayReceive(removals.get(sources.size()), insertion) && sources.add(insertion)) {
                extend(sources, candidates, found);
                sources.remove(insertion);
            }
        }
    }
}
