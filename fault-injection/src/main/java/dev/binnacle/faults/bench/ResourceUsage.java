package dev.binnacle.faults.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/**
 * The resources that processes have used since their start, read from {@code /proc}.
 *
 * @param cpuNs user and system time
 * @param rssBytes resident memory
 * @param anonymousBytesMax resident memory without mapped files, of the process that has the most
 * @param writtenBytes bytes sent to the storage layer
 * @param machineCpuNs processor time of all processes on the machine
 */
record ResourceUsage(long cpuNs, long rssBytes, long anonymousBytesMax, long writtenBytes, long machineCpuNs) {
    /** The unit of processor times in /proc (USER_HZ is 100 on Linux). */
    private static final long TICK_NS = 10_000_000L;

    private static final long PAGE_BYTES = 4096;

    static ResourceUsage of(Collection<Long> pids) throws IOException {
        long cpuNs = 0;
        long rssBytes = 0;
        long anonymousBytesMax = 0;
        long writtenBytes = 0;
        for (long pid : pids) {
            Path process = Path.of("/proc", Long.toString(pid));
            // The fields after the command name, which may contain spaces, start with the third one; utime and stime
            // are fields 14 and 15.
            String stat = Files.readString(process.resolve("stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            cpuNs += (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) * TICK_NS;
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
        return new ResourceUsage(cpuNs, rssBytes, anonymousBytesMax, writtenBytes, machineCpuTimeNs());
    }

    /** The processor time of this process. */
    static long ownCpuNs() throws IOException {
        return of(List.of(ProcessHandle.current().pid())).cpuNs();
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
