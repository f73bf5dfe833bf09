package dev.binnacle.reports.figure;

import dev.binnacle.reports.compare.Median;
import dev.binnacle.reports.figure.Figure.MissingRunsException;
import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.RunDirectory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The time for each kind of call on Binnacle and on etcd, beginning with the one in which Binnacle does worst. */
final class CallTable {
    /** @param binnacleUs for each round, the time of the whole load divided by its number of calls */
    private record Row(BenchCase call, List<Double> binnacleUs, List<Double> etcdUs, String cpuRatio) {
        double ratio() {
            return Median.of(binnacleUs) / Median.of(etcdUs);
        }

        List<String> cells() {
            String ratio = Markdown.number(ratio(), 2);
            return List.of(
                    Markdown.text(call.operation()),
                    Markdown.count(call.load() instanceof BenchCase.ClosedLoop loop ? loop.streams() : 1),
                    BenchFigure.withUnit(Median.of(binnacleUs), Metric.P50_US),
                    BenchFigure.withUnit(Median.of(etcdUs), Metric.P50_US),
                    ratio() > 1 ? "**" + ratio + "**" : ratio,
                    RatioRange.of(binnacleUs, etcdUs),
                    cpuRatio,
                    Integer.toString(Math.min(binnacleUs.size(), etcdUs.size())));
        }
    }

    private CallTable() {}

    /** All rows are of the newest bench that has calls. */
    static Figure of(List<RunDirectory> runs) throws MissingRunsException {
        RunDirectory run = runs.stream()
                .filter(each -> !callsOf(each).isEmpty())
                .max(Comparator.comparing(each -> each.run().timing().started()))
                .orElseThrow(() -> new MissingRunsException("no bench has run with --calls"));
        List<Row> rows = new ArrayList<>();
        for (BenchCase call : callsOf(run)) {
            rows.add(row(run, call));
        }
        rows.sort(Comparator.comparingDouble(Row::ratio).reversed());
        double mean = Math.exp(rows.stream()
                .mapToDouble(row -> Math.log(row.ratio()))
                .average()
                .orElseThrow());
        StringBuilder text = new StringBuilder("The geometric mean of the ratios is " + Markdown.number(mean, 2)
                + ". etcd is ahead in "
                + rows.stream().filter(row -> row.ratio() > 1).count() + " of " + rows.size()
                + " rows.\n\n");
        text.append(Markdown.tableHead(
                "call", "at once", "Binnacle", "etcd", "ratio", "range", "ratio of CPU time", "rounds"));
        rows.forEach(row -> text.append(Markdown.row(row.cells())));
        return new Figure(text.toString(), Map.of(), List.of());
    }

    private static List<BenchCase> callsOf(RunDirectory run) {
        return run.run().activity().cases().stream()
                .filter(each -> each.name().startsWith(BenchCase.CALL_PREFIX))
                .toList();
    }

    private static Row row(RunDirectory run, BenchCase call) throws MissingRunsException {
        BenchFigure.Row rate = BenchFigure.row(List.of(run), BenchFigure.ETCD, call.name(), Metric.PER_SECOND, "");
        if (rate.binnacle().contains(0.0) || rate.other().contains(0.0)) {
            throw new MissingRunsException("no call of " + call.name() + " succeeded in some round");
        }
        double cpuRatio = BenchFigure.row(List.of(run), BenchFigure.ETCD, call.name(), Metric.CPU_US_PER_REQUEST, "")
                .ratio();
        return new Row(
                call,
                timesUs(rate.binnacle()),
                timesUs(rate.other()),
                Double.isFinite(cpuRatio) ? Markdown.number(cpuRatio, 2) : "none");
    }

    private static List<Double> timesUs(List<Double> perSecond) {
        return perSecond.stream().map(rate -> 1e6 / rate).toList();
    }
}
