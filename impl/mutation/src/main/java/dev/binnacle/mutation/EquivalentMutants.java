package dev.binnacle.mutation;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The mutants that no check can detect. Each group of ids is followed by an indented line with the reason. */
final class EquivalentMutants {
    static final String FILE = "impl/mutation/equivalent-mutants.txt";

    private EquivalentMutants() {}

    /** Returns the ids. An empty line ends a group, and lines that start with {@code #} are ignored. */
    static Set<String> parse(String text) {
        List<String> lines = text.lines().filter(line -> !line.startsWith("#")).toList();
        Set<String> ids = new LinkedHashSet<>();
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).isBlank() && !lines.get(i).startsWith(" ")) {
                if (i + 1 == lines.size() || lines.get(i + 1).isBlank()) {
                    throw new IllegalArgumentException(
                            FILE + " gives no reason for " + lines.get(i) + "; add it on an indented line below");
                }
                ids.add(lines.get(i));
            }
        }
        return ids;
    }
}
