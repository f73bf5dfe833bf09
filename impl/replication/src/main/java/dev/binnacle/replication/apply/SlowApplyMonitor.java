package dev.binnacle.replication.apply;

import dev.binnacle.statemachine.metrics.MetricFactory;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts and logs batches that take longer to apply than {@code --warning-apply-duration}. */
public final class SlowApplyMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(SlowApplyMonitor.class);

    private final long expectedMs;
    private final CounterDataPoint slowBatches;

    public SlowApplyMonitor(PrometheusRegistry registry, long expectedMs) {
        this.expectedMs = expectedMs;
        MetricFactory factory = new MetricFactory(registry);
        this.slowBatches = factory.counter(
                "etcd_server_slow_apply_total", "Batches that took longer to apply than --warning-apply-duration.");
    }

    void recordBatch(long durationNs, int entryCount) {
        if (durationNs > TimeUnit.MILLISECONDS.toNanos(expectedMs)) {
            slowBatches.inc();
            LOG.atWarn()
                    .addKeyValue("took", TimeUnit.NANOSECONDS.toMillis(durationNs) + "ms")
                    .addKeyValue("expected-duration", expectedMs + "ms")
                    .addKeyValue("entries", entryCount)
                    .log("apply request took too long");
        }
    }
}
