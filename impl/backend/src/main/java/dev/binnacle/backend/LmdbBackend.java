package dev.binnacle.backend;

import dev.binnacle.backend.bolt.BoltWriter;
import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.backend.file.DurableFiles;
import dev.binnacle.backend.file.RecordBuffer;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.backend.file.TableEntry;
import dev.binnacle.store.MvccKeyValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.lmdbjava.Meta;

/**
 * Stores records and tables in LMDB.
 *
 * <p>Writes go to a {@link WriteBuffer} in memory. {@link GroupCommit} commits them to the {@link Database} later, on
 * its own thread. The applying thread waits for the disk only if the buffer is full. Readers look into the buffer, then
 * into the database, and never wait for the two threads. A visitor is called while a read transaction is open: it
 * should be fast, and may read from the backend. Byte arrays that are passed in are not copied, so callers must not
 * modify them.
 *
 * <p>The log must keep every entry above {@link #flushedIndex}: a crash loses their writes, and they must be applied
 * again.
 */
public final class LmdbBackend implements DurableBackend {
    /** Each needs a thread and one of the readers that {@link LmdbEnvironment} reserves. */
    private static final int MEASUREMENTS_MAX = 12;

    private final Semaphore measurements = new Semaphore(MEASUREMENTS_MAX);
    private final BackendConfig config;
    private final Database database;
    private final WriteBuffer writeBuffer;
    private final GroupCommit commits;

    /** Used only by the applying thread, to check that the revisions of appended records ascend. */
    private Revision lastAppended;

    private volatile boolean isClosing;

    private LmdbBackend(BackendConfig config, Database database, CompletableFuture<BackendException> failure) {
        this.config = config;
        this.database = database;
        try (ReadSnapshot snapshot = database.openSnapshot(() -> false)) {
            writeBuffer = new WriteBuffer(snapshot.appliedPosition());
            lastAppended = snapshot.lastRecord();
        }
        commits = new GroupCommit(writeBuffer, database, config, failure);
    }

    /**
     * Opens the database in {@code directory} or creates an empty one. Checksums are verified when records are read, so
     * rebuilding an index with {@link #scanKeys} verifies all of them.
     *
     * @throws BackendException if the database cannot be opened; the message contains the reason and the remedy
     */
    public static LmdbBackend open(Path directory, BackendConfig config) {
        return open(config, new Database(directory, config, DurableFiles.DISK));
    }

    /** Loads the native library, which the first {@link #open} does otherwise. Thread-safe. */
    public static void loadLibrary() {
        var unused = Meta.version();
    }

    static LmdbBackend open(BackendConfig config, Database database) {
        return start(config, database, new CompletableFuture<>());
    }

    private static LmdbBackend start(
            BackendConfig config, Database database, CompletableFuture<BackendException> failure) {
        LmdbBackend backend = new LmdbBackend(config, database, failure);
        backend.commits.start();
        return backend;
    }

    @Override
    public void append(long main, int sub, MvccKeyValue record) {
        Revision at = new Revision(main, sub);
        require(main >= 0 && sub >= 0, "a revision must not be negative: %s", at);
        require(at.compareTo(lastAppended) > 0, "the revisions of appended records must ascend: %s", at);
        require(record.modRevision() == main, "the mod revision of a record must equal its main revision: %s", at);
        require(RecordBuffer.fits(record), "a record must not exceed 131,070,000 bytes: %s", at);
        commits.checkOpen();
        lastAppended = at;
        writeBuffer.append(at, record);
    }

    private static void require(boolean holds, String rule, Revision at) {
        if (!holds) {
            throw new IllegalArgumentException(String.format(rule, at));
        }
    }

    @Override
    public void remove(long main, int sub) {
        commits.checkOpen();
        writeBuffer.remove(new Revision(main, sub));
    }

    @Override
    public void put(Table table, byte[] key, byte[] value) {
        commits.checkOpen();
        writeBuffer.add(new BufferedWrite.TableWrite(table, TableEntry.checkKey(key), value));
    }

    @Override
    public void delete(Table table, byte[] key) {
        commits.checkOpen();
        writeBuffer.add(new BufferedWrite.TableWrite(table, TableEntry.checkKey(key), null));
    }

