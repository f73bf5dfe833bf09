package dev.binnacle.backend;

import dev.binnacle.backend.file.DurableFiles;
import dev.binnacle.backend.file.ReaderTableFile;
import dev.binnacle.store.storage.StorageBackend.Size;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.lmdbjava.Env;
import org.lmdbjava.LmdbException;

/**
 * A database directory. It contains {@code data.mdb}, which is replaced only by renaming a complete and durable {@code
 * new.mdb} over it, and the file {@code LOCK}. Commits and replacements must not run concurrently; reads are
 * thread-safe.
 */
class Database {
    private static final String NEW_FILE = "new.mdb";

    /** Files that a crash may leave behind. Earlier releases wrote copies for backups. */
    private static final List<String> LEFTOVERS = List.of(NEW_FILE + "*", FileSnapshotReceiver.FILE + "*", "copy-*");

    /** A failed commit has used up the rest of a full disk, or nearly so. */
    private static final long FULL_DISK_BYTES = 1L << 20;

    private final Path directory;
    private final BackendConfig config;
    private final DurableFiles files;
    private final OpenCopies copies;
    private final LmdbWriteTxn.Buffers buffers = new LmdbWriteTxn.Buffers();
    private @Nullable DatabaseLock lock;
    private volatile LmdbEnvironment current;
    private volatile Size size;

    /**
     * Opens the database in {@code directory} or creates an empty one.
     *
     * @throws BackendException when it cannot be opened
     */
    Database(Path directory, BackendConfig config, DurableFiles files) {
        this.directory = directory;
        this.config = config;
        this.files = files;
        this.copies = new OpenCopies(System::nanoTime, TimeUnit.MILLISECONDS.toNanos(config.stallTimeoutMs()));
        DatabaseLock acquired = null;
        try {
            files.createDirectories(directory);
            acquired = DatabaseLock.acquire(directory);
            deleteLeftovers(directory);
            current = LmdbEnvironment.open(directory.resolve(LmdbEnvironment.DATA_FILE), config);
            files.forceDirectory(directory);
            size = measure(current);
        } catch (IOException e) {
            release(acquired);
            throw new BackendException("cannot open database in " + directory + ": " + e, e);
        } catch (RuntimeException | Error e) {
            release(acquired);
            throw e;
        }
        lock = acquired;
    }

    private static void deleteLeftovers(Path directory) throws IOException {
        for (String leftover : LEFTOVERS) {
            DurableFiles.deleteAll(directory, leftover);
        }
    }

