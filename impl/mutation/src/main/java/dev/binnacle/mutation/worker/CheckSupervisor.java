package dev.binnacle.mutation.worker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Runs one check within limits that the load of the machine does not affect: processor time, and time in which no
 * thread of this JVM wants a processor or waits for a disk. It needs Linux.
 */
final class CheckSupervisor {
    private static final int SAMPLE_MS = 200;

    /** Processor time in which an overdue check may end by itself. */
    private static final int STOP_CPU_MS_MAX = 2_000;

    private final FutureTask<Optional<String>> task;
    private final long startCpuMs = processCpuMs();
    private long idleMs;

    CheckSupervisor(Callable<Optional<String>> check) {
        this.task = new FutureTask<>(check);
    }

    CheckOutcome run(long cpuMsMax, long idleMsMax) throws IOException, InterruptedException {
        Probes.reset();
        // No daemon, as in the build: the threads that a test starts would inherit that.
        new Thread(task, "check").start();
        boolean isOverdue = false;
        while (idleMs <= idleMsMax && cpuMs() - STOP_CPU_MS_MAX <= cpuMsMax) {
            try {
                String failure = task.get(SAMPLE_MS, TimeUnit.MILLISECONDS).orElse("");
                return outcome(isOverdue ? CheckOutcome.ENDLESS : failure);
            } catch (ExecutionException e) {
                return outcome(isOverdue ? CheckOutcome.ENDLESS : String.valueOf(e.getCause()));
            } catch (TimeoutException e) {
                idleMs += isIdle() ? SAMPLE_MS : 0;
                if (cpuMs() > cpuMsMax) {
                    isOverdue = true;
                    Probes.setOverdue();
                }
            }
        }
        return outcome(idleMs > idleMsMax ? CheckOutcome.BLOCKED : CheckOutcome.ENDLESS);
    }

    /** If it has not, the JVM is of no further use. */
    boolean hasEnded() {
        return task.isDone();
    }

    private CheckOutcome outcome(String failure) {
        return new CheckOutcome(failure, cpuMs(), idleMs, Probes.hits());
    }

    private long cpuMs() {
        return processCpuMs() - startCpuMs;
    }

    private static long processCpuMs() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .map(Duration::toMillis)
                .orElseThrow();
    }

    /** The one busy thread is the one that asks. */
    private static boolean isIdle() throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc/self/task"))) {
            return threads.filter(CheckSupervisor::isBusy).count() <= 1;
        }
    }

    private static boolean isBusy(Path thread) {
        try {
            String status = Files.readString(thread.resolve("stat"));
            return status.charAt(status.lastIndexOf(')') + 2) != 'S';
        } catch (IOException e) {
            return true; // it has just ended
        }
    }
}
