package dev.binnacle.statemachine.file;

import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** Moves files in a data dir of which any directory may be a volume of its own. */
public final class Mounts {
    /** The name of a copy between two mounts until it is complete. */
    private static final String UNFINISHED = "copy.unfinished";

    private static final String ABSENT = "no-file-has-this-name";

    private Mounts() {}

    /**
     * Whether a file can be renamed from one directory into the other. Two bind mounts of one disk have the same
     * device, so this asks rename(2), which compares the mounts before it looks for the file. Changes nothing.
     */
    public static boolean areSame(Path one, Path other) throws IOException {
        if (!DurableFiles.hasPosix()) {
            return true;
        }
        try {
            Files.move(one.resolve(ABSENT), other.resolve(ABSENT), StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (AtomicMoveNotSupportedException e) {
            return false;
        } catch (NoSuchFileException e) {
            return Files.getAttribute(one, "unix:dev").equals(Files.getAttribute(other, "unix:dev"));
        }
    }

    /**
     * The files below {@code directory}, which need not exist. A directory without any is as good as absent, because
     * mount points cannot be removed. What a file system or an interrupted {@link #move} has left does not count.
     */
    public static List<Path> filesIn(Path directory) throws IOException {
        if (!DurableFiles.exists(directory)) {
            return List.of();
        }
        Stream.Builder<Path> files = Stream.builder();
        for (Path entry : DirectoryTree.list(directory, each -> !isOfFileSystem(each) && !each.endsWith(UNFINISHED))) {
            (isDirectory(entry) ? filesIn(entry) : List.of(entry)).forEach(files);
        }
        return files.build().toList();
    }

    /**
     * Moves a file or a directory, in one rename if possible. A directory is merged with one that {@code to} already
     * is. A mount point stays where it is and gives up its files, which are deleted only after a durable copy. After a
     * crash, the same call continues. The caller forces the parents of both paths.
     */
    public static void move(Path from, Path to) throws IOException {
        if (!isDirectory(from) || !(DurableFiles.exists(to) || hasMountPoint(from))) {
            moveWhole(from, to);
            return;
        }
        DurableFiles.DISK.createDirectories(to, DurableFiles.OWNER_ONLY_DIRECTORY);
        for (Path entry : DirectoryTree.list(from, each -> !isOfFileSystem(each))) {
            move(entry, to.resolve(entry.getFileName()));
        }
        DurableFiles.DISK.forceDirectory(to);
        DurableFiles.DISK.forceDirectory(from);
        if (!isMountPoint(from) && DirectoryTree.list(from, any -> true).isEmpty()) {
            Files.delete(from);
        }
    }

    private static void moveWhole(Path from, Path to) throws IOException {
        try {
            DurableFiles.DISK.rename(from, to);
        } catch (AtomicMoveNotSupportedException e) {
            Path unfinished = to.resolveSibling(UNFINISHED);
            DirectoryTree.delete(unfinished);
            copy(from, unfinished);
            DurableFiles.DISK.rename(unfinished, to);
            DurableFiles.DISK.forceDirectory(parentOf(to));
            DirectoryTree.delete(from);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.copy(from, to, LinkOption.NOFOLLOW_LINKS, StandardCopyOption.COPY_ATTRIBUTES);
        if (isDirectory(from)) {
            for (Path entry : DirectoryTree.list(from, any -> true)) {
                copy(entry, to.resolve(entry.getFileName()));
            }
            DurableFiles.DISK.forceDirectory(to);
        } else if (Files.isRegularFile(to, LinkOption.NOFOLLOW_LINKS)) {
            DurableFiles.DISK.force(to);
        }
    }

    /** A rename would take a mount along, and the next start of a container would put it back at its old place. */
    private static boolean hasMountPoint(Path directory) throws IOException {
        if (isMountPoint(directory)) {
            return true;
        }
        for (Path entry : DirectoryTree.list(directory, each -> !isOfFileSystem(each))) {
            if (isDirectory(entry) && hasMountPoint(entry)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isMountPoint(Path directory) throws IOException {
        return !areSame(directory, parentOf(directory));
    }

    private static boolean isDirectory(Path path) throws IOException {
        return DurableFiles.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
    }

    private static boolean isOfFileSystem(Path entry) {
        return entry.endsWith("lost+found");
    }

    private static Path parentOf(Path path) {
        return path.toAbsolutePath().resolveSibling("");
    }
}
