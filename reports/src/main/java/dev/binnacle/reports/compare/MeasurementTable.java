package dev.binnacle.reports.compare;

import dev.binnacle.reports.run.Measurement;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.RunDirectory;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The measurements of a bench, selected by system, case and metric. Rounds with many page faults do not count. */
public record MeasurementTable(List<Measurement> all) {
    /** Stands for 0, so that a round without any throughput counts as very costly, and two zeros as equal. */
    private static final double VALUE_MIN = 1e-3;

    public MeasurementTable {
        all = List.copyOf(all);
    }

    public static MeasurementTable of(RunDirectory run) {
        return new MeasurementTable(run.measurements());
    }

    /** The values of all rounds in their order; empty if the metric was not measured. */
    public double[] rounds(String system, String benchCase, Metric metric) {
        return values(byRound(system, benchCase, metric).values());
    }

    /** As {@link #rounds}, but positive, and lower is always better. */
    double[] costs(String system, String benchCase, Metric metric) {
        return Arrays.stream(rounds(system, benchCase, metric))
                .map(value -> cost(value, metric))
                .toArray();
    }

    /** The cost of each round divided by that of the reference in the same round, which cancels the machine's speed. */
    double[] costsRelativeTo(String system, String reference, String benchCase, Metric metric) {
        TreeMap<Integer, Double> references = byRound(reference, benchCase, metric);
        return byRound(system, benchCase, metric).entrySet().stream()
                .flatMapToDouble(round -> Optional.ofNullable(references.get(round.getKey())).stream()
                        .mapToDouble(value -> cost(round.getValue(), metric) / cost(value, metric)))
                .toArray();
    }

    /** The cost of a system divided by that of another; empty unless they have a round in common. */
    public Optional<CostRatio> costRatio(String system, String other, String benchCase, Metric metric) {
        return Optional.of(costsRelativeTo(system, other, benchCase, metric))
                .filter(ratios -> ratios.length > 0)
                .map(CostRatio::ofPairs);
    }

    private static double cost(double value, Metric metric) {
        double positive = Math.max(value, VALUE_MIN);
        return metric.betterWhen() == Metric.BetterWhen.HIGHER ? 1 / positive : positive;
    }

    private TreeMap<Integer, Double> byRound(String system, String benchCase, Metric metric) {
        TreeMap<Integer, Double> rounds = new TreeMap<>();
        for (Measurement each : all) {
            Double value = each.metrics().get(metric);
            if (value != null
                    && !each.hasManyPageFaults()
                    && each.system().equals(system)
                    && each.benchCase().equals(benchCase)) {
                rounds.put(each.round(), value);
            }
        }
        return rounds;
    }

    private static double[] values(Collection<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue).toArray();
    }
}
