package dev.binnacle.statemachine.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A directory with everything in it. */
public final class DirectoryTree {
    private DirectoryTree() {}

    /** {@code path} if nothing has this name, or else the first of {@code path-2}, {@code path-3} and so on. */
    public static Path unusedName(Path path) throws IOException {
        Path unused = path;
        for (int number = 2; DurableFiles.exists(unused); number++) {
            unused = path.resolveSibling(path.getFileName() + "-" + number);
        }
        return unused;
    }

    /** The chosen entries in the order of their names; none if the directory does not exist. */
    public static List<Path> list(Path directory, Predicate<Path> isChosen) throws IOException {
        if (!DurableFiles.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(isChosen).sorted().toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Deletes the directory if it exists. */
    public static void delete(Path directory) throws IOException {
        DurableFiles.deleteTree(directory);
    }

    /** Writes a file that only its owner can read, durably but not atomically. */
    public static void writeFile(Path file, byte[] bytes) throws IOException {
        Files.deleteIfExists(file);
        Files.write(Files.createFile(file, DurableFiles.OWNER_ONLY_FILE), bytes);
        DurableFiles.DISK.force(file);
        DurableFiles.DISK.forceDirectory(file.toAbsolutePath().resolveSibling(""));
    }
}
