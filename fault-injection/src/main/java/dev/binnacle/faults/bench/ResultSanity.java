package dev.binnacle.faults.bench;

import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.Measurement;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import dev.binnacle.reports.run.ValidatorResult.Evidence;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the measurements are conclusive: requests succeeded, at most 1 % of them failed, and most rounds of each
 * case ran without many page faults.
 */
final class ResultSanity {
    private static final double ERRORS_SHARE_MAX = 0.01;

    private ResultSanity() {}

    static ValidatorResult check(List<Measurement> measurements, List<BenchCase> cases) {
        Set<String> openLoopCases = cases.stream()
                .filter(each -> each.load() instanceof BenchCase.OpenLoop)
                .map(BenchCase::name)
                .collect(Collectors.toSet());
        List<Evidence> failedLoads = measurements.stream()
                .filter(each -> !isValid(each.metrics(), openLoopCases.contains(each.benchCase())))
                .map(each -> new Evidence(
                        each.system() + ", " + each.benchCase() + ", round " + each.round() + ": "
                                + formatMetric(each, Metric.PER_SECOND) + " ok per second, "
                                + formatMetric(each, Metric.ERRORS_PER_SECOND) + " failed",
                        each.interval().fromNs(),
                        null))
                .toList();
        List<Evidence> pagedLoads = measurements.stream()
                .filter(Measurement::hasManyPageFaults)
                .map(each -> new Evidence(
                        each.system() + ", " + each.benchCase() + ", round " + each.round() + ": no result, because of "
                                + formatMetric(each, Metric.MAJOR_FAULTS) + " major page faults",
                        each.interval().fromNs(),
                        null))
                .toList();
        List<Evidence> invalidMeasurements =
                Stream.concat(failedLoads.stream(), pagedLoads.stream()).toList();
        boolean isConclusive = failedLoads.isEmpty() && mostRoundsOfEachCaseCount(measurements);
        OptionalDouble otherCores = measurements.stream()
                .flatMap(each -> Stream.ofNullable(each.metrics().get(Metric.OTHER_CORES)))
                .mapToDouble(Double::doubleValue)
                .average();
        String disturbance = otherCores.isPresent()
                ? String.format(
                        Locale.ENGLISH,
                        " Other processes used %.2f cores on average during the loads.",
                        otherCores.getAsDouble())
                : " These cases do not measure the load of other processes.";
        return new ValidatorResult(
                        "load",
                        isConclusive ? RunVerdict.VALID : RunVerdict.UNKNOWN,
                        (invalidMeasurements.isEmpty()
                                        ? "Every case was measured."
                                        : invalidMeasurements.size() + " measurements are inconclusive.")
                                + disturbance,
                        (long) measurements.size(),
                        null,
                        invalidMeasurements)
                .unlessNothingJudged(measurements.size(), "Nothing was measured.");
    }

    private static boolean mostRoundsOfEachCaseCount(List<Measurement> measurements) {
        return measurements.stream()
                .collect(Collectors.groupingBy(
                        each -> List.of(each.system(), each.benchCase()),
                        Collectors.summingInt(each -> each.hasManyPageFaults() ? -1 : 1)))
                .values()
                .stream()
                .allMatch(lead -> lead > 0);
    }

    /** An open loop above the capacity of the system fails by delay; that is a valid result. */
    private static boolean isValid(Map<Metric, Double> metrics, boolean isOpen) {
        Double perSecond = metrics.get(Metric.PER_SECOND);
        if (perSecond == null) {
            return true;
        }
        double errors = metrics.getOrDefault(Metric.ERRORS_PER_SECOND, 0.0);
        return perSecond > 0 && (isOpen || errors <= ERRORS_SHARE_MAX * perSecond);
    }

    private static String formatMetric(Measurement measurement, Metric metric) {
        double perSecond = measurement.metrics().getOrDefault(metric, 0.0);
        return String.format(Locale.ENGLISH, perSecond > 0 && perSecond < 10 ? "%.2g" : "%.0f", perSecond);
    }
}
