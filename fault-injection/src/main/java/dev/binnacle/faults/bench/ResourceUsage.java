package dev.binnacle.faults.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.concurrent.TimeUnit;

/**
 * The resources that processes have used since their start, read from {@code /proc}.
 *
 * @param cpuNs user and system time
 * @param rssBytes resident memory
 * @param anonymousBytesMax resident memory without mapped files, of the process that has the most
 * @param writtenBytes bytes sent to the storage layer
 * @param majorFaultCount page faults that had to wait for the disk
 * @param machineCpuNs processor time of all processes on the machine
 */
record ResourceUsage(
        long cpuNs, long rssBytes, long anonymousBytesMax, long writtenBytes, long majorFaultCount, long machineCpuNs) {
    /** The unit of processor times in /proc (USER_HZ is 100 on Linux). */
    private static final long TICK_NS = 10_000_000L;

    private static final long PAGE_BYTES = 4096;
    private static final int IDLE_CHECKS_MAX = 100;

    /** The numbers of utime and cutime in /proc/PID/stat. The system time follows each. */
    private static final int OWN_TIMES_FIELD = 14;

    private static final int CHILDREN_TIMES_FIELD = 16;
    private static final int MAJOR_FAULTS_FIELD = 12;

    static ResourceUsage of(Collection<Long> pids) throws IOException {
        long cpuNs = 0;
        long rssBytes = 0;
        long anonymousBytesMax = 0;
        long writtenBytes = 0;
        long majorFaultCount = 0;
        for (long pid : pids) {
            Path process = Path.of("/proc", Long.toString(pid));
            cpuNs += cpuNs(process, OWN_TIMES_FIELD);
            majorFaultCount += statField(statOf(process), MAJOR_FAULTS_FIELD);
            // The second field has the resident pages, and the third those of them that belong to files.
            String[] pages = Files.readString(process.resolve("statm")).split(" ", -1);
            long residentBytes = Long.parseLong(pages[1]) * PAGE_BYTES;
            rssBytes += residentBytes;
            anonymousBytesMax = Math.max(anonymousBytesMax, residentBytes - Long.parseLong(pages[2]) * PAGE_BYTES);
            writtenBytes += Files.readAllLines(process.resolve("io")).stream()
                    .filter(line -> line.startsWith("write_bytes: "))
                    .mapToLong(line -> Long.parseLong(line.substring("write_bytes: ".length())))
                    .sum();
        }
        return new ResourceUsage(cpuNs, rssBytes, anonymousBytesMax, writtenBytes, majorFaultCount, machineCpuTimeNs());
    }

    /** Members go on working after a compaction or a load, which must not count for the next case. */
    static void awaitIdle(Collection<Long> pids, long checkNs) throws IOException, InterruptedException {
        for (int check = 0; check < IDLE_CHECKS_MAX; check++) {
            long beforeNs = of(pids).cpuNs();
            TimeUnit.NANOSECONDS.sleep(checkNs);
            if (of(pids).cpuNs() - beforeNs <= checkNs / 4) {
                return;
            }
        }
    }

    /** The processor time of this process and of its children that have ended, such as a program that sent a load. */
    static long ownCpuNs() throws IOException {
        Path self = Path.of("/proc/self");
        return cpuNs(self, OWN_TIMES_FIELD) + cpuNs(self, CHILDREN_TIMES_FIELD);
    }

    private static long cpuNs(Path process, int field) throws IOException {
        String[] stat = statOf(process);
        return (statField(stat, field) + statField(stat, field + 1)) * TICK_NS;
    }

    /** The fields after the command name, which may contain spaces. They start with the third one. */
    private static String[] statOf(Path process) throws IOException {
        String stat = Files.readString(process.resolve("stat"));
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    }

    private static long statField(String[] stat, int field) {
        return Long.parseLong(stat[field - 3]);
    }

    double rssMiB() {
        return rssBytes / 1048576.0;
    }

    double anonymousMiB() {
        return anonymousBytesMax / 1048576.0;
    }

    private static long machineCpuTimeNs() throws IOException {
        String[] fields = Files.readAllLines(Path.of("/proc/stat")).get(0).split(" +", -1);
        long ticks = 0;
        for (int field : new int[] {1, 2, 3, 6, 7}) { // user, nice, system, irq, softirq
            ticks += Long.parseLong(fields[field]);
        }
        return ticks * TICK_NS;
    }
}
