package dev.binnacle.harness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** When and how operations have failed, for the page. The checker leaves all of this out. */
final class Failures {
    private static final int SPELLS_MAX = 500;
    private static final double GAP_SECONDS_MAX = 2.5;
    private static final long TICK_NS = 100_000_000;
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /** Like errors of the clients of one node, which have followed each other closely. The times are seconds. */
    record Spell(String node, String firstError, double from, double to, int count) {}

    private final List<Spell> spells = new ArrayList<>();
    private final Map<List<String>, Integer> latestSpells = new HashMap<>(); // by the node and the kind of error
    private final NavigableMap<Long, Integer> countsWithoutEffect = new TreeMap<>(); // by the start of a tick

    void addError(Node node, long atNs, String error) {
        List<String> kind = List.of(node.name(), NUMBER.matcher(error).replaceAll(""));
        double at = atNs / 1e9;
        Integer index = latestSpells.get(kind);
        if (index != null && at - spells.get(index).to() <= GAP_SECONDS_MAX) {
            Spell begun = spells.get(index);
            spells.set(index, new Spell(begun.node(), begun.firstError(), begun.from(), at, begun.count() + 1));
        } else if (spells.size() < SPELLS_MAX) {
            latestSpells.put(kind, spells.size());
            spells.add(new Spell(node.name(), error, at, at, 1));
        }
    }

    void addCallWithoutEffect(long atNs) {
        countsWithoutEffect.merge(atNs - atNs % TICK_NS, 1, Integer::sum);
    }

    /** The first 500. */
    List<Spell> spells() {
        return List.copyOf(spells);
    }

    int countWithoutEffect(long fromNs, long toNs) {
        return countsWithoutEffect.subMap(fromNs, toNs).values().stream()
                .mapToInt(Integer::intValue)
                .sum();
    }
}
