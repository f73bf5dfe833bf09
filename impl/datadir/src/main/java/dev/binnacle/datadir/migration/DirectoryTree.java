package dev.binnacle.datadir.migration;

import dev.binnacle.backend.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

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
        DurableFiles.deleteTree(directory);
    }
}
