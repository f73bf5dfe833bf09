package dev.binnacle.backend;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The one helper of all {@link SharedPass}es of a process. It has a thread only while it has work. */
final class SpareProcessor {
    private static final int QUEUED_COUNT_MAX = 4 * SharedPass.OPEN_COUNT_MAX;
    private static final long IDLE_MS_MAX = 1_000;

    /** The kernel stops all threads of a process that has used up its quota, however readily they give way. */
    private static final int QUOTA_PROCESSORS_MIN = 4;

    static final Executor HELPER =
            exists(Runtime.getRuntime().availableProcessors(), Path.of("/")) ? newThread() : task -> {};

    private SpareProcessor() {}

    private static Executor newThread() {
        return new ThreadPoolExecutor(
                0,
                1,
                IDLE_MS_MAX,
                TimeUnit.MILLISECONDS,
                new ArrayBlockingQueue<>(QUEUED_COUNT_MAX),
                Thread.ofPlatform().name("backend-pass").daemon().factory(),
                new ThreadPoolExecutor.DiscardOldestPolicy());
    }

    /**
     * @param processorCount as the JVM reports it, which rounds a quota up
     * @param root of the file system
     */
    static boolean exists(int processorCount, Path root) {
        return processorCount >= QUOTA_PROCESSORS_MIN || (processorCount > 1 && !mayHaveQuota(root));
    }

    /** Looks at the control groups of the process and at their parents, in both versions of Linux's interface. */
    private static boolean mayHaveQuota(Path root) {
        Path groups = root.resolve("sys/fs/cgroup");
        try {
            for (String line : linesOf(root.resolve("proc/self/cgroup"))) {
                String group = line.substring(line.indexOf('/') + 1);
                if (hasLimit(groups, group, "cpu.max") || hasLimit(groups.resolve("cpu"), group, "cpu.cfs_quota_us")) {
                    return true;
                }
            }
            return false;
        } catch (IOException | IllegalArgumentException e) {
            return true;
        }
    }

    /** Without a limit, the file begins with {@code max} or {@code -1}. */
    private static boolean hasLimit(Path top, String group, String file) throws IOException {
        for (Path each = top.resolve(group); each != null && each.startsWith(top); each = each.getParent()) {
            if (linesOf(each.resolve(file)).stream().anyMatch(line -> line.matches("[0-9].*"))) {
                return true;
            }
        }
        return false;
    }

    private static List<String> linesOf(Path file) throws IOException {
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }
}
