package dev.binnacle.etcd.rpc;

import io.grpc.Status;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricFamilyDescriptor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * Counts the completed calls for each method and status code. These are a third of a member's series, and the library's
 * own counter would check and sort the labels of each at every scrape. Thread-safe.
 */
final class HandledCalls implements Collector {
    private static final MetricFamilyDescriptor FAMILY = MetricFamilyDescriptor.counter("grpc_server_handled_total")
            .help("RPCs completed on the server, with or without success.")
            .labelNames("grpc_type", "grpc_service", "grpc_method", "grpc_code")
            .build();

    // Guarded by this. The labels of a method's series are created at the next scrape, and not during the start.
    private final Map<Labels, List<LongAdder>> newMethods = new HashMap<>();
    private final SortedMap<Labels, LongAdder> series = new TreeMap<>();

    /** Returns the counts of a further method, by the ordinal of the status code. */
    synchronized List<LongAdder> add(Labels method) {
        List<LongAdder> counts =
                Stream.of(Status.Code.values()).map(code -> new LongAdder()).toList();
        newMethods.put(method, counts);
        return counts;
    }

    @Override
    public synchronized CounterSnapshot collect() {
        newMethods.forEach((method, counts) -> {
            for (Status.Code code : Status.Code.values()) {
                series.put(method.add("grpc_code", EtcdErrors.goCodeName(code)), counts.get(code.ordinal()));
            }
        });
        newMethods.clear();
        List<CounterDataPointSnapshot> points = new ArrayList<>(series.size());
        series.forEach(
                (labels, count) -> points.add(new CounterDataPointSnapshot(count.doubleValue(), labels, null, 0)));
        return new CounterSnapshot(FAMILY.getMetadata(), points);
    }

    @Override
    public MetricFamilyDescriptor getMetricFamilyDescriptor() {
        return FAMILY;
    }
}
