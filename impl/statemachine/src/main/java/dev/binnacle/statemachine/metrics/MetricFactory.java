package dev.binnacle.statemachine.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.function.LongSupplier;

/** Creates metrics of the kinds that etcd has. */
public final class MetricFactory {
    private static final double NS_PER_SECOND = 1e9;

    private final PrometheusRegistry registry;

    public MetricFactory(PrometheusRegistry registry) {
        this.registry = registry;
    }

    /**
     * @param firstBound of the buckets; each further bound is twice the one before
     * @param boundCount without the bucket for all values
     */
    public Histogram histogram(String name, String help, double firstBound, int boundCount, String... labels) {
        return Histogram.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .classicExponentialUpperBounds(firstBound, 2, boundCount)
                .classicOnly()
                .withoutExemplars()
                .register(registry);
    }

    public Counter counter(String name, String help, String... labels) {
        return Counter.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .withoutExemplars()
                .register(registry);
    }

    /** A counter that is read at each scrape. */
    public void counter(String name, String help, LongSupplier value) {
        CounterWithCallback.builder()
                .name(name)
                .help(help)
                .callback(counter -> counter.call((double) value.getAsLong()))
                .register(registry);
    }

    /** A gauge that is read at each scrape. */
    public void gauge(String name, String help, LongSupplier value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .callback(gauge -> gauge.call((double) value.getAsLong()))
                .register(registry);
    }

    /** Seconds since {@code startNs}, which is from {@link System#nanoTime}. */
    public static double secondsSince(long startNs) {
        return (System.nanoTime() - startNs) / NS_PER_SECOND;
    }
}
