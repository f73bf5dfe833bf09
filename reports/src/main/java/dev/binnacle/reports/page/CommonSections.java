package dev.binnacle.reports.page;

import dev.binnacle.reports.run.RunEnvironment;
import dev.binnacle.reports.run.RunSummary;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.TestedSystem;
import dev.binnacle.reports.run.ValidatorResult;
import dev.binnacle.reports.run.ValidatorResult.Evidence;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Sections that the pages of campaigns and benches share: the header, the verdicts, and how to repeat the run. */
final class CommonSections {
    private CommonSections() {}

    /**
     * Returns the header with verdict, title and facts.
     *
     * @param facts values by label
     */
    static String head(RunSummary run, Map<String, String> facts, Map<String, String> contents) {
        String title = title(run);
        String line = facts.entrySet().stream()
                .map(fact -> "<span>" + Html.text(fact.getKey()) + " <b>" + Html.text(fact.getValue()) + "</b></span>")
                .collect(Collectors.joining("\n"));
        String links = contents.entrySet().stream()
                .map(link -> "<a href=\"#" + link.getKey() + "\">" + Html.text(link.getValue()) + "</a>")
                .collect(Collectors.joining("\n"));
        return "<header class=\"top\"><div class=\"headline\"><span class=\"verdict big " + run.verdict() + "\">"
                + Html.word(run.verdict()) + "</span><h1>" + Html.text(title) + "</h1></div>\n<div class=\"facts\">"
                + line + "</div>\n<nav class=\"contents\">" + links + "</nav></header>\n";
    }

    static String title(RunSummary run) {
        if (!run.identity().title().isEmpty()) {
            return run.identity().title();
        }
        return run.environment().systems().stream()
                .map(TestedSystem::title)
                .collect(Collectors.joining(" and ", run.isBench() ? "Bench of " : "Campaign against ", ""));
    }

    static String started(RunSummary run) {
        return run.timing()
                .started()
                .truncatedTo(ChronoUnit.SECONDS)
                .toString()
                .replace('T', ' ')
                .replace("Z", " UTC");
    }

    static String systems(RunSummary run) {
        return run.environment().systems().stream().map(TestedSystem::title).collect(Collectors.joining(", "));
    }

    static String verdicts(RunSummary run) {
        String rows = run.validators().stream().map(CommonSections::row).collect(Collectors.joining("\n"));
        return Html.section(
                "verdicts",
                "Verdicts",
                "<table class=\"stack\">"
                        + Html.headRow(List.of("verdict", "validator", "result", "#checked", "#took"))
                        + "<tbody>\n" + rows + "</tbody></table>\n");
    }

    private static String row(ValidatorResult validator) {
        // Several sentences about one violation have the same links, which are shown once.
        Set<String> shownLinks = new HashSet<>();
        StringBuilder summary = new StringBuilder(Html.text(validator.summary()));
        StringBuilder evidence = new StringBuilder();
        for (Evidence each : validator.evidence()) {
            String links = shownLinks.add(links(each)) ? links(each) : "";
            if (each.text().equals(validator.summary())) {
                summary.append(links);
            } else {
                evidence.append("<li>")
                        .append(Html.text(each.text()))
                        .append(links)
                        .append("</li>");
            }
        }
        Long checked = validator.checked();
        Long tookMs = validator.tookMs();
        return "<tr>" + Html.cell("", "", Html.verdict(validator.verdict()))
                + Html.cell("name", "", Html.text(validator.name()))
                + Html.cell("wide", "", summary + (evidence.isEmpty() ? "" : "<ul>" + evidence + "</ul>"))
                + Html.cell("number", "checked", checked == null ? "" : Html.number(checked))
                + Html.cell("number", "took", tookMs == null ? "" : Html.number(tookMs) + " ms") + "</tr>";
    }

    private static String links(Evidence evidence) {
        StringBuilder html = new StringBuilder();
        Long atNs = evidence.atNs();
        if (atNs != null) {
            html.append(" <button class=\"at\" data-at=\"").append(atNs / 1e9).append("\">at ");
            html.append(Html.seconds(atNs / 1e9)).append("</button>");
        }
        String file = evidence.file();
        if (file != null) {
            boolean isInside = file.startsWith("witness") && file.endsWith(".html");
            html.append(" <a href=\"")
                    .append(isInside ? "#witness" : Html.text(file))
                    .append("\">");
            html.append(Html.text(file)).append("</a>");
        }
        return html.toString();
    }

    static String repeat(RunSummary run, String extraHtml) {
        RunEnvironment setup = run.environment();
        Map<String, String> rowsByLabel = new LinkedHashMap<>();
        rowsByLabel.put("run", run.identity().id());
        Long seed = run.identity().seed();
        if (seed != null) {
            rowsByLabel.put("seed", Long.toString(seed));
        }
        rowsByLabel.put("backend", setup.backend());
        for (TestedSystem system : setup.systems()) {
            rowsByLabel.put(
                    system.name(),
                    (system.version().isEmpty() ? "" : system.version() + ", ") + "members "
                            + String.join(" ", system.members()));
            if (!system.command().isEmpty()) {
                rowsByLabel.put("command of a member of " + system.name(), system.command());
            }
        }
        rowsByLabel.putAll(setup.properties());
        return Html.section(
                "repeat",
                "How to repeat the run",
                "<div class=\"command\"><pre id=\"command\">" + Html.text(setup.repeat())
                        + "</pre><button class=\"copy\" data-of=\"command\">copy</button></div>\n"
                        + Html.pairs(rowsByLabel) + capabilities(setup) + extraHtml);
    }

    private static String capabilities(RunEnvironment setup) {
        if (setup.capabilities().isEmpty()) {
            return "";
        }
        String rows = setup.capabilities().stream()
                .map(each -> "<tr><td class=\"name\">" + Html.text(each.name()) + "</td><td>"
                        + (each.isAvailable()
                                ? "<span class=\"met\">available</span>"
                                : "<span class=\"missing\">not available</span>")
                        + "</td><td>" + Html.text(each.reason()) + "</td></tr>")
                .collect(Collectors.joining("\n"));
        return "<details><summary>Available faults on this machine</summary><table><tbody>" + rows
                + "</tbody></table></details>\n";
    }

    /** The number of validators for each verdict. */
    static String verdictCounts(RunSummary run) {
        Map<RunVerdict, Long> counts = run.validators().stream()
                .collect(Collectors.groupingBy(ValidatorResult::verdict, TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .filter(each -> each.getKey() != RunVerdict.NOT_APPLICABLE)
                .map(each -> each.getValue() + " " + each.getKey())
                .collect(Collectors.joining(", "));
    }
}
