package dev.binnacle.reports.figure;

import dev.binnacle.reports.figure.Figure.MissingRunsException;
import dev.binnacle.reports.run.Activity;
import dev.binnacle.reports.run.InjectedFault;
import dev.binnacle.reports.run.OutcomeCounts;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.TimelineSample;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The last run of one scenario on Binnacle and on the newest etcd: faults, requests by second, and totals. */
final class TimelineFigure {
    private static final int LEFT = 50;
    private static final int RIGHT = Svg.WIDTH - 20;
    private static final int PANEL_HEIGHT = 190;
    private static final int TITLE_HEIGHT = 44;
    private static final int PLOT_HEIGHT = 120;
    private static final int TICK_SECONDS = 5;
    private static final String FAULT_COLOUR = "#eaeef2";

    private final Svg svg = new Svg();
    private final double secondsMax;
    private final long requestsMax;

    private TimelineFigure(List<RunDirectory> runs) {
        long durationMsMax = runs.stream()
                .mapToLong(run -> run.run().timing().durationMs())
                .max()
                .orElseThrow();
        secondsMax = Math.max(1, Math.ceil(durationMsMax / 1e3));
        long highest = runs.stream()
                .flatMap(run -> okBySecond(run).values().stream())
                .max(Long::compare)
                .orElse(0L);
        requestsMax = (highest / 100 + 1) * 100;
    }

    static Figure of(CampaignRuns campaigns, String scenario, String picture) throws MissingRunsException {
        List<RunDirectory> runs = new ArrayList<>();
        for (String system : List.of(CampaignRuns.BINNACLE, campaigns.newestEtcd())) {
            List<RunDirectory> attempts = campaigns.of(scenario, system);
            runs.add(attempts.getLast());
        }
        TimelineFigure figure = new TimelineFigure(runs);
        figure.drawPanel(runs.get(0), 0, Svg.BINNACLE_COLOUR);
        figure.drawPanel(runs.get(1), PANEL_HEIGHT, Svg.ETCD_COLOUR);
        String markdown = "![Successful requests in each second of both runs, with the faults](" + picture + ")\n\n"
                + Markdown.tableHead(
                        "system",
                        "verdict",
                        "requests that succeeded",
                        "failed",
                        "unknown outcome",
                        "longest time without a write")
                + row(runs.get(0))
                + row(runs.get(1));
        List<String> problems = runs.stream()
                .filter(run -> run.run().verdict() != RunVerdict.VALID)
                .map(run -> scenario + " is " + run.run().verdict() + " on " + CampaignRuns.systemOf(run))
                .toList();
        return new Figure(markdown, Map.of(picture, figure.svg.document(2 * PANEL_HEIGHT)), problems);
    }

    private static String row(RunDirectory run) {
        OutcomeCounts total = run.run().activity().workloads().stream()
                .map(Activity.WorkloadOutcomes::outcomes)
                .reduce(OutcomeCounts.NONE, OutcomeCounts::plus);
        double outageSeconds = run.samples(TimelineSample.UnavailableWindow.class).stream()
                .mapToDouble(window -> window.interval().seconds())
                .max()
                .orElse(0);
        return Markdown.row(List.of(
                Markdown.text(CampaignRuns.systemOf(run)),
                run.run().verdict().toString(),
                Markdown.count(total.ok()),
                Markdown.count(total.fail()),
                Markdown.count(total.info()),
                outageSeconds == 0 ? "below 1 s" : Markdown.number(outageSeconds) + " s"));
    }

    private static Map<Long, Long> okBySecond(RunDirectory run) {
        Map<Long, Long> counts = new TreeMap<>();
        for (TimelineSample.Throughput sample : run.samples(TimelineSample.Throughput.class)) {
            counts.merge(
                    sample.interval().fromNs() / 1_000_000_000L,
                    sample.outcomes().ok(),
                    Long::sum);
        }
        return counts;
    }

    private void drawPanel(RunDirectory run, int top, String colour) {
        int plotTop = top + TITLE_HEIGHT;
        int bottom = plotTop + PLOT_HEIGHT;
        svg.text(LEFT, top + 18, "start", colour, CampaignRuns.systemOf(run) + ": successful requests a second");
        for (InjectedFault fault : run.faults()) {
            double from = xOf(fault.interval().fromNs() / 1e9);
            double to = xOf(Objects.requireNonNullElse(fault.interval().toNs(), Long.MAX_VALUE) / 1e9);
            svg.rectangle(from, plotTop - 18, Math.max(2, to - from), PLOT_HEIGHT + 18, FAULT_COLOUR);
            svg.text(from + 3, plotTop - 5, "start", Svg.TEXT_COLOUR, fault.fault());
        }
        for (long requests = 0; requests <= requestsMax; requests += requestsMax / 2) {
            double y = bottom - heightOf(requests);
            svg.line(LEFT, y, RIGHT, y, Svg.GRID_COLOUR);
            svg.text(LEFT - 6, y + 4, "end", Svg.TEXT_COLOUR, Markdown.count(requests));
        }
        okBySecond(run).forEach((second, count) -> {
            double width = Math.max(0, xOf(second + 0.85) - xOf(second));
            svg.rectangle(xOf(second), bottom - heightOf(count), width, heightOf(count), colour);
        });
        for (int second = 0; second <= secondsMax; second += TICK_SECONDS) {
            svg.text(xOf(second), bottom + 16, "middle", Svg.TEXT_COLOUR, second + " s");
        }
    }

    private double xOf(double seconds) {
        return LEFT + (RIGHT - LEFT) * Math.min(1, seconds / secondsMax);
    }

    private double heightOf(long requests) {
        return (double) PLOT_HEIGHT * requests / requestsMax;
    }
}
