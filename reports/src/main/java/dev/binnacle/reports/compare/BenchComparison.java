package dev.binnacle.reports.compare;

import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.TestedSystem;
import dev.binnacle.reports.run.ValidatorResult;
import dev.binnacle.reports.run.ValidatorResult.Evidence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Decides whether a system is slower than a baseline, which is another build in the same run or an accepted run. Each
 * case and metric gets a {@link CostRatio}. VALID needs every interval within its margin, and INVALID needs one wholly
 * beyond it.
 */
public final class BenchComparison {
    /** The name of the system that is another build of Binnacle. It may be a different build in each run. */
    public static final String PREVIOUS = "previous";

    /** The name of the validator that has the ratios to {@link #PREVIOUS}. */
    public static final String PREVIOUS_VALIDATOR = "no-slower-than-previous";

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

    private final String name;
    private final Side current;
    private final String baselineTitle;
    private final String baselineText;
    private final Margins margins;
    private final List<Row> rows = new ArrayList<>();
    private final List<String> casesWithoutBaseline = new ArrayList<>();

    /** One system in one run. */
    private record Side(RunDirectory run, String system) {
        double[] costs(String benchCase, Metric metric, Optional<String> reference) {
            MeasurementTable table = MeasurementTable.of(run);
            return reference
                    .map(other -> table.costsRelativeTo(system, other, benchCase, metric))
                    .orElseGet(() -> table.costs(system, benchCase, metric));
        }

        double median(String benchCase, Metric metric) {
            return Median.of(MeasurementTable.of(run).rounds(system, benchCase, metric));
        }
    }

    private record Row(String benchCase, Metric metric, CostRatio ratio, Margins margins, double before, double now) {
        RunVerdict verdict() {
            return margins.decides(metric) ? ratio.verdict(margins.allowedRatio(metric)) : RunVerdict.NOT_APPLICABLE;
        }

        String verdictText() {
            String allowed = String.format(Locale.ENGLISH, "%.2f", margins.allowedRatio(metric));
            return switch (verdict()) {
                case VALID -> "within " + allowed;
                case INVALID -> "beyond " + allowed;
                case UNKNOWN -> "undecided at " + allowed;
                case NOT_APPLICABLE -> "does not decide";
            };
        }

        Evidence evidence() {
            return Evidence.of(String.format(
                    Locale.ENGLISH,
                    "%s, %s: %s times the cost (%s), %s; the median went from %,.1f to %s",
                    benchCase,
                    metric.label(),
                    ratio.valueText(),
                    ratio.intervalText(),
                    verdictText(),
                    before,
                    ResultTable.median(now, metric)));
        }

        List<String> cells() {
            return List.of(
                    benchCase,
                    metric.toString(),
                    ResultTable.median(now, metric),
                    ResultTable.median(before, metric),
                    ratio.valueText(),
                    ratio.intervalText(),
                    verdictText());
        }
    }

    private BenchComparison(
            String name,
            Side current,
            Side baseline,
            String baselineText,
            Margins margins,
            BiFunction<String, Metric, Optional<CostRatio>> ratios) {
        this.name = name;
        this.current = current;
        this.baselineTitle = baseline.system.equals(PREVIOUS) ? PREVIOUS : "accepted";
        this.baselineText = baselineText;
        this.margins = margins;
        for (BenchCase benchCase : current.run.run().activity().cases()) {
            String caseName = benchCase.name();
            if (!baseline.run.run().activity().cases().contains(benchCase)) {
                casesWithoutBaseline.add(caseName);
                continue;
            }
            for (Metric metric : margins.shownMetrics()) {
                ratios.apply(caseName, metric)
                        .map(ratio -> new Row(
                                caseName,
                                metric,
                                ratio,
                                margins,
                                baseline.median(caseName, metric),
                                current.median(caseName, metric)))
                        .ifPresent(rows::add);
            }
        }
    }

    /** Compares a system with {@link #PREVIOUS}, round by round; empty unless the run has both. */
    public static Optional<BenchComparison> withPrevious(RunDirectory run, String system, Margins margins) {
        if (!names(run).containsAll(List.of(system, PREVIOUS))) {
            return Optional.empty();
        }
        Side current = new Side(run, system);
        return Optional.of(new BenchComparison(
                PREVIOUS_VALIDATOR,
                current,
                new Side(run, PREVIOUS),
                "the previous build",
                margins,
                (benchCase, metric) -> MeasurementTable.of(run).costRatio(system, PREVIOUS, benchCase, metric)));
    }

    /** Compares the first system of a run, its subject, with an accepted run, and then the others that both have. */
    public static List<BenchComparison> withAccepted(RunDirectory accepted, RunDirectory run, Margins margins) {
        if (!accepted.run().isBench() || !run.run().isBench()) {
            throw new IllegalArgumentException("only benches can be compared, but "
                    + (accepted.run().isBench() ? run : accepted).path() + " is a campaign");
        }
        List<String> others = names(run).stream()
                .skip(1)
                .filter(system -> !system.equals(PREVIOUS) && names(accepted).contains(system))
                .toList();
        Optional<String> reference = others.stream()
                .filter(system -> version(run, system).equals(version(accepted, system)))
                .findFirst();
        return Stream.concat(
                        Stream.of(ofSubject(accepted, new Side(run, names(run).get(0)), reference, margins)),
                        others.stream().map(system -> ofOther(accepted, new Side(run, system), margins)))
                .toList();
    }

