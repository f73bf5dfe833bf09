package dev.binnacle.statemachine.file;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.spi.FileSystemProvider;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** File operations that survive a power loss. A rename is durable only after {@link #forceDirectory}. */
public class DurableFiles {
    public static final DurableFiles DISK = new DurableFiles();

    /** The mode of files with data of the store. */
    public static final FileAttribute<?>[] OWNER_ONLY_FILE = mode("rw-------");

    /** The mode of directories with data of the store. */
    public static final FileAttribute<?>[] OWNER_ONLY_DIRECTORY = mode("rwx------");

    protected DurableFiles() {}

    /** False on Windows, where only the members of the testing library run. */
    public static boolean hasPosix() {
        return FileSystems.getDefault().supportedFileAttributeViews().contains("posix");
    }

    private static FileAttribute<?>[] mode(String permissions) {
        return hasPosix()
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    /**
     * Returns nothing only if the file system has answered "no such file" twice. {@link Files#exists} and {@link
     * Files#isDirectory} give that answer also if the call fails.
     *
     * @throws IOException if the file system cannot tell, or if the path leads through a file that is no directory
     */
    public static Optional<BasicFileAttributes> attributesOf(Path path, LinkOption... options) throws IOException {
        Optional<BasicFileAttributes> first = lookUp(path, options);
        return first.isPresent() ? first : lookUp(path, options);
    }

    /**
     * {@link Files#readAttributes} and {@link Files#notExists} turn "Not a directory" into "no such file". The call of
     * the provider keeps the two apart, but only if it follows links.
     */
    private static Optional<BasicFileAttributes> lookUp(Path path, LinkOption... options) throws IOException {
        FileSystemProvider provider = path.getFileSystem().provider();
        BasicFileAttributes found = provider.readAttributesIfExists(path, BasicFileAttributes.class, options);
        return found == null && options.length > 0 && lookUp(path).isPresent()
                ? Optional.of(Files.readAttributes(path, BasicFileAttributes.class, options))
                : Optional.ofNullable(found);
    }

    /** See {@link #attributesOf}. */
    public static boolean exists(Path path) throws IOException {
        return attributesOf(path).isPresent();
    }

    /** See {@link #attributesOf}. */
    public static boolean isDirectory(Path path, LinkOption... options) throws IOException {
        return attributesOf(path, options)
                .filter(BasicFileAttributes::isDirectory)
                .isPresent();
    }

    /** Creates or replaces a file that only its owner may read. */
    public static OutputStream newPrivateFile(Path file) throws IOException {
        Files.deleteIfExists(file);
        return Channels.newOutputStream(Files.newByteChannel(
                file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), OWNER_ONLY_FILE));
    }

    public void force(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    public void forceDirectory(Path directory) throws IOException {
        if (!hasPosix()) {
            return; // Java cannot open a directory on Windows
        }
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Creates a directory and its missing parents, each durably before the next. */
    public void createDirectories(Path directory, FileAttribute<?>... attributes) throws IOException {
        Path missing = directory.toAbsolutePath();
        if (Files.isDirectory(missing)) {
            return;
        }
        Path parent = missing.getParent();
        if (parent != null) {
            createDirectories(parent, attributes);
            Files.createDirectories(missing, attributes);
            forceDirectory(parent);
        }
    }

    /** As {@link FreeSpace#require}, with the space that is free now. */
    public static void requireSpace(Path directory, long sizeBytes, String what) throws IOException {
        FreeSpace.of(directory).require(directory, sizeBytes, what);
    }

    /** Atomically replaces {@code to} by {@code from}, which must be on the same file system. */
    public void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Makes {@code file} readable under its name in {@code directory}: as a symbolic link if possible. */
    public static void linkOrCopy(Path file, Path directory) throws IOException {
        Path link = directory.resolve(file.getFileName());
        try {
            Files.createSymbolicLink(link, file.toAbsolutePath());
        } catch (IOException | UnsupportedOperationException e) {
            Files.copy(file, link);
        }
    }

    /** Deletes a directory with everything in it, if it exists. */
    public static void deleteTree(Path directory) throws IOException {
        if (attributesOf(directory, LinkOption.NOFOLLOW_LINKS).isPresent()) {
            try (Stream<Path> entries = Files.walk(directory)) {
                for (Path entry : entries.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(entry);
                }
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }
    }

    public static void deleteAll(Path directory, String glob) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
            for (Path file : files) {
                Files.delete(file);
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }
}
