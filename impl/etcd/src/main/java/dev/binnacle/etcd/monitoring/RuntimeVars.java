package dev.binnacle.etcd.monitoring;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The variables of {@code /debug/vars}. Those below {@code memstats} have the names of Go's where the Java process has
 * the same.
 */
final class RuntimeVars {
    private RuntimeVars() {}

    static String json(List<String> commandLine) {
        JsonObject vars = new JsonObject();
        JsonArray arguments = new JsonArray();
        commandLine.forEach(arguments::add);
        vars.add("cmdline", arguments);
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
            vars.addProperty("file_descriptor_limit", system.getMaxFileDescriptorCount());
        }
        vars.addProperty("java_version", System.getProperty("java.version"));
        vars.add("memstats", memory());
        return vars.toString();
    }

    private static JsonObject memory() {
        MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        MemoryUsage other = ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage();
        long count = 0;
        long pauseMs = 0;
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            count += Math.max(0, collector.getCollectionCount());
            pauseMs += Math.max(0, collector.getCollectionTime());
        }
        JsonObject memory = new JsonObject();
        memory.addProperty("Alloc", heap.getUsed());
        memory.addProperty("HeapAlloc", heap.getUsed());
        memory.addProperty("HeapInuse", heap.getUsed());
        memory.addProperty("HeapIdle", heap.getCommitted() - heap.getUsed());
        memory.addProperty("HeapSys", heap.getCommitted());
        memory.addProperty("Sys", heap.getCommitted() + other.getCommitted());
        memory.addProperty("NumGC", count);
        memory.addProperty("PauseTotalNs", TimeUnit.MILLISECONDS.toNanos(pauseMs));
        return memory;
    }
}
