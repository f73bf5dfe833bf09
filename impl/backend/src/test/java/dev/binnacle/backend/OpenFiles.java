package dev.binnacle.backend;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Finds the files that this process has not closed. It finds none on a system without {@code /proc}. */
public final class OpenFiles {
    private OpenFiles() {}

    public static List<Path> below(Path directory) throws IOException {
        List<Path> open = new ArrayList<>();
        for (File descriptor : Objects.requireNonNullElse(new File("/proc/self/fd").listFiles(), new File[0])) {
            try {
                open.add(Files.readSymbolicLink(descriptor.toPath()));
            } catch (IOException e) {
                // it was closed in the meantime
            }
        }
        Path real = directory.toRealPath();
        return open.stream().filter(file -> file.startsWith(real)).toList();
    }
}
