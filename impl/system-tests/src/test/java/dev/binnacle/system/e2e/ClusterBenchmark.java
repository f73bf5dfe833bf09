package dev.binnacle.system.e2e;

import dev.binnacle.testing.EtcdCluster;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Measures start times and heap, and checks that 100 clusters leave nothing behind. It needs Linux, a temporary folder
 * of its own, and a heap of fixed size that is touched at the start; {@code impl/system-tests/run testing} runs it.
 */
public final class ClusterBenchmark {
    private static final int WARM_UP_COUNT = 20;
    private static final int CLUSTER_COUNT = Integer.getInteger("clusters", 100);
    private static final int SETTLE_SECONDS_MAX = 15;
    private static final long MEMBER_HEAP_KIB_MAX = 64 << 10;

    /** Compiled code and the pools of the allocators still grow a little. Everything else must not grow at all. */
    private static final Map<String, Long> GROWTH_MAX =
            Map.of("heap KiB", 4096L, "direct buffers KiB", 512L, "resident KiB", 16_384L);

    private ClusterBenchmark() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        long emptyKib = heapKib();
        long startNs = System.nanoTime();
        long memberKib;
        try (EtcdCluster etcd = EtcdCluster.ofMembers(1).start()) {
            System.out.printf("first start in this JVM: %d ms%n", (System.nanoTime() - startNs) / 1_000_000);
            put(etcd);
            memberKib = heapKib() - emptyKib;
            System.out.printf("heap of the library with one member: %d KiB%n", memberKib);
        }
        run(WARM_UP_COUNT);
        resources(); // loads the classes that it needs
        Thread.sleep(3_000); // shared threads of gRPC and Netty end after a second without work
        Map<String, Long> before = resources();
        run(CLUSTER_COUNT)
                .forEach((size, timesMs) -> System.out.printf(
                        "%d member(s) with a leader: median %d ms, maximum %d ms%n",
                        size, timesMs.get(timesMs.size() / 2), Collections.max(timesMs)));
        Map<String, Long> after = resources();
        for (int i = 0; i < SETTLE_SECONDS_MAX && hasGrown(before, after); i++) {
            Thread.sleep(1_000);
            after = resources();
        }
        System.out.printf("before %d clusters: %s%nafter them: %s%n", CLUSTER_COUNT, before, after);
        if (hasGrown(before, after) || memberKib > MEMBER_HEAP_KIB_MAX) {
            throw new AssertionError("the clusters take too much; threads: "
                    + Thread.getAllStackTraces().keySet());
        }
    }

    private static boolean hasGrown(Map<String, Long> before, Map<String, Long> after) {
        return after.entrySet().stream()
                .anyMatch(each -> each.getValue()
                        > before.getOrDefault(each.getKey(), 0L) + GROWTH_MAX.getOrDefault(each.getKey(), 0L));
    }

    /** Returns the sorted start times by the number of members. */
    private static Map<Integer, List<Long>> run(int count) throws IOException {
        Map<Integer, List<Long>> timesMs = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            int size = i % 2 == 0 ? 1 : 3;
            long startNs = System.nanoTime();
            try (EtcdCluster etcd = EtcdCluster.ofMembers(size)) {
                etcd.leader();
                timesMs.computeIfAbsent(size, each -> new ArrayList<>()).add((System.nanoTime() - startNs) / 1_000_000);
                put(etcd);
            }
        }
        timesMs.values().forEach(Collections::sort);
        return timesMs;
    }

    private static void put(EtcdCluster etcd) throws IOException {
        var http = (HttpURLConnection)
                etcd.leader().clientUri().resolve("/v3/kv/put").toURL().openConnection();
        http.setRequestProperty("Connection", "close");
        http.setDoOutput(true);
        http.getOutputStream().write("{\"key\":\"aw==\"}".getBytes(StandardCharsets.UTF_8));
        http.getInputStream().readAllBytes();
        http.disconnect();
    }

    private static long heapKib() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 10;
    }

    private static Map<String, Long> resources() throws IOException {
        Map<String, Long> all = new TreeMap<>();
        // Before the garbage collection, which would close what was forgotten.
        countDescriptors(all);
        all.put(
                "mapped files",
                Files.readAllLines(Path.of("/proc/self/maps")).stream()
                        .filter(line -> line.contains("binnacle-cluster"))
                        .count());
        all.put("temporary files", countFiles(System.getProperty("java.io.tmpdir")));
        all.put("threads", (long) Thread.getAllStackTraces().size());
        all.put("heap KiB", heapKib());
        trimNativeHeap();
        all.put(
                "direct buffers KiB",
                ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                                .sum()
                        >> 10);
        all.put(
                "resident KiB",
                Long.parseLong(Files.readString(Path.of("/proc/self/status"))
                        .replaceFirst("(?s).*RssAnon:\\s*(\\d+).*", "$1")));
        return all;
    }

    /** The C library keeps freed memory, which would count as resident. */
    private static void trimNativeHeap() throws IOException {
        try {
            ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "systemTrimNativeHeap",
                            null,
                            null);
        } catch (JMException e) {
            throw new IOException("this JVM cannot trim its native heap", e);
        }
    }

    /** Counts the open files by name, without numbers. The JVM opens jars on demand and keeps them open. */
    private static void countDescriptors(Map<String, Long> counts) throws IOException {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            for (Path descriptor : descriptors.toList()) {
                try {
                    String name = Files.readSymbolicLink(descriptor).toString();
                    if (!name.endsWith(".jar")) {
                        counts.merge("open " + name.replaceAll(".*/|\\d", ""), 1L, Long::sum);
                    }
                } catch (NoSuchFileException e) {
                    // it was closed meanwhile
                }
            }
        }
    }

    private static long countFiles(String directory) throws IOException {
        try (Stream<Path> files = Files.list(Path.of(directory))) {
            return files.count();
        }
    }
}
