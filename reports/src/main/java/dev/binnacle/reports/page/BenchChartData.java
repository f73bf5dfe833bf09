package dev.binnacle.reports.page;

import dev.binnacle.reports.compare.MeasurementTable;
import dev.binnacle.reports.compare.Median;
import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.LatencyHistogram;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.TestedSystem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Converts the results of a bench to the columns of its charts. */
final class BenchChartData {
    private static final double[] PERCENTILES = {
        0, 10, 20, 30, 40, 50, 60, 70, 75, 80, 85, 90, 92.5, 95, 96, 97, 98, 99, 99.3, 99.5, 99.7, 99.9, 99.95, 99.99
    };

    private final RunDirectory directory;
    private final List<String> systems;
    private final MeasurementTable measurements;

    BenchChartData(RunDirectory directory) {
        this.directory = directory;
        this.systems = directory.run().environment().systems().stream()
                .map(TestedSystem::name)
                .toList();
        this.measurements = MeasurementTable.of(directory);
    }

    /** For each operation: the offered loads, and the latencies of each system. */
    Map<String, Object> curves() {
        Map<String, TreeMap<Double, String>> cases = new LinkedHashMap<>();
        for (BenchCase benchCase : directory.run().activity().cases()) {
            if (benchCase.load() instanceof BenchCase.OpenLoop open) {
                cases.computeIfAbsent(benchCase.operation(), any -> new TreeMap<>())
                        .put(open.offeredPerSecond(), benchCase.name());
            }
        }
        Map<String, Object> curves = new LinkedHashMap<>();
        cases.forEach((operation, byRate) -> {
            Map<String, Object> curve = new LinkedHashMap<>();
            curve.put("offered", byRate.keySet());
            curve.put(
                    "systems",
                    systems.stream().map(system -> curve(system, byRate)).toList());
            curves.put(operation, curve);
        });
        return curves;
    }

    private Map<String, Object> curve(String system, SortedMap<Double, String> cases) {
        Map<String, Object> curve = new LinkedHashMap<>();
        curve.put("name", system);
        curve.put("p50", column(system, cases, Metric.P50_US));
        curve.put("p99", column(system, cases, Metric.P99_US));
        curve.put("reached", column(system, cases, Metric.PER_SECOND));
        return curve;
    }

    private List<@Nullable Double> column(String system, SortedMap<Double, String> cases, Metric metric) {
        List<@Nullable Double> column = new ArrayList<>();
        for (String benchCase : cases.values()) {
            double[] rounds = measurements.rounds(system, benchCase, metric);
            column.add(rounds.length == 0 ? null : (Double) Median.of(rounds));
        }
        return column;
    }

    /** The positions of the percentiles on an axis that gives the same length to 90 %, 99 %, 99.9 % and so on. */
    static List<Double> percentilePositions() {
        List<Double> places = new ArrayList<>();
        for (double percentile : PERCENTILES) {
            places.add(-Math.log10(1 - percentile / 100));
        }
        return places;
    }

    /** For each case: the latency of each system at every percentile. */
    Map<String, Object> distributions() {
        Map<String, Map<String, Histogram>> merged = new LinkedHashMap<>();
        for (LatencyHistogram latency : directory.latencies()) {
            int slash = latency.tag().indexOf('/');
            if (slash > 0) {
                merged.computeIfAbsent(
                                latency.tag().substring(slash + 1),
                                any -> new TreeMap<>(Comparator.comparingInt(systems::indexOf)))
                        .computeIfAbsent(latency.tag().substring(0, slash), any -> new Histogram(3))
                        .add(latency.histogram());
            }
        }
        Map<String, Object> distributions = new LinkedHashMap<>();
        merged.forEach((benchCase, histograms) -> {
            List<Object> bySystem = new ArrayList<>();
            histograms.forEach(
                    (system, histogram) -> bySystem.add(Map.of("name", system, "us", percentiles(histogram))));
            distributions.put(benchCase, bySystem);
        });
        return distributions;
    }

    private static List<Long> percentiles(Histogram histogram) {
        List<Long> values = new ArrayList<>();
        for (double percentile : PERCENTILES) {
            values.add(Math.max(1, histogram.getValueAtPercentile(percentile)));
        }
        return values;
    }
}
