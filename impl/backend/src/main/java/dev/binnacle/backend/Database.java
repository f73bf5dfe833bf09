package dev.binnacle.backend;

import dev.binnacle.backend.RocksFiles.Family;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.statemachine.file.DirectoryLock;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.file.FreeSpace;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import dev.binnacle.store.Invariant;
import dev.binnacle.store.storage.StorageBackend.Size;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open database in a {@link DatabaseDirectory}. A <i>commit</i> passes writes to RocksDB, which keeps them in
 * memory; a <i>flush</i> makes all earlier commits durable. One thread commits and flushes; reads are thread-safe.
 */
class Database {
    /** Above every record. */
    static final Revision END = new Revision(Long.MAX_VALUE, Integer.MAX_VALUE);

    private static final Logger LOG = LoggerFactory.getLogger(Database.class);

    private final DatabaseDirectory directory;
    private final BackendConfig config;
    private final OpenCopies copies;
    private final CompletableFuture<BackendException> failure;
    private final RocksFiles files;
    private final Housekeeping housekeeping;
    private @Nullable DirectoryLock lock; // null once a snapshot has replaced this database

    private volatile StoredState state;
    private volatile long flushedIndex;
    private volatile long usedBytesWithoutAppends; // those since the database was opened
    private boolean hasUnflushedCommits;
    private long unflushedRemovedBytes;

    /**
     * Opens the database in {@code path}, converts one of format 1, or creates an empty one.
     *
     * @throws BackendException when it cannot be opened
     */
    Database(Path path, BackendConfig config, DurableFiles durableFiles) {
        this.directory = new DatabaseDirectory(path, durableFiles);
        this.config = config;
        this.copies = new OpenCopies(System::nanoTime, TimeUnit.MILLISECONDS.toNanos(config.stallTimeoutMs()));
        this.failure = new CompletableFuture<>();
        try {
            durableFiles.createDirectories(path, DurableFiles.OWNER_ONLY_DIRECTORY);
            lock = DirectoryLock.tryExclusive(path).orElseThrow(() -> ClosedDatabase.inUse(path));
            files = new RocksFiles(directory.prepare(config), config, RocksFiles.Mode.WRITE);
            state = recover(files);
        } catch (IOException | DiskFullException e) {
            release(lock);
            throw new BackendException(
                    "cannot open database in " + path + ": " + e
                            + "; check the disk, its free space and the permissions",
                    e);
        } catch (RuntimeException | Error e) {
            release(lock);
            throw e;
        }
        flushedIndex = state.applied().index();
        usedBytesWithoutAppends = state.usedBytes();
        housekeeping = startHousekeeping();
    }

    /** Takes over the directory and its lock from {@code replaced}. */
    private Database(Database replaced, RocksFiles files) {
        this.directory = replaced.directory;
        this.config = replaced.config;
        this.copies = replaced.copies;
        this.failure = replaced.failure;
        this.files = files;
        Invariant.check(
                !files.directory().equals(replaced.files.directory()), "a snapshot gets a directory of its own");
        state = recover(files);
        flushedIndex = state.applied().index();
        lock = replaced.lock;
        replaced.lock = null;
        usedBytesWithoutAppends = state.usedBytes();
        housekeeping = startHousekeeping();
    }

    /** Checks small files, and removes the records of an interrupted entry. Releases the files if that fails. */
    private static StoredState recover(RocksFiles files) {
        try {
            StoredState stored = FileCheck.atStart(files);
            Revision first = stored.lastRecord().next();
            try (Commit commit = new Commit(files, stored.usedBytes());
                    RecordCursor incomplete =
                            RangeCursor.records(files, null, Family.HEADS, first, END, RangeCursor.Use.SCAN)) {
                boolean hasIncomplete = false;
                while (incomplete.next()) {
                    commit.remove(incomplete.revision());
                    hasIncomplete = true;
                }
                return hasIncomplete ? commit.finish(stored.applied(), stored.lastRecord()) : stored;
            }
        } catch (RuntimeException | Error e) {
            files.release();
            throw e;
        }
    }

    private Housekeeping startHousekeeping() {
        files.observeDamage(failure::complete);
        return new Housekeeping(files, () -> state.usedBytes(), copies);
    }

    /** Completed by the first error after which nothing may be written. */
    CompletableFuture<BackendException> failure() {
        return failure;
    }

