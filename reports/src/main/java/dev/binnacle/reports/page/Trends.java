package dev.binnacle.reports.page;

import dev.binnacle.reports.compare.BenchComparison;
import dev.binnacle.reports.compare.MeasurementTable;
import dev.binnacle.reports.compare.Median;
import dev.binnacle.reports.run.Activity;
import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.TestedSystem;
import dev.binnacle.reports.run.TimelineSample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Values that change from run to run: the compared metrics of benches, and load and availability of campaigns. */
final class Trends {
    private final List<RunDirectory> runs;
    private final List<Map<String, Object>> trends = new ArrayList<>();

    private Trends(List<RunDirectory> runs) {
        this.runs = runs;
    }

    /** Returns the trends that have at least one value, in the format of the script. */
    static List<Map<String, Object>> of(List<RunDirectory> all) {
        List<RunDirectory> oldestFirst = all.stream()
                .sorted(Comparator.comparing(run -> run.run().timing().started()))
                .toList();
        Trends benches = new Trends(
                oldestFirst.stream().filter(run -> run.run().isBench()).toList());
        benches.addBenches();
        Trends campaigns = new Trends(
                oldestFirst.stream().filter(run -> !run.run().isBench()).toList());
        campaigns.add("campaigns · operations reached", "/s", Trends::operationsPerSecond);
        campaigns.add("campaigns · longest unavailable window", "s", Trends::longestUnavailable);
        benches.trends.addAll(campaigns.trends);
        return benches.trends;
    }

    private void addBenches() {
        Set<String> cases = new LinkedHashSet<>();
        runs.forEach(run ->
                run.run().activity().cases().stream().map(BenchCase::name).forEach(cases::add));
        for (Metric metric : BenchComparison.COMPARED_METRICS) {
            for (String benchCase : cases) {
                add(benchCase + " · " + metric.label(), metric.unit(), (run, system) -> {
                    double[] rounds = MeasurementTable.of(run).rounds(system, benchCase, metric);
                    return rounds.length == 0 ? null : (Double) Median.of(rounds);
                });
            }
        }
    }

    private static @Nullable Double operationsPerSecond(RunDirectory run, String system) {
        Activity.OperationRate load = run.run().activity().load();
        return load == null || !isOf(run, system) ? null : (Double) load.reachedPerSecond();
    }

    private static @Nullable Double longestUnavailable(RunDirectory run, String system) {
        double longest = run.samples(TimelineSample.UnavailableWindow.class).stream()
                .mapToDouble(window -> window.interval().seconds())
                .max()
                .orElse(0);
        return isOf(run, system) ? (Double) longest : null;
    }

    private static boolean isOf(RunDirectory run, String system) {
        return run.run().environment().systems().stream()
                .anyMatch(each -> each.name().equals(system));
    }

    // ToDoubleBiFunction could not return null.
    private void add(String title, String unit, BiFunction<RunDirectory, String, @Nullable Double> measure) {
        Set<String> systems = new LinkedHashSet<>();
        runs.forEach(run -> run.run().environment().systems().stream()
                .map(TestedSystem::name)
                .forEach(systems::add));
        List<Object> lines = new ArrayList<>();
        boolean isEmpty = true;
        for (String system : systems) {
            List<@Nullable Double> values = new ArrayList<>();
            for (RunDirectory run : runs) {
                values.add(measure.apply(run, system));
            }
            isEmpty &= values.stream().allMatch(value -> value == null);
            lines.add(Map.of("name", system, "values", values));
        }
        if (isEmpty) {
            return;
        }
        Map<String, Object> trend = new LinkedHashMap<>();
        trend.put("title", title);
        trend.put("unit", unit);
        trend.put("runs", runs.stream().map(run -> run.run().identity().id()).toList());
        trend.put(
                "dates",
                runs.stream()
                        .map(run -> run.run()
                                .timing()
                                .started()
                                .toString()
                                .substring(5, 16)
                                .replace('T', ' '))
                        .toList());
        trend.put("systems", lines);
        trends.add(trend);
    }
}
