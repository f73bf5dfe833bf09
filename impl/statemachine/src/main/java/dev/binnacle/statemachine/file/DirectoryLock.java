package dev.binnacle.statemachine.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** A lock on the directory of a log or a database. The operating system releases it when the process ends. */
public final class DirectoryLock implements Closeable {
    public static final String FILE = "LOCK";

    /**
     * The keys of the files that this process has locked, guarded by the class. Closing any channel of a file releases
     * the lock of the whole process (fcntl(2)), so a locked file must not be opened a second time.
     */
    private static final Set<Object> HELD = new HashSet<>();

    private final FileChannel channel;
    private final Object key;

    private DirectoryLock(FileChannel channel, Object key) {
        this.channel = channel;
        this.key = key;
    }

    /** The lock of a writer. Returns nothing if this or another process has any lock on the directory. */
    public static synchronized Optional<DirectoryLock> tryExclusive(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        if (!Files.exists(file)) {
            create(file);
        }
        return tryLock(file, false);
    }

    /**
     * The lock of a reader, which keeps writers out and works on a read-only mount. A directory without a readable lock
     * file is a copy, and needs none. Returns nothing if a writer or this process has a lock on the directory.
     */
    public static synchronized Optional<Closeable> tryShared(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        return Files.isReadable(file) ? tryLock(file, true).map(lock -> lock) : Optional.of(() -> {});
    }

    private static Optional<DirectoryLock> tryLock(Path file, boolean isShared) throws IOException {
        Object key = Objects.requireNonNullElse(
                Files.readAttributes(file, BasicFileAttributes.class).fileKey(), file.toAbsolutePath());
        if (!HELD.contains(key)) {
            FileChannel channel = FileChannel.open(file, isShared ? StandardOpenOption.READ : StandardOpenOption.WRITE);
            try {
                if (channel.tryLock(0, Long.MAX_VALUE, isShared) != null) {
                    HELD.add(key);
                    return Optional.of(new DirectoryLock(channel, key));
                }
            } finally {
                if (!HELD.contains(key)) {
                    channel.close();
                }
            }
        }
        return Optional.empty();
    }

    /** Unlike opening with {@code CREATE}, this opens no channel of a file that exists. */
    private static void create(Path file) throws IOException {
        try {
            Files.createFile(file, DurableFiles.OWNER_ONLY_FILE);
        } catch (FileAlreadyExistsException e) {
            return; // another process was faster
        }
    }

    @Override
    public void close() throws IOException {
        synchronized (DirectoryLock.class) {
            if (channel.isOpen()) {
                HELD.remove(key);
                channel.close();
            }
        }
    }
}
