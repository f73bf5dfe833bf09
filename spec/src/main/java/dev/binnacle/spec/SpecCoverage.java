package dev.binnacle.spec;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds expressions of the modules that were never evaluated. Nothing is checked behind a condition that is never true.
 */
final class SpecCoverage {
    private final Map<String, Long> counts = new TreeMap<>();

    SpecCoverage(List<ModelCheckResult> results) {
        for (ModelCheckResult result : results) {
            result.report()
                    .coverage()
                    .forEach((position, count) -> counts.merge(position.toString(), count, Long::max));
        }
    }

    /** Positions as {@code module.tla:line:column}, in order. */
    List<String> neverEvaluated() {
        return counts.entrySet().stream()
                .filter(entry -> entry.getValue() == 0)
                .map(Map.Entry::getKey)
                .toList();
    }
}
