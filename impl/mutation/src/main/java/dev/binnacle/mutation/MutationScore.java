package dev.binnacle.mutation;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The shares of a sample that the simulation detects, alone and with the unit tests. */
record MutationScore(List<Row> rows) {
    /** @param isListed whether the list of equivalent mutants names it */
    record Row(GeneratedMutant mutant, MutantFate simulation, MutantFate tests, boolean isListed) {
        boolean isDetected() {
            return simulation.isDetected() || tests.isDetected();
        }

        /** A mutant that a check detects is not equivalent, whatever the list says. */
        boolean isEquivalent() {
            return isListed && !isDetected();
        }
    }

    double simulationPercent() {
        return percent(count(row -> row.simulation().isDetected()));
    }

    double totalPercent() {
        return percent(count(Row::isDetected));
    }

    private double percent(long detectedCount) {
        long counted = count(row -> !row.isEquivalent());
        return counted == 0 ? 100 : 100.0 * detectedCount / counted;
    }

    private long count(Predicate<Row> condition) {
        return rows.stream().filter(condition).count();
    }

    /** Two tables in Markdown, by module and by package. */
    String tables() {
        return table("module", row -> row.mutant().packageName().replaceAll("\\..*", "")) + "\n"
                + table("package", row -> row.mutant().packageName());
    }

    private String table(String title, Function<Row, String> groupOf) {
        List<String> lines = new ArrayList<>(List.of(
                "| " + title + " | mutants | equivalent | reached by a seed | simulation | with unit tests |",
                "|---|--:|--:|--:|--:|--:|"));
        Map<String, List<Row>> groups =
                rows.stream().collect(Collectors.groupingBy(groupOf, TreeMap::new, Collectors.toList()));
        groups.forEach((name, group) -> lines.add(new MutationScore(group).line(name)));
        lines.add(line("all"));
        return String.join("\n", lines) + "\n";
    }

    private String line(String name) {
        return String.format(
                Locale.ROOT,
                "| %s | %d | %d | %d | %d (%.1f %%) | %d (%.1f %%) |",
                name,
                rows.size(),
                count(Row::isEquivalent),
                count(row -> !row.isEquivalent() && row.simulation().reachingCount() > 0),
                count(row -> row.simulation().isDetected()),
                simulationPercent(),
                count(Row::isDetected),
                totalPercent());
    }

    /** One line for each mutant, with tabs. */
    String details() {
        return "result\tmutant\tchange\tsimulation\tunit tests\n"
                + rows.stream()
                        .map(row -> String.join(
                                        "\t",
                                        resultOf(row),
                                        row.mutant().id(),
                                        row.mutant().description(),
                                        row.simulation().summary(),
                                        row.simulation().isDetected()
                                                ? ""
                                                : row.tests().summary())
                                + "\n")
                        .sorted()
                        .collect(Collectors.joining());
    }

    private static String resultOf(Row row) {
        if (row.isDetected()) {
            return row.simulation().isDetected() ? "simulation" : "tests";
        }
        return row.isEquivalent() ? "equivalent" : "survived";
    }
}
