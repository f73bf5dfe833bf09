package dev.binnacle.reports.compare;

import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.TestedSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The medians of a bench as a table of text, with the ratio of the first system to the second. */
public final class MedianTable {
    private static final String LABEL_FORMAT = "%-28s %-24s";
    private static final List<Metric> METRICS = Stream.concat(
                    BenchComparison.COMPARED_METRICS.stream(),
                    Stream.of(Metric.ADDED_ROUND_TRIP_US, Metric.ADDED_SYNC_US))
            .toList();

    private MedianTable() {}

    public static List<String> lines(RunDirectory run) {
        List<String> systems = run.run().environment().systems().stream()
                .map(TestedSystem::name)
                .toList();
        MeasurementTable measurements = MeasurementTable.of(run);
        List<String> lines = new ArrayList<>();
        lines.add(String.format(Locale.ROOT, LABEL_FORMAT, "case", "median of")
                + String.format(Locale.ROOT, " %11s".repeat(systems.size()), systems.toArray()));
        for (BenchCase benchCase : run.run().activity().cases()) {
            for (Metric metric : METRICS) {
                List<double[]> rounds = systems.stream()
                        .map(system -> measurements.rounds(system, benchCase.name(), metric))
                        .toList();
                if (rounds.stream().allMatch(values -> values.length > 0)) {
                    lines.add(line(
                            benchCase,
                            metric,
                            rounds.stream().mapToDouble(MedianRatio::median).toArray()));
                }
            }
        }
        return lines;
    }

    private static String line(BenchCase benchCase, Metric metric, double[] medians) {
        StringBuilder line = new StringBuilder(String.format(Locale.ROOT, LABEL_FORMAT, benchCase.name(), metric));
        for (double median : medians) {
            line.append(String.format(Locale.ENGLISH, " %,11.1f", median));
        }
        if (medians.length > 1 && medians[1] > 0) {
            line.append(String.format(Locale.ENGLISH, " %6.2fx", medians[0] / medians[1]));
        }
        return line.toString();
    }
}
