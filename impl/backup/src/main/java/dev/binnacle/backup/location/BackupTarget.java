package dev.binnacle.backup.location;

import java.io.IOException;
import java.util.List;

/**
 * Keeps files by name. A name is a relative path of ASCII characters. Thread-safe. Every method may wait for a disk or
 * a network; the message of an exception names the cause, and never a credential.
 */
public interface BackupTarget extends AutoCloseable {
    /** What S3 returns for one listing, and deletes with one request. */
    int PAGE_SIZE = 1000;

    String url();

    /** Creates or replaces a file, atomically and durably. */
    void put(String name, byte[] bytes) throws IOException;

    /** @throws java.nio.file.NoSuchFileException if there is no such file */
    byte[] get(String name) throws IOException;

    /**
     * The names of all files in a folder and below it, in ascending order.
     *
     * @param folder ends with a slash
     * @param startAfter only greater names are returned
     */
    List<String> list(String folder, String startAfter) throws IOException;

    /** Files that do not exist are no error. After a failure, any of the files may be gone. */
    void delete(List<String> names) throws IOException;

    @Override
    default void close() {}
}
