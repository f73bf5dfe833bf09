package dev.binnacle.backend;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.backend.file.KeyValueCodec;
import dev.binnacle.backend.file.NativePath;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.backend.file.TableEntry;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import dev.binnacle.store.BackendClosedException;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.RateLimiter;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * An open directory of RocksDB. It turns RocksDB's errors into {@link DatabaseDamagedException}, {@link
 * DiskFullException} and {@link BackendException}.
 *
 * <p>Using a closed handle would crash the process. So this class counts references, one of which belongs to its owner,
 * and closes when the last one is released. Every other method needs a reference.
 */
final class RocksFiles {
    /** The column families. */
    enum Family {
        /** The {@link StoredState}, and each {@link TableEntry} under the name of its table and its key. */
        TABLES,
        /** Each record under its {@link Revision}, as {@link KeyValueCodec} encodes it. */
        RECORDS,
        /** The same without the values. A start and a compaction read only these. */
        HEADS
    }

    enum Mode {
        CREATE,
        WRITE,
        READ
    }

    private final Path directory;
    private final Mode mode;
    private final NativePath nativePath;
    private final FileInspection inspection;
    private final RocksOptions options;
    private final List<ColumnFamilyHandle> families = new ArrayList<>();
    private final RocksDB db;
    private final AtomicInteger references = new AtomicInteger(1);
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private volatile Consumer<DatabaseDamagedException> damageObserver = damage -> {};

    RocksFiles(Path directory, BackendConfig config, Mode mode) {
        NativeLibrary.load();
        this.directory = directory;
        this.mode = mode;
        try {
            if (mode == Mode.CREATE) {
                Files.createDirectories(directory, DurableFiles.OWNER_ONLY_DIRECTORY);
            }
            this.nativePath = NativePath.of(directory);
        } catch (IOException e) {
            throw unusable("open", e.toString(), e);
        }
        this.inspection = new FileInspection(directory, nativePath);
        this.options = new RocksOptions(config, mode == Mode.CREATE);
        try {
            db = open();
        } catch (RuntimeException e) {
            options.close();
            nativePath.close();
            throw e;
        }
    }

    /** Reports damage only if two attempts fail, and the files show the same damage after both. */
    private RocksDB open() {
        Optional<String> seen = Optional.empty();
        for (int attempt = 1; ; attempt++) {
            try {
                return mode == Mode.READ
                        ? RocksDB.openReadOnly(options.database, nativePath.name(), options.families, families)
                        : RocksDB.open(options.database, nativePath.name(), options.families, families);
            } catch (RocksDBException e) {
                Optional<String> damage = damageBehind(e, files -> files.afterFailedOpening(e));
                if (damage.isPresent() && damage.equals(seen)) {
                    throw damaged(damage.get(), e);
                }
                if (damage.isEmpty() || attempt == 2) {
                    throw withoutDamage("open", e);
                }
                seen = damage;
            }
        }
    }

    FileInspection inspection() {
        return inspection;
    }

    Path directory() {
        return directory;
    }

    RocksDB db() {
        return db;
    }

    ColumnFamilyHandle family(Family family) {
        return families.get(family.ordinal());
    }

    /** The observer hears of all damage before the exception is thrown. */
    void observeDamage(Consumer<DatabaseDamagedException> observer) {
        damageObserver = observer;
    }

    byte @Nullable [] get(Family family, byte[] key) {
        try {
            return db.get(family(family), key);
        } catch (RocksDBException e) {
            throw failed("read", e);
        }
    }

    /**
     * Leaves the cache to single reads. An element of the result is null if the key is missing, if reading it has
     * failed, or if {@code sizeBytesMax} were read before it.
     */
    List<byte @Nullable []> getMany(Family family, List<byte[]> keys, long sizeBytesMax) {
        try (ReadOptions read = new ReadOptions().setFillCache(false).setValueSizeSoftLimit(sizeBytesMax)) {
            return db.multiGetAsList(read, Collections.nCopies(keys.size(), family(family)), keys);
        } catch (RocksDBException e) {
            throw failed("read", e);
        }
    }

    /** The bytes of a record whose checksum is right. */
    byte[] verified(Revision at, byte[] stored) {
        verified(at, ByteBuffer.wrap(stored));
        return stored;
    }

    ByteBuffer verified(Revision at, ByteBuffer stored) {
        if (!KeyValueCodec.isValid(at, stored)) {
            throw damaged("the checksum of the record at revision " + at.main() + " does not match", null);
        }
        return stored;
    }

    TableEntry verified(Table table, byte[] stored) {
        TableEntry entry = TableEntry.decode(stored);
        if (entry == null) {
            throw damaged("the checksum of an entry in table " + table + " does not match", null);
        }
        return entry;
    }

    StoredState state(byte @Nullable [] stored) {
        if (stored == null) {
            throw damaged("the applied index is missing", null);
        }
        if (stored[0] != StoredState.FORMAT) {
            throw new BackendException(
                    "database " + directory + " has format " + stored[0] + ", but this release reads formats 1 and "
                            + StoredState.FORMAT + "; use the release that wrote it",
                    null);
        }
        return StoredState.decode(stored);
    }

    /** The keys of a table begin with this. */
    static byte[] prefixOf(Table table) {
        return (table.bucket() + "/").getBytes(UTF_8);
    }

