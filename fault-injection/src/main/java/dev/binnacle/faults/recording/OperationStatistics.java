package dev.binnacle.faults.recording;

import dev.binnacle.faults.client.CallResult.OutcomeKind;
import dev.binnacle.reports.run.LatencyHistogram;
import dev.binnacle.reports.run.OutcomeCounts;
import dev.binnacle.reports.run.TimeInterval;
import dev.binnacle.reports.run.TimelineSample;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * Counts and latencies for each second, for the progress output, the report and the check of the minimum load.
 * Thread-safe.
 */
public final class OperationStatistics {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long LATENCY_US_MAX = TimeUnit.MINUTES.toMicros(2);

    private record SecondAndName(long second, String name) implements Comparable<SecondAndName> {
        @Override
        public int compareTo(SecondAndName other) {
            int bySecond = Long.compare(second, other.second);
            return bySecond != 0 ? bySecond : name.compareTo(other.name);
        }

        TimeInterval interval() {
            return new TimeInterval(second * SECOND_NS, (second + 1) * SECOND_NS);
        }
    }

    private final Map<SecondAndName, OutcomeCounts> counts = new TreeMap<>(); // by second and workload
    private final Map<SecondAndName, Histogram> latencies = new TreeMap<>(); // by second and kind of request
    private final List<Long> okWriteTimesNs = new ArrayList<>();
    private final List<Long> failedWriteTimesNs = new ArrayList<>();

    private final RequestCoverage coverage;

    /** @param workloads the names of those that must succeed; see {@link RequestCoverage} */
    public OperationStatistics(String... workloads) {
        this.coverage = new RequestCoverage(List.of(workloads));
    }

    public RequestCoverage coverage() {
        return coverage;
    }

    synchronized void count(HistoryRecorder.RecordedCall call, String kind, OutcomeKind outcome) {
        count(
                call.workload(),
                kind,
                new TimeInterval(Math.min(call.intendedNs(), call.returnNs()), call.returnNs()),
                outcome);
    }

    /** @param call from its intended start to its return */
    public synchronized void count(String workload, String kind, TimeInterval call, OutcomeKind outcome) {
        long second = call.toNs() / SECOND_NS;
        counts.merge(new SecondAndName(second, workload), one(outcome), OutcomeCounts::plus);
        if (kind.equals("put") || kind.equals("txn")) {
            (outcome == OutcomeKind.OK ? okWriteTimesNs : failedWriteTimesNs).add(call.toNs());
        }
        if (!kind.equals("watch") && outcome != OutcomeKind.FAIL) {
            long latencyUs = TimeUnit.NANOSECONDS.toMicros(call.toNs() - call.fromNs());
            latencies
                    .computeIfAbsent(new SecondAndName(second, kind), each -> new Histogram(LATENCY_US_MAX, 3))
                    .recordValue(Math.max(0, Math.min(latencyUs, LATENCY_US_MAX)));
        }
    }

    private static OutcomeCounts one(OutcomeKind outcome) {
        return switch (outcome) {
            case OK -> new OutcomeCounts(1, 0, 0);
            case FAIL -> new OutcomeCounts(0, 1, 0);
            case INFO -> new OutcomeCounts(0, 0, 1);
        };
    }

    /** The totals of each workload. */
    public synchronized Map<String, OutcomeCounts> totals() {
        Map<String, OutcomeCounts> totals = new TreeMap<>();
        counts.forEach((key, each) -> totals.merge(key.name(), each, OutcomeCounts::plus));
        return totals;
    }

    public synchronized OutcomeCounts total() {
        return counts.values().stream().reduce(OutcomeCounts.NONE, OutcomeCounts::plus);
    }

    /** The throughput of each workload for each second. */
    public synchronized List<TimelineSample> throughput() {
        List<TimelineSample> samples = new ArrayList<>();
        counts.forEach((key, each) -> samples.add(new TimelineSample.Throughput(key.name(), key.interval(), each)));
        return samples;
    }

    /**
     * Returns the intervals of at least {@code minimumNs} between two successful writes in which other writes failed.
     */
    public synchronized List<TimeInterval> writeOutages(long minimumNs, long endNs) {
        List<Long> okTimes = okWriteTimesNs.stream().sorted().toList();
        List<Long> failedTimes = failedWriteTimesNs.stream().sorted().toList();
        List<TimeInterval> outages = new ArrayList<>();
        long from = 0;
        int failedIndex = 0;
        for (int i = 0; i <= okTimes.size(); i++) {
            long to = i < okTimes.size() ? okTimes.get(i) : endNs;
            while (failedIndex < failedTimes.size() && failedTimes.get(failedIndex) < from) {
                failedIndex++;
            }
            if (to - from >= minimumNs && failedIndex < failedTimes.size() && failedTimes.get(failedIndex) <= to) {
                outages.add(new TimeInterval(from, to));
            }
            from = Math.max(from, to);
        }
        return outages;
    }

    /** Latencies in microseconds from the intended start, one histogram for each second and kind of request. */
    public synchronized List<LatencyHistogram> latencies() {
        List<LatencyHistogram> histograms = new ArrayList<>();
        latencies.forEach((key, each) -> histograms.add(new LatencyHistogram(key.name(), key.interval(), each.copy())));
        return histograms;
    }
}
