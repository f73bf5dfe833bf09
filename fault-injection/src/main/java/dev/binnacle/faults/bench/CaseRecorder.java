package dev.binnacle.faults.bench;

import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.LatencyHistogram;
import dev.binnacle.reports.run.Measurement;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.TimeInterval;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;

/** Turns what an experiment does on a cluster into measurements of one round. */
final class CaseRecorder {
    private static final double WARM_UP_FRACTION = 0.25;

    private final BenchCluster cluster;
    private final BenchPlan plan;
    private final LongSupplier runTimeNs;
    private final List<Measurement> measurements = new ArrayList<>();
    private final List<LatencyHistogram> histograms = new ArrayList<>();

    private int round;

    /** What is known of the conditions of the last load, which hold for all cases that it has measured. */
    private final Map<Metric, Double> conditions = new EnumMap<>(Metric.class);

    @FunctionalInterface
    interface Load {
        LoadResult run(long warmUpNs, long measureNs) throws IOException, InterruptedException;
    }

    @FunctionalInterface
    interface Task {
        void run() throws IOException, InterruptedException;
    }

    /** @param runTimeNs the time since the start of the run */
    CaseRecorder(BenchCluster cluster, BenchPlan plan, int round, LongSupplier runTimeNs) {
        this.cluster = cluster;
        this.plan = plan;
        this.round = round;
        this.runTimeNs = runTimeNs;
    }

    /** Forgets the measurements so far, but not the conditions of the last load. */
    void startRound(int next) {
        round = next;
        measurements.clear();
        histograms.clear();
    }

    long measureNs() {
        return (long) (plan.seconds() * 1e9);
    }

    /** The member that gets the load of a case that uses only one. */
    BenchMember target() throws IOException {
        return plan.target(cluster);
    }

    boolean isSelected(BenchCase benchCase) {
        return plan.cases().contains(benchCase);
    }

    List<Measurement> measurements() {
        return measurements;
    }

    List<LatencyHistogram> histograms() {
        return histograms;
    }

    /** Runs {@code load} in windows of {@code windowNs} until the members are warm. */
    void warmUp(long windowNs, Load load) throws IOException, InterruptedException {
        long fromNs = runTimeNs.getAsLong();
        WarmUp.untilLevel(() -> {
            long beforeNs = ResourceUsage.of(cluster.pids()).cpuNs();
            long requestCount = load.run(0, windowNs).totalOk();
            return (double) (ResourceUsage.of(cluster.pids()).cpuNs() - beforeNs) / Math.max(1, requestCount);
        });
        conditions.put(Metric.WARM_UP_MS, (runTimeNs.getAsLong() - fromNs) / 1e6);
    }

    /** As {@link #recordLoad}, after a warm-up with the same load. */
    void recordWarmLoad(BenchCase benchCase, int payloadBytes, Load load) throws IOException, InterruptedException {
        warmUp(measureNs(), load);
        recordLoad(benchCase, payloadBytes, load);
    }

    /** The next measurements also have the rate that their load had before any warm-up. */
    void noteFirstResult(LoadResult first) {
        conditions.put(Metric.FIRST_PER_SECOND, first.perSecond());
    }

    /**
     * Records throughput, percentiles and the members' use of resources.
     *
     * @param payloadBytes keys and values that one request writes; 0 to leave out the bytes written to the disk
     */
    void recordLoad(BenchCase benchCase, int payloadBytes, Load load) throws IOException, InterruptedException {
        cluster.delayMeter().restart();
        long measureNs = measureNs();
        long fromNs = runTimeNs.getAsLong();
        ResourceUsage before = ResourceUsage.of(cluster.pids());
        long clientCpuBeforeNs = ResourceUsage.ownCpuNs();
        LoadResult result = load.run((long) (WARM_UP_FRACTION * measureNs), measureNs);
        long clientCpuNs = ResourceUsage.ownCpuNs() - clientCpuBeforeNs;
        ResourceUsage after = ResourceUsage.of(cluster.pids());
        TimeInterval interval = new TimeInterval(fromNs, runTimeNs.getAsLong());

        conditions.put(Metric.MAJOR_FAULTS, (double) Math.max(0, after.majorFaultCount() - before.majorFaultCount()));
        Map<Metric, Double> metrics = requestMetrics(result);
        double cpuNs = (double) after.cpuNs() - before.cpuNs();
        if (result.totalOk() > 0) {
            metrics.put(Metric.CPU_US_PER_REQUEST, cpuNs / 1e3 / result.totalOk());
        }
        if (result.totalOk() > 0 && payloadBytes > 0) {
            double written = (double) after.writtenBytes() - before.writtenBytes();
            metrics.put(Metric.DISK_BYTES_PER_PAYLOAD_BYTE, written / result.totalOk() / payloadBytes);
        }
        double wallNs = interval.seconds() * 1e9;
        double otherProcessesNs = after.machineCpuNs() - before.machineCpuNs() - cpuNs - clientCpuNs;
        metrics.put(Metric.RSS_MIB, after.rssMiB());
        metrics.put(Metric.ANONYMOUS_MIB, after.anonymousMiB());
        metrics.put(Metric.DISK_MIB, cluster.diskBytes() / 1048576.0);
        metrics.put(Metric.CLIENT_CORES, clientCpuNs / wallNs);
        metrics.put(Metric.OTHER_CORES, Math.max(0, otherProcessesNs / wallNs));
        add(benchCase, interval, result, metrics);
    }

