package dev.binnacle.reports.compare;

import dev.binnacle.reports.run.Metric;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Results of a bench as cells of plain text. Each row begins with its case and its metric. */
public record ResultTable(List<String> titles, List<List<String>> rows) {
    private static final int LABEL_COUNT = 2;

    public ResultTable {
        titles = List.copyOf(titles);
        rows = List.copyOf(rows);
    }

    /** The table for a terminal. */
    public List<String> lines() {
        List<List<String>> all = Stream.concat(Stream.of(titles), rows.stream()).toList();
        String format = IntStream.range(0, titles.size())
                .mapToObj(column -> (column < LABEL_COUNT ? "%-" : "%") + width(all, column) + "s")
                .collect(Collectors.joining("  "));
        return all.stream()
                .map(row -> String.format(Locale.ROOT, format, row.toArray()).stripTrailing())
                .toList();
    }

    private static int width(List<List<String>> rows, int column) {
        return rows.stream().mapToInt(row -> row.get(column).length()).reduce(1, Math::max);
    }

    static String median(double value, Metric metric) {
        return String.format(Locale.ENGLISH, "%,.1f %s", value, metric.unit()).strip();
    }
}
