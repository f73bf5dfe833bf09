package dev.binnacle.reports.page;

import dev.binnacle.reports.run.InjectedFault;
import dev.binnacle.reports.run.LatencyHistogram;
import dev.binnacle.reports.run.OutcomeCounts;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.TimeInterval;
import dev.binnacle.reports.run.TimelineSample;
import dev.binnacle.reports.run.ValidatorResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Converts a campaign to the columns of its charts over time. */
final class TimelineData {
    /** The tag for all operations together. */
    static final String ALL = "all operations";

    private final RunDirectory run;

    private TimelineData(RunDirectory run) {
        this.run = run;
    }

    static Map<String, @Nullable Object> of(RunDirectory run) {
        TimelineData timeline = new TimelineData(run);
        Map<String, @Nullable Object> data = new LinkedHashMap<>();
        data.put("durationS", Math.max(0.001, run.run().timing().durationMs() / 1e3));
        data.put("members", run.run().environment().systems().get(0).members());
        data.put("faults", run.faults().stream().map(TimelineData::fault).toList());
        data.put("leaders", timeline.leaders());
        data.put("unavailable", timeline.unavailable());
        data.put("throughput", timeline.throughput());
        data.put("latency", timeline.latency());
        data.put("firstLook", timeline.initialPositionNs() / 1e9);
        return data;
    }

    /** The position that the page shows first: the evidence of the worst verdict, or else the first fault. */
    private long initialPositionNs() {
        return run.run().validators().stream()
                .sorted(Comparator.comparing(ValidatorResult::verdict).reversed())
                .flatMap(validator -> validator.evidence().stream())
                .map(ValidatorResult.Evidence::atNs)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseGet(() -> run.faults().stream()
                        .mapToLong(fault -> fault.interval().fromNs())
                        .min()
                        .orElse(0L));
    }

    private static Map<String, @Nullable Object> fault(InjectedFault fault) {
        Map<String, @Nullable Object> data = new LinkedHashMap<>();
        Long toNs = fault.interval().toNs();
        data.put("fault", fault.fault());
        data.put(
                "targets",
                fault.targets().stream().map(InjectedFault.FaultTarget::name).toList());
        data.put("from", fault.interval().fromNs() / 1e9);
        data.put("to", toNs == null ? null : toNs / 1e9);
        data.put("isApplied", fault.injected().isVerified());
        data.put("tip", tooltip(fault));
        return data;
    }

    private static String tooltip(InjectedFault fault) {
        Long toNs = fault.interval().toNs();
        InjectedFault.FaultVerification healed = fault.healed();
        String targets = fault.targets().stream()
                .map(target -> target.name() + " (" + target.role() + ")")
                .collect(Collectors.joining(", "));
        return fault.fault() + (fault.detail().isEmpty() ? "" : ": " + fault.detail()) + "\n" + targets + "\n"
                + Html.seconds(fault.interval().fromNs() / 1e9)
                + (toNs == null ? " to the end" : " to " + Html.seconds(toNs / 1e9))
                + "\ninjection: " + verificationText(fault.injected())
                + (healed == null ? "" : "\nhealing: " + verificationText(healed));
    }

    private static String verificationText(InjectedFault.FaultVerification check) {
        return (check.isVerified() ? "verified" : "NOT verified")
                + (check.evidence().isEmpty() ? "" : " (" + check.evidence() + ")");
    }

    private List<Object> leaders() {
        return run.samples(TimelineSample.LeaderChange.class).stream()
                .sorted(Comparator.comparingLong(TimelineSample.LeaderChange::atNs))
                .map(leader -> {
                    Map<String, @Nullable Object> data = new LinkedHashMap<>();
                    data.put("at", leader.atNs() / 1e9);
                    data.put("member", leader.member());
                    data.put("term", leader.term());
                    return (Object) data;
                })
                .toList();
    }

    private List<Object> unavailable() {
        return run.samples(TimelineSample.UnavailableWindow.class).stream()
                .map(window -> (Object) Map.of(
                        "from", window.interval().fromNs() / 1e9,
                        "to", window.interval().toNs() / 1e9,
                        "what", window.what()))
                .toList();
    }

