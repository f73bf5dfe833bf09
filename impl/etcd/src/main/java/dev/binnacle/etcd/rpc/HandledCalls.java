package dev.binnacle.etcd.rpc;

import io.grpc.Status;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricFamilyDescriptor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the completed calls for each method and status code. These are a third of a member's series, and the library's
 * own counter would check and sort the labels of each at every scrape. Thread-safe.
 */
final class HandledCalls implements Collector {
    private static final MetricFamilyDescriptor FAMILY = MetricFamilyDescriptor.counter("grpc_server_handled_total")
            .help("RPCs completed on the server, with or without success.")
            .labelNames("grpc_type", "grpc_service", "grpc_method", "grpc_code")
            .build();

    private final List<Series> all = new ArrayList<>(); // guarded by this
    private boolean isSorted;

    private record Series(Labels labels, LongAdder count) {}

    /** Returns the counts of a further method, by the ordinal of the status code. */
    synchronized List<LongAdder> add(Labels method) {
        List<LongAdder> counts = new ArrayList<>();
        for (Status.Code code : Status.Code.values()) {
            counts.add(new LongAdder());
            all.add(new Series(method.add("grpc_code", EtcdErrors.goCodeName(code)), counts.getLast()));
        }
        isSorted = false;
        return List.copyOf(counts);
    }

    @Override
    public synchronized CounterSnapshot collect() {
        if (!isSorted) {
            all.sort(Comparator.comparing(Series::labels));
            isSorted = true;
        }
        List<CounterDataPointSnapshot> points = new ArrayList<>(all.size());
        for (Series series : all) {
            points.add(new CounterDataPointSnapshot(series.count.doubleValue(), series.labels, null, 0));
        }
        return new CounterSnapshot(FAMILY.getMetadata(), points);
    }

    @Override
    public MetricFamilyDescriptor getMetricFamilyDescriptor() {
        return FAMILY;
    }
}
