package dev.binnacle.backend;

import dev.binnacle.backend.RangeCursor.Use;
import dev.binnacle.backend.RecordRuns.Wanted;
import dev.binnacle.backend.RocksFiles.Family;
import dev.binnacle.backend.bolt.BoltWriter;
import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.backend.file.KeyValueCodec;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.backend.file.TableEntry;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import dev.binnacle.store.BackendClosedException;
import dev.binnacle.store.Invariant;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.LentRecord;
import dev.binnacle.store.storage.PinnedRecords;
import dev.binnacle.store.storage.RecordHead;
import dev.binnacle.store.storage.StorageBackend.Size;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores records and tables in RocksDB.
 *
 * <p>Writes go to a {@link WriteBuffer} on the heap. {@link GroupCommit} passes them to the {@link Database} later, on
 * its own thread. The applying thread waits for the disk only if the buffer is full. Readers look into the buffer, then
 * into the database, and never wait for the two threads. A visitor may read from the backend. Byte arrays that are
 * passed in are not copied, so callers must not modify them.
 */
public final class RocksBackend implements DurableBackend {
    /** Each needs a thread. */
    private static final int MEASUREMENTS_MAX = 12;

    /** Fewer records are read one by one, which keeps their blocks in the cache. */
    static final int BATCH_COUNT_MIN = 16;

    private final Semaphore measurements = new Semaphore(MEASUREMENTS_MAX);
    private final BackendConfig config;
    private final Database database;
    private final WriteBuffer writeBuffer;
    private final GroupCommit commits;
    private final RecordPins pins;

    private volatile boolean isClosing;
    private volatile @Nullable RocksBackend successor; // answers the reads of old views once this one is closed

    private RocksBackend(BackendConfig config, Database database) {
        this.config = config;
        this.database = database;
        writeBuffer = new WriteBuffer(database.state());
        commits = new GroupCommit(writeBuffer, database, config);
        pins = new RecordPins(this, writeBuffer, database.files(), config.writeBufferSizeBytesMax());
    }

    /**
     * Opens the database in {@code directory}, converts one of an earlier release, or creates an empty one.
     *
     * @throws DatabaseDamagedException if a file is missing, truncated, or damaged where it is read now
     * @throws BackendException if the database cannot be opened; the message contains the reason and the remedy
     */
    public static RocksBackend open(Path directory, BackendConfig config) {
        return open(config, new Database(directory, config, DurableFiles.DISK));
    }

    /** Loads the native library, which the first {@link #open} does otherwise. Thread-safe. */
    public static void loadLibrary() {
        NativeLibrary.load();
    }

    static RocksBackend open(BackendConfig config, Database database) {
        RocksBackend backend = new RocksBackend(config, database);
        backend.commits.start();
        return backend;
    }

    @Override
    public void append(long main, int sub, MvccKeyValue record) {
        Revision at = new Revision(main, sub);
        require(main >= 0 && sub >= 0, "a revision must not be negative: %s", at);
        require(at.compareTo(writeBuffer.lastRecord()) > 0, "the revisions of appended records must ascend: %s", at);
        require(record.modRevision() == main, "the mod revision of a record must equal its main revision: %s", at);
        require(
                KeyValueCodec.sizeBytes(record) <= KeyValueCodec.SIZE_BYTES_MAX,
                "a record must not exceed 131,070,000 bytes: %s",
                at);
        commits.checkOpen();
        writeBuffer.append(at, record);
        if (writeBuffer.hasLargePart(config.writeBufferSizeBytesMax() / 4)) {
            commits.entryEnded(writeBuffer.endPart());
        }
    }

    private static void require(boolean holds, String rule, Revision at) {
        if (!holds) {
            throw new IllegalArgumentException(String.format(Locale.ROOT, rule, at));
        }
    }

    @Override
    public void remove(long main, int sub) {
        commits.checkOpen();
        pins.beforeRemoval();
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
        RocksFiles files = database.files();
        if (!files.tryAcquire()) {
            return successor().read(main, sub);
        }
        try {
            Revision at = new Revision(main, sub);
            byte[] stored = files.get(Family.RECORDS, at.encode());
            return stored == null ? null : KeyValueCodec.decode(at, files.verified(at, stored));
        } finally {
            files.release();
        }
    }

    /** A record is the same in every database that has it, and a reader takes a missing one for compacted. */
    private RocksBackend successor() {
        RocksBackend next = successor;
        if (next == null) {
            throw new BackendClosedException();
        }
        return next;
    }

