package dev.binnacle.backend;

import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.statemachine.file.DirectoryLock;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/** What a start or a command does with the directory of a database without opening it for writing. */
public final class ClosedDatabase {
    private final Path path;
    private final DatabaseDirectory directory;

    /** @param path need not exist */
    public ClosedDatabase(Path path) {
        this.path = path;
        this.directory = new DatabaseDirectory(path, DurableFiles.DISK);
    }

    static BackendException inUse(Path path) {
        return new BackendException(
                "database " + path + " is in use (" + path.resolve(DirectoryLock.FILE)
                        + " is locked); stop the other member first",
                null);
    }

    /**
     * Checks the files as an opening does, and returns the last entry in them. Changes no file.
     *
     * @throws BackendException as {@link RocksBackend#open} does
     */
    public AppliedPosition check() throws IOException {
        if (!DurableFiles.exists(path)) {
            return AppliedPosition.NONE;
        }
        Closeable lock = DirectoryLock.tryShared(path).orElseThrow(() -> inUse(path));
        try (lock) {
            try {
                return directory.check(BackendConfig.DEFAULT);
            } catch (DatabaseDamagedException first) {
                return directory.check(BackendConfig.DEFAULT); // damage counts only when it is seen twice
            }
        }
    }

    /** Opens a working copy in {@code scratch}. It reads the files of this database, and never changes them. */
    public RocksBackend openCopyIn(Path scratch, BackendConfig config) throws IOException {
        if (DurableFiles.exists(path)) {
            directory.linkInto(scratch);
        }
        return RocksBackend.open(scratch, config);
    }

    /**
     * Deletes what a crash left behind.
     *
     * @param isIntact whether {@link #check} has passed; otherwise replaced databases are kept
     */
    public void deleteLeftovers(boolean isIntact) throws IOException {
        if (DurableFiles.exists(path)) {
            Closeable lock = DirectoryLock.tryExclusive(path).orElseThrow(() -> inUse(path));
            try (lock) {
                if (isIntact) {
                    directory.deleteLeftovers(BackendConfig.DEFAULT);
                } else {
                    directory.deleteTemporaryFiles();
                }
            }
        }
    }
}
