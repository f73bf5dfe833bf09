package dev.binnacle.node.snapshot;

import dev.binnacle.etcd.rpc.MetricFactory;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts and measures the snapshots between members. */
public final class SnapshotMetrics {
    private static final String PREFIX = "etcd_network_snapshot_";

    private final Transfers sent;
    private final Transfers received;
    private final DistributionDataPoint saved;
    private final DistributionDataPoint synced;
    private final AtomicInteger installing = new AtomicInteger();

    public SnapshotMetrics(PrometheusRegistry registry) {
        MetricFactory factory = new MetricFactory(registry);
        sent = new Transfers(registry, "send", "To");
        received = new Transfers(registry, "receive", "From");
        saved = factory.histogram(
                "etcd_snap_db_save_total_duration_seconds", "Time to receive and store a snapshot.", 0.1, 10);
        synced = factory.histogram(
                "etcd_snap_db_fsync_duration_seconds", "Time to make a received snapshot durable.", 0.001, 14);
        factory.gauge(
                "etcd_server_snapshot_apply_in_progress_total",
                "Whether a received snapshot is being installed.",
                installing::get);
    }

    public Transfers sent() {
        return sent;
    }

    public Transfers received() {
        return received;
    }

    /**
     * @param startNs when the first chunk arrived
     * @param lastChunkNs when the last chunk had arrived
     */
    public void recordSaved(long startNs, long lastChunkNs) {
        saved.observe(MetricFactory.secondsSince(startNs));
        synced.observe(MetricFactory.secondsSince(lastChunkNs));
    }

    /** Runs {@code installation} and shows that it is in progress. */
    public void install(Runnable installation) {
        installing.incrementAndGet();
        try {
            installation.run();
        } finally {
            installing.decrementAndGet();
        }
    }

    /** The transfers in one direction. */
    public static final class Transfers {
        private final Gauge running;
        private final Gauge successes;
        private final Gauge failures;
        private final Histogram durations;

        private Transfers(PrometheusRegistry registry, String direction, String label) {
            running = gauge(registry, direction + "_inflights_total", "Snapshots in transfer.", label);
            // The names of these counters do not end in _total, as the library requires of a counter.
            successes = gauge(registry, direction + "_success", "Complete transfers of snapshots.", label);
            failures = gauge(registry, direction + "_failures", "Failed transfers of snapshots.", label);
            durations = new MetricFactory(registry)
                    .histogram(
                            PREFIX + direction + "_total_duration_seconds",
                            "Time to transfer a snapshot.",
                            0.1,
                            10,
                            label);
        }

        private static Gauge gauge(PrometheusRegistry registry, String name, String help, String label) {
            return Gauge.builder()
                    .name(PREFIX + name)
                    .help(help)
                    .labelNames(label)
                    .withoutExemplars()
                    .register(registry);
        }

        public void started(long peerId) {
            running.labelValues(Long.toHexString(peerId)).inc();
        }

        public void ended(long peerId, boolean isComplete, long startNs) {
            String peer = Long.toHexString(peerId);
            running.labelValues(peer).dec();
            (isComplete ? successes : failures).labelValues(peer).inc();
            if (isComplete) {
                durations.labelValues(peer).observe(MetricFactory.secondsSince(startNs));
            }
        }
    }
}
