package dev.binnacle.wal.format;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/**
 * The file system operations that the log needs. Tests and the simulation implement it with disks that fill up, fail or
 * lose unforced writes.
 */
public interface WalStorage {
    /** Opens a file for reading and writing, and creates it if it does not exist. */
    StorageFile open(Path file) throws IOException;

    /** Opens an existing file for reading. */
    StorageFile openReadOnly(Path file) throws IOException;

    /** As {@link #openReadOnly}, but reads come from the disk and not from the page cache, where that is possible. */
    default StorageFile openUncached(Path file) throws IOException {
        return openReadOnly(file);
    }

    /** Forces the directory of {@code file}, which makes the file's creation, renaming or deletion durable. */
    void forceDirectoryEntry(Path file) throws IOException;

    /**
     * Whether zeros that are written into a file in {@code directory} reserve space for later writes to the same place.
     * On file systems that copy on write, or compress, they do not, and a store through a memory mapping can then find
     * a full disk, which ends the process (SIGBUS).
     */
    default boolean reservesSpace(Path directory) throws IOException {
        return true;
    }

    /** Takes away the access of other users to a file, if possible. Earlier releases left that to the umask. */
    default void makePrivate(Path file) {}

    void delete(Path file) throws IOException;

    /** Atomically renames a file within its directory and replaces any file that has the new name. */
    void rename(Path from, Path to) throws IOException;

    /**
     * Returns false only if the file system has answered "no such file".
     *
     * @throws IOException if the file system cannot tell
     */
    boolean exists(Path path) throws IOException;

    /** Creates a directory and any missing parents. */
    void createDirectory(Path directory) throws IOException;

    /** Lists the files of a directory in any order. */
    List<Path> list(Path directory) throws IOException;

    /**
     * Locks a directory until the result is closed or this process ends.
     *
     * @throws WalException if the directory is already locked
     */
    Closeable lock(Path directory) throws IOException;

    /** An open file. Positions are in bytes. */
    interface StorageFile extends Closeable {
        /** Writes all remaining bytes of {@code source}. */
        void write(ByteBuffer source, long position) throws IOException;

        /** Reads at least one byte, or returns -1 at the end of the file. */
        int read(ByteBuffer target, long position) throws IOException;

        /** Makes the file's content durable, including writes through memory mappings of the file. */
        void force() throws IOException;

        /**
         * As {@link #force}, for at least the bytes from {@code from} to before {@code to}. An earlier force must have
         * made them part of the file.
         */
        default void forceRange(long from, long to) throws IOException {
            force();
        }

        /** Whether the bytes from {@code from} to before {@code to} can be changed without reading the disk first. */
        default boolean isCached(long from, long to) throws IOException {
            return true;
        }
    }
}
