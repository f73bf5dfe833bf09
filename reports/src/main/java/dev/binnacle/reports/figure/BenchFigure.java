package dev.binnacle.reports.figure;

import dev.binnacle.reports.compare.BenchComparison;
import dev.binnacle.reports.compare.CostRatio;
import dev.binnacle.reports.compare.MeasurementTable;
import dev.binnacle.reports.compare.Median;
import dev.binnacle.reports.figure.Figure.MissingRunsException;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.TestedSystem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chosen metrics of Binnacle and of etcd or a previous build: a table of medians, and a picture of the rounds. */
final class BenchFigure {
    static final String ETCD = "etcd";

    private static final String BINNACLE = "binnacle";
    private static final int ROW_HEIGHT = 36;
    private static final int BAR_HEIGHT = 13;
    private static final int LEGEND_HEIGHT = 32;
    private static final int BARS_LEFT = 390;
    private static final int BARS_WIDTH = 450;

    /** The values of all rounds of one case and metric. */
    record Row(
            String label, Metric metric, List<Double> binnacle, List<Double> other, CostRatio paired, String systems) {
        double ratio() {
            return Median.of(binnacle) / Median.of(other);
        }

        double costRatio() {
            return metric.betterWhen() == Metric.BetterWhen.HIGHER ? 1 / ratio() : ratio();
        }

        boolean isBehind() {
            return metric.betterWhen() != Metric.BetterWhen.NOT_COMPARED && costRatio() > 1;
        }

        String ratioText() {
            String text = Double.isFinite(ratio()) ? Markdown.number(ratio()) : "none";
            return isBehind() ? "**" + text + "**" : text;
        }
    }

    private BenchFigure() {}

    /**
     * Compares with etcd, or with the previous build if no bench has measured the first line for etcd.
     *
     * @param lines each is {@code CASE METRIC LABEL}; its values come from the newest bench that has both systems.
     *     Of several cases with commas between them, the one that is least favourable to Binnacle counts.
     */
    static Figure of(List<RunDirectory> runs, @Nullable String picture, List<String> lines)
            throws MissingRunsException {
        boolean hasEtcd = lines.isEmpty() || isMeasured(runs, ETCD, lines.get(0));
        String baseline = hasEtcd ? ETCD : BenchComparison.PREVIOUS;
        List<Row> rows = new ArrayList<>();
        for (String line : lines) {
            rows.add(Collections.max(rowsOf(runs, baseline, line), Comparator.comparingDouble(Row::costRatio)));
        }
        String table = table(rows, baseline) + noteOnPageFaults(runs, lines);
        if (picture == null) {
            return new Figure(table, Map.of(), List.of());
        }
        String markdown = table + "\n![The figures of the table as bars, with a dot for each round](" + picture + ")\n";
        return new Figure(markdown, Map.of(picture, draw(rows, baseline)), List.of());
    }

    private static boolean isMeasured(List<RunDirectory> runs, String system, String line) {
        String benchCase = line.split("[\\s,]", 2)[0];
        return runs.stream()
                .flatMap(run -> run.measurements().stream())
                .anyMatch(
                        each -> each.system().equals(system) && each.benchCase().equals(benchCase));
    }

    /** Two builds have the ratio and the interval of their verdict. */
    private static String table(List<Row> rows, String baseline) {
        boolean isEtcd = baseline.equals(ETCD);
        StringBuilder table = new StringBuilder(Markdown.tableHead(
                "measure",
                "Binnacle",
                baseline,
                isEtcd ? "ratio" : "cost ratio",
                isEtcd ? "range" : "interval",
                "rounds"));
        for (Row row : rows) {
            table.append(Markdown.row(List.of(
                    row.label(),
                    withUnit(Median.of(row.binnacle()), row.metric()),
                    withUnit(Median.of(row.other()), row.metric()),
                    isEtcd ? row.ratioText() : row.paired().valueText(),
                    isEtcd
                            ? RatioRange.of(row.binnacle(), row.other())
                            : row.paired().intervalText(),
                    Integer.toString(Math.min(row.binnacle().size(), row.other().size())))));
        }
        if (!isEtcd) {
            rows.stream()
                    .map(row -> "\nThe builds are " + Markdown.text(row.systems()) + ".\n")
                    .distinct()
                    .forEach(table::append);
        }
        return table.toString();
    }

