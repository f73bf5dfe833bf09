package dev.binnacle.wal.chronicle;

import dev.binnacle.wal.disk.FileSystemStorage;
import dev.binnacle.wal.format.DirectoryLocks;
import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.WalException;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.format.WalStorage;
import dev.binnacle.wal.log.FoundLog;
import dev.binnacle.wal.log.IdentityFile;
import dev.binnacle.wal.log.LogOpener;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.ProviderException;
import java.security.SecureRandom;
import java.util.Optional;

/** Opens the write-ahead log of a member, with segments in Chronicle Queue. */
public final class ChronicleLog {
    private ChronicleLog() {}

    /**
     * Opens the log in {@code config.directory()}, or creates it if there is none. When this returns, all recovered
     * records are durable and {@link WriteAheadLog#recovered()} returns them. It takes no lock.
     *
     * @throws WalException if the directory belongs to another member, is damaged, or cannot be read and written
     */
    public static WriteAheadLog open(WalConfig config) {
        return open(config, new FileSystemStorage());
    }

    /**
     * Returns the identity of the log in {@code directory} without opening the log, or nothing if there is none.
     *
     * @throws WalException if the identity cannot be read
     */
    public static Optional<WalIdentity> identityOf(Path directory) {
        try {
            return LogDamagedException.ifSeenTwice(() -> IdentityFile.read(new FileSystemStorage(), directory))
                    .map(IdentityFile::identity);
        } catch (IOException e) {
            throw new WalException(
                    WalException.Reason.DISK_FAILED,
                    "cannot read the identity of the log in " + directory + ": " + e
                            + "; check that this process may read the directory",
                    e);
        }
    }

    /** As {@link #open(WalConfig)}, but with a lock. Changes no file unless {@code check} accepts what was read. */
    public static WriteAheadLog open(WalConfig config, DirectoryLocks locks, FoundLog.Check check) {
        return LogDamagedException.ifSeenTwice(
                () -> opener(config, new FileSystemStorage(locks)).open(check));
    }

    /** Reads an existing log, which no member may have open, and changes no file. */
    public static FoundLog read(WalConfig config) throws IOException {
        return LogDamagedException.ifSeenTwice(
                () -> opener(config, new FileSystemStorage()).read());
    }

    static WriteAheadLog open(WalConfig config, WalStorage storage) {
        return LogDamagedException.ifSeenTwice(() -> opener(config, storage).open());
    }

    private static LogOpener opener(WalConfig config, WalStorage storage) {
        return new LogOpener(
                config, storage, new MixedSegmentFiles(config, storage), "chronicle", ChronicleLog::newSalt);
    }

    /** The JDK reads the number from a file. If that fails, a start must try again, as after any other failed read. */
    private static long newSalt() {
        try {
            return new SecureRandom().nextLong();
        } catch (ProviderException e) {
            throw new UncheckedIOException(new IOException("the system gives no random number: " + e.getCause(), e));
        }
    }
}
