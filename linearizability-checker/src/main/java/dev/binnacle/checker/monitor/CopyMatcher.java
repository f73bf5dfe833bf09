package dev.binnacle.checker.monitor;

import dev.binnacle.checker.monitor.Copies.Matching;
import dev.binnacle.checker.monitor.Decision.Refutation;
import dev.binnacle.checker.search.Budget;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides a queue or stack in which some values are inserted more than once. It has an order exactly if the removals
 * of these values can be matched with insertions so that the monitor, which then sees unique elements, finds one.
 *
 * <p>It begins with the likeliest matching of each value. The values that a refutation names become a group, whose
 * matchings are tried without the other repeated values. An order stays legal without all calls of a value, so if each
 * of them is refuted, the history is too. Values are numbered by their second insertions.
 */
final class CopyMatcher {
    private static final int GROUP_MATCHINGS_MAX = 1 << 10;

    private final Elements unique;
    private final Function<Elements, Optional<Decision>> monitor;
    private final Budget budget;
    private final List<Copies> values;
    private final List<List<Matching>> options = new ArrayList<>(); // by value
    private final List<Matching> chosen = new ArrayList<>(); // likewise
    private final List<Set<Integer>> groups = new ArrayList<>(); // likewise; empty until a refutation names the value
    private final Map<Integer, Integer> valueOfOperation = new HashMap<>();

    /** @param unique elements without a surplus of removals */
    CopyMatcher(Elements unique, boolean isStack, Function<Elements, Optional<Decision>> monitor, Budget budget) {
        this.unique = unique;
        this.monitor = monitor;
        this.budget = budget;
        this.values = unique.repeated();
        for (Copies copies : values) {
            operationsOf(copies).forEach(operation -> valueOfOperation.put(operation, options.size()));
            options.add(copies.matchings(isStack));
            chosen.add(options.getLast().getFirst());
            groups.add(Set.of());
        }
    }

    private Stream<Integer> operationsOf(Copies copies) {
        return Stream.concat(copies.insertions.stream(), copies.removals.stream())
                .map(call -> unique.calls.operations[call]);
    }

    /** Returns empty if that needs a search. */
    Optional<Decision> decide() {
        Optional<Decision> decision = monitor.apply(unique.with(chosen));
        if (decision.orElse(null) instanceof Decision.Order) {
            return decision;
        }
        if (monitor.apply(unique.with(List.of())).orElse(null) instanceof Refutation ofUnique) {
            return Optional.of(ofUnique);
        }
        while (decision.orElse(null) instanceof Refutation refutation) {
            Set<Integer> group = findGroup(refutation);
            if (group.isEmpty() || countMatchings(group) > GROUP_MATCHINGS_MAX) {
                return Optional.empty();
            }
            group.forEach(value -> groups.set(value, group));
            List<Refutation> refutations = new ArrayList<>();
            if (!choose(List.copyOf(group), refutations)) {
                boolean isExhaustive = refutations.size() == countMatchings(group)
                        && group.stream().map(values::get).allMatch(Copies::hasFew);
                return isExhaustive ? Optional.of(join(refutations, group)) : Optional.empty();
            }
            decision = monitor.apply(unique.with(chosen));
        }
        return decision;
    }

    /**
     * Returns a group that has not been tried. Copies that nobody has received compete for the removals without a
     * response, so they may be the cause although the refutation does not name them.
     */
    private Set<Integer> findGroup(Refutation refutation) {
        Set<Integer> group = new TreeSet<>();
        refutation.calls().stream()
                .map(valueOfOperation::get)
                .filter(Objects::nonNull)
                .forEach(value -> addWithGroup(value, group));
        for (int step = 0; step < 2 && wasTried(group); step++) {
            for (int value = 0; value < values.size(); value++) {
                if (step == 1 || chosen.get(value).unreceivedCount() > 0) {
                    addWithGroup(value, group);
                }
            }
        }
        return wasTried(group) ? Set.of() : group;
    }

    private void addWithGroup(int value, Set<Integer> group) {
        if (group.add(value)) {
            group.addAll(groups.get(value));
        }
    }

    private boolean wasTried(Set<Integer> group) {
        return group.isEmpty() || groups.get(group.iterator().next()).equals(group);
    }

    private long countMatchings(Collection<Integer> group) {
        long count = 1;
        for (int value : group) {
            count = Math.min(GROUP_MATCHINGS_MAX + 1, count * options.get(value).size());
        }
        return count;
    }

    /** Chooses the first matchings of the group that are not refuted. Returns false if it finds none in time. */
    private boolean choose(List<Integer> group, List<Refutation> refutations) {
        long count = countMatchings(group);
        for (long number = 0;
                number < count && !budget.isCancelled() && budget.timeLeft().isPositive();
                number++) {
            List<Matching> tried = new ArrayList<>();
            long rest = number;
            for (int value : group) {
                List<Matching> its = options.get(value);
                tried.add(its.get((int) (rest % its.size())));
                rest /= its.size();
            }
            if (monitor.apply(unique.with(tried)).orElse(null) instanceof Refutation refutation) {
                refutations.add(refutation);
            } else {
                for (int index = 0; index < group.size(); index++) {
                    chosen.set(group.get(index), tried.get(index));
                }
                return true;
            }
        }
        return false;
    }

    /** The flaw is that of the likeliest matching. The calls refute all matchings. */
    private Decision join(List<Refutation> refutations, Set<Integer> group) {
        Refutation first = refutations.getFirst();
        Set<Integer> calls = Stream.concat(
                        refutations.stream().flatMap(each -> each.calls().stream()),
                        group.stream().map(values::get).flatMap(this::operationsOf))
                .collect(Collectors.toCollection(TreeSet::new));
        return new Refutation(
                first.flaw(),
                first.failing(),
                List.copyOf(calls),
                first.unreceived().stream()
                        .filter(operation -> !valueOfOperation.containsKey(operation))
                        .toList(),
                refutations.stream().mapToInt(Refutation::unansweredCount).max().orElse(0));
    }
}
