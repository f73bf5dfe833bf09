package dev.binnacle.wal.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What this process holds of a directory, as Linux tells it. */
public final class ProcessResources {
    private ProcessResources() {}

    /** The directory and its files, once for each descriptor. Deleted files are left out. */
    public static List<Path> openFiles(Path directory) throws IOException {
        Path real = directory.toRealPath();
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            return descriptors
                    .flatMap(ProcessResources::targetOf)
                    .filter(file -> file.startsWith(real) && Files.exists(file))
                    .toList();
        }
    }

    private static Stream<Path> targetOf(Path descriptor) {
        try {
            return Stream.of(Files.readSymbolicLink(descriptor));
        } catch (IOException closedMeanwhile) {
            return Stream.empty();
        }
    }

    static long mappingCount(Path file) throws IOException {
        String name = file.toRealPath().toString();
        return Files.readAllLines(Path.of("/proc/self/maps")).stream()
                .filter(line -> line.endsWith(name))
                .count();
    }
}
