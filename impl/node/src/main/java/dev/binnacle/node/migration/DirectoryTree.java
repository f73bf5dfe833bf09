package dev.binnacle.node.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** A directory with everything in it. */
public final class DirectoryTree {
    private DirectoryTree() {}

    /** {@code path} if nothing has this name, or else the first of {@code path-2}, {@code path-3} and so on. */
    static Path unusedName(Path path) {
        Path unused = path;
        for (int number = 2; Files.exists(unused); number++) {
            unused = path.resolveSibling(path.getFileName() + "-" + number);
        }
        return unused;
    }

    /** Deletes the directory if it exists. */
    public static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> entries = Files.walk(directory)) {
                for (Path entry : entries.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(entry);
                }
            }
        }
    }
}
