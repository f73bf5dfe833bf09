package dev.binnacle.mutation;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The mutants that no check can detect. Each group of ids is followed by an indented line with the reason. */
final class EquivalentMutants {
    static final String FILE = "impl/mutation/equivalent-mutants.txt";

    private EquivalentMutants() {}

    /** Returns the ids. Empty lines and those that start with {@code #} are ignored. */
    static Set<String> parse(String text) {
        List<String> lines = text.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        if (!lines.isEmpty() && !lines.get(lines.size() - 1).startsWith(" ")) {
            throw new IllegalArgumentException(FILE + " gives no reason for " + lines.get(lines.size() - 1)
                    + "; add it on an indented line below");
        }
        return lines.stream()
                .filter(line -> !line.startsWith(" "))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