    static byte[] keyOf(Table table, byte[] key) {
        byte[] prefix = prefixOf(table);
        byte[] shortKey = TableEntry.databaseKey(key);
        return ByteBuffer.allocate(prefix.length + shortKey.length)
                .put(prefix)
                .put(shortKey)
                .array();
    }

    void write(WriteBatch batch) throws RocksDBException {
        db.write(options.write, batch);
    }

    /** Makes all earlier writes durable, in all column families at once. */
    void flush() {
        try (FlushOptions flush = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true)) {
            db.flush(flush, families);
        } catch (RocksDBException e) {
            throw failed("write to", e);
        }
    }

    /** The size of the writes that are not flushed. */
    long unflushedBytes() {
        try {
            return db.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables");
        } catch (RocksDBException e) {
            throw failed("read", e);
        }
    }

    /** The memory of the writes that are not flushed, of the indexes of the files, and of the cache. */
    long memoryBytes() {
        try {
            return db.getAggregatedLongProperty("rocksdb.size-all-mem-tables")
                    + db.getAggregatedLongProperty("rocksdb.estimate-table-readers-mem")
                    + db.getLongProperty("rocksdb.block-cache-usage"); // the column families share the cache
        } catch (RocksDBException e) {
            throw failed("read", e);
        }
    }

    RateLimiter mergeLimiter() {
        return options.mergeLimiter;
    }

    /** The flushed files that wait for their first merge, in the column family that has the most. */
    int unmergedFileCount() {
        try {
            int count = 0;
            for (ColumnFamilyHandle family : families) {
                count = Math.max(count, Integer.parseInt(db.getProperty(family, "rocksdb.num-files-at-level0")));
            }
            return count;
        } catch (RocksDBException e) {
            throw failed("read", e);
        }
    }

    /** What RocksDB expects its own merges to rewrite. Any merge that runs counts as at least one file. */
    long waitingMergeBytes() {
        try {
            boolean isMerging = db.getLongProperty("rocksdb.num-running-compactions") > 0;
            return Math.max(
                    isMerging ? RocksOptions.FILE_SIZE_BYTES : 0,
                    db.getAggregatedLongProperty("rocksdb.estimate-pending-compaction-bytes"));
        } catch (RocksDBException e) {
            throw failed("read", e);
        }
    }

    /** About the number of pairs. */
    long estimatedCount(Family family) {
        try {
            return db.getLongProperty(family(family), "rocksdb.estimate-num-keys");
        } catch (RocksDBException e) {
            throw failed("read", e);
        }
    }

    /** The size of the files with data. */
    long fileBytes() {
        try {
            return db.getAggregatedLongProperty("rocksdb.live-sst-files-size");
        } catch (RocksDBException e) {
            throw failed("read", e);
        }
    }

    /** @param action what could not be done, as in "cannot read database" */
    RuntimeException failed(String action, RocksDBException cause) {
        Optional<String> damage = damageBehind(cause, files -> files.afterFailedCall(db, cause));
        return damage.isPresent() ? damaged(damage.get(), cause) : withoutDamage(action, cause);
    }

    /** A database that is being created has no data that could be lost. */
    private Optional<String> damageBehind(RocksDBException failure, FileInspection.Look look) {
        try {
            return mode == Mode.CREATE ? Optional.empty() : inspection.twice(look);
        } catch (IOException e) {
            failure.addSuppressed(e);
            return Optional.empty();
        }
    }

    private RuntimeException withoutDamage(String action, RocksDBException cause) {
        String reason = inspection.reasonOf(cause);
        boolean isQuota = reason.toLowerCase(Locale.ROOT).contains("quota exceeded");
        // A network file system can report these errors also for a read, whose callers do not wait for space.
        boolean isRead = mode == Mode.READ || action.equals("read");
        if ((isQuota || reason.contains("No space left")) && !isRead) {
            return new DiskFullException("cannot " + action + " database " + directory + ": " + reason, isQuota, cause);
        }
        // RocksDB calls a file missing that it may not access. The inspection has then met the real error.
        Throwable[] ofInspection = cause.getSuppressed();
        return unusable(action, ofInspection.length == 0 ? reason : reason + " (" + ofInspection[0] + ")", cause);
    }

    /** A failure that says nothing about the contents of the files. */
    BackendException unusable(String action, String reason, Exception cause) {
        return new BackendException(
                "cannot " + action + " database " + directory + ": " + reason
                        + "; check the disk, the permissions of the files and the limits of the process",
                cause);
    }

    DatabaseDamagedException damaged(String what, @Nullable Throwable cause) {
        DatabaseDamagedException damage = DatabaseDamagedException.of(directory, what, cause);
        damageObserver.accept(damage);
        return damage;
    }

    boolean tryAcquire() {
        return references.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    void acquire() {
        if (!tryAcquire()) {
            throw new BackendClosedException();
        }
    }

    /** Writes that are not flushed are lost with the last reference. */
    void release() {
        if (references.decrementAndGet() == 0) {
            families.forEach(ColumnFamilyHandle::close);
            db.close();
            options.close();
            nativePath.close();
            closed.complete(true);
        }
    }

    /** References beside that of the owner. */
    int readerCount() {
        return Math.max(0, references.get() - 1);
    }

    /** Completes when the last reference is released. */
    CompletableFuture<Boolean> closed() {
        return closed;
    }
}
