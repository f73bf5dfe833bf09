package dev.binnacle.etcd.maintenance;

import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.statemachine.request.ResponseCallback;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import java.util.concurrent.atomic.AtomicInteger;

/** How long the requests take that read or rewrite the whole database. */
public final class MaintenanceMetrics {
    private final DistributionDataPoint defragmentations;
    private final DistributionDataPoint snapshots;
    private final DistributionDataPoint hashes;
    private final DistributionDataPoint revisionHashes;
    private final AtomicInteger runningDefragmentations = new AtomicInteger();

    public MaintenanceMetrics(MetricFactory factory) {
        defragmentations = factory.histogram(
                "etcd_disk_backend_defrag_duration_seconds", "Time to defragment the database.", 0.1, 13);
        snapshots = factory.histogram(
                "etcd_disk_backend_snapshot_duration_seconds", "Time to copy the database to a client.", 0.01, 17);
        hashes = factory.histogram(
                "etcd_mvcc_hash_duration_seconds", "Time to compute the hash of the database.", 0.01, 15);
        revisionHashes = factory.histogram(
                "etcd_mvcc_hash_rev_duration_seconds", "Time to compute the hash of a revision.", 0.01, 15);
        factory.gauge(
                "etcd_disk_defrag_inflight",
                "Whether the database is being defragmented.",
                () -> Math.min(1, runningDefragmentations.get()));
    }

    ResponseCallback<Boolean> defragmentation(ResponseCallback<Boolean> callback) {
        runningDefragmentations.incrementAndGet();
        ResponseCallback<Boolean> measured = timed(defragmentations, callback);
        return (done, failure) -> {
            runningDefragmentations.decrementAndGet();
            measured.accept(done, failure);
        };
    }

    ResponseCallback<Integer> hash(ResponseCallback<Integer> callback) {
        return timed(hashes, callback);
    }

    private static <T> ResponseCallback<T> timed(DistributionDataPoint histogram, ResponseCallback<T> callback) {
        long startNs = System.nanoTime();
        return (result, failure) -> {
            histogram.observe(MetricFactory.secondsSince(startNs));
            callback.accept(result, failure);
        };
    }

    void recordRevisionHash(long startNs) {
        revisionHashes.observe(MetricFactory.secondsSince(startNs));
    }

    void recordSnapshot(long startNs) {
        snapshots.observe(MetricFactory.secondsSince(startNs));
    }
}
