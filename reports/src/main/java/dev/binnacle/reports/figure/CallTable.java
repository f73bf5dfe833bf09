package dev.binnacle.reports.figure;

import dev.binnacle.reports.compare.Median;
import dev.binnacle.reports.figure.Figure.MissingRunsException;
import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.RunDirectory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** The time for each kind of call on Binnacle and on etcd, beginning with the one in which Binnacle does worst. */
final class CallTable {
    /**
     * @param binnacleUs for each round, the time of the whole load divided by its number of calls
     * @param firstRatio of the times before the warm-up
     */
    private record Row(
            BenchCase call, List<Double> binnacleUs, List<Double> etcdUs, double cpuRatio, double firstRatio) {
        double ratio() {
            return Median.of(binnacleUs) / Median.of(etcdUs);
        }

        boolean isAlwaysAhead() {
            return Collections.max(binnacleUs) < Collections.min(etcdUs);
        }

        boolean isAlwaysBehind() {
            return Collections.min(binnacleUs) > Collections.max(etcdUs);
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
                    textOf(cpuRatio),
                    textOf(firstRatio),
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
        StringBuilder text = new StringBuilder(summaryOf(rows));
        text.append(Markdown.tableHead(
                "call", "at once", "Binnacle", "etcd", "ratio", "range", "CPU time", "first calls", "rounds"));
        rows.forEach(row -> text.append(Markdown.row(row.cells())));
        return new Figure(text.toString(), Map.of(), List.of());
    }

    /** A store is said to be ahead only if each of its rounds is quicker than each round of the other. */
    private static String summaryOf(List<Row> rows) {
        return "The geometric mean of the ratios is " + textOf(meanOf(rows, Row::ratio)) + ", and "
                + textOf(meanOf(rows, Row::firstRatio)) + " for the first calls. Of the " + rows.size()
                + " rows, Binnacle is ahead over the whole range in "
                + rows.stream().filter(Row::isAlwaysAhead).count() + ", and etcd in "
                + rows.stream().filter(Row::isAlwaysBehind).count() + ".\n\n";
    }

    private static double meanOf(List<Row> rows, ToDoubleFunction<Row> ratio) {
        return Math.exp(
                rows.stream().mapToDouble(ratio).map(Math::log).average().orElseThrow());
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
        return new Row(
                call,
                timesUs(rate.binnacle()),
                timesUs(rate.other()),
                ratioOf(run, call, Metric.CPU_US_PER_REQUEST),
                1 / ratioOf(run, call, Metric.FIRST_PER_SECOND));
    }

    private static double ratioOf(RunDirectory run, BenchCase call, Metric metric) throws MissingRunsException {
        return BenchFigure.row(List.of(run), BenchFigure.ETCD, call.name(), metric, "")
                .ratio();
    }

    private static String textOf(double ratio) {
        return Double.isFinite(ratio) ? Markdown.number(ratio, 2) : "none";
    }

    private static List<Double> timesUs(List<Double> perSecond) {
        return perSecond.stream().map(rate -> 1e6 / rate).toList();
    }
}
