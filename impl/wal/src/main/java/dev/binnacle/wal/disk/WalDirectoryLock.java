package dev.binnacle.wal.disk;

import dev.binnacle.wal.format.WalException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** An exclusive lock on the directory of a log. The operating system releases it when the process ends. */
public final class WalDirectoryLock implements Closeable {
    private final FileChannel channel;

    private WalDirectoryLock(FileChannel channel) {
        this.channel = channel;
    }

    public static WalDirectoryLock acquire(Path directory) throws IOException {
        Path file = directory.resolve("LOCK");
        FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
        if (tryLock(channel) == null) {
            channel.close();
            throw new WalException(
                    WalException.Reason.LOCKED,
                    "another process has locked " + file + ": a member is already running on this data directory; stop"
                            + " it, or give this member its own data directory",
                    null);
        }
        return new WalDirectoryLock(channel);
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException e) {
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