    private static String noteOnPageFaults(List<RunDirectory> runs, List<String> lines) {
        List<String> cases = lines.stream()
                .flatMap(line -> Stream.of(line.split("\\s+", 2)[0].split(",", -1)))
                .toList();
        String rounds = runs.stream()
                .flatMap(run -> run.measurements().stream())
                .filter(each -> each.hasManyPageFaults() && cases.contains(each.benchCase()))
                .map(each -> "round " + each.round() + " of " + each.system())
                .distinct()
                .collect(Collectors.joining(", "));
        return rounds.isEmpty() ? "" : "\nSome rows lack a round that had many major page faults: " + rounds + ".\n";
    }

    /** Returns one row for each case of the line. */
    private static List<Row> rowsOf(List<RunDirectory> runs, String baseline, String line) throws MissingRunsException {
        String[] words = line.split("\\s+", 3);
        Metric metric = Arrays.stream(Metric.values())
                .filter(each -> words.length == 3 && each.toString().equals(words[1]))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'" + line
                        + "' is not CASE METRIC LABEL; the metrics are " + Arrays.toString(Metric.values())));
        List<Row> rows = new ArrayList<>();
        for (String benchCase : words[0].split(",", -1)) {
            rows.add(row(runs, baseline, benchCase, metric, words[2]));
        }
        return rows;
    }

    static Row row(List<RunDirectory> runs, String baseline, String benchCase, Metric metric, String label)
            throws MissingRunsException {
        List<RunDirectory> newestFirst = runs.stream()
                .sorted(Comparator.comparing(
                                (RunDirectory run) -> run.run().timing().started())
                        .reversed())
                .toList();
        for (RunDirectory run : newestFirst) {
            MeasurementTable table = MeasurementTable.of(run);
            Optional<CostRatio> paired = table.costRatio(BINNACLE, baseline, benchCase, metric);
            if (paired.isPresent()) {
                return new Row(
                        label,
                        metric,
                        DoubleStream.of(table.rounds(BINNACLE, benchCase, metric))
                                .boxed()
                                .toList(),
                        DoubleStream.of(table.rounds(baseline, benchCase, metric))
                                .boxed()
                                .toList(),
                        paired.get(),
                        run.run().environment().systems().stream()
                                .filter(system -> List.of(BINNACLE, baseline).contains(system.name()))
                                .map(TestedSystem::title)
                                .collect(Collectors.joining(" and ")));
            }
        }
        throw new MissingRunsException("no bench has " + metric + " of " + benchCase + " for both systems");
    }

    static String withUnit(double value, Metric metric) {
        String unit = metric.unit();
        if (value >= 1_000 && (unit.equals("µs") || unit.equals("ms"))) {
            return Markdown.number(value / 1_000) + (unit.equals("µs") ? " ms" : " s");
        }
        return (Markdown.number(value) + (metric == Metric.PER_SECOND ? "" : " " + unit)).strip();
    }

    /** Each row has a scale of its own, which begins at 0. */
    private static String draw(List<Row> rows, String baseline) {
        Svg svg = new Svg();
        svg.text(BARS_LEFT, 18, "start", Svg.BINNACLE_COLOUR, "■ Binnacle");
        svg.text(BARS_LEFT + 90, 18, "start", Svg.ETCD_COLOUR, "■ " + baseline);
        svg.text(BARS_LEFT + 127 + 7 * baseline.length(), 18, "start", Svg.TEXT_COLOUR, "bar: median; dot: one round");
        int top = LEGEND_HEIGHT;
        for (Row row : rows) {
            String better = row.metric().betterWhen() == Metric.BetterWhen.HIGHER ? "more is better" : "less is better";
            svg.text(BARS_LEFT - 10, top + 11, "end", Svg.TEXT_COLOUR, row.label());
            svg.text(BARS_LEFT - 10, top + 25, "end", "#59636e", better);
            double highest = Double.MIN_NORMAL;
            for (List<Double> values : List.of(row.binnacle(), row.other())) {
                highest = values.stream().reduce(highest, Math::max);
            }
            drawBar(svg, top, row.binnacle(), highest, Svg.BINNACLE_COLOUR);
            drawBar(svg, top + BAR_HEIGHT + 1, row.other(), highest, Svg.ETCD_COLOUR);
            top += ROW_HEIGHT;
        }
        return svg.document(top);
    }

    private static void drawBar(Svg svg, int top, List<Double> values, double highest, String colour) {
        svg.rectangle(BARS_LEFT, top, BARS_WIDTH * (Median.of(values) / highest), BAR_HEIGHT, colour);
        values.forEach(value -> svg.dot(BARS_LEFT + BARS_WIDTH * (value / highest), top + BAR_HEIGHT / 2.0));
    }
}
