package dev.binnacle.replication.fake;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;

/** Reads metrics as Prometheus does. */
public final class Scrape {
    private Scrape() {}

    /** The sum over all labels; of a histogram, the sum of its observations. */
    public static double valueOf(PrometheusRegistry registry, String name) {
        MetricSnapshot metric = registry.scrape().stream()
                .filter(each -> name.equals(each.getMetadata().getName())
                        || name.equals(each.getMetadata().getName() + "_total"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("there is no metric " + name));
        return metric.getDataPoints().stream().mapToDouble(Scrape::numberOf).sum();
    }

    private static double numberOf(DataPointSnapshot point) {
        if (point instanceof GaugeSnapshot.GaugeDataPointSnapshot gauge) {
            return gauge.getValue();
        }
        return point instanceof CounterSnapshot.CounterDataPointSnapshot counter
                ? counter.getValue()
                : ((HistogramSnapshot.HistogramDataPointSnapshot) point).getSum();
    }
}
