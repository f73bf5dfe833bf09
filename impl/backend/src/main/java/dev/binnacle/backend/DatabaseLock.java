package dev.binnacle.backend;

import dev.binnacle.backend.file.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/** Prevents a second backend, in this or another process, from opening a database directory. */
final class DatabaseLock implements AutoCloseable {
    static final String FILE = "LOCK";

    /**
     * The keys of the files that this process has locked, guarded by the class. Closing any channel of a file releases
     * the lock of the whole process (fcntl(2)), so a locked file must not be opened a second time.
     */
    private static final Set<Object> HELD = new HashSet<>();

    private final FileChannel channel;
    private final Object key;

    private DatabaseLock(FileChannel channel, Object key) {
        this.channel = channel;
        this.key = key;
    }

    static synchronized DatabaseLock acquire(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        if (!Files.exists(file)) {
            create(file);
        }
        Object key = Objects.requireNonNullElse(
                Files.readAttributes(file, BasicFileAttributes.class).fileKey(), file.toAbsolutePath());
        if (!HELD.contains(key)) {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
            try {
                if (channel.tryLock() != null) {
                    HELD.add(key);
                    return new DatabaseLock(channel, key);
                }
            } finally {
                if (!HELD.contains(key)) {
                    channel.close();
                }
            }
        }
        throw new BackendException(
                "database " + directory + " is in use (" + file + " is locked); stop the other member first", null);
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
        synchronized (DatabaseLock.class) {
            if (channel.isOpen()) {
                HELD.remove(key);
                channel.close();
            }
        }
    }
}
