package dev.binnacle.etcd.monitoring;

import dev.binnacle.statemachine.metrics.MetricFactory;
import io.netty.util.internal.PlatformDependent;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.LongSupplier;

/** The memory of the process by area, and the budget of each area that has one. */
public final class MemoryMetrics {
    private static final String AREA = "area";

    private MemoryMetrics() {}

    /**
     * @param databaseBytes outside the heap
     * @param networkBytesMax what requests and responses may take outside the heap
     */
    public static void register(
            PrometheusRegistry registry, LongSupplier databaseBytes, long databaseBytesMax, long networkBytesMax) {
        new MetricFactory(registry)
                .gauge(
                        "binnacle_memory_anonymous_bytes",
                        "Resident memory of the process that is not a copy of a file.",
                        ProcessFiles::anonymousBytes);
        GaugeWithCallback.builder()
                .name("binnacle_memory_bytes")
                .help("Memory that the process has taken for each area.")
                .labelNames(AREA)
                .callback(gauge -> report(gauge, databaseBytes.getAsLong()))
                .register(registry);
        GaugeWithCallback.builder()
                .name("binnacle_memory_budget_bytes")
                .help("Memory that each area may take.")
                .labelNames(AREA)
                .callback(gauge -> {
                    gauge.call((double) Runtime.getRuntime().maxMemory(), "heap");
                    gauge.call((double) databaseBytesMax, "database");
                    gauge.call((double) networkBytesMax, "network");
                })
                .register(registry);
    }

    /** The allocator does not tell Java what it holds, so its area is the rest. */
    private static void report(GaugeWithCallback.Callback gauge, long databaseBytes) {
        long heapBytes = Runtime.getRuntime().totalMemory();
        long codeBytes =
                ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage().getUsed();
        long networkBytes = networkBytes();
        long restBytes = ProcessFiles.anonymousBytes() - heapBytes - codeBytes - databaseBytes - networkBytes;
        gauge.call((double) heapBytes, "heap");
        gauge.call((double) codeBytes, "code");
        gauge.call((double) databaseBytes, "database");
        gauge.call((double) networkBytes, "network");
        gauge.call((double) Math.max(0, restBytes), "allocator");
    }

    /** Depending on the JDK, its count has Netty's buffers or not. Those are most of all buffers. */
    private static long networkBytes() {
        long ofJdk = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> pool.getName().equals("direct"))
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
        return Math.max(ofJdk, PlatformDependent.usedDirectMemory());
    }
}