    RocksFiles files() {
        return files;
    }

    /** As of the last commit. */
    StoredState state() {
        return state;
    }

    long flushedIndex() {
        return flushedIndex;
    }

    boolean isFlushed() {
        return !hasUnflushedCommits;
    }

    ReadSnapshot openSnapshot() {
        return new ReadSnapshot(files, copies::isClosed);
    }

    OpenCopies copies() {
        return copies;
    }

    Housekeeping housekeeping() {
        return housekeeping;
    }

    SnapshotReceiver receiver() {
        return new FileSnapshotReceiver(directory, config, () -> FreeSpace.of(directory.path()));
    }

    /** Counts the records that were appended through {@code last}, and all other writes once they are committed. */
    Size size(EntryBoundary last) {
        return new Size(housekeeping.fileBytes(), usedBytesWithoutAppends + last.appendedBytes());
    }

    /**
     * Commits the writes after {@code from}, through {@code target} or an earlier boundary if there are many; returns
     * the boundary that was reached.
     *
     * @throws DiskFullException if the commit can be repeated when the disk has free space
     * @throws BackendException if the database cannot be written any more
     */
    EntryBoundary commit(EntryBoundary from, EntryBoundary target) {
        Invariant.check(target.isAfter(from), "a commit has writes");
        Invariant.check(
                from.applied().equals(state.applied()) && from.lastRecord().equals(state.lastRecord()),
                "a commit continues where the database ends",
                from.applied().index(),
                state.applied().index());
        try (Commit commit = new Commit(files, state.usedBytes(), target.bytesSince(from))) {
            BufferedWrite write = from;
            EntryBoundary reached = from;
            while (reached != target && reached.writesSince(from) < config.commitWritesMax()) {
                write = WriteBuffer.nextWrite(write);
                write.writeTo(commit);
                reached = write instanceof EntryBoundary boundary ? boundary : reached;
            }
            state = commit.finish(reached.applied(), reached.lastRecord());
            usedBytesWithoutAppends = state.usedBytes() - reached.appendedBytes();
            unflushedRemovedBytes += commit.removedBytes();
            hasUnflushedCommits = true;
            return reached;
        }
    }

    boolean hasRoomToFlush() {
        return directory.hasRoomFor(files.unflushedBytes());
    }

    /** Makes all commits durable. Throws as {@link #commit} does. */
    void flush() {
        if (hasUnflushedCommits) {
            Invariant.check(state.applied().index() >= flushedIndex, "the durable index never decreases");
            files.flush();
            flushedIndex = state.applied().index();
            hasUnflushedCommits = false;
            housekeeping.flushed(unflushedRemovedBytes);
            unflushedRemovedBytes = 0;
        }
    }

    /**
     * Makes the received snapshot the database, and returns the object that now owns the directory. This one stays
     * readable until it is closed.
     */
    Database replaceWithReceived() {
        if (lock == null) {
            throw new IllegalStateException("the database was already replaced");
        }
        housekeeping.close();
        files.observeDamage(damage -> {});
        try {
            return new Database(this, new RocksFiles(directory.acceptUnfinished(), config, RocksFiles.Mode.WRITE));
        } catch (IOException | DiskFullException e) {
            throw new BackendException(
                    "cannot replace the database in " + directory.path() + ": " + e + "; check the disk", e);
        }
    }

    /**
     * Closes all copies and waits until all reads have ended. A replaced database is deleted after its last read, and
     * its copies stay open.
     */
    void close() {
        housekeeping.close();
        if (lock == null) {
            var _ = files.closed().thenRun(this::deleteReplaced);
            files.release();
            return;
        }
        copies.close();
        files.release();
        files.closed().join();
        release(lock);
    }

    private void deleteReplaced() {
        Invariant.check(lock == null, "only a database that has a successor is deleted");
        try {
            DurableFiles.deleteTree(files.directory());
        } catch (IOException e) {
            LOG.warn("cannot delete {}, which the next start tries again: {}", files.directory(), e.toString());
        }
    }

    private static void release(@Nullable DirectoryLock lock) {
        if (lock == null) {
            return;
        }
        try {
            lock.close();
        } catch (IOException e) {
            LOG.warn("cannot close the lock file of the database: {}", e.toString()); // the lock is released anyway
        }
    }
}
