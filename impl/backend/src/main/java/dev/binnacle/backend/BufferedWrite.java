package dev.binnacle.backend;

import dev.binnacle.backend.file.KeyValueCodec;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.StorageBackend.Table;
import org.jspecify.annotations.Nullable;

/**
 * A write that is not committed yet. Writes are linked in their order by the applying thread. Publishing the {@link
 * EntryBoundary} at the end of a log entry passes the writes before it to the commit thread. The queue between the two
 * threads therefore needs no lock and no memory of its own.
 */
abstract sealed class BufferedWrite permits BufferedWrite.RecordWrite, BufferedWrite.TableWrite, EntryBoundary {
    /** Estimated memory of a write beyond its keys and values: its objects and map entries. */
    private static final int OVERHEAD_BYTES = 200;

    /** Set by the applying thread before it publishes the next boundary; cleared after the commit. */
    @Nullable
    BufferedWrite next;

    abstract void writeTo(Commit commit);

    /** Removes this write from the maps that readers use, unless a newer write has replaced it. */
    abstract void evictFrom(WriteBuffer buffer);

    /** Adds a record, or removes it if {@code record} is null. */
    static final class RecordWrite extends BufferedWrite {
        private static final long IN_DATABASE = -1;

        final Revision revision;
        final @Nullable MvccKeyValue record;

        /** Of a removal: the size of the record, 0 if it is already removed, or {@link #IN_DATABASE}. */
        private final long removedBytes;

        /** Adds a record. */
        RecordWrite(Revision revision, MvccKeyValue record) {
            this.revision = revision;
            this.record = record;
            this.removedBytes = 0;
        }

        /**
         * Removes a record.
         *
         * @param before the last write of this revision, or null if that is committed
         */
        RecordWrite(Revision revision, @Nullable RecordWrite before) {
            this.revision = revision;
            this.record = null;
            if (before == null) {
                this.removedBytes = IN_DATABASE;
            } else {
                this.removedBytes = before.record == null ? 0 : KeyValueCodec.sizeBytes(before.record);
            }
        }

        long sizeBytes() {
            return OVERHEAD_BYTES + (record == null ? 0L : (long) record.key().length + record.value().length);
        }

        @Override
        void writeTo(Commit commit) {
            if (record != null) {
                commit.append(revision, KeyValueCodec.encode(revision, record));
            } else if (removedBytes == IN_DATABASE) {
                commit.remove(revision);
            } else if (removedBytes > 0) {
                commit.remove(revision, removedBytes);
            }
        }

        @Override
        void evictFrom(WriteBuffer buffer) {
            buffer.evict(this);
        }
    }

    /** Sets a table entry, or deletes it if {@code value} is null. */
    static final class TableWrite extends BufferedWrite {
        final Table table;
        final byte[] key;
        final byte @Nullable [] value;

        TableWrite(Table table, byte[] key, byte @Nullable [] value) {
            this.table = table;
            this.key = key;
            this.value = value;
        }

        long sizeBytes() {
            return OVERHEAD_BYTES + (long) key.length + (value == null ? 0 : value.length);
        }

        @Override
        void writeTo(Commit commit) {
            commit.set(table, key, value);
        }

        @Override
        void evictFrom(WriteBuffer buffer) {
            buffer.evict(this);
        }
    }
}
