package dev.binnacle.server.jvm;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns while the heap is nearly full after collections: the process ends when it is full. */
public final class HeapMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(HeapMonitor.class);
    public static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final int WARNING_PERCENT = 85;
    private static final int BYTES_PER_MB = 1 << 20;

    private HeapMonitor() {}

    public static void check() {
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            // Only the pool of old objects supports this threshold.
            if (pool.getType() == MemoryType.HEAP
                    && pool.isUsageThresholdSupported()
                    && isNearlyFull(pool.getCollectionUsage())) {
                MemoryUsage usage = pool.getCollectionUsage();
                LOG.warn(
                        "the heap is nearly full: {} of {} MB were in use after a collection; the member ends when it is"
                                + " full, so give it more, such as BINNACLE_JAVA_OPTS=-Xmx{}m",
                        usage.getUsed() / BYTES_PER_MB,
                        usage.getMax() / BYTES_PER_MB,
                        2 * Runtime.getRuntime().maxMemory() / BYTES_PER_MB);
            }
        }
    }

    /** The number of garbage collections since the start. */
    public static long collectionCount() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }

    /** @param afterCollection null if the pool is not collected */
    static boolean isNearlyFull(@Nullable MemoryUsage afterCollection) {
        return afterCollection != null
                && afterCollection.getMax() > 0
                && afterCollection.getUsed() * 100 / afterCollection.getMax() >= WARNING_PERCENT;
    }
}
