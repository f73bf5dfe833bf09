package dev.binnacle.mutation;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The list of the mutants that no check can detect. Each id is followed by an indented line with the reason. */
final class EquivalentMutants {
    static final String FILE = "impl/mutation/equivalent-mutants.txt";

    private EquivalentMutants() {}

    /** Returns the ids. Empty lines and those that start with {@code #} are ignored. */
    static Set<String> parse(String text) {
        List<String> lines = text.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        Set<String> ids = new LinkedHashSet<>();
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).startsWith(" ")) {
                if (i + 1 == lines.size() || !lines.get(i + 1).startsWith(" ")) {
                    throw new IllegalArgumentException(
                            FILE + " gives no reason for " + lines.get(i) + "; add it on an indented line below");
                }
                ids.add(lines.get(i));
            }
        }
        return ids;
    }
}
