package dev.binnacle.faults.host;

import dev.binnacle.harness.host.HostCapabilities;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells whether the machine was overloaded during an interval, so that a missed time limit proves nothing. */
public final class MachineLoad {
    /** Three members and their clients alone cause less pressure on two processors. */
    private static final double PRESSURE_HIGH = 0.8;

    /** The time for which some process has waited: on the machine, and under the limits of this container. */
    private static final List<Path> PRESSURE_FILES = Stream.of(
                    "/proc/pressure/cpu", "/proc/pressure/io", "/proc/pressure/memory", "/sys/fs/cgroup/cpu.pressure")
            .map(Path::of)
            .toList();

    private final long startNs = System.nanoTime();
    private final List<Double> pressureSeconds =
            PRESSURE_FILES.stream().map(HostCapabilities::pressureSeconds).toList();

    private MachineLoad() {}

    /** Begins an interval. */
    public static MachineLoad fromNow() {
        return new MachineLoad();
    }

    /** Whether processes have waited for a processor, a disk or memory during most of the interval. */
    public boolean isOverloaded() {
        if (HostCapabilities.cpuPressureSeconds() == 0) { // the kernel does not measure pressure
            return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage()
                    > 2.0 * Runtime.getRuntime().availableProcessors();
        }
        double seconds = (System.nanoTime() - startNs) / 1e9;
        return IntStream.range(0, PRESSURE_FILES.size())
                .anyMatch(index ->
                        HostCapabilities.pressureSeconds(PRESSURE_FILES.get(index)) - pressureSeconds.get(index)
                                >= PRESSURE_HIGH * seconds);
    }
}