    @Override
    public @Nullable MvccKeyValue[] readMany(long[] mains, int[] subs) {
        @Nullable MvccKeyValue[] records = new MvccKeyValue[mains.length];
        if (mains.length >= BATCH_COUNT_MIN) {
            whileOpen(open -> open.readTogether(mains, subs, records));
        }
        for (int i = 0; i < records.length; i++) {
            if (records[i] == null) {
                records[i] = read(mains[i], subs[i]); // it tells a missing record from a failed read
            }
        }
        return records;
    }

    private void readTogether(long[] mains, int[] subs, @Nullable MvccKeyValue[] records) {
        List<Wanted> wanted = new ArrayList<>(mains.length);
        for (int i = 0; i < mains.length; i++) {
            BufferedWrite.RecordWrite buffered = writeBuffer.find(mains[i], subs[i]);
            if (buffered != null) {
                records[i] = buffered.record;
            } else {
                wanted.add(new Wanted(new Revision(mains[i], subs[i]), i));
            }
        }
        RecordRuns.read(database.files(), wanted, (cursor, index) -> {
            MvccKeyValue record = cursor.record();
            records[index] = record;
            return record.value().length;
        });
        wanted.removeIf(each -> records[each.index()] != null);
        if (!wanted.isEmpty()) {
            lookUp(wanted, records);
        }
    }

    private void lookUp(List<Wanted> wanted, @Nullable MvccKeyValue[] records) {
        RocksFiles files = database.files();
        List<byte[]> keys = wanted.stream().map(each -> each.at().encode()).toList();
        int next = 0;
        for (byte[] stored : files.getMany(Family.RECORDS, keys, Long.MAX_VALUE)) {
            Wanted each = wanted.get(next++);
            records[each.index()] =
                    stored == null ? null : KeyValueCodec.decode(each.at(), files.verified(each.at(), stored));
        }
    }

    @Override
    public PinnedRecords pinRecords() {
        return database.files().tryAcquire()
                ? pins.pin(lastRevision())
                : successor().pinRecords();
    }

    /** Runs {@code read} with this backend while its files are open, and otherwise with its successor. */
    private void whileOpen(Consumer<RocksBackend> read) {
        RocksFiles files = database.files();
        if (!files.tryAcquire()) {
            successor().whileOpen(read);
            return;
        }
        try {
            read.accept(this);
        } finally {
            files.release();
        }
    }

    @Override
    public void scan(long fromMain, long throughMain, RecordVisitor visitor) {
        RevisionRange range = RevisionRange.of(new Revision(fromMain, 0), throughMain);
        whileOpen(open -> open.merge(Family.RECORDS, Use.SCAN, range, visitor, stored -> {
            Revision at = stored.revision();
            return visitor.visit(at.main(), at.sub(), stored.record());
        }));
    }

    @Override
    public <V extends PartVisitor> void scanInParts(long throughMain, Supplier<V> visitors, Consumer<V> inOrder) {
        RevisionRange all = RevisionRange.of(Revision.NONE.next(), throughMain);
        whileOpen(open -> all.readInParts(
                open.database.files(),
                Family.RECORDS,
                (part, progress) -> open.visitPart(part, visitors.get(), progress),
                inOrder));
    }

    private <V extends PartVisitor> V visitPart(RevisionRange part, V visitor, IntConsumer progress) {
        RecordVisitor ofBuffered = (main, sub, record) -> {
            visitor.visit(main, sub, LentRecord.of(record));
            progress.accept(record.value().length);
            return true;
        };
        merge(Family.RECORDS, Use.LONG_SCAN, part, ofBuffered, stored -> {
            LentRecord record = stored.lentRecord();
            visitor.visit(stored.revision().main(), stored.revision().sub(), record);
            progress.accept(record.valueSizeBytes());
            return true;
        });
        return visitor;
    }

    @Override
    public void scanKeys(long fromMain, int fromSub, long throughMain, KeyVisitor visitor) {
        RecordVisitor ofBuffered = (main, sub, record) -> visitor.visit(main, sub, RecordHead.of(record));
        RevisionRange range = RevisionRange.of(new Revision(fromMain, fromSub), throughMain);
        whileOpen(open -> open.merge(Family.HEADS, Use.SCAN, range, ofBuffered, stored -> {
            Revision at = stored.revision();
            return visitor.visit(at.main(), at.sub(), stored.head());
        }));
    }

