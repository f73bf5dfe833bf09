package dev.binnacle.simulation;

import dev.binnacle.simulation.machine.Timeline;
import dev.binnacle.simulation.scenario.ScenarioFormat;
import java.util.stream.IntStream;

/** A page that shows what each member did, sent and suffered, up to the violation. It needs no other file. */
final class TimelinePage {
    /** Of messages only the last ones are shown; they are most of the events. */
    private static final int MESSAGE_COUNT_MAX = 1_500;

    private static final String HEAD = """
            <!doctype html>
            <html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
            <style>
            :root { color-scheme: light dark; font: 14px system-ui, sans-serif }
            table { border-collapse: collapse; width: 100%; table-layout: fixed }
            th { position: sticky; top: 0; background: Canvas }
            th:first-child { width: 5em }
            td, th { border: 1px solid #8884; padding: 2px 6px; text-align: left; vertical-align: top; overflow-wrap: anywhere }
            .FAULT td:not(:empty) { background: #d334; font-weight: 600 }
            .ACTION td:not(:empty) { background: #38d3 }
            .MESSAGE { opacity: .7 }
            #messages:not(:checked) ~ table .MESSAGE, #requests:not(:checked) ~ table .ACTION { display: none }
            </style>
            """;

    private TimelinePage() {}

    static String of(RecordedRun run) {
        SimulationResult result = run.result();
        int memberCount = Math.max(
                1, run.events().stream().mapToInt(Timeline.Event::member).max().orElse(1));
        StringBuilder page = new StringBuilder(HEAD)
                .append("<title>Seed ")
                .append(result.scenario().seed())
                .append("</title>\n<h1>")
                .append(escape(result.isOk() ? "No violation" : result.violatedProperty() + " is violated"))
                .append("</h1>\n<p>")
                .append(escape(result.summary()))
                .append("</p>\n<details><summary>Scenario</summary><pre>")
                .append(escape(ScenarioFormat.format(result.scenario())))
                .append("</pre></details>\n")
                .append("<input type=checkbox id=messages checked><label for=messages>messages</label>\n")
                .append("<input type=checkbox id=requests checked><label for=requests>requests</label>\n")
                .append("<table><tr><th>ms</th>");
        IntStream.rangeClosed(1, memberCount)
                .forEach(number -> page.append("<th>m").append(number).append("</th>"));
        long skippedCount = run.events().stream()
                        .filter(event -> event.kind() == Timeline.Kind.MESSAGE)
                        .count()
                - MESSAGE_COUNT_MAX;
        for (Timeline.Event event : run.events()) {
            if (event.kind() != Timeline.Kind.MESSAGE || skippedCount-- <= 0) {
                appendRow(page, event, memberCount);
            }
        }
        appendRow(
                page,
                new Timeline.Event(result.endMs(), Timeline.CLUSTER, Timeline.Kind.FAULT, result.summary()),
                memberCount);
        return page.append("\n</table></html>\n").toString();
    }

    private static void appendRow(StringBuilder page, Timeline.Event event, int memberCount) {
        page.append("\n<tr class=")
                .append(event.kind())
                .append("><td>")
                .append(event.atMs())
                .append("</td>");
        if (event.member() == Timeline.CLUSTER) {
            page.append("<td colspan=")
                    .append(memberCount)
                    .append('>')
                    .append(escape(event.text()))
                    .append("</td>");
            return;
        }
        for (int number = 1; number <= memberCount; number++) {
            page.append("<td>")
                    .append(number == event.member() ? escape(event.text()) : "")
                    .append("</td>");
        }
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
