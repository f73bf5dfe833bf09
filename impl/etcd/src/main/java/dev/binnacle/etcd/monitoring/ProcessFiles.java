package dev.binnacle.etcd.monitoring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads what Linux publishes about this process and Java does not. All values are 0 on other systems. */
final class ProcessFiles {
    private static final Path NETWORK = Path.of("/proc/self/net/netstat");
    private static final Path LIMITS = Path.of("/proc/self/limits");
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final Pattern ANONYMOUS = Pattern.compile("RssAnon:\\s+(\\d+) kB");
    private static final Pattern ADDRESS_SPACE = Pattern.compile("Max address space +(\\S+)");
    private static final double UNLIMITED = 0x1p64;

    private ProcessFiles() {}

    /** The largest address space of the process; 2^64 if it has no limit. */
    static double virtualMemoryBytesMax() {
        Matcher limit = ADDRESS_SPACE.matcher(String.join("\n", read(LIMITS)));
        if (!limit.find()) {
            return 0;
        }
        return limit.group(1).equals("unlimited") ? UNLIMITED : Double.parseDouble(limit.group(1));
    }

    /** The resident memory that is not a copy of a file, and that the kernel therefore cannot take back. */
    static long anonymousBytes() {
        Matcher size = ANONYMOUS.matcher(String.join("\n", read(STATUS)));
        return size.find() ? Long.parseLong(size.group(1)) << 10 : 0;
    }

    /** Bytes received from the network by the system or container of this process. */
    static long receivedBytes() {
        return networkCounter("InOctets");
    }

    static long sentBytes() {
        return networkCounter("OutOctets");
    }

    /** The file has a line with names and below it a line with their values. */
    private static long networkCounter(String name) {
        List<String> lines =
                read(NETWORK).stream().filter(line -> line.startsWith("IpExt:")).toList();
        if (lines.size() < 2) {
            return 0;
        }
        int column = Arrays.asList(lines.get(0).split(" ")).indexOf(name);
        return column < 0
                ? 0
                : Long.parseLong(Arrays.asList(lines.get(1).split(" ")).get(column));
    }

    private static List<String> read(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            return List.of();
        }
    }
}