    /**
     * Visits buffered and stored records in one ascending order. A buffered write hides the stored record it changes.
     */
    private void merge(
            Family family, Use use, RevisionRange range, RecordVisitor ofBuffered, Predicate<RecordCursor> ofStored) {
        Revision start = range.start();
        Revision end = range.end();
        List<BufferedWrite.RecordWrite> buffered = writeBuffer.records(start, end);
        int next = 0;
        try (RecordCursor stored = RangeCursor.records(database.files(), null, family, start, end, use)) {
            boolean hasStored = stored.next();
            boolean continues = true;
            while (continues && (hasStored || next < buffered.size())) {
                int order = hasStored ? -1 : 1;
                if (hasStored && next < buffered.size()) {
                    order = stored.revision().compareTo(buffered.get(next).revision);
                }
                continues = order < 0 ? ofStored.test(stored) : visit(buffered.get(next++), ofBuffered);
                if (order <= 0) {
                    hasStored = continues && stored.next();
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
        if (isClosing && successor != null) {
            return successor().get(table, key); // it knows the compactions that explain its missing records
        }
        BufferedWrite.TableWrite buffered = writeBuffer.find(table, key);
        if (buffered != null) {
            return buffered.value;
        }
        RocksFiles files = database.files();
        if (!files.tryAcquire()) {
            return successor().get(table, key);
        }
        try {
            byte[] stored = files.get(Family.TABLES, RocksFiles.keyOf(table, key));
            return stored == null ? null : files.verified(table, stored).value();
        } finally {
            files.release();
        }
    }

    @Override
    public void forEach(Table table, EntryVisitor visitor) {
        whileOpen(open -> open.visitEntries(table, visitor));
    }

    private void visitEntries(Table table, EntryVisitor visitor) {
        NavigableMap<byte[], byte[]> entries = new TreeMap<>(Arrays::compareUnsigned);
        List<BufferedWrite.TableWrite> buffered = writeBuffer.entries(table);
        RangeCursor.forEach(database.files(), null, table, entry -> entries.put(entry.key(), entry.value()));
        for (BufferedWrite.TableWrite write : buffered) {
            if (write.value == null) {
                entries.remove(write.key);
            } else {
                entries.put(write.key, write.value);
            }
        }
        entries.forEach(visitor::visit);
    }

    @Override
    public Size size() {
        return database.size(writeBuffer.lastBoundary());
    }

    @Override
    public void observeCommits(LongConsumer observer) {
        commits.observeCommits(observer);
    }

    @Override
    public void paceUpkeepBy(Supplier<UpkeepPace> pace) {
        database.housekeeping().paceBy(pace);
    }

    @Override
    public int openReadCount() {
        return Math.max(0, database.files().readerCount() - 1); // without the reference of the housekeeping
    }

    @Override
    public long nativeMemoryBytes() {
        RocksFiles files = database.files();
        if (!files.tryAcquire()) {
            return 0;
        }
        try {
            return files.memoryBytes();
        } finally {
            files.release();
        }
    }

    @Override
    public long flushedIndex() {
        return database.flushedIndex();
    }

    @Override
    public void flush() {
        await(flushAsync());
    }

    @Override
    public CompletableFuture<Long> flushAsync() {
        return commits.request(true, this::flushedIndex);
    }

    @Override
    public CompletionStage<BackendException> failure() {
        return database.failure();
    }

    @Override
    public CompletableFuture<CopyStream> openSnapshot(byte[] membership) {
        OpenCopies copies = database.copies();
        return commits.request(
                false,
                () -> copies.open(
                        database.openSnapshot(), 0, state -> target -> new SnapshotEncoder(state, membership, target)));
    }

    @Override
    public CompletableFuture<StateCopy> openState() {
        return openSnapshot(new byte[0]).thenApply(DecodedSnapshot::new);
    }

    @Override
    public CompletableFuture<CopyStream> openEtcdDatabase() {
        OpenCopies copies = database.copies();
        if (!measurements.tryAcquire()) {
            return CompletableFuture.failedFuture(new IOException(
                    "cannot copy the database: " + MEASUREMENTS_MAX + " copies are being prepared; try again later"));
        }
        return commits.request(false, () -> database.openSnapshot())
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

    @Override
    public CompletableFuture<Void> defragment() {
        return flushAsync().thenCompose(flushedIndex -> database.housekeeping().defragment());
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
    public RocksBackend replaceWith(ReceivedSnapshot snapshot) {
        commits.checkOpen();
        commits.stop(false);
        RocksBackend replacement = open(config, database.replaceWithReceived());
        Invariant.check(
                replacement.appliedIndex() == snapshot.applied().index(),
                "the new database is the snapshot that was received",
                replacement.appliedIndex(),
                snapshot.applied().index());
        replacement.observeCommits(commits.commitObserver());
        successor = replacement;
        return replacement;
    }

    /** Commits all applied log entries if possible, waits until all reads have ended, and closes the database. */
    @Override
    public void close() {
        if (isClosing) {
            return;
        }
        isClosing = true;
        commits.stop(true);
        if (successor == null) { // the pins of a replaced database keep its files open
            pins.close();
        }
        database.close();
    }
}