    /** Records only throughput and percentiles, for a part of the last load, or for one that restarts members. */
    void recordRequests(BenchCase benchCase, LoadResult result) {
        long nowNs = runTimeNs.getAsLong();
        add(benchCase, new TimeInterval(nowNs - result.measuredNs(), nowNs), result, requestMetrics(result));
    }

    private void add(BenchCase benchCase, TimeInterval interval, LoadResult result, Map<Metric, Double> metrics) {
        histograms.add(
                new LatencyHistogram(cluster.system().name() + "/" + benchCase.name(), interval, result.latenciesUs()));
        add(benchCase, interval.fromNs(), metrics);
    }

    private Map<Metric, Double> requestMetrics(LoadResult result) {
        Map<Metric, Double> metrics = new EnumMap<>(conditions);
        Histogram latencies = result.latenciesUs();
        metrics.put(Metric.PER_SECOND, result.perSecond());
        metrics.put(Metric.P50_US, (double) latencies.getValueAtPercentile(50));
        metrics.put(Metric.P90_US, (double) latencies.getValueAtPercentile(90));
        metrics.put(Metric.P99_US, (double) latencies.getValueAtPercentile(99));
        metrics.put(Metric.P999_US, (double) latencies.getValueAtPercentile(99.9));
        metrics.put(Metric.MAX_US, (double) latencies.getMaxValue());
        metrics.put(Metric.ERRORS_PER_SECOND, result.failedPerSecond());
        return metrics;
    }

    /** Records the time of a task, and the members' memory after it. Skips the task if its case is not selected. */
    void recordDuration(BenchCase benchCase, Task task) throws IOException, InterruptedException {
        if (isSelected(benchCase)) {
            long fromNs = runTimeNs.getAsLong();
            task.run();
            double durationMs = (runTimeNs.getAsLong() - fromNs) / 1e6;
            add(
                    benchCase,
                    fromNs,
                    Map.of(
                            Metric.DURATION_MS,
                            durationMs,
                            Metric.RSS_MIB,
                            ResourceUsage.of(cluster.pids()).rssMiB()));
        }
    }

    /** Records the members' processor time during a task, and their memory after it. */
    void recordUsage(BenchCase benchCase, Task task) throws IOException, InterruptedException {
        long fromNs = runTimeNs.getAsLong();
        ResourceUsage before = ResourceUsage.of(cluster.pids());
        task.run();
        ResourceUsage after = ResourceUsage.of(cluster.pids());
        add(
                benchCase,
                fromNs,
                Map.of(
                        Metric.CPU_MS,
                        (after.cpuNs() - before.cpuNs()) / 1e6,
                        Metric.RSS_MIB,
                        after.rssMiB(),
                        Metric.ANONYMOUS_MIB,
                        after.anonymousMiB()));
    }

    /** Records a time that has just ended. */
    void recordTime(BenchCase benchCase, Metric metric, double timeMs) {
        add(benchCase, runTimeNs.getAsLong() - (long) (timeMs * 1e6), Map.of(metric, timeMs));
    }

    private void add(BenchCase benchCase, long fromNs, Map<Metric, Double> metrics) {
        if (isSelected(benchCase)) {
            TimeInterval interval = new TimeInterval(fromNs, runTimeNs.getAsLong());
            Map<Metric, Double> all = cluster.delayMeter().metrics();
            all.putAll(metrics);
            measurements.add(new Measurement(cluster.system().name(), benchCase.name(), round, interval, all));
        }
    }
}
