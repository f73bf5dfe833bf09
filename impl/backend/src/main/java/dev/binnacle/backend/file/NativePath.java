package dev.binnacle.backend.file;

import dev.binnacle.statemachine.file.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The name under which a native library finds a directory. JNI passes strings in "modified UTF-8", whose bytes differ
 * from those of the file name for characters such as emoji, and in locales with another encoding. Such a directory is
 * kept open, and is named by its descriptor in {@code /proc}.
 */
public final class NativePath implements AutoCloseable {
    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");
    private static final char REPLACEMENT_CHARACTER = 0xfffd;

    private final String name;
    private final @Nullable FileChannel open;

    private NativePath(String name, @Nullable FileChannel open) {
        this.name = name;
        this.open = open;
    }

    /** The name is valid until the result is closed. */
    public static synchronized NativePath of(Path directory) throws IOException {
        if (directory.toString().chars().allMatch(each -> isPassedUnchanged((char) each))) {
            return new NativePath(directory.toString(), null);
        }
        if (!DurableFiles.exists(DESCRIPTORS)) {
            throw new IOException(
                    "RocksDB cannot open " + directory + " without /proc; use a path of ASCII characters");
        }
        Path real = directory.toRealPath();
        Set<Path> before = descriptorsOf(real);
        FileChannel open = FileChannel.open(real, StandardOpenOption.READ);
        try {
            Set<Path> added = descriptorsOf(real);
            added.removeAll(before);
            if (added.size() != 1) {
                throw new IOException(directory + " was opened twice at the same moment; try again");
            }
            return new NativePath(added.iterator().next().toString(), open);
        } catch (IOException | RuntimeException e) {
            open.close();
            throw e;
        }
    }

    private static boolean isPassedUnchanged(char character) {
        return character < 0x80
                || ("UTF-8".equals(System.getProperty("sun.jnu.encoding"))
                        && !Character.isSurrogate(character)
                        && character != REPLACEMENT_CHARACTER);
    }

    private static Set<Path> descriptorsOf(Path real) throws IOException {
        Set<Path> found = new HashSet<>();
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(DESCRIPTORS, each -> refersTo(each, real))) {
            descriptors.forEach(found::add);
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return found;
    }

    private static boolean refersTo(Path descriptor, Path real) throws IOException {
        try {
            return Files.readSymbolicLink(descriptor).equals(real);
        } catch (NoSuchFileException e) {
            return false; // it was closed in the meantime
        }
    }

    public String name() {
        return name;
    }

    @Override
    public void close() {
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            return; // nothing was written, and the descriptor is released anyway
        }
    }
}
