package dev.binnacle.faults.bench;

import dev.binnacle.reports.compare.BenchComparison;
import dev.binnacle.reports.compare.MedianTable;
import dev.binnacle.reports.compare.ResultTable;
import dev.binnacle.reports.figure.StepSummary;
import dev.binnacle.reports.run.Measurement;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.RunSummary;
import dev.binnacle.reports.run.TestedSystem;
import dev.binnacle.reports.run.ValidatorResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** What a finished bench prints, and the same in Markdown. Each ratio stands in one of its tables. */
record BenchOutput(RunDirectory directory, List<BenchComparison> comparisons) {
    private static final Set<Metric> PROGRESS_METRICS = Set.of(
            Metric.PER_SECOND,
            Metric.P50_US,
            Metric.P99_US,
            Metric.P999_US,
            Metric.CPU_US_PER_REQUEST,
            Metric.ANONYMOUS_MIB,
            Metric.OTHER_CORES,
            Metric.MAJOR_FAULTS,
            Metric.WARM_UP_MS,
            Metric.DISK_MIB,
            Metric.ADDED_ROUND_TRIP_US,
            Metric.ADDED_SYNC_US,
            Metric.START_MS,
            Metric.DURATION_MS,
            Metric.CPU_MS,
            Metric.FAILOVER_MS);

    static String progressLine(Measurement measurement, int lastRound) {
        String figures = measurement.metrics().entrySet().stream()
                .filter(each -> PROGRESS_METRICS.contains(each.getKey()))
                .map(each -> String.format(Locale.ENGLISH, "%s %.4g", each.getKey(), each.getValue()))
                .collect(Collectors.joining("  "));
        return String.format(
                Locale.ROOT,
                "  round %d/%d  %-22s %-9s %s",
                measurement.round(),
                lastRound,
                measurement.benchCase(),
                measurement.system(),
                figures);
    }

    /** The last line has the verdict. */
    List<String> lines(Path page) {
        RunSummary run = directory.run();
        List<String> lines = new ArrayList<>(List.of(systems()));
        tables().forEach(table -> lines.addAll(table.lines()));
        List<ValidatorResult> inTables =
                comparisons.stream().map(BenchComparison::result).toList();
        List<String> reasons = new ArrayList<>();
        for (ValidatorResult validator : run.validators()) {
            (validator.verdict() == run.verdict() ? reasons : lines).add(validator.summary());
            if (!inTables.contains(validator)) {
                validator.details().forEach(detail -> lines.add("  " + detail));
            }
        }
        lines.add(run.verdict() + "  bench  " + String.join(" ", reasons) + "  " + page);
        return lines;
    }

    void appendSummaryTo(Path file) throws IOException {
        RunSummary run = directory.run();
        StepSummary summary = new StepSummary();
        tables().forEach(summary::addTable);
        List<String> remarks = new ArrayList<>();
        run.validators().forEach(validator -> remarks.add(validator.summary()));
        remarks.add(systems());
        if (!comparisons.isEmpty() || run.environment().systems().size() > 1) {
            remarks.add("A cost ratio above 1 is worse for the first system. Its interval has a confidence of 98 %.");
        }
        summary.appendTo(file, "Bench " + run.verdict(), remarks);
    }

    private String systems() {
        return directory.run().environment().systems().stream()
                .map(TestedSystem::title)
                .collect(Collectors.joining(", ", "Measured: ", "."));
    }

    /** The previous build has its figures in its comparison, and so has a system that was measured alone. */
    private List<ResultTable> tables() {
        List<ResultTable> tables = new ArrayList<>();
        comparisons.forEach(comparison -> tables.add(comparison.table()));
        List<String> others = directory.run().environment().systems().stream()
                .map(TestedSystem::name)
                .filter(name -> !name.equals(BenchComparison.PREVIOUS))
                .toList();
        if (others.size() > 1 || tables.stream().allMatch(table -> table.rows().isEmpty())) {
            tables.add(MedianTable.of(directory, others));
        }
        return tables;
    }
}
