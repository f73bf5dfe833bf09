package dev.binnacle.node.compaction;

import dev.binnacle.statemachine.metrics.MetricFactory;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import java.util.concurrent.atomic.AtomicLong;

/** Measures how old revisions are removed. */
final class CompactionMetrics {
    private static final String PREFIX = "etcd_debugging_mvcc_db_compaction_";

    private final DistributionDataPoint slices;
    private final DistributionDataPoint totals;
    private final AtomicLong lastSeconds = new AtomicLong();
    private final AtomicLong removedRecords = new AtomicLong();

    CompactionMetrics(MetricFactory factory) {
        slices = factory.histogram(
                PREFIX + "pause_duration_milliseconds", "How long a part of a compaction stops writes.", 1, 13);
        totals = factory.histogram(PREFIX + "total_duration_milliseconds", "How long a compaction takes.", 100, 14);
        factory.gauge(PREFIX + "last", "Unix time of the last compaction.", lastSeconds::get);
        factory.counter(PREFIX + "keys_total", "Records that compactions removed.", removedRecords::get);
    }

    void recordSlice(long durationNs, long removedRecordCount) {
        slices.observe(durationNs / 1e6);
        removedRecords.addAndGet(removedRecordCount);
    }

    void recordEnd(long durationNs, long wallTimeMs) {
        totals.observe(durationNs / 1e6);
        lastSeconds.set(wallTimeMs / 1000);
    }
}