    /** {@inheritDoc} The last index may be repeated to make changes durable that belong to no log entry. */
    @Override
    public void markApplied(long index, long term) {
        AppliedPosition last = writeBuffer.lastBoundary().applied();
        if (index < last.index() || term < last.term()) {
            throw new IllegalArgumentException("entry " + index + " of term " + term + " was applied after entry "
                    + last.index() + " of term " + last.term());
        }
        commits.checkOpen();
        commits.entryEnded(writeBuffer.endEntry(index, term));
    }

    @Override
    public long appliedIndex() {
        return writeBuffer.lastBoundary().applied().index();
    }

    @Override
    public long appliedTerm() {
        return writeBuffer.lastBoundary().applied().term();
    }

    /** Highest main revision of any record ever appended, also after its removal; 0 if there was none. */
    public long lastRevision() {
        return writeBuffer.lastBoundary().applied().lastRevision();
    }

    @Override
    public @Nullable MvccKeyValue read(long main, int sub) {
        BufferedWrite.RecordWrite buffered = writeBuffer.find(main, sub);
        if (buffered != null) {
            return buffered.record;
        }
        try (LmdbReadTxn txn = database.read()) {
            return txn.record(main, sub);
        }
    }

    @Override
    public void scan(long fromMain, long throughMain, RecordVisitor visitor) {
        merge(fromMain, throughMain, visitor, (main, sub, stored) -> visitor.visit(main, sub, stored.record()));
    }

    @Override
    public void scanKeys(long fromMain, long throughMain, KeyVisitor visitor) {
        merge(
                fromMain,
                throughMain,
                (main, sub, record) -> visitor.visit(
                        main, sub, record.key(), record.createRevision(), record.version(), record.lease()),
                (main, sub, stored) -> visitor.visit(
                        main, sub, stored.key(), stored.createRevision(), stored.version(), stored.lease()));
    }

    @FunctionalInterface
    private interface StoredVisitor {
        boolean visit(long main, int sub, RecordBuffer stored);
    }

    /**
     * Visits buffered and stored records in one ascending order. A buffered write hides the stored record it changes.
     */
    private void merge(long fromMain, long throughMain, RecordVisitor bufferedVisitor, StoredVisitor storedVisitor) {
        List<BufferedWrite.RecordWrite> buffered = writeBuffer.records(fromMain, throughMain);
        int next = 0;
        try (LmdbReadTxn txn = database.read();
                RecordCursor stored = txn.records(fromMain)) {
            boolean hasStored = stored.next() && stored.main() <= throughMain;
            boolean continues = true;
            while (continues && (hasStored || next < buffered.size())) {
                int order =
                        next == buffered.size() ? -1 : hasStored ? stored.compareTo(buffered.get(next).revision) : 1;
                if (order < 0) {
                    continues = storedVisitor.visit(stored.main(), stored.sub(), stored.record());
                } else {
                    continues = visit(buffered.get(next++), bufferedVisitor);
                }
                if (order <= 0) {
                    hasStored = continues && stored.next() && stored.main() <= throughMain;
                }
            }
        }
    }

    private static boolean visit(BufferedWrite.RecordWrite buffered, RecordVisitor visitor) {
        MvccKeyValue record = buffered.record;
        return record == null || visitor.visit(buffered.revision.main(), buffered.revision.sub(), record);
    }

    @Override
    public byte @Nullable [] get(Table table, byte[] key) {
        BufferedWrite.TableWrite buffered = writeBuffer.find(table, key);
        if (buffered != null) {
            return buffered.value;
        }
        try (LmdbReadTxn txn = database.read()) {
            return txn.value(table, key);
        }
    }

    @Override
    public void forEach(Table table, EntryVisitor visitor) {
        NavigableMap<byte[], byte[]> entries = new TreeMap<>(Arrays::compareUnsigned);
        List<BufferedWrite.TableWrite> buffered = writeBuffer.entries(table);
        try (LmdbReadTxn txn = database.read()) {
            txn.forEach(table, entry -> entries.put(entry.key(), entry.value()));
        }
        for (BufferedWrite.TableWrite write : buffered) {
            if (write.value == null) {
                entries.remove(write.key);
            } else {
                entries.put(write.key, write.value);
            }
        }
        entries.forEach(visitor::visit);
    }

