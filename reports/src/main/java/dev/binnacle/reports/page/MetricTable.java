package dev.binnacle.reports.page;

import dev.binnacle.reports.compare.BenchComparison;
import dev.binnacle.reports.compare.CostRatio;
import dev.binnacle.reports.compare.MeasurementTable;
import dev.binnacle.reports.compare.Median;
import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.Metric.BetterWhen;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.TestedSystem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** A table of one metric for all cases: the medians, their ratios, and a chart with a dot for each round. */
final class MetricTable {
    private final List<BenchCase> cases;
    private final List<String> systems;

    /** The systems to which the first one has a ratio here. A verdict on the page has those to the previous build. */
    private final List<String> baselines;

    private final MeasurementTable measurements;

    MetricTable(RunDirectory directory) {
        this.cases = directory.run().activity().cases();
        this.systems = directory.run().environment().systems().stream()
                .map(TestedSystem::name)
                .toList();
        boolean isPreviousJudged = directory.run().validators().stream()
                .anyMatch(each -> each.name().equals(BenchComparison.PREVIOUS_VALIDATOR));
        this.baselines = systems.stream()
                .skip(1)
                .filter(system -> !(isPreviousJudged && system.equals(BenchComparison.PREVIOUS)))
                .toList();
        this.measurements = MeasurementTable.of(directory);
    }

    boolean isMeasured(Metric metric) {
        return measurements.all().stream().anyMatch(each -> each.metrics().containsKey(metric));
    }

    String html(Metric metric) {
        List<String> titles = new ArrayList<>(List.of("case"));
        systems.forEach(system -> titles.add("#" + system));
        titles.add("");
        baselines.forEach(system -> titles.add("#cost ratio to " + system));
        StringBuilder rows = new StringBuilder();
        for (BenchCase benchCase : cases) {
            List<double[]> rounds = systems.stream()
                    .map(system -> measurements.rounds(system, benchCase.name(), metric))
                    .toList();
            if (rounds.stream().anyMatch(values -> values.length > 0)) {
                rows.append(row(benchCase, metric, rounds));
            }
        }
        String better = metric.betterWhen() == BetterWhen.NOT_COMPARED
                ? ""
                : " <span class=\"note\">" + (metric.betterWhen() == BetterWhen.HIGHER ? "more" : "less")
                        + " is better</span>";
        String unit = metric.unit().isEmpty() || metric.unit().equals("µs") ? "" : ", " + metric.unit();
        return "<h3>" + Html.text(metric.label() + unit) + better
                + "</h3><div class=\"scroll\"><table class=\"strips stack\">" + Html.headRow(titles) + "<tbody>" + rows
                + "</tbody></table></div>\n";
    }

    private String row(BenchCase benchCase, Metric metric, List<double[]> rounds) {
        StringBuilder row = new StringBuilder("<tr>" + Html.cell("name", "", Html.text(benchCase.name())));
        for (int system = 0; system < systems.size(); system++) {
            double[] values = rounds.get(system);
            row.append(Html.cell(
                    "number", systems.get(system), values.length == 0 ? "" : value(metric, Median.of(values))));
        }
        row.append("<td class=\"strip wide\">")
                .append(roundsChart(metric, rounds))
                .append("</td>");
        for (String baseline : baselines) {
            String ratio = measurements
                    .costRatio(systems.get(0), baseline, benchCase.name(), metric)
                    .filter(each -> metric.betterWhen() != BetterWhen.NOT_COMPARED)
                    .map(MetricTable::ratio)
                    .orElse("");
            row.append(Html.cell("number", "ratio", ratio));
        }
        return row.append("</tr>\n").toString();
    }

    private static String ratio(CostRatio ratio) {
        if (!ratio.hasInterval()) {
            return ratio.valueText();
        }
        String cssClass = "";
        if (ratio.low() > 1 || ratio.high() < 1) {
            cssClass = ratio.high() < 1 ? "better" : "worse";
        }
        return "<span class=\"" + cssClass + "\">" + ratio.valueText() + "</span> <span class=\"soft\">("
                + ratio.intervalText() + ")</span>";
    }

    static String value(Metric metric, double value) {
        if (!metric.unit().equals("µs")) {
            return Html.number(value);
        }
        return value < 1000 ? Html.number(value) + " µs" : Html.number(value / 1000) + " ms";
    }

    /** Draws the rounds at relative positions, so that the chart scales without a script. */
    private String roundsChart(Metric metric, List<double[]> rounds) {
        double largest = rounds.stream().flatMapToDouble(Arrays::stream).max().orElse(1);
        StringBuilder svg = new StringBuilder("<svg role=\"img\" aria-label=\"rounds\">");
        svg.append("<line x1=\"0\" x2=\"100%\" y1=\"20\" y2=\"20\" stroke=\"var(--grid)\"/>");
        for (int system = 0; system < rounds.size(); system++) {
            double[] values = rounds.get(system);
            String colour = "var(--c" + (system % 8 + 1) + ")";
            int y = 10 + 20 * system;
            for (int round = 0; round < values.length; round++) {
                svg.append(String.format(
                        Locale.ROOT,
                        "<circle cx=\"%.2f%%\" cy=\"%d\" r=\"4\" fill=\"%s\" fill-opacity=\".5\" data-tip=\"%s, round %d: %s\"/>",
                        percentage(values[round], largest),
                        y,
                        colour,
                        Html.text(systems.get(system)),
                        round + 1,
                        value(metric, values[round])));
            }
            if (values.length > 0) {
                double median = percentage(Median.of(values), largest);
                svg.append(String.format(
                        Locale.ROOT,
                        "<line x1=\"%.2f%%\" x2=\"%.2f%%\" y1=\"%d\" y2=\"%d\" stroke=\"%s\" stroke-width=\"2.5\"/>",
                        median,
                        median,
                        y - 8,
                        y + 8,
                        colour));
            }
        }
        return svg.append("</svg>").toString();
    }

    private static double percentage(double value, double largest) {
        return largest == 0 ? 0 : 99 * value / largest;
    }
}
