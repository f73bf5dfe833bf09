package dev.binnacle.reports.compare;

import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.Metric.BetterWhen;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.RunSummary;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.TestedSystem;
import dev.binnacle.reports.run.ValidatorResult;
import dev.binnacle.reports.run.ValidatorResult.Evidence;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a system is slower than in an accepted run.
 *
 * <p>Each pair of case and metric is one hypothesis: the costs of this run are higher than those of the accepted
 * run times (1 + margin). It is tested by an exact one-sided Mann-Whitney test over the rounds. If both runs
 * measured the same reference system (same name and version), the value of each round is first divided by that of
 * the reference in the same round, which removes the influence of the machine. Holm's correction for the number of
 * hypotheses limits the probability of any false alarm to {@link #SIGNIFICANCE_LEVEL}. The rounds of one run share
 * conditions that differ between runs; the margin accounts for that.
 */
public final class BenchComparison {
    /** The maximum probability of a false alarm over all hypotheses. */
    public static final double SIGNIFICANCE_LEVEL = 0.05;

    /** Metrics near the middle of the distribution; the extreme tail would need many more rounds. */
    public static final List<Metric> COMPARED_METRICS = List.of(
            Metric.PER_SECOND,
            Metric.P50_US,
            Metric.P99_US,
            Metric.CPU_US_PER_REQUEST,
            Metric.RSS_MIB,
            Metric.ANONYMOUS_MIB,
            Metric.DISK_BYTES_PER_PAYLOAD_BYTE,
            Metric.START_MS,
            Metric.FAILOVER_MS,
            Metric.DURATION_MS,
            Metric.CPU_MS);

    private final RunDirectory accepted;
    private final RunDirectory current;
    private final String system;
    private final double margin;
    private final Optional<String> reference;
    private final boolean isSubject;

    /** A case and a metric with the costs of both runs; lower is better. */
    private record MetricComparison(
            String benchCase, Metric metric, double[] currentCosts, double[] acceptedCosts, double pValue) {
        double ratio() {
            return MedianRatio.median(currentCosts) / MedianRatio.median(acceptedCosts);
        }
    }

    private BenchComparison(RunDirectory accepted, RunDirectory current, String system, double margin) {
        this.accepted = accepted;
        this.current = current;
        this.system = system;
        this.margin = margin;
        String subject = current.run().environment().systems().get(0).name();
        this.isSubject = subject.equals(system);
        this.reference = isSubject
                ? reference(accepted.run(), current.run(), system)
                : Optional.of(subject).filter(name -> hasMeasured(accepted, name));
    }

    /**
     * Compares the results of one system in two benches.
     *
     * @param margin the tolerated increase of the cost, such as 0.1
     * @return the result of the validator {@code no-slower-than-ID}: INVALID if the system is slower, UNKNOWN if
     *     there are too few rounds
     */
    public static ValidatorResult compare(RunDirectory accepted, RunDirectory current, String system, double margin) {
        if (!accepted.run().isBench() || !current.run().isBench()) {
            throw new IllegalArgumentException("only benches can be compared, but "
                    + (accepted.run().isBench() ? current : accepted).path() + " is a campaign");
        }
        return new BenchComparison(accepted, current, system, margin).result();
    }

    /**
     * Compares every system of the current run. The first is its subject. Another one is slower only if it is so both
     * in absolute values and relative to the subject: either alone may come from the machine, or from a faster subject.
     */
    public static List<ValidatorResult> compareAll(RunDirectory accepted, RunDirectory current, double margin) {
        return current.run().environment().systems().stream()
                .map(system -> compare(accepted, current, system.name(), margin))
                .toList();
    }

    private static boolean hasMeasured(RunDirectory run, String system) {
        return run.run().environment().systems().stream()
                .anyMatch(each -> each.name().equals(system));
    }

    private static Optional<String> reference(RunSummary accepted, RunSummary current, String system) {
        return current.environment().systems().stream()
                .filter(each -> !each.name().equals(system))
                .filter(each -> accepted.environment().systems().stream().anyMatch(other -> isSame(other, each)))
                .map(TestedSystem::name)
                .findFirst();
    }

    private static boolean isSame(TestedSystem first, TestedSystem second) {
        return first.name().equals(second.name()) && first.version().equals(second.version());
    }

    private ValidatorResult result() {
        String name = (isSubject ? "" : system + "-") + "no-slower-than-"
                + accepted.run().identity().id();
        if (!isSubject && !hasMeasured(accepted, system)) {
            return ValidatorResult.of(
                    name, RunVerdict.NOT_APPLICABLE, "The accepted run did not measure " + system + ".", 0);
        }
        List<MetricComparison> comparisons = comparisons();
        comparisons.sort(Comparator.comparingDouble(MetricComparison::pValue));
        List<Evidence> slower = new ArrayList<>();
        for (int rank = 0; rank < comparisons.size(); rank++) {
            MetricComparison comparison = comparisons.get(rank);
            if (comparison.pValue() > SIGNIFICANCE_LEVEL / (comparisons.size() - rank)) {
                break; // Holm's step-down procedure: after the first hypothesis that is not rejected, none is
            }
            slower.add(new Evidence(describe(comparison), null, null));
        }
        long tooFewRoundsCount = comparisons.stream()
                .filter(each -> hasTooFewRounds(each, comparisons.size()))
                .count();
        RunVerdict verdict = !slower.isEmpty()
                ? RunVerdict.INVALID
                : comparisons.isEmpty() || tooFewRoundsCount > 0 ? RunVerdict.UNKNOWN : RunVerdict.VALID;
        return new ValidatorResult(
                name,
                verdict,
                summary(verdict, comparisons.size(), slower.size(), tooFewRoundsCount),
                (long) comparisons.size(),
                null,
                slower);
    }

    private List<MetricComparison> comparisons() {
        List<MetricComparison> comparisons = new ArrayList<>();
        for (BenchCase benchCase : current.run().activity().cases()) {
            if (accepted.run().activity().cases().contains(benchCase)) {
                for (Metric metric : COMPARED_METRICS) {
                    Optional<MetricComparison> absolute =
                            isSubject ? Optional.empty() : comparison(benchCase, metric, Optional.empty());
                    Stream.concat(comparison(benchCase, metric, reference).stream(), absolute.stream())
                            .max(Comparator.comparingDouble(MetricComparison::pValue))
                            .ifPresent(comparisons::add);
                }
            }
        }
        return comparisons;
    }

    private Optional<MetricComparison> comparison(BenchCase benchCase, Metric metric, Optional<String> relativeTo) {
        double[] currentCosts = costs(current, benchCase, metric, relativeTo);
        double[] acceptedCosts = costs(accepted, benchCase, metric, relativeTo);
        if (currentCosts.length == 0 || acceptedCosts.length == 0) {
            return Optional.empty();
        }
        double[] allowedCosts =
                Arrays.stream(acceptedCosts).map(cost -> cost * (1 + margin)).toArray();
        return Optional.of(new MetricComparison(
                benchCase.name(), metric, currentCosts, acceptedCosts, MannWhitney.pValue(currentCosts, allowedCosts)));
    }

    private double[] costs(RunDirectory run, BenchCase benchCase, Metric metric, Optional<String> relativeTo) {
        MeasurementTable measurements = MeasurementTable.of(run);
        double[] values = relativeTo
                .map(referenceSystem ->
                        measurements.roundsRelativeTo(system, referenceSystem, benchCase.name(), metric))
                .orElseGet(() -> measurements.rounds(system, benchCase.name(), metric));
        return Arrays.stream(values)
                .map(value -> metric.betterWhen() == BetterWhen.HIGHER ? 1 / value : value)
                .filter(Double::isFinite)
                .toArray();
    }

    /** Whether even the clearest difference would not be significant. */
    private static boolean hasTooFewRounds(MetricComparison comparison, int comparisons) {
        return MannWhitney.smallestPValue(comparison.currentCosts().length, comparison.acceptedCosts().length)
                > SIGNIFICANCE_LEVEL / comparisons;
    }

    private String describe(MetricComparison comparison) {
        return String.format(
                Locale.ENGLISH,
                "%s, %s: %.2f times the accepted cost (allowed %.2f), p = %.1g",
                comparison.benchCase(),
                comparison.metric().label(),
                comparison.ratio(),
                1 + margin,
                comparison.pValue());
    }

    private String summary(RunVerdict verdict, int comparisons, int slower, long tooFewRoundsCount) {
        String acceptedRun = accepted.run().identity().id()
                + reference.map(name -> ", each round relative to " + name).orElse(" in absolute values");
        String allowedCosts = String.format(Locale.ENGLISH, "%.0f %%", margin * 100);
        return switch (verdict) {
            case INVALID ->
                slower + " of " + comparisons + " metrics of " + system + " are worse by more than " + allowedCosts
                        + " than in " + acceptedRun + ".";
            case UNKNOWN ->
                comparisons == 0
                        ? "The runs have no case and metric in common for " + system + "."
                        : "Too few rounds to compare " + tooFewRoundsCount + " of " + comparisons + " metrics of "
                                + system + " with " + acceptedRun + ": measure more rounds or fewer cases.";
            default ->
                "None of " + comparisons + " metrics of " + system + " is significantly worse by more than "
                        + allowedCosts + " than in " + acceptedRun + ".";
        };
    }
}