    /** Deletes what a crash left behind in {@code directory}, unless a running member uses it. */
    static void cleanUp(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            DatabaseLock held;
            try {
                held = DatabaseLock.acquire(directory);
            } catch (BackendException e) {
                return; // opening the log reports that the member is running
            }
            try {
                deleteLeftovers(directory);
            } finally {
                held.close();
            }
        }
    }

    /** Takes over the directory and its lock from {@code replaced}. */
    private Database(Database replaced, DatabaseLock lock, LmdbEnvironment environment) {
        directory = replaced.directory;
        config = replaced.config;
        files = replaced.files;
        copies = replaced.copies;
        this.lock = lock;
        current = environment;
        size = measure(environment);
    }

    private static Size measure(LmdbEnvironment environment) {
        try (ReadSnapshot snapshot = new ReadSnapshot(environment, () -> false)) {
            return environment.size(snapshot.usedBytes());
        }
    }

    /** Begins a read of the last committed state. */
    LmdbReadTxn read() {
        while (true) {
            LmdbEnvironment environment = current;
            LmdbReadTxn txn = environment.tryRead();
            if (txn != null) {
                return txn;
            }
            // A closed environment refuses reads. If it is still the current one, the backend is closed; otherwise it
            // was replaced.
            if (environment == current) {
                throw new IllegalStateException("the backend is closed");
            }
        }
    }

    int openReadCount() {
        return current.openReadCount();
    }

    ReadSnapshot openSnapshot(BooleanSupplier isCancelled) {
        return new ReadSnapshot(current, isCancelled);
    }

    OpenCopies copies() {
        return copies;
    }

    SnapshotReceiver receiver() {
        return new FileSnapshotReceiver(directory, config, files);
    }

    Size size() {
        return size;
    }

    /**
     * Commits the writes after {@code from}, through {@code target} or an earlier boundary if there are many; returns
     * the boundary that was reached.
     *
     * @throws DiskFullException if the commit can be repeated when the disk has free space
     * @throws BackendException if the database cannot be written any more
     */
    EntryBoundary commit(EntryBoundary from, EntryBoundary target) {
        LmdbEnvironment environment = current;
        try (LmdbWriteTxn transaction = new LmdbWriteTxn(environment, buffers)) {
            EntryBoundary reached = write(transaction, from, target);
            long usedBytes = transaction.commit(reached.applied());
            size = environment.size(usedBytes);
            copies.closeIdle();
            return reached;
        } catch (LmdbException e) {
            throw commitFailed(from, e);
        }
    }

    /** LMDB reports a full disk as an input/output error. */
    private RuntimeException commitFailed(EntryBoundary from, LmdbException cause) {
        String message =
                "cannot write to database " + directory.resolve(LmdbEnvironment.DATA_FILE) + ": " + cause.getMessage();
        long freeBytes = directory.toFile().getUsableSpace();
        if (!(cause instanceof Env.MapFullException) && freeBytes < FULL_DISK_BYTES) {
            return new DiskFullException(message + "; the disk has only " + freeBytes + " free bytes", cause);
        }
        return new BackendException(
                message + "; free space or replace the disk, then restart the member: it replays its log after entry "
                        + from.applied().index(),
                cause);
    }

    private EntryBoundary write(LmdbWriteTxn transaction, EntryBoundary from, EntryBoundary target) {
        BufferedWrite write = from;
        EntryBoundary reached = from;
        while (reached != target && reached.writesSince(from) < config.commitWritesMax()) {
            write = WriteBuffer.nextWrite(write);
            write.writeTo(transaction);
            reached = write instanceof EntryBoundary boundary ? boundary : reached;
        }
        return reached;
    }

    /** Rewrites the data file without free space. Must not run concurrently with a commit. */
    void defragment(BooleanSupplier isCancelled) throws IOException {
        LmdbEnvironment old = current;
        Path file = directory.resolve(NEW_FILE);
        LmdbEnvironment newEnvironment;
        try (ReadSnapshot snapshot = openSnapshot(isCancelled)) {
            DurableFiles.requireSpace(directory, snapshot.usedBytes(), "a defragmented copy of the database");
            newEnvironment = rewrite(snapshot, file);
        }
        replaceDataFile(newEnvironment, file);
        current = newEnvironment;
        size = measure(newEnvironment);
        old.release();
    }

    /** Writes {@code snapshot} into {@code file}. If that fails, the directory is unchanged. */
    private LmdbEnvironment rewrite(ReadSnapshot snapshot, Path file) throws IOException {
        DurableFiles.deleteAll(directory, NEW_FILE + "*");
        boolean isWritten = false;
        try {
            try (DatabaseFileWriter writer = new DatabaseFileWriter(file, config)) {
                snapshot.copyTo(writer);
                writer.finish(snapshot.appliedPosition());
            }
            files.force(file);
            LmdbEnvironment newEnvironment = LmdbEnvironment.open(file, config);
            isWritten = true;
            return newEnvironment;
        } catch (LmdbException | BackendException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            if (!isWritten) {
                DurableFiles.deleteAll(directory, NEW_FILE + "*");
            }
        }
    }

    /**
     * Replaces the data file by {@code file}, which {@code newEnvironment} keeps open. After a crash, the directory
     * contains either the old file or the new one.
     */
    private void replaceDataFile(LmdbEnvironment newEnvironment, Path file) throws IOException {
        Path to = directory.resolve(LmdbEnvironment.DATA_FILE);
        try {
            files.rename(file, to);
        } catch (IOException e) {
            newEnvironment.release();
            throw e;
        }
        try {
            ReaderTableFile.delete(ReaderTableFile.of(to));
            files.rename(ReaderTableFile.of(file), ReaderTableFile.of(to));
            files.forceDirectory(directory);
        } catch (IOException e) {
            throw new BackendException("cannot force the new " + to + " to disk: " + e + "; check the disk", e);
        }
    }

    /**
     * Replaces the data file by {@code file} and returns the database that now owns the directory. This one stays
     * readable until it is closed.
     */
    Database replaceWith(Path file) {
        DatabaseLock held = lock;
        if (held == null) {
            throw new IllegalStateException("the database was already replaced");
        }
        LmdbEnvironment newEnvironment = LmdbEnvironment.open(file, config);
        try {
            replaceDataFile(newEnvironment, file);
        } catch (IOException e) {
            throw new BackendException(
                    "cannot replace the database in " + directory + ": " + e + "; check the disk", e);
        }
        lock = null;
        return new Database(this, held, newEnvironment);
    }

    /**
     * Closes all copies and waits until all reads have ended. The file of a replaced database closes after its last
     * read, and its copies stay open.
     */
    void close() {
        DatabaseLock held = lock;
        if (held == null) {
            current.release();
            return;
        }
        copies.close();
        current.release();
        try {
            current.awaitClosed();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        release(held);
    }

    private static void release(@Nullable DatabaseLock lock) {
        if (lock == null) {
            return;
        }
        try {
            lock.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