    private static BenchComparison ofSubject(
            RunDirectory accepted, Side current, Optional<String> reference, Margins margins) {
        String id = accepted.run().identity().id();
        Side baseline = new Side(accepted, current.system);
        String method = reference
                .map(system -> " (each round relative to " + system + ")")
                .orElse(" (in absolute values, which include any change of the machine)");
        return new BenchComparison(
                "no-slower-than-" + id,
                current,
                baseline,
                id + method,
                margins,
                (benchCase, metric) -> ratio(current, baseline, benchCase, metric, reference));
    }

    /**
     * A further system is slower only if it is so both in absolute values and relative to the subject: either alone may
     * come from the machine, or from a faster subject.
     */
    private static BenchComparison ofOther(RunDirectory accepted, Side current, Margins margins) {
        String id = accepted.run().identity().id();
        Side baseline = new Side(accepted, current.system);
        Optional<String> subject = Optional.of(names(current.run).get(0));
        return new BenchComparison(
                current.system + "-no-slower-than-" + id,
                current,
                baseline,
                id,
                margins,
                (benchCase, metric) -> Stream.of(subject, Optional.<String>empty())
                        .flatMap(reference -> ratio(current, baseline, benchCase, metric, reference).stream())
                        .reduce(CostRatio::min));
    }

    private static Optional<CostRatio> ratio(
            Side current, Side baseline, String benchCase, Metric metric, Optional<String> reference) {
        double[] now = current.costs(benchCase, metric, reference);
        double[] before = baseline.costs(benchCase, metric, reference);
        return now.length == 0 || before.length == 0 ? Optional.empty() : Optional.of(CostRatio.ofRuns(now, before));
    }

    private static List<String> names(RunDirectory run) {
        return run.run().environment().systems().stream()
                .map(TestedSystem::name)
                .toList();
    }

    private static String version(RunDirectory run, String system) {
        return run.run().environment().system(system).version();
    }

    /** The cases in which more rounds could change the verdict of the run; none once a system is known to be slower. */
    public static List<String> undecidedCases(List<BenchComparison> comparisons) {
        if (comparisons.stream().anyMatch(each -> each.verdict() == RunVerdict.INVALID)) {
            return List.of();
        }
        return comparisons.stream()
                .flatMap(each -> each.rows.stream())
                .filter(row -> row.verdict() == RunVerdict.UNKNOWN)
                .map(Row::benchCase)
                .distinct()
                .toList();
    }

    private RunVerdict verdict() {
        RunVerdict worst = RunVerdict.worst(rows.stream().map(Row::verdict).toList());
        return worst == RunVerdict.VALID && !unmeasuredMetrics().isEmpty() ? RunVerdict.UNKNOWN : worst;
    }

    private List<Metric> unmeasuredMetrics() {
        return margins.chosen().stream()
                .filter(metric -> rows.stream().noneMatch(row -> row.metric() == metric))
                .toList();
    }

    private Stream<Row> worstFirst() {
        return rows.stream().sorted(Comparator.comparing(Row::verdict).reversed());
    }

    /** The evidence has every ratio, beginning with those that decide the verdict. */
    public ValidatorResult result() {
        String leftOut = casesWithoutBaseline.isEmpty()
                ? ""
                : " The accepted run lacks these cases: " + String.join(", ", casesWithoutBaseline) + ".";
        return ValidatorResult.of(name, verdict(), summary() + leftOut, decidingCount())
                .withEvidence(worstFirst().map(Row::evidence).toList());
    }

    /** The evidence of {@link #result} as a table. */
    public ResultTable table() {
        return new ResultTable(
                List.of("case", "median of", current.system, baselineTitle, "cost ratio", "interval", "verdict"),
                worstFirst().map(Row::cells).toList());
    }

    private long decidingCount() {
        return rows.stream().filter(row -> margins.decides(row.metric())).count();
    }

    private String summary() {
        if (rows.isEmpty()) {
            return "The runs have no case and metric in common for " + current.system + ".";
        }
        RunVerdict verdict = verdict();
        if (verdict != RunVerdict.INVALID && !unmeasuredMetrics().isEmpty()) {
            return "Not judged: " + unmeasuredMetrics() + ", which no compared case has measured for " + current.system
                    + ". Change --metrics or --cases.";
        }
        long count = rows.stream().filter(row -> row.verdict() == verdict).count();
        String metrics = " in " + count + " of " + decidingCount() + " metrics";
        return "Compared with " + baselineText + ", " + current.system
                + switch (verdict) {
                    case VALID -> " is within the margin" + metrics + ".";
                    case INVALID -> " is worse by more than the margin" + metrics + ".";
                    default -> " is undecided" + metrics + ": use a quieter machine, more rounds or wider margins.";
                };
    }
}
