package dev.binnacle.wal.format;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Keeps a second writer out of the directory of a log. A member locks its log and its database in the same way. */
public interface DirectoryLocks {
    /** For a directory that no other process can be using. */
    DirectoryLocks NONE = directory -> Optional.of(() -> {});

    /** Returns nothing if the directory is locked already. */
    Optional<? extends Closeable> tryLock(Path directory) throws IOException;

    /** @throws WalException if the directory is locked already */
    default Closeable lock(Path directory) throws IOException {
        return tryLock(directory)
                .orElseThrow(() -> new WalException(
                        WalException.Reason.LOCKED,
                        "another process has locked " + directory.resolve("LOCK") + ": a member is already running on"
                                + " this data directory; stop it, or give this member its own data directory",
                        null));
    }
}
