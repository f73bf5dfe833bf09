package dev.binnacle.reports.page;

import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.RunSummary;
import dev.binnacle.reports.run.RunVerdict;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The index of all runs: their verdicts, the latest first, and trends. */
final class IndexPage {
    private IndexPage() {}

    /**
     * Creates the index.
     *
     * @param page the future location of the file; links to the pages of the runs are relative to it
     */
    static HtmlPage of(List<RunDirectory> runs, Path page) {
        List<RunDirectory> newestFirst = runs.stream()
                .sorted(Comparator.comparing(
                                (RunDirectory run) -> run.run().timing().started())
                        .reversed())
                .toList();
        List<Map<String, Object>> trends = Trends.of(runs);
        String rows = newestFirst.stream().map(run -> row(run, page)).collect(Collectors.joining("\n"));
        String table =
                "<div class=\"tools\"><input id=\"filter\" type=\"search\" placeholder=\"only runs with …\" aria-label=\"filter\"></div>"
                        + "<table class=\"stack\" id=\"runs\">"
                        + Html.headRow(List.of(
                                "verdict",
                                "run",
                                "kind",
                                "system",
                                "started",
                                "#took",
                                "#operations",
                                "#faults",
                                "failures and exclusions"))
                        + "<tbody>" + rows + "</tbody></table>\n";
        String options = "";
        for (int trend = 0; trend < trends.size(); trend++) {
            options += Html.option(
                    Integer.toString(trend), String.valueOf(trends.get(trend).get("title")));
        }
        String trend = trends.isEmpty()
                ? ""
                : Html.section(
                        "trends",
                        "Trends",
                        "<figure><figcaption><select id=\"trend-of\" aria-label=\"measure\">" + options
                                + "</select></figcaption><div id=\"trend\"></div></figure>\n");
        Map<RunVerdict, Long> counts = runs.stream()
                .collect(Collectors.groupingBy(run -> run.run().verdict(), TreeMap::new, Collectors.counting()));
        String verdictCounts = counts.entrySet().stream()
                .map(each -> Html.verdict(each.getKey()) + " <b>" + each.getValue() + "</b>")
                .collect(Collectors.joining(" "));
        String body = "<header class=\"top\"><div class=\"headline\"><h1>" + Html.number(runs.size())
                + (runs.size() == 1 ? " run" : " runs") + "</h1>" + verdictCounts + "</div></header>\n<main>\n"
                + Html.section("all", "All runs", table) + trend + "</main>\n";
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("trends", trends);
        return new HtmlPage(runs.size() + " runs", body, data, List.of("core", "trends"));
    }

    private static String row(RunDirectory directory, Path page) {
        RunSummary run = directory.run();
        String failedValidators = run.validators().stream()
                .filter(validator -> validator.verdict() == RunVerdict.INVALID
                        || validator.verdict() == RunVerdict.UNKNOWN
                        || validator.listsExclusions())
                .map(validator -> "<b>" + Html.text(validator.name()) + "</b>: " + Html.text(validator.summary()))
                .collect(Collectors.joining("<br>"));
        long operations = run.activity().workloads().stream()
                .mapToLong(workload -> workload.outcomes().total())
                .sum();
        return "<tr>" + Html.cell("", "", Html.verdict(run.verdict()))
                + Html.cell(
                        "wide",
                        "",
                        "<a href=\"" + Html.text(link(directory, page)) + "\">"
                                + Html.text(run.identity().id()) + "</a>"
                                + (run.identity().title().isEmpty()
                                        ? ""
                                        : "<br><span class=\"soft\">"
                                                + Html.text(run.identity().title()) + "</span>"))
                + Html.cell("", "", run.identity().kind().toString())
                + Html.cell("", "", Html.text(CommonSections.systems(run)))
                + Html.cell("when", "", CommonSections.started(run))
                + Html.cell("number", "took", Html.duration(run.timing().durationMs()))
                + Html.cell("number", "operations", operations == 0 ? "" : Html.number(operations))
                + Html.cell(
                        "number",
                        "faults",
                        run.isBench() ? "" : Integer.toString(directory.faults().size()))
                + Html.cell("wide", "", failedValidators) + "</tr>";
    }

    private static String link(RunDirectory directory, Path page) {
        Path from = page.toAbsolutePath().getParent();
        Path to = directory.path().toAbsolutePath().resolve(ReportWriter.PAGE);
        String relative = from == null ? to.toString() : from.relativize(to).toString();
        return relative.replace('\\', '/');
    }
}