    /** {@inheritDoc} Both numbers include the buffered writes. */
    @Override
    public Size size() {
        Size stored = database.size();
        long bufferedBytes = writeBuffer.sizeBytes();
        return new Size(stored.fileBytes() + bufferedBytes, stored.usedBytes() + bufferedBytes);
    }

    @Override
    public void observeCommits(LongConsumer observer) {
        commits.observeCommits(observer);
    }

    @Override
    public int openReadCount() {
        return database.openReadCount();
    }

    @Override
    public long flushedIndex() {
        return writeBuffer.flushedBoundary().applied().index();
    }

    @Override
    public void flush() {
        await(flushAsync());
    }

    @Override
    public CompletableFuture<Long> flushAsync() {
        return commits.request(this::flushedIndex);
    }

    @Override
    public CompletionStage<BackendException> failure() {
        return commits.failure();
    }

    @Override
    public CompletableFuture<CopyStream> openSnapshot(byte[] membership) {
        OpenCopies copies = database.copies();
        return commits.request(() -> copies.open(
                database.openSnapshot(copies::isClosed),
                0,
                state -> target -> new SnapshotEncoder(state, membership, target)));
    }

    @Override
    public CompletableFuture<CopyStream> openEtcdDatabase() {
        OpenCopies copies = database.copies();
        if (!measurements.tryAcquire()) {
            return CompletableFuture.failedFuture(new IOException(
                    "cannot copy the database: " + MEASUREMENTS_MAX + " copies are being prepared; try again later"));
        }
        return commits.request(() -> database.openSnapshot(copies::isClosed))
                .<CopyStream>thenCompose(state -> runOnNewThread(() -> {
                    BoltWriter.Layout layout = measure(state);
                    return copies.open(
                            state,
                            layout.sizeBytes(),
                            pinned -> target -> new EtcdDatabaseEncoder(pinned, layout, target));
                }))
                .whenComplete((copy, failure) -> measurements.release());
    }

    private static BoltWriter.Layout measure(ReadSnapshot state) throws IOException {
        try {
            return EtcdDatabaseEncoder.measure(state);
        } catch (IOException | RuntimeException | Error e) {
            state.close();
            throw e;
        }
    }

    private static <T> CompletableFuture<T> runOnNewThread(Callable<T> action) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    try {
                        result.complete(action.call());
                    } catch (Exception | Error e) {
                        result.completeExceptionally(e);
                    }
                },
                "backend-copy");
        thread.setDaemon(true);
        thread.start();
        return result;
    }

    @Override
    public SnapshotReceiver snapshotReceiver() {
        return database.receiver();
    }

    /** Deletes files that a crash left behind in {@code directory}, unless a running member uses it. */
    public static void cleanUp(Path directory) throws IOException {
        Database.cleanUp(directory);
    }

    @Override
    public CompletableFuture<Void> defragment() {
        try {
            await(commits.request(() -> {
                database.defragment(() -> isClosing);
                return flushedIndex();
            }));
            return CompletableFuture.completedFuture(null);
        } catch (UncheckedIOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static void await(CompletableFuture<Long> done) {
        try {
            done.join();
        } catch (CompletionException e) {
            Throwable cause = e.getCause();
            if (cause instanceof BackendException failed) {
                throw failed.again();
            }
            if (cause instanceof IOException failed) {
                throw new UncheckedIOException(failed.getMessage(), failed);
            }
            if (cause instanceof RuntimeException failed) {
                throw failed;
            }
            throw e;
        }
    }

    @Override
    public LmdbBackend replaceWith(ReceivedSnapshot snapshot) {
        commits.checkOpen();
        commits.stop(writeBuffer.flushedBoundary());
        LmdbBackend replacement = start(
                config, database.replaceWith(((FileSnapshotReceiver.ReceivedFile) snapshot).file()), commits.failure());
        replacement.observeCommits(commits.commitObserver());
        return replacement;
    }

    /** Commits all applied log entries if possible, waits until all reads have ended, and closes the database. */
    @Override
    public void close() {
        if (isClosing) {
            return;
        }
        isClosing = true;
        commits.stop(writeBuffer.lastBoundary());
        database.close();
    }
}
