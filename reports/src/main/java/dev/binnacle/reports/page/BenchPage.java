package dev.binnacle.reports.page;

import dev.binnacle.reports.compare.BenchComparison;
import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.RunSummary;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The report page of a bench. */
final class BenchPage {
    private static final List<Metric> FURTHER_METRICS = List.of(Metric.P90_US, Metric.P999_US, Metric.MAX_US);
    private static final List<Metric> DRIVER_METRICS =
            List.of(Metric.ERRORS_PER_SECOND, Metric.CLIENT_CORES, Metric.OTHER_CORES);

    private final RunDirectory directory;
    private final RunSummary run;
    private final MetricTable table;

    private BenchPage(RunDirectory directory) {
        this.directory = directory;
        this.run = directory.run();
        this.table = new MetricTable(directory);
    }

    static HtmlPage of(RunDirectory directory) {
        return new BenchPage(directory).page();
    }

    private HtmlPage page() {
        BenchChartData data = new BenchChartData(directory);
        Map<String, Object> curves = data.curves();
        Map<String, Object> distributions = data.distributions();
        Map<String, String> contents = new LinkedHashMap<>();
        contents.put("verdicts", "Verdicts");
        if (!curves.isEmpty()) {
            contents.put("curves", "Latency against load");
        }
        contents.put("figures", "Comparison");
        if (!distributions.isEmpty()) {
            contents.put("distributions", "Distribution");
        }
        contents.put("repeat", "How to repeat the run");
        String body = CommonSections.head(run, facts(), contents) + "<main>\n" + CommonSections.verdicts(run)
                + curves(curves) + figures() + distributions(distributions) + driver()
                + CommonSections.repeat(run, "") + "</main>\n";
        Map<String, Object> scriptData = new LinkedHashMap<>();
        scriptData.put(
                "systems",
                run.environment().systems().stream()
                        .map(system -> system.name())
                        .toList());
        scriptData.put("curves", curves);
        scriptData.put("distributions", distributions);
        scriptData.put("places", BenchChartData.percentilePositions());
        return new HtmlPage(
                run.verdict() + " · " + CommonSections.title(run), body, scriptData, List.of("core", "bench"));
    }

    private Map<String, String> facts() {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("run", run.identity().id());
        facts.put("systems", CommonSections.systems(run));
        facts.put("started", CommonSections.started(run));
        facts.put("took", Html.duration(run.timing().durationMs()));
        facts.put("cases", Integer.toString(run.activity().cases().size()));
        facts.put(
                "rounds",
                Long.toString(directory.measurements().stream()
                        .mapToInt(each -> each.round())
                        .distinct()
                        .count()));
        return facts;
    }

    private static String curves(Map<String, Object> curves) {
        if (curves.isEmpty()) {
            return "";
        }
        String charts = curves.keySet().stream()
                .map(operation -> "<figure><figcaption>" + Html.text(operation) + "</figcaption><div id=\"curve-"
                        + Html.text(operation) + "\"></div></figure>")
                .collect(Collectors.joining("\n"));
        return Html.section(
                "curves",
                "Latency against offered load",
                "<p class=\"note\">Open loop: requests start at their scheduled time, even if earlier ones have no response; "
                        + "latencies count from that time. Medians over the rounds. A cross: less than 95 % of the load succeeded.</p>\n"
                        + "<div class=\"grid2\">" + charts + "</div>\n");
    }

    private String figures() {
        String first = Html.text(run.environment().systems().get(0).name());
        String note =
                "<p class=\"note\">Medians over the rounds. A dot is a round, the line is the median; rows are scaled from 0 to "
                        + "their largest value. A ratio, here or under the verdicts, is the cost of " + first
                        + " divided by the other cost, so above 1 is worse. From seven rounds on, it has a 98 % confidence"
                        + " interval, and a colour if that excludes 1.</p>\n";
        return Html.section(
                "figures",
                "Comparison",
                note + tables(BenchComparison.COMPARED_METRICS) + "<details><summary>Further percentiles</summary>"
                        + tables(FURTHER_METRICS) + "</details>\n");
    }

    private String tables(Collection<Metric> metrics) {
        return metrics.stream().filter(table::isMeasured).map(table::html).collect(Collectors.joining());
    }

    private String driver() {
        String note =
                "<p class=\"note\">Not compared: influences of the driver and of other processes on the measurement, and "
                        + "failed requests.</p>\n";
        return Html.section(
                "driver",
                "Measurement conditions",
                "<details><summary>show</summary>" + note + tables(DRIVER_METRICS) + "</details>");
    }

    private String distributions(Map<String, Object> distributions) {
        if (distributions.isEmpty()) {
            return "";
        }
        String options = run.activity().cases().stream()
                .map(BenchCase::name)
                .filter(distributions::containsKey)
                .map(name -> Html.option(name, name))
                .collect(Collectors.joining());
        return Html.section(
                "distributions",
                "Latency distribution",
                "<figure><figcaption>Latency of <select id=\"distribution-case\" aria-label=\"case\">" + options
                        + "</select>, all rounds</figcaption><div id=\"distribution\"></div></figure>\n");
    }
}
