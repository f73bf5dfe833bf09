package dev.binnacle.faults.bench;

import dev.binnacle.reports.run.BenchCase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps etcd's database in memory. etcd maps that file, so a machine that evicts unused pages makes it stall in a way
 * that it would not on a server with enough memory.
 */
final class MemoryLock {
    /** etcd 3.5 has the longer name, and earlier releases have none. */
    private static final Pattern FLAG = Pattern.compile("--(experimental-)?memory-mlock\\b");

    private static final int CAP_IPC_LOCK = 14;

    /**
     * These read rarely used pages of a database that fits into memory and hardly grows. One that grows would be slower
     * with the lock, because etcd holds up all writes at each growth until the whole file is locked again.
     */
    private static final Pattern LOCKED_CASES = Pattern.compile("(go|large)-.*-50000");

    private MemoryLock() {}

    /** The flag among those that {@code etcd --help} lists. */
    static Optional<String> flagIn(String help) {
        Matcher flag = FLAG.matcher(help);
        return flag.find() ? Optional.of(flag.group()) : Optional.empty();
    }

    /** Whether the children of this process may lock any amount of memory. etcd would end at the limit. */
    static boolean isAllowed() throws IOException {
        Path self = Path.of("/proc/self");
        return isAllowed(
                Files.readAllLines(self.resolve("limits")),
                Files.readAllLines(self.resolve("status")),
                Files.readString(self.resolve("uid_map")));
    }

    /** The capability counts only outside of user namespaces. */
    static boolean isAllowed(List<String> limits, List<String> status, String userIdMap) {
        boolean hasCapability = status.stream()
                .filter(line -> line.startsWith("CapEff:"))
                .anyMatch(line -> (Long.parseUnsignedLong(line.replaceAll(".*\\s", ""), 16) >> CAP_IPC_LOCK & 1) == 1);
        return (hasCapability && userIdMap.strip().matches("0\\s+0\\s+4294967295"))
                || limits.stream().anyMatch(line -> line.matches("Max locked memory\\s+unlimited\\s.*"));
    }

    static boolean appliesTo(Experiment experiment) {
        return experiment.cases().stream().map(BenchCase::name).anyMatch(LOCKED_CASES.asMatchPredicate());
    }
}
