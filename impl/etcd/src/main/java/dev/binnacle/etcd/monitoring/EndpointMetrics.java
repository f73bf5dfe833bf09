package dev.binnacle.etcd.monitoring;

import dev.binnacle.statemachine.metrics.MetricFactory;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/** Counts health checks and scrapes of the metrics. */
public final class EndpointMetrics {
    private final LongAdder successes = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private final Counter checks;
    private final Gauge checkStates;
    private final Counter scrapes;
    private final AtomicInteger runningScrapes = new AtomicInteger();

    public EndpointMetrics(PrometheusRegistry registry) {
        MetricFactory factory = new MetricFactory(registry);
        factory.gauge("etcd_server_health_success", "Successful health checks.", successes::sum);
        factory.gauge("etcd_server_health_failures", "Failed health checks.", failures::sum);
        checks = factory.counter(
                "etcd_server_healthchecks_total", "Health checks by name and outcome.", "type", "name", "status");
        checkStates = Gauge.builder()
                .name("etcd_server_healthcheck")
                .help("Whether the last health check of this name succeeded.")
                .labelNames("type", "name")
                .register(registry);
        scrapes = factory.counter("promhttp_metric_handler_requests_total", "Scrapes by HTTP status code.", "code");
        List.of("200", "500", "503").forEach(scrapes::initLabelValues);
        factory.gauge(
                "promhttp_metric_handler_requests_in_flight", "Scrapes that are being served.", runningScrapes::get);
    }

    void countHealth(boolean isHealthy) {
        (isHealthy ? successes : failures).increment();
    }

    /** @param type {@code livez} or {@code readyz} */
    void countHealthCheck(String type, String name, boolean isHealthy) {
        checks.labelValues(type, name, isHealthy ? "success" : "error").inc();
        checkStates.labelValues(type, name).set(isHealthy ? 1 : 0);
    }

    void scrapeStarted() {
        runningScrapes.incrementAndGet();
    }

    void scrapeEnded() {
        runningScrapes.decrementAndGet();
        scrapes.labelValues("200").inc();
    }
}
