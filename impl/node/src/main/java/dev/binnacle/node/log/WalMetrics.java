package dev.binnacle.node.log;

import dev.binnacle.etcd.rpc.MetricFactory;
import dev.binnacle.node.runtime.Clock;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.concurrent.atomic.LongAdder;

/** Metrics of the write-ahead log, under etcd's names where etcd has them. */
public final class WalMetrics {
    private static final double NS_PER_SECOND = 1e9;

    private final Clock clock;
    private final LongAdder writtenBytes = new LongAdder();
    private final LongAdder referencedCount = new LongAdder();
    private final Histogram syncDuration;
    private final Histogram appendDuration;

    public WalMetrics(PrometheusRegistry registry, Clock clock) {
        this.clock = clock;
        MetricFactory factory = new MetricFactory(registry);
        syncDuration = factory.histogram(
                "etcd_disk_wal_fsync_duration_seconds",
                "How long the write-ahead log took to become durable.",
                0.001,
                14);
        appendDuration = factory.histogram(
                "etcd_disk_wal_write_duration_seconds", "How long it took to write to the write-ahead log.", 0.001, 14);
        factory.gauge("etcd_disk_wal_write_bytes_total", "Bytes written to the write-ahead log.", writtenBytes::sum);
        factory.counter(
                "binnacle_wal_writes_by_reference_total",
                "Writes to the log that did not fit into its ring buffer.",
                referencedCount::sum);
    }

    /** The start of a measurement. */
    long nowNs() {
        return clock.nowNs();
    }

    void recordAppend(long startNs) {
        appendDuration.observe((nowNs() - startNs) / NS_PER_SECOND);
    }

    void recordWrite(int sizeBytes) {
        writtenBytes.add(sizeBytes);
    }

    void recordHandOff(boolean isInRing) {
        if (!isInRing) {
            referencedCount.increment();
        }
    }

    void recordSync(long startNs) {
        syncDuration.observe((nowNs() - startNs) / NS_PER_SECOND);
    }
}
