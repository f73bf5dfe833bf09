package dev.binnacle.backup.location;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Keeps files by name. A name is a relative path of ASCII characters. Thread-safe. Every method may wait for a disk or
 * a network; the message of an exception names the cause, and never a credential.
 *
 * <p>The section "What a target must do" of this module's README lists all that the backup assumes of a
 * target, and how each assumption is checked. An implementation throws if an answer is visibly incomplete. An answer
 * can also be wrong without showing it, so callers ask twice before they act on a missing or damaged file.
 */
public interface BackupTarget extends AutoCloseable {
    /** What S3 returns for one listing, and deletes with one request. */
    int PAGE_SIZE = 1000;

    /** The result of {@link #put} if the target does not report its time. */
    long UNKNOWN_TIME = 0;

    /** Receives the names of a listing, and may delete files meanwhile. */
    interface NameVisitor {
        /** Returns false to end the listing. */
        boolean visit(String name) throws IOException;
    }

    String url();

    /** Whether each request may cost money, so that members should send few. */
    boolean isBilled();

    /**
     * Creates or replaces a file, atomically and durably.
     *
     * @return the time of the write by the clock of the target, in milliseconds since 1970, or {@link #UNKNOWN_TIME}
     */
    long put(String name, byte[] bytes) throws IOException;

    /** @throws java.nio.file.NoSuchFileException if there is no such file */
    byte[] get(String name) throws IOException;

    /**
     * Visits the names of the files in a folder and below it, in ascending order. It needs a bounded amount of memory,
     * however many there are.
     *
     * @param folder is empty, or ends with a slash
     * @param startAfter only greater names are visited
     */
    void list(String folder, String startAfter, NameVisitor visitor) throws IOException;

    /** Visits all files in a folder and below it, each at least once. It does not rely on any order of the target. */
    default void listInAnyOrder(String folder, Consumer<String> visitor) throws IOException {
        list(folder, "", name -> {
            visitor.accept(name);
            return true;
        });
    }

    /** The first names of a listing. */
    default List<String> firstNames(String folder, String startAfter, int countMax) throws IOException {
        List<String> names = new ArrayList<>();
        list(folder, startAfter, name -> names.add(name) && names.size() < countMax);
        return names;
    }

    /**
     * The folders at the top whose names begin with this text, without a slash and in ascending order. At most
     * {@link #PAGE_SIZE} are returned.
     */
    List<String> topFolders(String start) throws IOException;

    /** Files that do not exist are no error. After a failure, any of the files may be gone. */
    void delete(List<String> names) throws IOException;

    @Override
    default void close() {}
}
