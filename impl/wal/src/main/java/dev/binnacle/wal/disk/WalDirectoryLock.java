package dev.binnacle.wal.disk;

import dev.binnacle.wal.format.WalException;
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
import java.util.Set;

/** An exclusive lock on the directory of a log. The operating system releases it when the process ends. */
public final class WalDirectoryLock implements Closeable {
    /**
     * The keys of the files that this process has locked, guarded by the class. Closing any channel of a file releases
     * the lock of the whole process (fcntl(2)), so a locked file must not be opened a second time.
     */
    private static final Set<Object> HELD = new HashSet<>();

    private final FileChannel channel;
    private final Object key;

    private WalDirectoryLock(FileChannel channel, Object key) {
        this.channel = channel;
        this.key = key;
    }

    public static synchronized WalDirectoryLock acquire(Path directory) throws IOException {
        Path file = directory.resolve("LOCK");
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
                    return new WalDirectoryLock(channel, key);
                }
            } finally {
                if (!HELD.contains(key)) {
                    channel.close();
                }
            }
        }
        throw new WalException(
                WalException.Reason.LOCKED,
                "another process has locked " + file + ": a member is already running on this data directory; stop"
                        + " it, or give this member its own data directory",
                null);
    }

    /** Unlike opening with {@code CREATE}, this opens no channel of a file that exists. */
    private static void create(Path file) throws IOException {
        try {
            Files.createFile(file, FileSystemStorage.OWNER_ONLY_FILE);
        } catch (FileAlreadyExistsException e) {
            return; // another process was faster
        }
    }

    @Override
    public void close() throws IOException {
        synchronized (WalDirectoryLock.class) {
            if (channel.isOpen()) {
                HELD.remove(key);
                channel.close();
            }
        }
    }
}
