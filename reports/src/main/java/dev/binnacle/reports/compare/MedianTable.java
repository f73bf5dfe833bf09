package dev.binnacle.reports.compare;

import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.RunDirectory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The medians of some systems of a bench, and the cost of the first one divided by that of each other one. */
public final class MedianTable {
    private static final List<Metric> METRICS = Stream.concat(
                    BenchComparison.COMPARED_METRICS.stream(),
                    Stream.of(Metric.ADDED_ROUND_TRIP_US, Metric.ADDED_SYNC_US))
            .toList();

    private MedianTable() {}

    public static ResultTable of(RunDirectory run, List<String> systems) {
        List<String> titles = new ArrayList<>(List.of("case", "median of"));
        titles.addAll(systems);
        systems.stream().skip(1).forEach(other -> titles.addAll(List.of("cost ratio to " + other, "interval")));
        MeasurementTable measurements = MeasurementTable.of(run);
        List<List<String>> rows = new ArrayList<>();
        for (BenchCase benchCase : run.run().activity().cases()) {
            for (Metric metric : METRICS) {
                if (systems.stream().allMatch(each -> measurements.rounds(each, benchCase.name(), metric).length > 0)) {
                    rows.add(row(measurements, systems, benchCase.name(), metric));
                }
            }
        }
        return new ResultTable(titles, rows);
    }

    private static List<String> row(
            MeasurementTable measurements, List<String> systems, String benchCase, Metric metric) {
        List<String> cells = new ArrayList<>(List.of(benchCase, metric.toString()));
        for (String system : systems) {
            cells.add(ResultTable.median(Median.of(measurements.rounds(system, benchCase, metric)), metric));
        }
        for (String other : systems.subList(1, systems.size())) {
            Optional<CostRatio> ratio = measurements.costRatio(systems.get(0), other, benchCase, metric);
            cells.add(ratio.map(CostRatio::valueText).orElse(""));
            cells.add(ratio.map(CostRatio::intervalText).orElse(""));
        }
        return cells;
    }
}
