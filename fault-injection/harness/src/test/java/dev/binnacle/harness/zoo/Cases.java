package dev.binnacle.harness.zoo;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Draws cases from a seed. */
final class Cases {
    private static final int CANDIDATES = 300;
    private static final int SEED_MAX = 1_000_000;

    private Cases() {}

    static Stream<Case> drawn(long seed) {
        Random random = new Random(seed);
        return Stream.generate(() -> new Case(
                        Case.TRAITS.stream()
                                .map(Class::getEnumConstants)
                                .<Enum<?>>map(values -> values[random.nextInt(values.length)])
                                .toList(),
                        random.nextInt(SEED_MAX)))
                .filter(Case::isPossible);
    }

    /** Each possible pair of traits outside containers, once in a correct system and once in a defective one. */
    static List<Case> allPairs(long seed) {
        return covering(seed, each -> !each.has(Case.Place.CONTAINERS), _ -> true);
    }

    /** Each trait in containers, likewise. */
    static List<Case> inContainers(long seed) {
        return covering(seed, each -> each.has(Case.Place.CONTAINERS), pair -> pair.contains(Case.Place.CONTAINERS));
    }

    private static List<Case> covering(long seed, Predicate<Case> among, Predicate<List<Enum<?>>> isWanted) {
        Set<List<Enum<?>>> missing = possiblePairs(among);
        missing.removeIf(isWanted.negate());
        List<Case> cases = new ArrayList<>();
        for (long draw = seed; !missing.isEmpty(); draw++) {
            Case best = drawn(draw)
                    .filter(among)
                    .limit(CANDIDATES)
                    .max(Comparator.comparingLong(each ->
                            pairsOf(each).stream().filter(missing::contains).count()))
                    .orElseThrow();
            if (missing.removeAll(pairsOf(best))) {
                cases.add(best);
            }
        }
        return cases;
    }

    private static Set<List<Enum<?>>> possiblePairs(Predicate<Case> among) {
        Stream<List<Enum<?>>> combinations = Stream.of(List.of());
        for (Class<? extends Enum<?>> trait : Case.TRAITS) {
            combinations = combinations.flatMap(start -> Stream.of(trait.getEnumConstants())
                    .map(value -> Stream.<Enum<?>>concat(start.stream(), Stream.of(value))
                            .toList()));
        }
        Set<List<Enum<?>>> pairs = new HashSet<>();
        combinations
                .map(traits -> new Case(traits, 0))
                .filter(among.and(Case::isPossible))
                .forEach(each -> pairs.addAll(pairsOf(each)));
        return pairs;
    }

    static Set<List<Enum<?>>> pairsOf(Case one) {
        Set<List<Enum<?>>> pairs = new HashSet<>();
        for (int first = 0; first < one.traits().size(); first++) {
            for (Enum<?> second : one.traits().subList(first + 1, one.traits().size())) {
                pairs.add(List.of(one.get(Case.Health.class), one.traits().get(first), second));
            }
        }
        return pairs;
    }
}
