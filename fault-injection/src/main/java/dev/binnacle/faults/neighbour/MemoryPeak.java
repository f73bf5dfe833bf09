package dev.binnacle.faults.neighbour;

import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Samples the memory of each member that the kernel cannot take back, and for which it would end a container. */
public final class MemoryPeak implements AutoCloseable {
    private static final long INTERVAL_MS = 50;
    private static final Pattern COUNTED = Pattern.compile("(?m)^(?:RssAnon|RssShmem|VmPTE|VmSwap):\\s*(\\d+) kB");

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private long sampleCount; // guarded by this, as are the next two
    private long peakKib;
    private String peakPlace = "";

    /** @param phase says what the run does at the moment */
    public void start(CampaignCluster cluster, Supplier<String> phase) {
        var _ = timer.scheduleWithFixedDelay(
                () -> cluster.members()
                        .forEach(member -> add(
                                member + " during " + phase.get(),
                                cluster.process(member).processes().stream()
                                        .map(MemoryPeak::statusOf)
                                        .collect(Collectors.joining()))),
                0,
                INTERVAL_MS,
                TimeUnit.MILLISECONDS);
    }

    private static String statusOf(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), "status"));
        } catch (IOException e) {
            return ""; // it has just ended
        }
    }

    /** @param status the files {@code /proc/PID/status} of all processes of a member */
    synchronized void add(String place, String status) {
        long kib = COUNTED.matcher(status)
                .results()
                .mapToLong(line -> Long.parseLong(line.group(1)))
                .sum();
        sampleCount += kib > 0 ? 1 : 0;
        if (kib > peakKib) {
            peakKib = kib;
            peakPlace = place;
        }
    }

    /** @param limitMib 0 if there is none */
    public synchronized ValidatorResult result(int limitMib) {
        String peak = "A member took up to " + (peakKib + 1_023) / 1_024 + " MiB (" + peakPlace + ")";
        return limitMib == 0
                ? ValidatorResult.of(
                        "memory", RunVerdict.NOT_APPLICABLE, peak + "; --memory sets a limit.", sampleCount)
                : ValidatorResult.of(
                        "memory",
                        peakKib > 1_024L * limitMib ? RunVerdict.INVALID : RunVerdict.VALID,
                        peak + ", and the limit is " + limitMib + " MiB.",
                        sampleCount);
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
