package dev.binnacle.store.storage;

import dev.binnacle.store.KeyValueSlice;
import dev.binnacle.store.MvccKeyValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores the records and tables of the key space. Implemented on disk (RocksDB) and in memory.
 *
 * <p>One thread writes; all other methods are thread-safe. A write is visible to readers at once and becomes durable
 * later. Writes become durable in order and in whole log entries, which {@link #markApplied} ends: after a crash, the
 * backend contains exactly the writes through some log entry.
 */
public interface StorageBackend {

    /**
     * Adds the record of (main, sub), which must ascend from call to call. A tombstone has {@code version} 0 (see
     * {@link MvccKeyValue}).
     */
    void append(long main, int sub, MvccKeyValue record);

    /** Removes a compacted record. Has no effect if the record does not exist. */
    void remove(long main, int sub);

    void put(Table table, byte[] key, byte[] value);

    void delete(Table table, byte[] key);

    /** Ends a log entry: the writes since the previous call become durable together or not at all. */
    void markApplied(long index, long term);

    /** Index of the last applied log entry, 0 for an empty backend. */
    long appliedIndex();

    long appliedTerm();

    /** The record of (main, sub), or null if there is none. Thread-safe. */
    @Nullable
    MvccKeyValue read(long main, int sub);

    /**
     * Reads the records of (mains[i], subs[i]), in any order, which is quicker than one by one. An element of the
     * result is null if there is no such record. The caller bounds their size, which the index knows. Thread-safe.
     */
    default @Nullable MvccKeyValue[] readMany(long[] mains, int[] subs) {
        @Nullable MvccKeyValue[] records = new MvccKeyValue[mains.length];
        Arrays.setAll(records, i -> read(mains[i], subs[i]));
        return records;
    }

    /**
     * Keeps the records that exist now readable, for a response that is read as slowly as its client receives it.
     * Thread-safe. The default copies the references to all records, which suits only a backend in memory.
     */
    default PinnedRecords pinRecords() {
        MemoryBackend copy = new MemoryBackend();
        scan(0, Long.MAX_VALUE, (main, sub, record) -> {
            copy.append(main, sub, record);
            return true;
        });
        return (mains, subs, buffer) -> Arrays.stream(copy.readMany(mains, subs))
                .map(record -> record == null ? null : KeyValueSlice.of(record))
                .toArray(KeyValueSlice[]::new);
    }

    /**
     * Visits the records from (fromMain, 0) through main revision {@code throughMain} in ascending order, until the
     * visitor returns false. Thread-safe.
     */
    void scan(long fromMain, long throughMain, RecordVisitor visitor);

    /**
     * Visits all records through main revision {@code throughMain} in consecutive parts, each with a visitor of its
     * own. Other threads may create the visitors and pass records to them, also to several at once. Thread-safe.
     *
     * @param inOrder receives each visitor after its last record, on the calling thread. It may end the pass with an
     *     exception
     */
    default <V extends PartVisitor> void scanInParts(long throughMain, Supplier<V> visitors, Consumer<V> inOrder) {
        V visitor = visitors.get();
        scan(0, throughMain, (main, sub, record) -> {
            visitor.visit(main, sub, LentRecord.of(record));
            return true;
        });
        inOrder.accept(visitor);
    }

    /**
     * As {@link #scan}, without the values; used to rebuild the index at the start, and by compactions.
     */
    default void scanKeys(long fromMain, long throughMain, KeyVisitor visitor) {
        scanKeys(fromMain, 0, throughMain, visitor);
    }

    /** As above, from (fromMain, fromSub) on. */
    default void scanKeys(long fromMain, int fromSub, long throughMain, KeyVisitor visitor) {
        scan(
                fromMain,
                throughMain,
                (main, sub, record) ->
                        (main == fromMain && sub < fromSub) || visitor.visit(main, sub, RecordHead.of(record)));
    }

    byte @Nullable [] get(Table table, byte[] key);

    /** Visits the entries of a table in unsigned byte order of their keys. */
    void forEach(Table table, EntryVisitor visitor);

    /** Deletes all entries of a table. */
    default void clear(Table table) {
        List<byte[]> keys = new ArrayList<>();
        forEach(table, (key, value) -> keys.add(key));
        keys.forEach(key -> delete(table, key));
    }

    /** The size of the files, and that of the contents before compression, which the quota limits. */
    Size size();

    record Size(long fileBytes, long usedBytes) {
        /** What etcd calls the size of the database. Its tools expect that it is not below the bytes in use. */
        public long totalBytes() {
            return Math.max(fileBytes, usedBytes);
        }
    }

    /** Receives each record; returns whether to continue. */
    @FunctionalInterface
    interface RecordVisitor {
        boolean visit(long main, int sub, MvccKeyValue record);
    }

    /** Receives each record of a part, which is valid until the call returns. */
    @FunctionalInterface
    interface PartVisitor {
        void visit(long main, int sub, LentRecord record);
    }

    /** Receives each record without its value; returns whether to continue. */
    @FunctionalInterface
    interface KeyVisitor {
        boolean visit(long main, int sub, RecordHead head);
    }

    /** Receives each table entry. */
    @FunctionalInterface
    interface EntryVisitor {
        void visit(byte[] key, byte[] value);
    }

    /** Tables beside the records. Each contains what etcd's bucket of the same name contains. */
    enum Table {
        META("meta"),
        LEASE("lease"),
        ALARM("alarm"),
        MEMBERS("members"),
        MEMBERS_REMOVED("members_removed"),
        CLUSTER("cluster"),
        AUTH("auth"),
        AUTH_USERS("authUsers"),
        AUTH_ROLES("authRoles"),
        /** What this member has still to back up. It is no bucket of etcd, and stays out of all copies. */
        BACKUP_JOURNAL("backupJournal");

        /** The tables that are equal on all members. */
        public static final List<Table> REPLICATED = List.copyOf(EnumSet.complementOf(EnumSet.of(BACKUP_JOURNAL)));

        private final String bucket;

        Table(String bucket) {
            this.bucket = bucket;
        }

        /** The name of etcd's bucket. */
        public String bucket() {
            return bucket;
        }
    }
}
