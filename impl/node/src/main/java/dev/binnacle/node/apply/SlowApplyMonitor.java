package dev.binnacle.node.apply;

import dev.binnacle.etcd.rpc.MetricFactory;
import dev.binnacle.etcd.service.CommandTimer;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures commands, and counts and logs batches that take longer to apply than {@code --warning-apply-duration}. */
public final class SlowApplyMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(SlowApplyMonitor.class);

    private final long expectedMs;
    private final CounterDataPoint slowBatches;
    private final CommandTimer commands;

    public SlowApplyMonitor(PrometheusRegistry registry, long expectedMs) {
        this.expectedMs = expectedMs;
        MetricFactory factory = new MetricFactory(registry);
        this.slowBatches = factory.counter(
                "etcd_server_slow_apply_total", "Batches that took longer to apply than --warning-apply-duration.");
        Histogram durations = factory.histogram(
                "etcd_server_apply_duration_seconds",
                "Time to apply a command.",
                0.0001,
                20,
                "version",
                "op",
                "success");
        this.commands = new CommandTimer((name, success) -> durations.labelValues("v3", name, success));
    }

    void recordCommand(Command command, StoreResponse response, long durationNs) {
        boolean isSuccessful =
                !(response.result() instanceof Result.Refused refused) || refused.error() == StoreError.COMPACTED;
        commands.record(command.unwrapped().getClass(), isSuccessful, durationNs);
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