    /** The rates at the middle of each interval. */
    private Map<String, Object> throughput() {
        List<TimelineSample.Throughput> samples = run.samples(TimelineSample.Throughput.class);
        SortedSet<Double> instants = samples.stream()
                .map(sample -> middle(sample.interval()))
                .collect(Collectors.toCollection(TreeSet::new));
        List<String> workloads = samples.stream()
                .map(TimelineSample.Throughput::workload)
                .distinct()
                .toList();
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("at", instants);
        data.put("workloads", workloads);
        data.put(
                "ok",
                workloads.stream()
                        .map(workload -> column(
                                instants,
                                samples.stream()
                                        .filter(sample -> sample.workload().equals(workload))
                                        .toList(),
                                OutcomeCounts::ok))
                        .toList());
        data.put("fail", column(instants, samples, OutcomeCounts::fail));
        data.put("info", column(instants, samples, OutcomeCounts::info));
        return data;
    }

    private static List<@Nullable Double> column(
            SortedSet<Double> instants,
            List<TimelineSample.Throughput> samples,
            ToLongFunction<OutcomeCounts> outcome) {
        Map<Double, Double> rates = new TreeMap<>();
        for (TimelineSample.Throughput sample : samples) {
            double length = Math.max(1e-3, sample.interval().seconds());
            rates.merge(middle(sample.interval()), outcome.applyAsLong(sample.outcomes()) / length, Double::sum);
        }
        List<@Nullable Double> column = new ArrayList<>();
        instants.forEach(instant -> column.add(rates.get(instant)));
        return column;
    }

    /** Percentiles in microseconds by tag; empty if there are no histograms. */
    private Map<String, Object> latency() {
        Map<String, Map<Double, Histogram>> byTag = new LinkedHashMap<>();
        SortedSet<Double> instants = new TreeSet<>();
        for (LatencyHistogram latency : run.latencies()) {
            double instant = middle(latency.interval());
            instants.add(instant);
            for (String tag : List.of(ALL, latency.tag())) {
                byTag.computeIfAbsent(tag, any -> new TreeMap<>())
                        .computeIfAbsent(instant, any -> new Histogram(3))
                        .add(latency.histogram());
            }
        }
        instants.addAll(gaps(instants));
        Map<String, Object> data = new LinkedHashMap<>();
        byTag.forEach((tag, histograms) -> data.put(tag, percentiles(instants, histograms)));
        return data;
    }

    /** Returns an instant without values in each interval without responses, so that the line has a gap there. */
    private static List<Double> gaps(SortedSet<Double> instants) {
        List<Double> sorted = List.copyOf(instants);
        List<Double> steps = new ArrayList<>();
        for (int i = 1; i < sorted.size(); i++) {
            steps.add(sorted.get(i) - sorted.get(i - 1));
        }
        double typicalStep =
                steps.stream().sorted().skip(steps.size() / 2).findFirst().orElse(Double.MAX_VALUE);
        List<Double> gaps = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            if (steps.get(i) > 1.5 * typicalStep) {
                gaps.add(sorted.get(i) + typicalStep);
            }
        }
        return gaps;
    }

    private static Map<String, Object> percentiles(SortedSet<Double> instants, Map<Double, Histogram> histograms) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("at", instants);
        Map<String, Double> percentiles = Map.of("p50", 50.0, "p99", 99.0, "max", 100.0);
        percentiles.forEach((name, percentile) -> {
            List<@Nullable Long> column = new ArrayList<>();
            for (Double instant : instants) {
                Histogram histogram = histograms.get(instant);
                column.add(
                        histogram == null || histogram.getTotalCount() == 0
                                ? null
                                : (Long) Math.max(1, histogram.getValueAtPercentile(percentile)));
            }
            data.put(name, column);
        });
        return data;
    }

    private static double middle(TimeInterval interval) {
        return (interval.fromNs() + interval.toNs()) / 2e9;
    }
}
